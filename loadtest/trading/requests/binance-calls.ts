import { toBotOrderId } from "@lockstep/binance/orders/order-ids";
import { decimalPrice } from "../orders/place-order.ts";
import { symbolOf } from "../orders/venue-setup.ts";
import type { AdapterCalls } from "./request-rows.ts";

const symbol = symbolOf(0).replace("-", "");

export const binanceCalls: AdapterCalls = (bidTicks) => ({
  place: {
    method: "POST",
    path: "/api/v3/order",
    fields: () => ({
      symbol,
      side: "BUY",
      type: "LIMIT",
      timeInForce: "IOC",
      price: decimalPrice(bidTicks),
      quantity: 1,
    }),
    expected: '"status":"EXPIRED"',
  },
  cancel: {
    method: "DELETE",
    path: "/api/v3/order",
    fields: ({ orderId }) => ({ symbol, orderId: toBotOrderId(orderId) }),
    expected: '"status":"CANCELED"',
  },
  book: { method: "GET", path: "/api/v3/depth", fields: () => ({ symbol }), expected: '"bids":[[' },
  balances: { method: "GET", path: "/api/v3/account", fields: () => ({}), expected: '"asset":"USD"' },
});
