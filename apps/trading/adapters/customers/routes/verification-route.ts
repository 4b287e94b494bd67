import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { cutToBytes } from "@lockstep/domain/contract/values/text";
import { GATEWAY } from "@lockstep/gateway/access/browser-sessions";
import { equalInConstantTime } from "@lockstep/gateway/access/request-signature";
import type {} from "@lockstep/gateway/http-server"; // request.rawBody
import { Problem } from "@lockstep/gateway/problem";
import { signatureOf } from "@lockstep/host/features/webhooks/standard-webhooks";
import { secretOf } from "@lockstep/host/node/options/secret";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { Requests } from "./requests.ts";

const OPTION = "--verification-secret-file";
const DECIDED = "verification.decided";
const WINDOW_MS = 300_000;

interface Decision {
  readonly type?: unknown;
  readonly timestamp?: unknown;
  readonly data?: { readonly accountId: number; readonly level: number } | null;
}

/** Takes a verification provider's decisions, signed by the convention of https://www.standardwebhooks.com. */
export function verificationRoute(app: FastifyInstance): void {
  const text = secretOf({
    option: OPTION,
    path: app.nodeOptions.verificationSecretFile,
    variable: "LOCKSTEP_VERIFICATION_SECRET",
  });
  if (text === undefined) return;
  const base64 = /^(?:whsec_)?([A-Za-z\d+/]{32,}={0,2})$/.exec(text.trim())?.[1];
  if (base64 === undefined) {
    throw new CodedError(
      "SECRET_FILE",
      `${OPTION}: the secret must be at least 24 bytes in Base64, with or without whsec_`,
    );
  }
  const secret = Buffer.from(base64, "base64");

  const options: object = {
    schema: { hide: true },
    config: { access: { verifiedBy: "the verification provider's signature" } },
  };
  app.post("/v1/customers/verification", options, async (request) => {
    const { nowMs } = app.authenticator;
    const messageId = checkSignature(request, secret, nowMs);
    const { type, timestamp, data } = (request.body ?? {}) as Decision;
    if (typeof type !== "string") {
      throw new Problem("INVALID_PARAMETER", `Send the type of the event. Only ${DECIDED} sets a level.`, {
        field: "type",
      });
    }
    // Providers send all their events to one address, and repeat those that get an error.
    if (type !== DECIDED) return { isApplied: false };
    const decidedAtMs =
      typeof timestamp === "string" && /(Z|[+-]\d\d:\d\d)$/.test(timestamp) ? Date.parse(timestamp) : NaN;
    if (!data || !(decidedAtMs <= nowMs + WINDOW_MS)) {
      throw new Problem(
        "INVALID_PARAMETER",
        "Send data with accountId and level, and the past timestamp of the decision, such as 2027-01-31T12:00:00Z.",
      );
    }
    const decision = {
      accountId: data.accountId,
      level: data.level,
      decidedAtUs: decidedAtMs * 1_000,
      note: cutToBytes(messageId, 300),
    };
    return new Requests(app.cluster, GATEWAY).report("customers.report-verification", decision);
  });
}

/** @returns the id of the message */
function checkSignature({ headers, rawBody }: FastifyRequest, secret: Uint8Array, nowMs: number): string {
  const [id, sentS, signatures] = ["id", "timestamp", "signature"].map((name) =>
    String(headers[`webhook-${name}`] ?? ""),
  ) as [string, string, string];
  const expected = signatureOf(secret, id, sentS, rawBody ?? "");
  if (!signatures.split(" ").some((each) => equalInConstantTime(expected, each))) {
    throw new Problem("SIGNATURE_MISMATCH", "The header webhook-signature does not match the request.");
  }
  if (Math.abs(Number(sentS) * 1_000 - nowMs) <= WINDOW_MS) return id;
  throw new Problem(
    "TIMESTAMP_OUTSIDE_WINDOW",
    "The header webhook-timestamp must be within five minutes of now, in seconds.",
  );
}
