import type { LockstepError, ticketingHistory } from "../../client/index.ts";
import { effect, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { place } from "@lockstep/web/page/shell/shell.tsx";
import { changeCount } from "./open-order.ts";
import { money, ticketsText } from "./order-texts.ts";
import { loadPastTitles, showTitle, unless } from "./show-titles.ts";

type Summary = ticketingHistory.OrderPage["orders"][number];

interface Found {
  readonly orders: readonly Summary[];
  readonly cursor?: string | undefined;
  readonly complaint?: string;
}

const INACTIVE = "Orders need version 4. Ask an operator to run: lockstep upgrade activate ticketing 4";
const PAGE_SIZE = 30;
/** Pause in typing after which the search begins. */
const TYPING_MS = 200;

const wanted = signal("");
const found = signal<Found | undefined>(undefined);
let lastSearch = 0;

/** Search for orders of all shows, with its results. Without a text it lists the latest. */
export function OrderList(): JSX.Element {
  useEffect(followSearch, []);
  const { orders = [], cursor, complaint } = found.value ?? {};
  const openOnly = async (): Promise<void> => {
    await search();
    const [only, other] = found.peek()?.orders ?? [];
    if (only !== undefined && other === undefined) location.hash = `orders/${only.orderId}`;
  };
  const isEmpty = found.value !== undefined && orders.length === 0 && cursor === undefined;
  const nothing = wanted.value.trim() === "" ? "There are no orders yet." : "No order matches.";
  return (
    <section class="panel form-column scroll order-list" aria-label="Search">
      <h2>Orders</h2>
      <form role="search" onSubmit={submitted(() => void openOnly())}>
        <TextField
          label="Find"
          placeholder="name, email, order number or ticket code"
          {...typedInto(wanted)}
        />
      </form>
      <p role="status" class={complaint === undefined ? "dim" : "complaint"}>
        {complaint ?? (isEmpty && nothing)}
      </p>
      <ul aria-label="Orders">
        {orders.map((order) => (
          <Result key={order.orderId} order={order} />
        ))}
      </ul>
      {cursor !== undefined && <SmallButton onClick={() => void search(cursor)}>Older orders</SmallButton>}
    </section>
  );
}

function Result({ order }: { readonly order: Summary }): JSX.Element {
  const { orderId, name, mail, showId, showCount, paidAmount, assetId, ticketCount, validCount } = order;
  const tickets =
    ticketCount === 0 ? "unpaid" : validCount === 0 ? "no valid tickets" : ticketsText(validCount);
  return (
    <li>
      <a href={`#orders/${orderId}`} aria-current={place.value === orderId ? "true" : undefined}>
        <b>{name || "No name"}</b>
        <span>Order {orderId}</span>
        <span class="dim">{mail}</span>
        <span class="dim">{ticketCount > 0 && money(paidAmount, assetId)}</span>
        <span class="dim">
          {showTitle(showId)}
          {showCount > 1 && ` and ${showCount - 1} more`}
        </span>
        <span class={ticketCount === 0 ? "warning" : "dim"}>{tickets}</span>
      </a>
    </li>
  );
}

function followSearch(): () => void {
  return effect(() => {
    void [wanted.value, changeCount.value];
    if (!isOnline.value) return undefined;
    const timer = setTimeout(() => void search(), found.peek() === undefined ? 0 : TYPING_MS);
    return () => clearTimeout(timer);
  });
}

/** @param cursor continues the present results */
async function search(cursor?: string): Promise<void> {
  const [from, nth] = [client.peek()!, ++lastSearch];
  const earlier = cursor === undefined ? [] : found.peek()!.orders;
  try {
    const fields = { text: wanted.peek(), pageSize: PAGE_SIZE, ...(cursor !== undefined && { cursor }) };
    const page = await from.query("ticketing.find-orders", fields);
    // The history answers in any version, and the ticket office says whether it has orders yet.
    if (page.orders.length === 0) {
      await from.query("ticketing.order", { orderId: "1" }).catch(unless("UNKNOWN_ORDER"));
    }
    await loadPastTitles(
      from,
      page.orders.map(({ showId }) => showId),
    );
    if (nth === lastSearch) found.value = { orders: [...earlier, ...page.orders], cursor: page.cursor };
  } catch (error) {
    if (nth !== lastSearch) return;
    found.value = { orders: earlier, complaint: (error as Error).message };
    // @before ticketing 4
    if ((error as LockstepError).code === "UNSUPPORTED") {
      found.value = { orders: earlier, complaint: INACTIVE };
    }
  }
}
