import type { Context } from "../../contract/context.ts";
import { Amendments } from "../commands/amendments.ts";
import { checkExits, exitTerms, placeExits } from "../commands/bracket-orders.ts";
import { Cancellations } from "../commands/cancellations.ts";
import { InnerOrders as PresentInnerOrders } from "../commands/inner-orders.ts";
import { acceptOrder } from "../commands/order-acceptance.ts";
import { OrderCheck as PresentCheck } from "../commands/order-check.ts";
import { OrderEntry as PresentEntry, type Placement } from "../commands/order-entry.ts";
import { findLinks, link, NO_LINKS } from "../commands/order-links.ts";
import { findOrder, referenceOf } from "../commands/order-lookup.ts";
import { replyToRetry } from "../commands/order-retries.ts";
import { type CancelReason, type Decoder, decoders, type Message } from "../exchange-messages.ts";
import { ExchangeQueries as PresentQueries } from "../exchange-queries.ts";
import type { OrderCause } from "../extensions/exchange-hooks.ts";
import type { IncomingTerms } from "../extensions/hook-subjects.ts";
import { replyOrderPlaced } from "../generated/message-writers.ts";
import type { Market } from "../markets/market.ts";
import type { Bracket, BracketExits } from "../orders/brackets.ts";
import { Order } from "../orders/order.ts";
import { requestOf } from "../orders/order-request.ts";
import type { Rejection } from "../../contract/rejection.ts";
import { costAt } from "../trading/order-rules.ts";
import type { Trading } from "../trading/trading.ts";
import { requestIn, signedSlotOf } from "./orders.ts";
import { laterTriggerPriceOf } from "./rules.ts";
import { passes } from "./wrapping.ts";

type Placed = Decoder<"PlaceOrder">;

const orderIn = ({ orders }: Trading, slot: number): Order => new Order(orders.pool, slot);

export const OrderCheck: new (trading: Trading, entry?: PresentEntry) => PresentCheck = PresentCheck;
export type OrderCheck = PresentCheck;
export const ExchangeQueries: new (trading: Trading, changes?: Cancellations) => PresentQueries =
  PresentQueries;
export type ExchangeQueries = PresentQueries;

export class BracketOrders {
  bracket: Bracket | undefined;

  constructor(
    private readonly trading: Trading,
    _entry: PresentEntry,
    readonly exits: BracketExits,
  ) {}

  get takeProfitOrderId(): number {
    return this.bracket?.orderIds[1] ?? 0;
  }
  get stopOrderId(): number {
    return this.bracket?.orderIds[2] ?? 0;
  }

  allow(message: Placed, _lots: number, market: Market, to: Context): boolean {
    return passes(checkExits(this.trading, { ...requestIn(message), exits: this.exits }, market, to), to);
  }
  termsOf(message: Placed, quantity: number, market: Market): IncomingTerms[] {
    return exitTerms({ request: { ...requestIn(message), exits: this.exits }, quantity, market });
  }
  place(slot: number, market: Market, to: Context): void {
    this.bracket = placeExits(this.trading, orderIn(this.trading, slot), this.exits, market, to);
  }
}
export type OrdersBehind = BracketOrders;

function isPlaced(placement: Placement | Rejection, behind: OrdersBehind | undefined, to: Context): boolean {
  if (!passes(placement, to)) return false;
  if (behind !== undefined) behind.bracket = placement.bracket;
  return true;
}

export class OrderEntry extends PresentEntry {
  override onPlaceOrder(
    message: Placed,
    to: Context,
    behind?: OrdersBehind,
    cause: OrderCause = "place",
  ): void {
    isPlaced(this.place({ ...requestIn(message), cause, exits: behind?.exits }, to), behind, to);
  }

  marketOfNew(message: Placed, to: Context): Market | undefined {
    const trading = this["trading"];
    const repeated =
      trading.rules.checkCaller(message.accountId, to) ?? replyToRetry(trading, requestIn(message), to);
    if (!passes(repeated, to)) return undefined;
    if (repeated !== undefined) {
      replyOrderPlaced(to, repeated);
      return undefined;
    }
    const market = trading.rules.checkSuspension(message.accountId) ?? trading.findMarket(message.marketId);
    return passes(market, to) ? market : undefined;
  }

  placeBehind(message: Placed, market: Market, to: Context): number {
    const request = requestIn(message);
    const links = findLinks(this["trading"], request, true, to);
    if (!passes(links, to)) return 0;
    const { customFields, quantityLots: quantity } = request;
    const sizing = { quantity, triggerPrice: laterTriggerPriceOf(message), cost: costAt(0, 0, market) };
    const admission = { request, market, customFields, links, waits: true, validUntil: 0, ...sizing };
    return acceptOrder(this["trading"], admission, 0, to).slot;
  }
}

export class InnerOrders extends PresentInnerOrders {
  place(
    cause: OrderCause,
    order: Message<"PlaceOrder">,
    to: Context,
    behind?: OrdersBehind,
    principalId?: number,
  ): Decoder<"OrderPlaced"> | undefined {
    const placement = this.submit({ ...requestOf(cause, order, to), exits: behind?.exits }, to, principalId);
    if (!isPlaced(placement, behind, this.context)) return undefined;
    return new decoders.OrderPlaced().wrap(this.context.replies.view, 0);
  }
}

export class OrderChanges extends Cancellations {
  onAmendOrder(message: Decoder<"AmendOrder">, to: Context): void {
    new Amendments(this["trading"]).onAmendOrder(message, to);
  }

  find(message: Parameters<typeof referenceOf>[0], to: Context, past?: number): number {
    const order = findOrder(this["trading"], referenceOf(message), to, past);
    return passes(order, to) ? signedSlotOf(order) : 0;
  }

  cancelOf(
    accountId: number,
    marketId: number,
    isMeant: (slot: number) => boolean,
    reason: CancelReason,
    to: Context,
  ): number {
    const test = (order: Order): boolean =>
      (marketId === 0 || order.marketId === marketId) && isMeant(order.slot);
    return this.cancelWhere(accountId, test, reason, to);
  }
}

export class OrderLinks {
  private links = NO_LINKS;
  private given = 0;

  constructor(private readonly trading: Trading) {}

  get bought(): number {
    return this.links.parentLots;
  }
  get isBound(): boolean {
    return (this.links.partner ?? this.links.parent) !== undefined || this.bought > 0;
  }

  find(message: Placed, _market: Market, waits: boolean, to: Context): boolean {
    const links = findLinks(this.trading, requestIn(message), waits, to);
    this.links = passes(links, to) ? links : NO_LINKS;
    return this.links === links;
  }
  giveWay(market: Market): void {
    this.given = this.links.partner?.held ?? 0;
    if (this.links.partner) this.trading.settlement.release(this.links.partner, market);
  }
  takeBack(market: Market): void {
    if (this.links.partner) this.trading.settlement.coverPartly(this.links.partner, market, this.given);
  }
  heldByAlternative(side: number): number {
    return this.links.partner?.side === side ? this.links.partner.held : 0;
  }
  bind(slot: number, market: Market): void {
    link(this.trading, orderIn(this.trading, slot), this.links, market);
  }
}

export function holdFor(
  trading: Trading,
  slot: number,
  price: number,
  lots: number,
  market: Market,
  to: Context,
): boolean {
  const [order, { settlement }] = [orderIn(trading, slot), trading];
  return passes(settlement.cover(order, market, settlement.needFor(order, market, lots, price, to)), to);
}

export function passesHooks(
  trading: Trading,
  slot: number,
  price: number,
  lots: number,
  held: number,
  market: Market,
  to: Context,
): boolean {
  return passes(
    new Amendments(trading)["askExtensions"](orderIn(trading, slot), price, lots, held, market, to),
    to,
  );
}

export function changeWaiting(
  trading: Trading,
  slot: number,
  message: Decoder<"AmendOrder">,
  market: Market,
  to: Context,
): boolean {
  const order = orderIn(trading, slot);
  const price = message.hasPriceTicks ? message.priceTicks : order.price;
  const amendment = { order, market, price, quantity: message.quantityLots, expiresAt: order.expiresAt };
  return passes(new Amendments(trading)["changeWaiting"](amendment, message, to), to);
}
