import { BUY } from "@lockstep/domain/exchange/markets/order-book";
import { type MarketOrders, OrderKind } from "../orders/market-orders.ts";
import { bytesOfEach } from "../../bench/sizes.ts";
import { encodeFlow, type EncodedFlow, ServiceUnderLoad } from "./matching-service.ts";

export function bytesOfOrder(count: number): number {
  const orders = restingOrders(count);
  return bytesOfEach(count, () => {
    const service = new ServiceUnderLoad();
    service.run(orders, 0, count);
    return service;
  });
}

/** @returns commands that place this number of bids, at 1,000 prices */
function restingOrders(count: number): EncodedFlow {
  const flow: MarketOrders = {
    liveOrders: count,
    count,
    kinds: new Uint8Array(count).fill(OrderKind.Add),
    sides: new Uint8Array(count).fill(BUY),
    prices: Int32Array.from({ length: count }, (_, n) => 900_000 + (n % 1_000)),
    quantities: new Int32Array(count).fill(1),
    targets: new Int32Array(count),
    slots: new Int32Array(count),
    fills: 0,
  };
  return encodeFlow(flow, false);
}
