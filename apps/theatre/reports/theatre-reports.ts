import { writeAmount } from "@lockstep/gateway/client";
import { findAsset, finderOf, timeText } from "@lockstep/host/features/balances/account-reports";
import type { Lookup, Report, Reports, ReportSource, TableUnit } from "@lockstep/host/ports/reports";
import type { ReceiptPage, TicketPage } from "../client/messages/ticketing-history.ts";

type Receipt = ReceiptPage["receipts"][number];

interface NamedShow {
  readonly name?: string;
  /** Absent once the show has left memory. */
  readonly assetId?: number;
}

const receipts: Report = {
  name: "receipts",
  doc: "Each receipt of the ticket office. A refund has negative amounts.",
  columns: `time payee_account_id receipt_number account_id order_id show_id show way
    clerk_principal_id is_fee is_deposit asset amount tax_ppm tax_amount kept_amount`.split(/\s+/),
  columnDocs: {
    account_id: "the customer's account",
    way: "payment method",
    is_fee: "true for a booking fee; a show's takings are the sum of the other receipts",
    amount: "with tax; negative for a refund",
    tax_ppm: "tax rate in millionths",
  },
  sql: `
    SELECT event_time, payee_account_id, receipt_number, account_id, order_id, show_id, show, way,
      clerk_principal_id, is_fee, coalesce(is_deposit, false), asset, sign * amount, tax_ppm, sign * tax_amount, kept_amount
    FROM ticketing_receipt_issued, LATERAL (SELECT CASE WHEN is_refund THEN -1 ELSE 1 END AS sign) direction`,
  async *rows(source) {
    const assetOf = finderOf(source, "asset", findAsset);
    const showOf = showFinderOf(source);
    for await (const receipt of receiptsOf(source, source.period)) {
      const asset = await assetOf(receipt.assetId);
      yield {
        time: timeText(receipt.issuedAtUs),
        payee_account_id: receipt.payeeAccountId,
        receipt_number: receipt.receiptNumber,
        account_id: receipt.customerAccountId,
        order_id: receipt.orderId,
        show_id: receipt.showId,
        show: (await showOf(receipt.showId)).name,
        way: receipt.way,
        clerk_principal_id: receipt.clerkPrincipalId,
        is_fee: receipt.isFee,
        is_deposit: receipt.isDeposit ?? false,
        asset: asset.code,
        amount: writeAmount(asset, receipt.amount),
        tax_ppm: receipt.taxPpm,
        tax_amount: writeAmount(asset, receipt.taxAmount),
        kept_amount: writeAmount(asset, receipt.keptAmount),
      };
    }
  },
};

const tickets: Report = {
  name: "tickets",
  doc: "Each ticket with its present holder and place, refunded ones included. The price includes the booking fee.",
  columns: `time ticket_id account_id show_id show section_number row_name
    label category product_name asset price status refunded_at`.split(/\s+/),
  columnDocs: {
    time: "when it was bought",
    account_id: "its present holder",
    label: "name of the seat; empty in a general-admission area",
    price: "with the booking fee",
  },
  // As `SoldTickets`. Only receipts tell the asset of a show.
  sql: `
    SELECT i.event_time, t.ticket_id, coalesce(h.account_id, i.account_id), coalesce(p.show_id, i.show_id), coalesce(p.show, i.show),
      section_number, row_name, label, category, product_name, asset, (price_minor_units || 'e-' || coalesce(decimals, 0))::numeric,
      CASE WHEN r.refunded_at IS NULL THEN 'valid' ELSE 'refunded' END, r.refunded_at
    FROM ticketing_tickets_issued i
    CROSS JOIN generate_series(i.first_ticket_id, i.first_ticket_id + i.ticket_count - 1) t (ticket_id)
    LEFT JOIN (
      SELECT DISTINCT ON (1) first_ticket_id + places_index AS ticket_id, show_id, show, place.*
      FROM ticketing_ticket_places JOIN ticketing_ticket_places_places place USING (event_position, event_step)
      ORDER BY 1, event_position DESC, event_step DESC
    ) p USING (ticket_id)
    LEFT JOIN (
      SELECT DISTINCT ON (1) ticket_id, account_id FROM ticketing_ticket_handed WHERE NOT is_gone
      ORDER BY 1, event_position DESC, event_step DESC
    ) h USING (ticket_id)
    LEFT JOIN (
      SELECT id AS ticket_id, max(event_time) AS refunded_at
      FROM ticketing_tickets_refunded, generate_series(ticket_id, ticket_id + ticket_count - 1) id GROUP BY id
    ) r USING (ticket_id)
    LEFT JOIN (
      SELECT DISTINCT ON (1) show_id, asset, scale(amount) AS decimals FROM ticketing_receipt_issued
      ORDER BY 1, event_position DESC
    ) a ON a.show_id = coalesce(p.show_id, i.show_id)`,
  async *rows(source) {
    const { fromUs, toUs } = source.period;
    const assetOf = finderOf(source, "asset", findAsset);
    const showOf = showFinderOf(source);
    // Shows that have left memory are in no list.
    const assetIds = new Map<number, number | undefined>();
    for await (const { showId } of source.list<{ showId: number }>("ticketing.shows")) {
      assetIds.set(showId, undefined);
    }
    for await (const { showId, assetId } of receiptsOf(source, { fromUs })) assetIds.set(showId, assetId);
    assetIds.delete(0);
    for (const [showId, paidAssetId] of assetIds) {
      const { name, assetId = paidAssetId } = await showOf(showId);
      for await (const ticket of source.list<TicketPage["tickets"][number]>("ticketing.sold-tickets", {
        showId,
      })) {
        if (ticket.boughtAtUs < fromUs || ticket.boughtAtUs >= toUs) continue;
        const asset = await assetOf(assetId!);
        yield {
          time: timeText(ticket.boughtAtUs),
          ticket_id: ticket.ticketId,
          account_id: ticket.accountId,
          show_id: showId,
          show: name,
          section_number: ticket.sectionNumber,
          row_name: ticket.rowName,
          label: ticket.label,
          category: ticket.category,
          product_name: ticket.productName,
          asset: asset.code,
          price: ticket.price === undefined ? undefined : writeAmount(asset, ticket.price),
          status: ticket.status,
          refunded_at: timeText(ticket.refundedAtUs),
        };
      }
    }
  },
};

/** Puts the name of a show beside its id. No event tells of a new name, so a row has the one that the node has learnt first. */
const showUnit: TableUnit<NamedShow> = {
  name: "show",
  formOf: (field) =>
    field === "showId"
      ? [
          "show",
          {
            example: "Hamlet",
            doc: "name of the show",
            read: () => undefined,
            write: (_id, { thing }) => thing?.name,
          },
        ]
      : undefined,
  find: findShow,
};

export const theatreReports: Reports = {
  views: [tickets, receipts],
  moreRows: {
    // As `ticketingStatementLines`.
    statement_lines: `
      SELECT event_time, line.account_id, asset_id, asset, CASE WHEN is_refund THEN 'refund' ELSE 'tickets' END,
        CASE WHEN is_refund THEN -line.change ELSE line.change END, 0 * amount, NULL::text
      FROM ticketing_tickets_paid paid, LATERAL (VALUES
        (paid.account_id, -amount, NOT is_outside), (payee_account_id, amount, true)
      ) line (account_id, change, is_booked)
      WHERE is_booked AND (is_outside OR paid.account_id <> payee_account_id)`,
  },
  units: [showUnit],
  // A card's token can be charged, and a mail server's refusal quotes the address.
  columnsOf: (event, field) =>
    ["ticketing.PaymentDue.cardToken", "ticketing.OrderNoted.failure"].includes(`${event}.${field}`)
      ? []
      : undefined,
};

async function findShow(lookUp: Lookup, showId: number): Promise<NamedShow | undefined> {
  return (await lookUp<NamedShow>("ticketing.show", { showId })) ?? lookUp("ticketing.past-show", { showId });
}

function showFinderOf(source: ReportSource): (showId: number) => Promise<NamedShow> {
  return finderOf(source, "show", async (lookUp, showId) => (await findShow(lookUp, showId)) ?? {});
}

async function* receiptsOf(source: ReportSource, period: object): AsyncIterable<Receipt> {
  for await (const { accountId } of source.list<{ accountId: number }>("ticketing.payees")) {
    yield* source.list<Receipt>("ticketing.receipts", { accountId, ...period });
  }
}
