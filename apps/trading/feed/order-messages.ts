import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import {
  type LivingOrder,
  type OrderEvent,
  type OrderProgress,
  PASSING_TERMS,
  stateAfter,
  type StatedEvent,
} from "@lockstep/domain/exchange/order-life";
import type { Catalog } from "@lockstep/gateway/catalog";
import { decimalSchema, type Fields, type JsonSchema, type MessageShape } from "@lockstep/gateway/feed/feed";
import { givenIdOf } from "../adapters/order-numbers.ts";
import type { Market } from "../client/market.ts";
import { averagePrice } from "../markets/average-price.ts";
import { type DecimalShape, decimalShape } from "./decimal-shape.ts";

export type FollowedOrder = LivingOrder & Fields;

/** Places that an average price may have beyond those of the market's prices. */
const AVERAGE_PLACES = 8;

/** Events whose price and quantity are not the order's, and the member that has them. */
const DETAILS: Readonly<Record<string, "fill" | "match" | undefined>> = {
  "order-filled": "fill",
  "fill-busted": "fill",
  "self-trade-prevented": "match",
};

/** Fields that every order has in a form of the feed's own, or that the message around it has. */
const COMMON = [
  "accountId",
  "orderId",
  "clientOrderId",
  "clientOrderName",
  "status",
  "executedLots",
  "remainingLots",
  "openLots",
  "executedAmount",
  "timeUs",
];
/** Fields that describe the order also in an event with details. */
const OF_ORDER = ["side", "customFields"];
/** Sums that no event keeps current, so a client's copy of the order would go stale. */
const SUMS = ["quoteAmount", "feeAmount", "heldAmount"];
/** Conditions that a client may have from before a resume, by the event in which an order can lose them. */
const PASSING: Readonly<Record<string, readonly string[] | undefined>> = {
  "order-waits": PASSING_TERMS,
  "order-trailed": ["triggerPriceTicks"],
};

interface EventShapes {
  readonly order: DecimalShape;
  readonly detail: DecimalShape | undefined;
}

/** Writes open orders and their events. Invariant: merging each `order` into a copy gives what a snapshot has. */
export class OrderMessages {
  readonly #open: DecimalShape;
  readonly #events = new Map<string, EventShapes>();
  readonly #statusSchema: JsonSchema;

  constructor(catalog: Catalog) {
    const { image, events } = catalog.channel("exchange.orders")!;
    this.#open = decimalShape(image!.replies[0], [...COMMON, ...SUMS], "orders");
    this.#statusSchema = decimalShape(image!.replies[0], [], "orders").properties["status"];
    for (const event of events) {
      const name = kebab(event.name);
      const hasDetail = DETAILS[name] !== undefined;
      const ofDetail = Object.keys(event.definition.fields).filter(
        (field) => hasDetail && !OF_ORDER.includes(field),
      );
      this.#events.set(name, {
        order: decimalShape(event, [...COMMON, ...ofDetail]),
        detail: hasDetail ? decimalShape(event, [...COMMON, ...OF_ORDER]) : undefined,
      });
    }
  }

  /** @returns JSON */
  openOrder(order: Fields, market: Market): string {
    const average = order["executedLots"] === 0 ? "" : `,"averagePrice":"${averageOf(order, market)}"`;
    return `{${commonOf(order, order, market)}${this.#open.text(order, market)}${average}}`;
  }

  /**
   * @param before the order until this event; undefined if the stream does not follow it
   * @returns members of a message, as JSON
   */
  update(
    told: OrderEvent,
    before: FollowedOrder | undefined,
    after: FollowedOrder | undefined,
    market: Market,
  ): string {
    const { event, body, timeUs } = told;
    const shapes = this.#events.get(event)!;
    let order = commonOf(body, stateAfter(told as StatedEvent), market) + shapes.order.text(body, market);
    if (event === "order-accepted") order += `,"placedAtUs":${timeUs ?? null}`;
    else if (event === "order-filled") order += `,"averagePrice":${averageAfter(body, after, market)}`;
    const lost = lostTerms(told, before, after);
    if (lost.length > 0) {
      order += this.#open.text(Object.fromEntries(lost.map((name) => [name, null])), market);
    }
    const detail = shapes.detail?.text(body, market).slice(1);
    return `"event":"${event}","order":{${order}}${detail === undefined ? "" : `,"${DETAILS[event]}":{${detail}}`}`;
  }

  get openOrderSchema(): JsonSchema {
    return this.#orderSchema([this.#open], "an open order");
  }

  get updateShape(): Omit<MessageShape, "doc"> {
    const shapesOf = (member: string): DecimalShape[] =>
      [...this.#events].flatMap(([name, { detail }]) => (DETAILS[name] === member ? [detail!] : []));
    const triggerSide = { anyOf: [this.#open.properties["triggerSide"], { type: "null" }] };
    const ofEvents = Array.from(this.#events.values(), ({ order }) => order);
    const orders = [{ properties: { triggerSide } }, ...ofEvents, this.#open];
    return {
      properties: {
        event: {
          type: "string",
          enum: [...this.#events.keys()],
          description: "later versions may add others",
        },
        order: this.#orderSchema(
          orders,
          "the order's state after the event, and the terms that the event sets",
        ),
        fill: objectOf(shapesOf("fill"), "the trade of order-filled and fill-busted"),
        match: objectOf(shapesOf("match"), "the trade that self-trade-prevented has blocked"),
      },
      optional: ["fill", "match"],
    };
  }

  #orderSchema(shapes: readonly Pick<DecimalShape, "properties">[], description: string): JsonSchema {
    const common = {
      orderId: { type: "string" },
      clientOrderId: { type: "string", description: "as the client gave it; absent if it gave none" },
      symbol: { type: "string" },
      status: this.#statusSchema,
      executedQuantity: decimalSchema("quantity that has traded, including busted fills"),
      remainingQuantity: decimalSchema("open quantity; 0 once the order is closed"),
      averagePrice: {
        ...decimalSchema(
          "of all fills, including busted ones; absent before the first; null if the node cannot tell",
        ),
        type: ["string", "null"],
      },
    };
    return { ...objectOf([{ properties: common }, ...shapes], description), required: ["orderId", "symbol"] };
  }
}

/** Lists the terms that an order loses by an event. */
function lostTerms(
  { event, body }: OrderEvent,
  before: FollowedOrder | undefined,
  after: FollowedOrder | undefined,
): readonly string[] {
  if (before === undefined) return PASSING[event]?.filter((name) => !(name in body)) ?? [];
  return PASSING_TERMS.filter((name) => name in before && !(name in after!));
}

/** Writes the average price after a fill as JSON; null if the fill is older than version 9, and the earlier ones are not known. */
function averageAfter(fill: Fields, after: FollowedOrder | undefined, market: Market): string {
  const { executedLots = after?.executedLots, executedAmount = after?.quoteAmount, quantityLots } = fill;
  const quoteAmount = executedLots === quantityLots ? fill["quoteAmount"] : executedAmount;
  return quoteAmount === undefined ? "null" : `"${averageOf({ executedLots, quoteAmount }, market)}"`;
}

function averageOf({ executedLots, quoteAmount }: Fields, market: Market): string {
  const sums = { volumeLots: executedLots as number, quoteAmount: quoteAmount as number };
  const places = Math.max(market.priceGrid.places, market.quote.decimals);
  const average = averagePrice(market, sums, places + AVERAGE_PLACES);
  const [usual, further] = [average.slice(0, -AVERAGE_PLACES), average.slice(-AVERAGE_PLACES)];
  return `${usual}${further.replace(/(?<!0)0+$/, "")}`.replace(/\.$/, "");
}

function commonOf(
  body: Fields,
  { status, executedLots, remainingLots }: OrderProgress,
  market: Market,
): string {
  const clientOrderId = givenIdOf(body);
  return (
    `"orderId":"${body["orderId"] as string}"` +
    (clientOrderId === undefined ? "" : `,"clientOrderId":${JSON.stringify(clientOrderId)}`) +
    `,"symbol":${JSON.stringify(market.symbol)}` +
    (status === undefined ? "" : `,"status":"${status}"`) +
    (executedLots === undefined ? "" : `,"executedQuantity":"${market.quantity(executedLots)}"`) +
    (remainingLots === undefined ? "" : `,"remainingQuantity":"${market.quantity(remainingLots)}"`)
  );
}

function objectOf(shapes: readonly Pick<DecimalShape, "properties">[], description: string): JsonSchema {
  const entries = shapes.flatMap(({ properties }) => Object.entries(properties));
  const firsts = entries.filter(([name], at) => entries.findIndex(([other]) => other === name) === at);
  return { type: "object", description, properties: Object.fromEntries(firsts) };
}
