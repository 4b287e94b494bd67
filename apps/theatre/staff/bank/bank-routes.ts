import { promisify } from "node:util";
import { gzip } from "node:zlib";
import type { FastifyReply, FastifyRequest } from "fastify";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import { type Content, html } from "@lockstep/host/features/pages/html";
import { explainErrors, sendPage, staffPages } from "@lockstep/host/features/pages/staff-pages";
import type { Layouts } from "@lockstep/host/features/bank/column-mapping";
import { StatementThread } from "@lockstep/host/features/bank/statement-thread";
import { paymentsIn } from "@lockstep/host/features/bank/transfer-reference";
import { matchTransfers, openTransfers, previewTransfers } from "../../payments/bank/match-transfers.ts";
import { amountIn } from "@lockstep/host/features/bank/written-amount";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import { type Office, unlessInactive, unlessUnknown } from "../../site/office.ts";
import { bookkeeperOf, BOX_OFFICE, mayRead } from "../money-access.ts";
import { acceptForms, FORM_ROUTE, once, textOf } from "../staff-forms.ts";
import { correctionsIn, mappingIn, mappingText } from "./mapping-form.ts";
import { bookedPage, previewPage } from "./statement-pages.ts";
import {
  BANK_PATH,
  type BankFacts,
  decimalsOf,
  openTransfersSection,
  STATEMENT_FORM,
  type Transfer,
  transferPage,
} from "./transfer-pages.ts";

const FILE_BYTES_MAX = 20_000_000;

const NOTICES: Readonly<Record<string, string>> = {
  assigned: "The assignment is saved.",
  late: "The invoice is paid, but its seats are no longer available. The refund is listed under Money.",
  dismissed: "The transfer is dismissed.",
};

interface BankRoute {
  readonly Querystring: { readonly done?: string };
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}
type Request = FastifyRequest<BankRoute>;

/** Bank reconciliation: clerks upload statements, and assign the transfers that match no invoice. */
export const bankRoutes: GatewayPlugin = async (app) => {
  const pageFor = staffPages(app);
  const page = pageFor({ ...BOX_OFFICE, right: "read" });
  const form = { ...pageFor({ ...BOX_OFFICE, right: "moveMoney" }), ...FORM_ROUTE };
  const send = (reply: FastifyReply, body: Content): FastifyReply =>
    sendPage(
      reply,
      "Bank",
      html`<nav><a href="/staff/money">Money</a> <a href="${BANK_PATH}">Bank</a></nav>
        ${body}`,
    );
  const noticeOf = ({ query: { done = "" } }: Request): Content =>
    Object.hasOwn(NOTICES, done) && html`<p role="status">${NOTICES[done]}</p>`;
  explainErrors(app, BANK_PATH);
  acceptForms(app);
  const reader = new StatementThread();
  app.addHook("onClose", () => reader.close());

  app.get<BankRoute>(BANK_PATH, page, async (request, reply) =>
    send(reply, [
      noticeOf(request),
      html`<section>
        <h2>Upload a statement</h2>
        ${STATEMENT_FORM}
      </section>`,
      openTransfersSection(await bankFacts(bookkeeperOf(request))),
    ]),
  );

  // A program sends only the file, which is booked at once if nothing in it is unclear.
  app.post<BankRoute>(BANK_PATH, { ...form, bodyLimit: FILE_BYTES_MAX }, async (request, reply) => {
    const [office, body] = [bookkeeperOf(request), request.body];
    const [bytes, stored, edited] = [await statementIn(body), await storedLayouts(office), mappingIn(body)];
    const layouts = { ...stored, ...(edited && { [edited.layoutId]: edited.corrections }) };
    const statement = await reader.read({ bytes, layouts });
    const { problem, incoming: entries, skipped, totals } = statement;
    const mapping = mappingText(edited?.corrections);
    const isUnseen = edited !== undefined && mapping !== textOf(body, "shown"); // A changed mapping needs a new preview.
    const isPreview = problem !== undefined || isUnseen || textOf(body, "step") === "preview";
    const isProgram = request.headers.accept === "application/json";
    if (problem !== undefined && isProgram) throw new Problem("INVALID_PARAMETER", problem);
    const isCorrected = edited !== undefined && mapping !== mappingText(stored?.[edited.layoutId]);
    // An archive may have further layouts, which the clerk corrects one after the other.
    const isSettled = !isPreview || statement.table?.layoutId !== edited?.layoutId;
    if (isCorrected && isSettled && stored !== undefined) {
      await office.command("ticketing.store-bank-layout", { layoutId: edited.layoutId, mapping });
    }
    const transfers = await (isPreview ? previewTransfers : matchTransfers)(office, entries);
    if (isProgram) return reply.send({ transfers, skipped, totals });
    if (!mayRead(request)) {
      return send(reply.code(problem === undefined ? 200 : 400), html`<p>${problem ?? "Done."}</p>`);
    }
    if (!isPreview) return send(reply, bookedPage(statement, transfers));
    const packed = textOf(body, "statement") || (await pack(bytes));
    return send(reply.code(problem === undefined ? 200 : 400), previewPage(statement, transfers, packed));
  });

  app.get<BankRoute>(`${BANK_PATH}/:id`, page, async (request, reply) => {
    const { facts, transfer } = await transferFacts(bookkeeperOf(request), request.params.id);
    const named = await Promise.all(
      paymentsIn(transfer.purpose)
        .filter((id) => Number.isSafeInteger(Number(id)))
        .map((paymentId) => unlessUnknown(bookkeeperOf(request).query("ticketing.invoice", { paymentId }))),
    );
    return send(reply, [
      noticeOf(request),
      transferPage(
        facts,
        transfer,
        named.flatMap((each) => each ?? []),
      ),
    ]);
  });

  app.post<BankRoute>(`${BANK_PATH}/:id`, form, async (request, reply) => {
    const [office, transferId, typed] = [
      bookkeeperOf(request),
      request.params.id,
      textOf(request.body, "amount"),
    ];
    const { facts, transfer } = await transferFacts(office, transferId);
    const amount = amountIn(typed, decimalsOf(facts, transfer.assetId)) ?? -1;
    if (amount < 0) {
      throw new Problem("OUT_OF_RANGE", `"${typed}" is not an amount. Enter one such as 120.50.`);
    }
    const assignedAs = (["recorded", "overpayment"] as const).find(
      (each) => each === textOf(request.body, "as"),
    );
    const assignment = {
      transferId,
      paymentId: textOf(request.body, "payment"),
      amount,
      ...(assignedAs && { assignedAs }),
    };
    const { isLate, openAmount } = await office.command(
      "ticketing.assign-transfer",
      assignment,
      once(request),
    );
    const path = openAmount > 0 ? `${BANK_PATH}/${transferId}` : BANK_PATH;
    return reply.redirect(`${path}?done=${isLate ? "late" : "assigned"}`, 303);
  });

  app.post<BankRoute>(`${BANK_PATH}/:id/dismissal`, form, async (request, reply) => {
    await bookkeeperOf(request).command(
      "ticketing.dismiss-transfer",
      { transferId: request.params.id },
      once(request),
    );
    return reply.redirect(`${BANK_PATH}?done=dismissed`, 303);
  });
};

/** Returns the uploaded file, or the one that a preview has carried along: any node can take the next step. */
async function statementIn(form: FormData): Promise<Buffer> {
  const file = form.get("file");
  return file instanceof Blob
    ? Buffer.from(await file.arrayBuffer())
    : Buffer.from(textOf(form, "statement"), "base64");
}

async function pack(bytes: Buffer): Promise<string> {
  const isArchive = ["PK\u0003", "\u001F\u008B\u0008"].includes(bytes.toString("latin1", 0, 3));
  return (isArchive ? bytes : await promisify(gzip)(bytes)).toString("base64");
}

/** Undefined until version 4. */
async function storedLayouts(office: Office): Promise<Layouts | undefined> {
  const stored = await unlessInactive(office.query("ticketing.bank-layouts", {}));
  if (stored === undefined) return undefined;
  return Object.fromEntries(
    stored.layouts.map(({ layoutId, mapping }) => [layoutId, correctionsIn(new URLSearchParams(mapping))]),
  );
}

/** Undefined until version 4. */
async function bankFacts(office: Office, transferId?: string): Promise<BankFacts | undefined> {
  const [assets, { invoices }, list] = await Promise.all([
    allAssets(office),
    office.query("ticketing.open-invoices", {}),
    openTransfers(office, transferId),
  ]);
  return list && { assets, invoices, list };
}

/** @throws Problem NOT_FOUND */
async function transferFacts(
  office: Office,
  transferId: string,
): Promise<{ facts: BankFacts; transfer: Transfer }> {
  const facts = await bankFacts(office, transferId);
  const [transfer] = facts?.list.transfers ?? [];
  if (facts === undefined || transfer === undefined) {
    throw new Problem("NOT_FOUND", "This transfer is unknown, or already settled.");
  }
  return { facts, transfer };
}
