import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import { RunningFork } from "../../contract/services/forks/running-fork.ts";
import { fork } from "../fork/fork.ts";
import type { Context } from "./naive-exchange/naive-fees.ts";
import type { NaiveMarket } from "./naive-exchange/naive-market.ts";
import type { NaiveOrder } from "./naive-exchange/naive-order.ts";
import type { Refusal } from "./naive-exchange/refusal.ts";
import type { Draw } from "./oracle-commands.ts";

/** Draws a fork's fields for a new order, as in `draw.once(4) ? { isHidden: true } : undefined`. */
export function drawForkFields(_draw: Draw): object | undefined {
  return undefined;
}

/** Makes the exchange that has these extensions accept the fields of the fork's newest version. */
export function acceptForkFields(extensions: Extensions): void {
  new RunningFork(fork, "trading", {}, extensions).switchTo(fork.contract.version);
}

/** Repeats your check after `checkPosition` in commands/order-admission.ts, as in `new Refusal("HiddenTooSmall", 5)`. */
export function checkForkOrder(
  _order: NaiveOrder,
  _market: NaiveMarket,
  _context: Context,
): Refusal | undefined {
  return undefined;
}

/** Repeats your checks after `checkPosition` in commands/amendments.ts. @param lots the new quantity */
export function checkForkAmendment(
  _order: NaiveOrder,
  _lots: number,
  _market: NaiveMarket,
  _context: Context,
): Refusal | undefined {
  return undefined;
}
