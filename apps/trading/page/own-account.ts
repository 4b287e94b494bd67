import { fullPage } from "@lockstep/gateway/client/requests/full-page";
import { type Balance, type LockstepClient, type OpenOrder, OwnAccount } from "../client/index.ts";
import { isClosed } from "@lockstep/domain/exchange/order-life";
import { effect, type Signal, signal } from "@preact/signals";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { oncePerFrame } from "@lockstep/web/page/session/frame.ts";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { keepTrying } from "@lockstep/web/page/session/keep-trying.ts";
import { unlessRefused } from "@lockstep/web/page/session/failed-loads.ts";

/** Closed order, from the history or, if it closes while the page is open, from its events. */
export type ClosedOrder = Pick<
  Reply<"exchange.closed-orders">["orders"][number],
  | "orderId"
  | "marketId"
  | "side"
  | "priceTicks"
  | "quantityLots"
  | "executedLots"
  | "status"
  | "reason"
  | "closedAtUs"
>;
export type Fill = Reply<"exchange.fills">["fills"][number];

const KEPT_MAX = 200;

export const balances: Signal<readonly Balance[]> = signal([]);
export const openOrders: Signal<readonly OpenOrder[]> = signal([]);
/** Closed orders, the newest first. */
export const closedOrders: Signal<readonly ClosedOrder[]> = signal([]);
/** Last rejection of a triggered order by an extension. */
export const lastRejection: Signal<{ readonly code: string } | undefined> = signal();

/** Last fill that an operator has busted while the page was open. */
export const lastBust: Signal<Pick<Fill, "marketId" | "side" | "priceTicks" | "quantityLots"> | undefined> =
  signal();

/** Fills, the newest first. */
export const fills: Signal<readonly Fill[]> = signal([]);

export function freeOf(assetId: number): number {
  return balances.value.find((balance) => balance.assetId === assetId)?.free ?? 0;
}

/** Keeps orders and balances of the selected account up to date. */
export function followOwnAccount(): void {
  effect(() => {
    const [from, id] = [client.value, accountId.value];
    if (from === undefined || id === 0) return undefined;
    closedOrders.value = [];
    fills.value = [];
    const draw = oncePerFrame(() => {
      openOrders.value = [...own.orders.values()];
      balances.value = own.balances;
    });
    const own = new OwnAccount(from, {
      accountId: id,
      onChange: draw,
      onOrderEvent: ({ event, body, place }, order) => {
        if (event === "order-filled") {
          fills.value = [{ ...body, position: parseInt(place) }, ...fills.peek()].slice(0, KEPT_MAX);
        }
        if (event === "fill-busted") {
          const isBusted = (fill: Fill): boolean =>
            fill.orderId === body.orderId && fill.tradeId === body.tradeId;
          fills.value = fills
            .peek()
            .map((fill) => (isBusted(fill) ? { ...fill, bustedAtUs: body.timeUs } : fill));
          lastBust.value = body;
        }
        if (event === "order-rejected") lastRejection.value = body;
        if (order === undefined || !isClosed(order)) return;
        const closed = { ...order, closedAtUs: clusterNowUs() };
        closedOrders.value = [closed, ...closedOrders.peek()].slice(0, KEPT_MAX);
      },
    });
    own.synced.catch(() => undefined); // The connection's state has the reason.
    return () => own.close();
  });
  // Loaded with every connection, because after a long interruption some events are missing.
  effect(() => {
    const [from, id] = [client.value, accountId.value];
    if (!isOnline.value || from === undefined || id === 0) return;
    void keepTrying(from, () => loadHistory(from, id), "your fills and closed orders");
  });
}

/** Loads the orders and fills from before the page was opened; none if the cluster keeps no history. */
async function loadHistory(from: LockstepClient, account: number): Promise<void> {
  if (accountId.peek() !== account) return;
  const [fields, first] = [{ accountId: account }, { pageSize: KEPT_MAX / 2 }];
  const [filled, closed] = await Promise.all([
    fullPage("fills", first, (part) => from.query("exchange.fills", { ...fields, ...part })).catch(
      unlessRefused,
    ),
    fullPage("orders", first, (part) => from.query("exchange.closed-orders", { ...fields, ...part })).catch(
      unlessRefused,
    ),
  ]);
  if (accountId.peek() !== account) return;
  const known = [...fills.peek(), ...(filled?.fills ?? [])];
  fills.value = joined(
    [...known.filter(({ bustedAtUs }) => bustedAtUs !== undefined), ...known],
    ({ orderId, tradeId }) => `${orderId} ${tradeId}`,
    ({ timeUs }) => timeUs,
  );
  closedOrders.value = joined(
    [...closedOrders.peek(), ...(closed?.orders ?? [])],
    ({ orderId }) => orderId,
    ({ closedAtUs }) => closedAtUs,
  );
}

/** Joins rows without duplicates, the newest first. */
function joined<Row>(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
  timeOf: (row: Row) => number,
): Row[] {
  const names = new Set<string>();
  return rows
    .filter((row) => names.size < names.add(nameOf(row)).size)
    .toSorted((one, other) => timeOf(other) - timeOf(one))
    .slice(0, KEPT_MAX);
}
