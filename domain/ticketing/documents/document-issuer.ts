import type { Context } from "../../contract/context.ts";
import {
  key,
  number,
  StoredEntity,
  type StoredIn,
  text,
} from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import type { Office } from "../office/office.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { type CreditLine, invoiceLinesOf, type Payment } from "../payments/payment-book.ts";
import { keyOf } from "../site/site-content.ts";
import {
  effects,
  encoders,
  type Message,
  type Outcome,
  PaymentStatus,
  SiteTopic,
} from "../ticketing-messages.ts";
import { ISSUED_DOCUMENTS } from "../ticketing-versions.ts";

type Document = Message<"DocumentIssued">;

const storedRequests = new StoredEntity("letterheadRequest", {
  letterheadId: key,
  assetId: number,
  language: text,
});
/** A running `ReadLetterhead`, by the id of its effect. Documents that are issued meanwhile share it. */
export type LetterheadRequest = StoredIn<typeof storedRequests>;

/**
 * Publishes invoices and credit notes for the history, which keeps them for good. Shows move, settings change and assets
 * retire, so a document copies everything that it prints. Cold path.
 */
export class DocumentIssuer {
  constructor(
    private readonly office: Pick<Office, "shows" | "orders" | "site" | "settings" | "letterheadRequests">,
  ) {}

  invoice(
    invoice: Payment,
    { dueAmount, payBy }: Pick<Document, "dueAmount" | "payBy">,
    context: Context,
  ): void {
    if (context.version < ISSUED_DOCUMENTS) return;
    const lines = invoiceLinesOf(invoice).map((line) => this.lineOf(line, false));
    this.publish(
      invoice,
      { noteNumber: 0, issuedAt: invoice.writtenAt, isCancellation: false, dueAmount, payBy, lines },
      context,
    );
  }

  /** @param publishedCount number of the invoice's credited lines that are published already */
  creditNotes(invoice: Payment, publishedCount: number, context: Context): void {
    if (context.version < ISSUED_DOCUMENTS) return;
    const credits = invoice.credits.slice(publishedCount);
    const isCancellation = invoice.status !== PaymentStatus.Bought;
    for (const noteNumber of new Set(credits.map((line) => line.noteNumber))) {
      const own = credits.filter((line) => line.noteNumber === noteNumber);
      const lines = own.map((line) => this.lineOf(line, !line.isReplacement));
      this.publish(
        invoice,
        { noteNumber, issuedAt: own[0].issuedAt, isCancellation, dueAmount: 0, payBy: 0, lines },
        context,
      );
    }
  }

  onReadLetterheadOutcome(outcome: Outcome<"ReadLetterhead">, context: Context): void {
    // After an unknown outcome, later documents must not wait for an operator too.
    this.office.letterheadRequests.delete(outcome.effectId);
    if (outcome.status !== "succeeded") return;
    new encoders.LetterheadRead()
      .publish(context)
      .set({ letterheadId: outcome.effectId, letterhead: outcome.result.letterhead });
  }

  private publish(
    { payeeAccountId: accountId, paymentId, invoiceNumber, orderId, assetId, recipient }: Payment,
    content: Pick<Document, "noteNumber" | "issuedAt" | "isCancellation" | "dueAmount" | "payBy" | "lines">,
    context: Context,
  ): void {
    const { orders, site, settings } = this.office;
    const language = orders.get(orderId)?.language ?? "";
    const letterheadId = this.letterheadFor(assetId, language, context);
    const [name, address] = [SiteTopic.Name, SiteTopic.Address].map(
      (topic) => site.byName.get(keyOf({ topic, language: "", production: "" }))?.text,
    );
    const { iban = "", holder = "" } = settings.bankAccount ?? {};
    const venue = {
      venueName: name ?? "",
      venueAddress: address ?? "",
      isAddressSet: address !== undefined,
      iban,
      holder,
    };
    const invoice = {
      accountId,
      paymentId,
      invoiceNumber,
      orderId: orderId || undefined,
      assetId,
      recipient,
    };
    new encoders.DocumentIssued()
      .publish(context)
      .set({ ...invoice, ...content, ...venue, letterheadId, language });
  }

  private letterheadFor(assetId: number, language: string, context: Context): number {
    const { letterheadRequests } = this.office;
    const running = [...letterheadRequests.values()].find(
      (each) => each.assetId === assetId && each.language === language,
    );
    if (running !== undefined) return running.letterheadId;
    const letterheadId = effects.ReadLetterhead.start(context, { assetId, language });
    letterheadRequests.set(letterheadId, { letterheadId, assetId, language });
    return letterheadId;
  }

  private lineOf(line: CreditLine, isCredit: boolean): Document["lines"][number] {
    const show = this.office.shows.get(line.showId);
    const name = show?.terms.name ?? "";
    const startsAt = line.beginsAt || (show?.terms.startsAt ?? 0);
    return {
      ...line,
      isCredit,
      name,
      ...(startsAt !== 0 && { startsAt }),
      timeZone: show?.plan.chart.timeZone ?? "",
    };
  }
}

export const letterheadsPart: StatePart<TicketingState> = partOf(
  storedRequests,
  ({ office }) => office.letterheadRequests.values(),
  ({ office }, request) => office.letterheadRequests.set(request.letterheadId, request),
  { since: ISSUED_DOCUMENTS },
);
