// Executes what nearly all commands are: plain orders, cancellations and amendments. The classes of the exchange do the
// same for every order, by the same rules and with the same bytes.
import { fetchLevel, isNearOthers } from "./book";
import { amend, cancel } from "./changes";
import { AmendOrder, CancelOrder, PlaceOrder } from "./core-messages";
import { place } from "./entry";
import { isMarket, marketAt, orderAt, places, pool, turn } from "./memory";
import { slotIn } from "./orders";
import { Command } from "./records";

const HEADER_BYTES = 8;

/**
 * Executes commands that follow each other, until one needs TypeScript.
 *
 * @returns the number of executed commands
 */
export function run(count: i32): i32 {
  let executed = 0;
  while (executed < count && hasRoom()) {
    const command = changetype<Command>(turn().command);
    if (executed + 1 < count) fetchFor(changetype<Command>(turn().command + ((<i32>command.length) << 3)));
    turn().position++;
    turn().step = 0;
    if (!execute(command)) {
      turn().position--;
      break;
    }
    turn().records += turn().step;
    turn().command += (<i32>command.length) << 3;
    executed++;
  }
  return executed;
}

/**
 * Begins to fetch the order or the price level of the next command from memory, while the processor executes this one:
 * at 100,000 live orders, a command takes a tenth less time.
 */
function fetchFor(command: Command): void {
  const message = changetype<usize>(command) + HEADER_BYTES;
  if (PlaceOrder.isAt(message, command.roles)) {
    const order = changetype<PlaceOrder>(message);
    if (!isMarket(order.marketId)) return;
    const market = marketAt(order.marketId);
    if (market.isPlain != 0 && order.priceTicks > 0 && isNearOthers(market, order.priceTicks))
      fetchLevel(market, order.priceTicks);
  } else if (CancelOrder.isAt(message, command.roles)) {
    const slot = slotIn(changetype<CancelOrder>(message).orderId);
    if (slot < pool().slots) turn().fetched = orderAt(slot).price;
  }
}

/** True if there is room for the output of any command. */
function hasRoom(): bool {
  if (places.isFull != 0) return false;
  return <u32>turn().replies <= <u32>turn().repliesMax && <u32>turn().events <= <u32>turn().eventsMax;
}

/** @returns false if nothing was done: TypeScript then executes the command, or says why it cannot be executed */
function execute(command: Command): bool {
  const message = changetype<usize>(command) + HEADER_BYTES;
  if (command.flags != 0) return false;
  const roles = command.roles;
  if (PlaceOrder.isAt(message, roles)) return place(changetype<PlaceOrder>(message), command);
  if (CancelOrder.isAt(message, roles)) return cancel(changetype<CancelOrder>(message), command);
  if (AmendOrder.isAt(message, roles)) return amend(changetype<AmendOrder>(message), command);
  return false;
}
