import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { stateAfter, type StatedEvent } from "@lockstep/domain/exchange/order-life";
import type { Catalog } from "@lockstep/gateway/catalog";
import { decimalSchema, type Fields, type JsonSchema, type MessageShape } from "@lockstep/gateway/feed/feed";
import { givenIdOf } from "../adapters/order-numbers.ts";
import type { Market } from "../client/market.ts";
import { averagePrice } from "../markets/average-price.ts";
import { type DecimalShape, decimalShape } from "./decimal-shape.ts";
import { type CompletedEvent, type Sums, sumsOf } from "./order-states.ts";

/** Event of the feed alone: the log has none when a trailing order's trigger moves. */
const TRAILED = "order-trailed";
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
  "timeUs",
];
/** Fields that describe the order also in an event with details. */
const OF_ORDER = ["side", "customFields"];
/** Sums that no event keeps current, so a client's copy of the order would go stale. */
const SUMS = ["quoteAmount", "feeAmount", "heldAmount"];

interface EventShapes {
  readonly order: DecimalShape;
  readonly detail: DecimalShape | undefined;
}

/** Writes open orders and their events, so that a client can merge each `order` into its copy. */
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

  openOrder(order: Fields, market: Market): Fields {
    const averagePrice = order["executedLots"] === 0 ? undefined : averageOf(sumsOf(order), market);
    return Object.assign(commonOf(order, order, market), this.#open.write(order, market), { averagePrice });
  }

  update(event: string, { body, terms, sums }: CompletedEvent, market: Market): Fields {
    const { order, detail } = this.#events.get(event)!;
    const common = commonOf(body, stateAfter({ event, body } as StatedEvent) as Fields, market);
    Object.assign(common, order.write(body, market), this.#open.write(terms, market));
    common["averagePrice"] = sums && averageOf(sums, market);
    const members = { event, order: common };
    return detail === undefined ? members : { ...members, [DETAILS[event]!]: detail.write(body, market) };
  }

  trailed(order: Fields, market: Market): Fields {
    const trigger = this.#open.write({ triggerPriceTicks: order["triggerPriceTicks"] }, market);
    return { event: TRAILED, order: Object.assign(commonOf(order, order, market), trigger) };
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
          enum: [...this.#events.keys(), TRAILED],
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

function averageOf(sums: Sums, market: Market): string {
  const places = Math.max(market.priceGrid.places, market.quote.decimals);
  const average = averagePrice(market, sums, places + AVERAGE_PLACES);
  const [usual, further] = [average.slice(0, -AVERAGE_PLACES), average.slice(-AVERAGE_PLACES)];
  return `${usual}${further.replace(/(?<!0)0+$/, "")}`.replace(/\.$/, "");
}

function commonOf(
  body: Fields,
  { status, executedLots, remainingLots }: Fields,
  market: Market,
): Record<string, unknown> {
  const quantityOf = (lots: unknown): string | undefined =>
    typeof lots === "number" ? market.quantity(lots) : undefined;
  return {
    orderId: body["orderId"],
    clientOrderId: givenIdOf(body),
    symbol: market.symbol,
    status,
    executedQuantity: quantityOf(executedLots),
    remainingQuantity: quantityOf(remainingLots),
  };
}

function objectOf(shapes: readonly Pick<DecimalShape, "properties">[], description: string): JsonSchema {
  const entries = shapes.flatMap(({ properties }) => Object.entries(properties));
  const firsts = entries.filter(([name], at) => entries.findIndex(([other]) => other === name) === at);
  return { type: "object", description, properties: Object.fromEntries(firsts) };
}
