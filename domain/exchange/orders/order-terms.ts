import { enumOf, u32 } from "../../contract/fields.ts";
import { WHOLE_TERMS } from "../exchange-versions.ts";
import { exchangeEnums } from "../messages/exchange-enums.ts";
import { TermTable } from "./term-table.ts";

const { Limit } = exchangeEnums.OrderType.values;
const { GoodTillCancelled, GoodTillDate } = exchangeEnums.TimeInForce.values;

/** Values of `bracketRole`. */
export const ENTRY = 1;
export const BRACKET_LEG = 2;

/**
 * Fields that only some orders have. Each row becomes a property of `Order`, and is stored in snapshots. With a `field`, it is
 * also part of the requests, the retry hash, the replies and events about an order, and its history.
 *
 * Names and order are stored: a release adds a term at the end, under its version. A fork declares its own in ../fork/fork.ts.
 */
export const terms = new TermTable({
  trigger: {
    since: 2,
    field: enumOf("Trigger", "kind of price movement that the order waits for; absent: it does not wait"),
  },
  triggerPriceTicks: {
    since: 2,
    storedAs: "triggerPrice",
    field: u32("last price that triggers the order", "ticks"),
  },
  trailingTicks: {
    since: 2,
    storedAs: "trailing",
    field: u32("distance at which the trigger price trails the last price; it never moves back", "ticks"),
  },
  visibleLots: {
    since: 2,
    storedAs: "visible",
    field: u32(
      "visible quantity of an iceberg order; each refill joins the back of the queue at its price; absent: all",
      "lots",
    ),
    check: (lots, { type, timeInForce }) => {
      const mayRest = type === Limit && (timeInForce === GoodTillCancelled || timeInForce === GoodTillDate);
      return (mayRest && lots > 0 && lots < 2 ** 31) || "BadTerms";
    },
  },
  /** Open lots of an iceberg that are not in the book yet. */
  hiddenLots: { since: 2, storedAs: "hidden", internal: "number" },
  /** True if the order is triggered, and has not entered the market yet. */
  isDue: { since: 2, internal: "bool" },
  /** Hash of the requested terms, by which a retry is recognised. */
  retryHash: { since: 2, storedAs: "askedHash", internal: "number" },
  /** The other order of an OCO pair: when one trades, the other is cancelled. */
  partner: { since: 2, internal: "order" },
  /** Order that must be filled before this one enters the market (OTO). */
  parent: { since: 2, internal: "order" },
  /** True if other orders wait for this one. */
  isParent: { since: 2, internal: "bool" },
  validFor: {
    since: 2,
    field: enumOf("Validity", "part of the day in which the order is valid; absent: all"),
  },
  /** `ENTRY` or `BRACKET_LEG`; 0 outside a bracket. */
  bracketRole: { since: 3, storedAs: "bracket", internal: "number" },
  /** Lower 32 bits of the market's last trade id when the order began to wait for its trigger. */
  waitsFrom: { since: 3, internal: "number" },
  /** In an `Order`, it is negated once the market has reached it. */
  trailsFromPriceTicks: {
    since: 3,
    storedAs: "trailsFrom",
    field: u32(
      "activation price of a trailing order: a sell waits for a rise to it, a buy for a fall; absent: it trails immediately",
      "ticks",
    ),
  },
  triggerSide: {
    since: 3,
    field: enumOf(
      "Side",
      "side of the book whose best price triggers the order: buy for the best bid, sell for the best offer; absent: the last trade's price does",
    ),
  },
  /** Trigger price in the order's last event; 0 if that had none. A trailing order's own may have moved since. */
  publishedTriggerTicks: { since: WHOLE_TERMS, internal: "number" },
});
