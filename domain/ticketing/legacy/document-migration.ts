import type { Context } from "../../contract/context.ts";
import type { Office } from "../office/office.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";

/** Lines after which a step ends, because the events of one position of the log are limited. */
const stepLines = 500;

/**
 * Publishes the invoices and credit notes that are in memory when version 6 is activated. Earlier versions printed them with
 * the present settings and shows, so they stay as they print now.
 */
export class DocumentMigration {
  constructor(private readonly office: Pick<Office, "payments" | "documents" | "invoiceHandlers">) {}

  migrate(context: Context): void {
    this.publishSome(0, this.office.payments.lastPaymentId, context);
  }

  onDocumentsGoOn({ afterPaymentId, lastPaymentId }: Decoder<"DocumentsGoOn">, context: Context): void {
    this.publishSome(afterPaymentId, lastPaymentId, context);
  }

  private publishSome(afterPaymentId: number, lastPaymentId: number, context: Context): void {
    const { payments, documents, invoiceHandlers } = this.office;
    const left = [...payments.invoices()].filter(
      ({ paymentId }) => paymentId > afterPaymentId && paymentId <= lastPaymentId,
    );
    let lineCount = 0;
    for (const invoice of left.sort((a, b) => a.paymentId - b.paymentId)) {
      documents.invoice(invoice, invoiceHandlers.describe(invoice), context);
      documents.creditNotes(invoice, 0, context);
      lineCount += invoice.places.length + invoice.credits.length;
      if (lineCount < stepLines) continue;
      new encoders.DocumentsGoOn()
        .schedule(context, context.now, 0)
        .set({ afterPaymentId: invoice.paymentId, lastPaymentId });
      return;
    }
  }
}
