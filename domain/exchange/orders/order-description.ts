// What debuggers and `console.log` show for an order.
import { exchangeEnums } from "../messages/exchange-enums.ts";
import type { Order } from "./order.ts";
import { terms } from "./order-terms.ts";
import { encodeTerm, type TermName } from "./term-properties.ts";

/** An order's fields are getters, which debuggers do not evaluate unless asked. */
export const debugMembers: PropertyDescriptorMap = {
  // V8's inspector does evaluate a getter without a script, such as a proxy.
  summary: { get: new Proxy(summary, {}) },
  [Symbol.for("debug.description")]: { value: summary },
  [Symbol.for("debug.properties")]: { value: properties },
  [Symbol.for("nodejs.util.inspect.custom")]: { value: properties },
};

function summary(this: Order): string {
  return describeOrder(this);
}

function properties(this: Order): object {
  return orderProperties(this);
}

export function describeOrder({ id, isClosed, openLots, price, quantity, side, status }: Order): string {
  if (isClosed) return `Order ${id}: closed`;
  const lots = `${nameOf("Side", side)} ${openLots} of ${quantity}`;
  return `Order ${id}: ${lots} at ${price || "market"}, ${nameOf("OrderStatus", status)}`;
}

/** Lists the main fields and the terms that the order has, with enums by name. */
function orderProperties(order: Order): object {
  const { id, accountId, marketId, clientOrderId, price, quantity, remaining, executed } = order;
  if (order.isClosed) return { id, isClosed: true };
  const shown: Record<string, unknown> = {
    id,
    accountId,
    marketId,
    clientOrderId,
    side: nameOf("Side", order.side),
    type: nameOf("OrderType", order.type),
    timeInForce: nameOf("TimeInForce", order.timeInForce),
    selfTradePrevention: nameOf("SelfTradePrevention", order.selfTradePrevention),
    postOnly: order.postOnly,
    status: nameOf("OrderStatus", order.status),
    price,
    quantity,
    remaining,
    executed,
    notional: order.notional,
    fee: order.fee,
    held: order.held,
    expiresAt: order.expiresAt,
  };
  for (const term of terms.all) {
    const value = order[term.name as TermName];
    if (encodeTerm(term, value) === 0) continue;
    if (term.field?.kind === "enum") shown[term.name] = nameOf(term.field.of, value);
    else shown[term.name] = typeof value === "object" ? describeOrder(value) : value;
  }
  return shown;
}

function nameOf(type: keyof typeof exchangeEnums, value: unknown): string | undefined {
  return Object.entries(exchangeEnums[type].values).find(([, number]) => number === value)?.[0];
}
