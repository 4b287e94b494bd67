import { objectOf, replyOf, valueOf } from "@lockstep/gateway/documentation/route-replies";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type {} from "@lockstep/gateway/http-server"; // request.principal
import type {} from "@lockstep/host/node/node-plugin"; // app.secretFor
import { Problem } from "@lockstep/gateway/problem";
import { renderSVG } from "uqr";
import { GiftCards } from "../site/gift-cards.ts";
import { TicketCodes } from "./ticket-codes.ts";

interface Scan {
  readonly code: string;
  readonly showId?: number;
  readonly sectionNumber?: number;
  readonly isLeaving?: boolean;
  readonly scannedAt?: number | string;
}

const codeSchema = {
  tags: ["ticketing"],
  summary:
    "The signed code of one of the caller's tickets, also as a QR image. For a gift card, the code that pays.",
  querystring: {
    type: "object",
    properties: { ticketId: { type: "string", description: "the ticket" } },
    required: ["ticketId"],
  },
  reply: objectOf(
    {
      ticketId: valueOf("string", "the ticket"),
      code: valueOf("string", "the text of the QR code"),
      svg: valueOf("string", "the QR code as SVG"),
    },
    { isGiftCard: valueOf("boolean", "true if the code pays") },
  ),
};
const scanSchema = {
  tags: ["ticketing"],
  summary: "Checks a ticket in by its code, once; the second scan is refused with the time of the first.",
  body: {
    type: "object",
    properties: {
      code: { type: "string", maxLength: 200, description: "the text of the QR code" },
      showId: { type: "integer", description: "the show at this door; if absent, any show" },
      sectionNumber: {
        type: "integer",
        description: "the quota that this door admits to, such as a workshop; if absent, the main door",
      },
      isLeaving: { type: "boolean", description: "checks the guest out" },
      scannedAt: {
        anyOf: [{ type: "integer" }, { type: "string" }],
        description:
          "time of the scan by an offline device, in microseconds since 1970 or as a date; default: now",
      },
    },
    required: ["code"],
    additionalProperties: false,
  },
  reply: replyOf("ticketing.check-in", "ticketing.check-out"),
};
const keySchema = {
  tags: ["ticketing"],
  summary: "The public Ed25519 key with which an offline device checks codes.",
  querystring: { type: "object", properties: {} },
  reply: objectOf({ algorithm: { const: "Ed25519" }, publicKey: valueOf("string", "the key in Base64url") }),
};

/**
 * Routes for the codes of tickets, which holders get and the door reads. The ticketing service itself knows no
 * signatures.
 */
export const ticketRoutes: GatewayPlugin = async (app) => {
  const codes = new TicketCodes(app.secretFor("ticket codes"));
  const { cluster } = app;
  const giftCards = new GiftCards(cluster);

  app.get<{ Querystring: { ticketId: string } }>(
    "/v1/ticketing/ticket-code",
    { schema: codeSchema, config: { access: "caller" } },
    async ({ principal, query }) => {
      const { body } = await cluster.query(principal, "ticketing.ticket", { ticketId: query.ticketId });
      const { showId, ticketId, issue = 0, accountId } = body as Record<string, never>;
      // The door sees tickets without their accounts; only the holder and the office get a code.
      if (accountId === 0) throw new Problem("FORBIDDEN", "Only the ticket's holder can get its code.");
      const cardCode = await giftCards.codeOf(query.ticketId);
      if (cardCode === "") {
        throw new Problem("NOT_FOUND", "This gift card has no code yet. Try again in a moment.");
      }
      const code = cardCode ?? codes.codeOf({ showId, ticketId, issue });
      return { ticketId, code, svg: renderSVG(code, { ecc: "M" }), ...(cardCode && { isGiftCard: true }) };
    },
  );

  app.get("/v1/ticketing/ticket-key", { schema: keySchema, config: { access: "public" } }, () =>
    Promise.resolve({ algorithm: "Ed25519", publicKey: Buffer.from(codes.publicKey).toString("base64url") }),
  );

  app.post<{ Body: Scan }>(
    "/v1/ticketing/scan",
    { schema: scanSchema, config: { access: "caller" } },
    async ({ principal, body, headers }) => {
      const { code, showId, sectionNumber, isLeaving = false, scannedAt } = body;
      const ticket = codes.read(code);
      if (ticket === undefined) {
        throw new Problem("OUT_OF_RANGE", "This is not a ticket code from this venue.");
      }
      const { ticketId, issue } = ticket;
      const scan = { ticketId, issue, ...(showId === undefined ? {} : { showId }), scannedAt, sectionNumber };
      const idempotencyKey = headers["idempotency-key"] as string | undefined;
      const reply = isLeaving
        ? await cluster.send(principal, "ticketing.check-out", { ticketId, sectionNumber }, idempotencyKey)
        : await cluster.send(principal, "ticketing.check-in", scan, idempotencyKey);
      return reply.body;
    },
  );
};
