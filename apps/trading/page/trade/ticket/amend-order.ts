import type { OpenOrder } from "../../../client/index.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { type Market, markets } from "../../markets.ts";
import { isConfirmed } from "./confirmation.ts";
import { farChangeText } from "./far-price.ts";
import type { Prices } from "./order-check.ts";
import { attempt, confirmChange, type OrderChange, orderComplaint } from "./order-commands.ts";
import { orderRefusal } from "./order-refusal.ts";

/** Amends an order. A price far from the market is sent when the trader confirms it, or saves it again. */
export async function amendOrder(
  order: OpenOrder,
  change: OrderChange,
  onAccepted?: () => void,
): Promise<void> {
  const market = markets.peek().find(({ marketId }) => marketId === order.marketId)!;
  const fields = {
    orderId: order.orderId,
    quantityLots: change.quantityLots,
    ...changed("priceTicks", order, change),
    ...changed("triggerPriceTicks", order, change),
    ...changed("trailingTicks", order, change),
  };
  const send = async (): Promise<void> => {
    const isAccepted = await attempt(
      (from, account) => from.command("exchange.amend-order", { ...account, ...fields }),
      orderRefusal,
    );
    if (isAccepted) onAccepted?.();
  };
  let doubt: string | undefined;
  const isChecked = await attempt(async () => {
    doubt = farChangeText(order, change, await pricesFor(order, market), market);
  });
  if (!isChecked) return;
  if (doubt === undefined || isConfirmed(fields)) return send();
  orderComplaint.value = doubt;
  confirmChange.value = () => void send();
}

/** Queries the prices, because the order may be in another market than the selected one. */
async function pricesFor({ side }: OpenOrder, { marketId }: Market): Promise<Prices> {
  const from = client.peek()!;
  const [top, { lastPriceTicks }] = await Promise.all([
    from.query("exchange.top-of-book", { marketId }, { consistency: "local" }),
    from.query("exchange.market", { marketId }, { consistency: "local" }),
  ]);
  const [priceTicks, ownSideTicks] =
    side === "buy" ? [top.offerPriceTicks, top.bidPriceTicks] : [top.bidPriceTicks, top.offerPriceTicks];
  const levels = priceTicks === 0 ? [] : [{ priceTicks, quantityLots: 1 }];
  return { levels, lastTicks: lastPriceTicks, ownSideTicks };
}

/** Leaves out a field that keeps its value. */
function changed(
  name: "priceTicks" | "triggerPriceTicks" | "trailingTicks",
  order: OpenOrder,
  change: OrderChange,
): Partial<OrderChange> {
  return change[name] === undefined || change[name] === order[name] ? {} : { [name]: change[name] };
}
