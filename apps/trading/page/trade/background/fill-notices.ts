import { effect } from "@preact/signals";
import { clusterNowUs } from "@lockstep/web/page/session/cluster-clock.ts";
import { fills, type Fill, lastRejection, openOrders } from "../../own-account.ts";
import { markets } from "../../markets.ts";
import { notify } from "./notices.tsx";

/**
 * Reports the fills of orders that have waited in the book or for a price. The order form reports those of a new
 * order.
 */
export function followFills(): void {
  const openedUs = clusterNowUs();
  let seen: readonly Fill[] = fills.peek();
  effect(() => {
    const all = fills.value;
    const fresh = all.filter((fill) => fill.timeUs > openedUs && !seen.includes(fill));
    seen = all;
    // The list of orders is redrawn after the fills: it still has the orders that these have closed.
    const waiting = openOrders.peek();
    for (const fill of fresh) {
      const order = waiting.find(({ orderId }) => orderId === fill.orderId);
      const isNew = order?.placedAtUs === fill.timeUs; // It traded with the command that placed it.
      if (order !== undefined && !isNew) notify(fillText(fill));
    }
  });
}

/** Reports a stop that an extension has rejected at its trigger. */
export function followRejections(): void {
  lastRejection.subscribe((rejection) => {
    if (rejection === undefined) return;
    notify(`A triggered order was rejected: ${rejection.code.toLowerCase().replaceAll("_", " ")}.`);
  });
}

function fillText({ marketId, side, quantityLots, priceTicks }: Fill): string {
  const { units } = markets.peek().find((market) => market.marketId === marketId) ?? {};
  const size = `${units?.quantityText(quantityLots)} ${units?.base}`;
  return `${side === "buy" ? "Bought" : "Sold"} ${size} at ${units?.priceText(priceTicks)}.`;
}
