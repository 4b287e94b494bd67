import type { FastifyRequest } from "fastify";
import { allAssets } from "@lockstep/gateway/client/units/all-rows";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { Problem } from "@lockstep/gateway/problem";
import { StatementThread } from "@lockstep/host/features/bank/statement-thread";
import { paymentsIn } from "@lockstep/host/features/bank/transfer-reference";
import { type Content, html } from "@lockstep/host/features/pages/html";
import { explainErrors, staffPages } from "@lockstep/host/features/pages/staff-pages";
import type { ticketing } from "../../client/index.ts";
import { openTransfers } from "../../payments/bank/open-transfers.ts";
import { openTransfersSection, transferPage } from "../../legacy/transfer-pages.ts";
import { type Office, unlessInactive, unlessUnknown } from "../../site/office.ts";
import { servedVenue } from "../../site/served-venue.ts";
import { bookkeeperOf, BOX_OFFICE } from "../money-access.ts";
import { acceptForms, FORM_ROUTE, once, textOf } from "../staff-forms.ts";
import { staffName } from "../money-facts.ts";
import { VenueClock } from "../venue-clock.ts";
import { entriesPage, type EntryFacts, entryPage } from "./entry-pages.ts";
import { journalForms, typedAmount } from "./journal-forms.ts";
import { reconciliationSections } from "./reconciliation-page.ts";
import { reservationSection } from "./reservation-section.ts";
import {
  BANK_PATH,
  type BankFacts,
  decimalsOf,
  invoiceSection,
  sendBankPage,
  STATEMENT_FORM,
  type Transfer,
} from "./transfer-pages.ts";
import { handleUpload } from "./upload-route.ts";
import { allOpenInvoices } from "../../client/whole-lists.ts";

const FILE_BYTES_MAX = 20_000_000;

const NOTICES: Readonly<Record<string, string>> = {
  assigned: "The assignment is saved.",
  late: "The invoice is paid, but its seats are no longer available. The refund is listed under Accounting.",
  unneeded: "The order has nothing to pay. The refund is listed under Accounting.",
  dismissed: "The transfer is dismissed.",
  undone: "The booking is undone.",
  saved: "Saved.",
};

interface BankRoute {
  readonly Querystring: Readonly<Partial<Record<"done" | "offset" | "day" | "before", string>>>;
  readonly Params: { readonly id: string };
  readonly Body: FormData;
}
type Request = FastifyRequest<BankRoute>;

/** Bank reconciliation: clerks upload statements, and resolve the differences. */
export const bankRoutes: GatewayPlugin = async (app) => {
  const clock = new VenueClock(servedVenue(app)?.folder.timeZone);
  const pageFor = staffPages(app);
  const page = pageFor({ ...BOX_OFFICE, right: "read" });
  const form = { ...pageFor({ ...BOX_OFFICE, right: "moveMoney" }), ...FORM_ROUTE };
  const noticeOf = ({ query: { done = "" } }: Request): Content =>
    Object.hasOwn(NOTICES, done) && html`<p role="status">${NOTICES[done]}</p>`;
  explainErrors(app, BANK_PATH);
  acceptForms(app);
  const thread = new StatementThread(app.cluster);
  app.addHook("onClose", () => thread.close());

  app.get<BankRoute>(BANK_PATH, page, async (request, reply) => {
    const [office, offset] = [bookkeeperOf(request), Number(request.query.offset ?? 0)];
    const report = await unlessInactive(office.query("ticketing.bank-reconciliation", { skipCount: offset }));
    const top = [
      noticeOf(request),
      html`<section>
        <h2>Upload a statement</h2>
        ${STATEMENT_FORM}
      </section>`,
    ];
    // @before ticketing 6
    if (report === undefined) {
      return sendBankPage(reply, [...top, openTransfersSection(await bankFacts(office))]);
    }
    return sendBankPage(reply, [
      ...top,
      reconciliationSections(await allAssets(office), clock, report!, offset),
    ]);
  });

  app.post<BankRoute>(BANK_PATH, { ...form, bodyLimit: FILE_BYTES_MAX }, (request, reply) =>
    handleUpload(thread, request, reply),
  );

  app.get<BankRoute>(`${BANK_PATH}/entries`, page, async (request, reply) => {
    const [office, { day: toDay = "", before }] = [bookkeeperOf(request), request.query];
    const list = await office.query(
      "ticketing.bank-entries",
      before === undefined ? {} : { toDay, beforeNumber: Number(before) },
    );
    return sendBankPage(reply, entriesPage(await allAssets(office), list));
  });

  app.get<BankRoute>(`${BANK_PATH}/:id`, page, async (request, reply) => {
    const [office, { id }] = [bookkeeperOf(request), request.params];
    const ofEntry = await entryFacts(office, clock, id);
    if (ofEntry !== undefined && (ofEntry.entry.state !== "open" || ofEntry.entry.amount < 0)) {
      return sendBankPage(reply, [noticeOf(request), entryPage(ofEntry, false)]);
    }
    const { facts, transfer } = await transferFacts(office, id);
    const invoices = invoiceSection(facts, transfer, await invoicesNamedBy(office, transfer));
    // @before ticketing 6
    if (ofEntry === undefined) {
      return sendBankPage(reply, [noticeOf(request), transferPage(facts, transfer, invoices)]);
    }
    return sendBankPage(reply, [
      noticeOf(request),
      entryPage(ofEntry!, [invoices, reservationSection(facts, transfer)]),
    ]);
  });

  app.post<BankRoute>(`${BANK_PATH}/:id`, form, async (request, reply) => {
    const [office, transferId] = [bookkeeperOf(request), request.params.id];
    const { facts, transfer } = await transferFacts(office, transferId);
    const amount = typedAmount(request.body, decimalsOf(facts, transfer.assetId), 0);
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

  journalForms(app, form);
};

/** Undefined for an unknown entry, and until version 6. */
async function entryFacts(
  office: Office,
  clock: VenueClock,
  entryId: string,
): Promise<EntryFacts | undefined> {
  const { entries: [entry] = [], postings = [] } =
    (await unlessInactive(office.query("ticketing.bank-entries", { entryId }))) ?? {};
  if (entry === undefined) return undefined;
  const [assets, { candidates }, staff, originals] = await Promise.all([
    allAssets(office),
    office.query("ticketing.bank-candidates", { entryId }),
    Promise.all(
      postings.map(async ({ principalId }) => [principalId, await staffName(office, principalId)] as const),
    ),
    entry.twinId === "0" ? undefined : office.query("ticketing.bank-entries", { entryId: entry.twinId }),
  ]);
  return { assets, clock, entry, postings, candidates, staff: new Map(staff), originals };
}

async function invoicesNamedBy(office: Office, { purpose }: Transfer): Promise<ticketing.InvoiceDetails[]> {
  const named = paymentsIn(purpose)
    .filter((id) => Number.isSafeInteger(Number(id)))
    .map((paymentId) => unlessUnknown(office.query("ticketing.invoice", { paymentId })));
  return (await Promise.all(named)).flatMap((each) => each ?? []);
}

/** Undefined until version 4. */
async function bankFacts(office: Office, transferId?: string): Promise<BankFacts | undefined> {
  const [assets, { invoices, reservations }, list] = await Promise.all([
    allAssets(office),
    allOpenInvoices(office),
    openTransfers(office, transferId),
  ]);
  return list && { assets, invoices, reservations, list };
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
