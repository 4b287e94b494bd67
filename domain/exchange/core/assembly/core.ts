// Executes what nearly all commands are: plain orders, cancellations and amendments. The classes of the exchange do the
// same for every order, by the same rules and with the same bytes.
import { amend, amendInMarket, ANY_MARKET, cancel, cancelInMarket } from "./changes";
import {
  AmendOrder,
  AmendOrderLater,
  CancelOrder,
  CancelOrderLater,
  PlaceOrder,
  PlaceOrderLater,
} from "./core-messages";
import { place } from "./entry";
import { messageOf, places, turn } from "./memory";
import { hasRoomForNames, onlyNames } from "./names";
import { nextSlot } from "./orders";
import { readAhead } from "./read-ahead";
import { Command } from "./records";

/**
 * Executes commands that follow each other, until one needs TypeScript.
 *
 * @returns the number of executed commands
 */
export function run(count: i32): i32 {
  let executed = 0;
  while (executed < count && hasRoom()) {
    const command = changetype<Command>(turn().command);
    if (<u32>turn().command >= <u32>turn().readUntil) readAhead(messageOf(command), count - executed);
    turn().position++;
    turn().step = 0;
    if (command.flags != 0 || !execute(command, messageOf(command))) {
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
 * Executes the command at `turn().command`, whose position has begun, whatever its flags.
 *
 * @returns false if it needs TypeScript
 */
export function runOne(message: usize): bool {
  if (!hasRoom()) return false;
  if (<u32>turn().command >= <u32>turn().readUntil) readAhead(message);
  if (!execute(changetype<Command>(turn().command), message)) return false;
  turn().records += turn().step;
  return true;
}

/** True if there is room for the output of any command. */
function hasRoom(): bool {
  if (places.isFull != 0) return false;
  return <u32>turn().replies <= <u32>turn().repliesMax && <u32>turn().events <= <u32>turn().eventsMax;
}

/** @returns false if nothing was done: TypeScript then executes the command, or says why it cannot be executed */
function execute(command: Command, message: usize): bool {
  const roles = command.roles;
  if (
    PlaceOrder.isAt(message, roles) ||
    (PlaceOrder.isLongerAt(message, roles) && mayPlaceNamed(message, roles))
  ) {
    return place(changetype<PlaceOrder>(message), command);
  }
  if (CancelOrder.isAt(message, roles)) return cancel(changetype<CancelOrder>(message), command, ANY_MARKET);
  if (AmendOrder.isAt(message, roles)) return amend(changetype<AmendOrder>(message), command, ANY_MARKET);
  if (CancelOrderLater.isAt(message, roles)) {
    return cancelInMarket(changetype<CancelOrderLater>(message), command);
  }
  if (AmendOrderLater.isAt(message, roles)) {
    return amendInMarket(changetype<AmendOrderLater>(message), command);
  }
  return false;
}

function mayPlaceNamed(message: usize, roles: i32): bool {
  const named = changetype<PlaceOrderLater>(message);
  return onlyNames(named, roles) && hasRoomForNames(named, nextSlot());
}
