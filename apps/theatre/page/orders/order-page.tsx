import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import { formatTime } from "@lockstep/web/page/units/time.ts";
import { AmountDue } from "./amount-due.tsx";
import { SoldCards } from "../gift-cards/sold-cards.tsx";
import { BuyerForm } from "./buyer-form.tsx";
import { answer, complain, type OpenOrder } from "./open-order.ts";
import { entryText, money, PAYMENT_METHODS, shownEntries } from "./order-texts.ts";
import { OrderTickets } from "./order-tickets.tsx";
import { showTitle } from "./show-titles.ts";
import { moneyLink } from "../money/money-link.ts";
import { staffFetch } from "../staff-fetch.ts";
import { OrderPayments } from "./order-payments.tsx";

type OrderRecord = NonNullable<OpenOrder["record"]>;

const MOMENT = {
  day: "numeric",
  month: "short",
  year: "numeric",
  hour: "2-digit",
  minute: "2-digit",
} as const;

/** Page of one order: its buyer, tickets, payments and timeline. */
export function OrderPage({ order }: { readonly order: OpenOrder }): JSX.Element {
  const { orderId, live, record } = order;
  const assetId = useAssetId(order);
  const isDue =
    live !== undefined && (live.holds.length > 0 || live.dueAmount > 0 || live.invoiceNumber !== undefined);
  const hasTickets = (record?.ticketCount ?? 0) > 0 || (live?.tickets.length ?? 0) > 0;
  return (
    <>
      <header>
        <h2>Order {orderId}</h2>
        <span class={`tag ${isDue ? "warning" : ""}`}>
          {isDue ? (live.depositAmount ? "Partly paid" : "Unpaid") : statusOf(order)}
        </span>
        {record !== undefined && <span class="dim">{formatTime(MOMENT, record.placedAtUs)}</span>}
      </header>
      <p role="status" class={`order-answer ${answer.value?.isRefusal === true ? "complaint" : "buy"}`}>
        {answer.value?.text}
      </p>
      <div class="order-parts">
        <section aria-label="Buyer of the order">
          <h3>Buyer</h3>
          {live === undefined ? (
            <p>
              {[record!.name, record!.mail].filter(Boolean).join(", ") || "No name"}.{" "}
              <span class="dim">The order is archived, and can no longer be changed.</span>
            </p>
          ) : (
            <BuyerForm key={`${orderId} ${live.name} ${live.mail}`} order={live} />
          )}
        </section>
        {isDue && <AmountDue order={live} assetId={assetId} />}
        {live?.assetId !== undefined && (
          <p class="warning">
            The guest is owed {money(live.owedAmount ?? 0, live.assetId)}. <a href="#money">Refunds to pay</a>
          </p>
        )}
        {live?.invoicePaymentId !== undefined && live.invoiceNumber === undefined && (
          <p>
            <a href={moneyLink(`/invoices/${live.invoicePaymentId}`)}>Invoice and credit notes</a>
          </p>
        )}
        {live !== undefined && (
          <SoldCards key={`${orderId} ${live.tickets.length} ${live.mail}`} orderId={orderId} />
        )}
        {live === undefined && record!.timeline.some(({ step }) => step === "invoiced") && (
          <p>
            <a href={moneyLink(`/documents?order=${orderId}`)}>Invoices and credit notes</a>
          </p>
        )}
        {hasTickets && <OrderTickets key={orderId} order={order} assetId={assetId} />}
        {order.payments.length > 0 && <OrderPayments order={order} />}
        {record !== undefined && record.receipts.length > 0 && <Receipts record={record} />}
      </div>
      {record !== undefined && <Timeline record={record} />}
    </>
  );
}

function statusOf({ live, record }: OpenOrder): string {
  if (live?.owedAmount) return "Refund due";
  const tickets = record?.tickets ?? live!.tickets.map((ticket) => ({ ...ticket, isTransferred: false }));
  const own = tickets.filter(({ isTransferred }) => !isTransferred);
  const validCount = own.filter(({ status }) => status === "valid").length;
  if (own.length === 0) return tickets.length === 0 ? "Not paid, seats released" : "Transferred";
  return validCount === own.length ? "Confirmed" : validCount === 0 ? "Refunded" : "Partly refunded";
}

/** Returns the currency of an order. One without a payment has that of its show. */
function useAssetId({ live, record }: OpenOrder): number | undefined {
  const ofShow = useSignal<number | undefined>(undefined);
  const showId = record?.assetId === undefined ? (live?.holds[0] ?? live?.tickets[0])?.showId : undefined;
  useEffect(() => {
    if (showId === undefined) return;
    client
      .peek()!
      .query("ticketing.show", { showId })
      .then(({ assetId }) => (ofShow.value = assetId), complain);
  }, [showId]);
  return record?.assetId ?? ofShow.value;
}

function Receipts({
  record: { receipts, paidAmount, assetId },
}: {
  readonly record: OrderRecord;
}): JSX.Element {
  return (
    <section aria-label="Payments and refunds">
      <h3>Payments and refunds</h3>
      <table>
        <ColumnHeads names={["Receipt", "For", "Method", "Amount"]} />
        <tbody>
          {receipts.map(({ payeeAccountId, receiptNumber, issuedAtUs, showId, isFee, way, ...paid }) => (
            <tr key={`${payeeAccountId} ${receiptNumber}`}>
              <td>
                <a href={moneyLink(`/receipts/${payeeAccountId}?time=${issuedAtUs}&number=${receiptNumber}`)}>
                  Receipt {receiptNumber}
                </a>
              </td>
              <td>{isFee ? "Booking fee" : paid.isDeposit === true ? "Deposit" : showTitle(showId)}</td>
              <td>{PAYMENT_METHODS[way]}</td>
              <td>{money(paid.amount, paid.assetId)}</td>
            </tr>
          ))}
        </tbody>
        <tfoot>
          <tr>
            <th scope="row" colSpan={3}>
              Total paid
            </th>
            <td>{money(paidAmount, assetId)}</td>
          </tr>
        </tfoot>
      </table>
    </section>
  );
}

function Timeline({ record }: { readonly record: OrderRecord }): JSX.Element {
  const names = useSignal<Readonly<Partial<Record<number, string>>>>({});
  useEffect(() => {
    if (record.timeline.every(({ clerkPrincipalId: id }) => id === undefined || id in names.peek())) return;
    staffFetch(`/staff/orders/${record.orderId}/clerks`, "application/json")
      .then(async (response) => {
        if (response.ok) names.value = { ...names.peek(), ...((await response.json()) as object) };
      })
      .catch(console.warn); // The timeline does without the names.
  }, [record]);
  return (
    <section class="timeline" aria-label="Timeline">
      <h3>Timeline</h3>
      <ol>
        {shownEntries(record.timeline)
          .toReversed()
          .map((entry, at) => (
            <li key={record.timeline.length - at} class={entry.step.endsWith("Failed") ? "complaint" : ""}>
              {entry.otherOrderId === undefined ? (
                entryText(entry)
              ) : (
                <a href={`#orders/${entry.otherOrderId}`}>{entryText(entry)}</a>
              )}
              <small class="dim">
                {formatTime(MOMENT, entry.timeUs)}
                {entry.clerkPrincipalId !== undefined &&
                  ` · ${names.value[entry.clerkPrincipalId] ?? "staff"}`}
              </small>
            </li>
          ))}
      </ol>
    </section>
  );
}
