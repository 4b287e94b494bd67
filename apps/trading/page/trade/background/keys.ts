import type { Signal } from "@preact/signals";
import { keptSignal } from "@lockstep/web/page/session/kept-signal.ts";
import { openOrders } from "../../own-account.ts";
import { selectedMarketId } from "../market/market-feed.ts";
import { cancelAllOrders, cancelOrder } from "../ticket/order-commands.ts";
import { draft } from "../ticket/order-draft.ts";

export type KeyAction = "buy" | "sell" | "cancelNewest" | "cancelAll";

/** Keys by action, as the browser names them: `X` is `x` with Shift. Empty for none. */
export type Keys = Readonly<Record<KeyAction, string>>;

export const keys: Signal<Keys> = keptSignal("keys", {
  buy: "b",
  sell: "s",
  cancelNewest: "x",
  cancelAll: "X",
});

const ACTIONS: Readonly<Record<KeyAction, () => void>> = {
  buy: () => beginOrder("buy"),
  sell: () => beginOrder("sell"),
  cancelNewest: () => {
    const own = openOrders.peek().filter(({ marketId }) => marketId === selectedMarketId.peek());
    const newest = own.toSorted((one, other) => (other.placedAtUs ?? 0) - (one.placedAtUs ?? 0))[0];
    if (newest !== undefined) void cancelOrder(newest.orderId);
  },
  cancelAll: () => void cancelAllOrders(),
};

/** Gives an action a key; another action that had the key loses it. */
export function withKey(before: Keys, action: KeyAction, key: string): Keys {
  const others = Object.entries(before).map(([name, each]) => [name, each === key ? "" : each]);
  return { ...(Object.fromEntries(others) as Keys), [action]: key };
}

/** Runs the actions of pressed keys, on the trade screen and outside of fields. */
export function followKeys(): void {
  document.addEventListener("keydown", (event) => {
    const { altKey, ctrlKey, key, metaKey, repeat, target } = event;
    const isTyping = (target as Element).closest("input, select, textarea, [popover]") !== null;
    const isOther = altKey || ctrlKey || metaKey || repeat || isTyping;
    if (isOther || document.querySelector(".ticket") === null) return;
    const [action] = Object.entries(keys.peek()).find(([, each]) => each === key) ?? [];
    if (action === undefined) return;
    event.preventDefault();
    ACTIONS[action as KeyAction]();
  });
}

/** Prepares the order form; Enter sends the order. */
export function beginOrder(side: "buy" | "sell"): void {
  draft.side.value = side;
  const fields = [...document.querySelectorAll<HTMLElement>(".ticket .field")];
  fields
    .find(({ textContent }) => /^(Quantity|Amount)/.test(textContent))
    ?.querySelector("input")
    ?.focus();
}
