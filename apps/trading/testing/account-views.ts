import type { View } from "@lockstep/test-kit/system/checkers/views";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import type { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import type { PriceLevel } from "../client/order-book.ts";
import type { OpenOrder, OwnAccount } from "../client/own-account.ts";

type Asker = Pick<HttpClient<AnyApi>, "query">;

/** Fields of `OpenOrder` that a screen shows. */
const ORDER_FIELDS: readonly (keyof OpenOrder)[] = [
  "orderId",
  "marketId",
  "clientOrderId",
  "side",
  "type",
  "timeInForce",
  "priceTicks",
  "quantityLots",
  "executedLots",
  "remainingLots",
  "status",
  "trigger",
  "triggerPriceTicks",
  "trailingTicks",
  "trailsFromPriceTicks",
  "triggerSide",
  "validFor",
  "placedAtUs",
  "quoteAmount",
  "feeAmount",
];

/** The last release's events lack these, so a copy of an order from that time has them only after a snapshot. */
const LATER_FIELDS: readonly (keyof OpenOrder)[] = ["visibleLots", "expiresAtUs"];

/**
 * An account's balances and open orders, as `OwnAccount` or a store on top of it keeps them.
 *
 * @param isUpgrade true if some of the orders were placed under the last release's versions
 */
export function accountViews(
  cluster: Asker,
  accountId: number,
  kept: () => {
    readonly balances: OwnAccount["balances"];
    readonly orders: { values(): Iterable<OpenOrder> };
  },
  isUpgrade = false,
): View[] {
  const fields = isUpgrade ? ORDER_FIELDS : [...ORDER_FIELDS, ...LATER_FIELDS];
  const brief = (orders: Iterable<OpenOrder>): string[] =>
    Array.from(orders, (order) => fields.map((name) => order[name] as string | number).join()).toSorted();
  return [
    {
      name: `the balances of account ${accountId}`,
      kept: () => kept().balances,
      fresh: async () => (await cluster.query("accounts.balances", { accountId })).balances,
    },
    {
      name: `the orders of account ${accountId}`,
      kept: () => brief(kept().orders.values()),
      fresh: async () => brief((await cluster.query("exchange.open-orders", { accountId })).orders),
    },
  ];
}

export type KeptBook = Readonly<Record<"bids" | "offers", readonly Partial<PriceLevel>[]>>;

/** @param fields those of a level that the copy keeps */
export function bookView(
  cluster: Asker,
  marketId: number,
  kept: () => KeptBook,
  fields: readonly (keyof PriceLevel)[] = ["priceTicks", "quantityLots", "orderCount"],
): View {
  const shown = ({ bids, offers }: KeptBook): string[][] =>
    [bids, offers].map((side) => side.map((level) => fields.map((name) => level[name]).join()));
  return {
    name: "the book",
    kept: () => shown(kept()),
    fresh: () => cluster.query("exchange.book", { marketId }).then(shown),
  };
}
