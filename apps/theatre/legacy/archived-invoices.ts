import { allPages } from "../books/all-pages.ts";
import { blankDocument, type Document, type Period, withShows } from "../books/documents.ts";
import type { Office } from "../site/office.ts";

/** Rebuilds the invoices that left memory before version 6 from their lines, which are all that the history has of them. */
export async function archivedInvoices(
  office: Office,
  period: Period,
  issued: readonly Document[],
): Promise<Document[]> {
  const known = new Set(issued.map(({ invoiceNumber }) => invoiceNumber));
  const pages = await allPages((paging) =>
    office.query("ticketing.written-invoices", { ...period, ...paging }),
  );
  const all = pages
    .flatMap(({ lines }) => lines)
    .filter((line) => !line.isCancelled && !known.has(line.invoiceNumber));
  const invoices: Document[] = [];
  for (const invoiceNumber of new Set(all.map((line) => line.invoiceNumber))) {
    const own = all.filter((line) => line.invoiceNumber === invoiceNumber);
    const { issuedAtUs: issuedAt, assetId, recipient } = own[0]!;
    const lines = await withShows(
      office,
      own.map((line) => ({ ...line, productName: "" })),
    );
    invoices.push({
      ...blankDocument,
      accountId: period.accountId,
      paymentId: "0",
      invoiceNumber,
      issuedAt,
      assetId,
      recipient,
      lines,
    });
  }
  return invoices;
}
