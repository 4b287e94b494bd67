// What debuggers, `console.log` and `JSON.stringify` show for an order. Its only own properties are its slot and the whole pool.
import { customValuesOf } from "../../contract/values/custom-values.ts";
import { exchangeEnums } from "../messages/exchange-enums.ts";
import type { KnownOrder, Order } from "./order.ts";
import { terms } from "./order-terms.ts";
import { encodeTerm, type TermName } from "./term-properties.ts";

/** Makes debuggers and `console.log` show what `toString` and `toJSON` return. They do not evaluate getters unless asked. */
export const debugMembers: PropertyDescriptorMap = {
  // V8's inspector does evaluate a getter without a script, such as a proxy.
  summary: { get: new Proxy(summary, {}) },
  [Symbol.for("debug.description")]: { value: summary },
  [Symbol.for("debug.properties")]: { value: properties },
  [Symbol.for("nodejs.util.inspect.custom")]: { value: properties },
};

interface Described {
  toString(): string;
  toJSON(): object;
}

function summary(this: Described): string {
  return this.toString();
}

function properties(this: Described): object {
  return this.toJSON();
}

export function describeOrder({
  id,
  isClosed,
  openLots,
  price,
  quantity,
  side,
  status,
}: Pick<Order, "id" | "isClosed" | "openLots" | "price" | "quantity" | "side" | "status">): string {
  if (isClosed) return `Order ${id}: closed`;
  const lots = `${nameOf("Side", side)} ${openLots} of ${quantity}`;
  return `Order ${id}: ${lots} at ${price || "market"}, ${nameOf("OrderStatus", status)}`;
}

/** Lists the main fields of an order, with enums by name. */
export function fieldsShownOf(order: KnownOrder): Record<string, unknown> {
  const { id, accountId, marketId, clientOrderId, price, quantity, remaining, executed } = order;
  return {
    id,
    accountId,
    marketId,
    clientOrderId,
    ...(order.clientOrderName !== "" && { clientOrderName: order.clientOrderName }),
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
}

/** Lists the terms that an order has. A linked order is only described, because it links back. */
export function termsShownOf(order: Order): Record<string, unknown> {
  const shown: Record<string, unknown> = {};
  if (order.customFields !== "") shown["customFields"] = customValuesOf(order.customFields);
  for (const term of terms.all) {
    const value = order[term.name as TermName];
    if (encodeTerm(term, value) === 0) continue;
    if (term.field?.kind === "enum") shown[term.name] = nameOf(term.field.of, value);
    else shown[term.name] = typeof value === "object" ? describeOrder(value) : value;
  }
  return shown;
}

export function nameOf(type: keyof typeof exchangeEnums, value: unknown): string | undefined {
  return Object.entries(exchangeEnums[type].values).find(([, number]) => number === value)?.[0];
}
