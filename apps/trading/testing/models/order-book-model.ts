import type { SequentialModel } from "@lockstep/test-kit/checkers/linearizability/sequential-model";
import {
  type Message,
  OrderStatus,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";

/**
 * Commands and queries of one market, as sent. The cluster time at which a command was applied decides which dated
 * orders have expired; if the recorder does not know it, none have.
 */
export type BookInput = { readonly marketId: number; readonly nowUs?: number } & (
  | { readonly kind: "place"; readonly order: Message<"PlaceOrder"> }
  /** The recorder adds the market, which the command itself does not name; the same holds for the next one. */
  | { readonly kind: "cancel"; readonly cancel: OrderReference }
  | { readonly kind: "amend"; readonly amend: Message<"AmendOrder"> }
  /** Cancels all orders of one account. */
  | { readonly kind: "cancelAll"; readonly accountId: number }
  | { readonly kind: "top" | "book" }
);

export interface OrderReference {
  readonly accountId: number;
  readonly orderId?: number | undefined;
  readonly clientOrderId?: number | undefined;
}

/** The part of a reply that concerns the book; other fields are not compared. */
export type BookOutput =
  /** The order id is absent in histories that identify orders only by client order ids. */
  | ({ readonly kind: "placed"; readonly orderId?: number } & Pick<
      Message<"OrderPlaced">,
      Result | "quoteAmount"
    >)
  | ({ readonly kind: "cancelled" } & Pick<Message<"CancelConfirmed">, "cancelledLots" | "executedLots">)
  | ({ readonly kind: "amended" } & Pick<
      Message<"AmendConfirmed">,
      Result | "priceTicks" | "quantityLots" | "keptPriority"
    >)
  /** The count is absent if the command concerned several markets. */
  | { readonly kind: "cancelledAll"; readonly orderCount?: number }
  | ({ readonly kind: "top" } & Omit<Message<"TopOfBookState">, "marketId" | "sequence">)
  | ({ readonly kind: "book" } & Pick<Message<"BookImage">, "bids" | "offers">)
  /** Cancel and amend found no open order: it is filled, cancelled or expired, or was never placed. */
  | { readonly kind: "not open" }
  /** A post-only order would have traded at once. */
  | { readonly kind: "would trade" }
  /** Refused for a reason outside the book, such as money. Nothing changed. */
  | { readonly kind: "refused" };

type Result = "status" | "executedLots" | "remainingLots";

/** An open order; its total quantity is the executed part plus the remaining one. */
interface OpenOrder {
  /** 0 if no client received it. */
  readonly orderId: number;
  /** 0 for none. */
  readonly clientOrderId: number;
  readonly accountId: number;
  readonly side: Side;
  readonly postOnly: boolean;
  readonly selfTradePrevention: SelfTradePrevention;
  /** 0 for never. */
  readonly expiresAtUs: number;
  priceTicks: number;
  executedLots: number;
  /** 0 when the order is closed; the end of the operation removes it. */
  remainingLots: number;
}

/** Open orders. Of those at one price, the first has the highest priority. */
type BookState = readonly Readonly<OpenOrder>[];
/** The same during an operation, which changes its own copies. */
type Book = OpenOrder[];

/**
 * Models the order book of one market by its rules: price-time priority, times in force, self-trade prevention,
 * post-only orders, amendments. It ignores money, limits and price bands, and accepts any refusal for them.
 * Histories must not use a client order id twice.
 *
 * @param tickSize of the market: minor units of the quote asset
 */
export function orderBookModel(tickSize: number): SequentialModel<BookState, BookInput, BookOutput> {
  const apply = (state: BookState, input: BookInput, orderId: number): [BookState, BookOutput] => {
    const book = state.map((one) => ({ ...one }));
    const output = operate(book, input, orderId, tickSize);
    return [book.filter(({ remainingLots }) => remainingLots > 0), output];
  };
  return {
    initial: [],
    step(state, input, output) {
      const before = withoutExpired(state, input.nowUs);
      if (output?.kind === "refused") return [before];
      const orderId = output?.kind === "placed" ? (output.orderId ?? 0) : 0;
      // An id belongs to one open order at a time.
      if (orderId !== 0 && before.some((one) => one.orderId === orderId)) return [];
      const [after, expected] = apply(before, input, orderId);
      if (output !== undefined) return isSame(expected, output) ? [after] : [];
      return bookText(after) === bookText(before) ? [before] : [after, before];
    },
    identify: bookText,
    partitionOf: ({ marketId }) => `market ${marketId}`,
    outputOf: (state, input) => apply(withoutExpired(state, input.nowUs), input, 0)[1],
  };
}

function operate(book: Book, input: BookInput, orderId: number, tickSize: number): BookOutput {
  switch (input.kind) {
    case "place":
      return place(book, input.order, orderId, tickSize);
    case "cancel": {
      const order = find(book, input.cancel);
      if (order === undefined) return { kind: "not open" };
      const { remainingLots: cancelledLots, executedLots } = order;
      order.remainingLots = 0;
      return { kind: "cancelled", cancelledLots, executedLots };
    }
    case "amend":
      return amend(book, input.amend);
    case "cancelAll": {
      const own = book.filter(({ accountId }) => accountId === input.accountId);
      for (const order of own) order.remainingLots = 0;
      return { kind: "cancelledAll", orderCount: own.length };
    }
    case "top": {
      const [bid, offer] = [levels(book, Side.Buy)[0], levels(book, Side.Sell)[0]];
      return {
        kind: "top",
        bidPriceTicks: bid?.priceTicks ?? 0,
        bidQuantityLots: bid?.quantityLots ?? 0,
        offerPriceTicks: offer?.priceTicks ?? 0,
        offerQuantityLots: offer?.quantityLots ?? 0,
      };
    }
    case "book":
      return { kind: "book", bids: levels(book, Side.Buy), offers: levels(book, Side.Sell) };
  }
}

function place(book: Book, command: Message<"PlaceOrder">, orderId: number, tickSize: number): BookOutput {
  const { accountId, side, type, timeInForce, postOnly, selfTradePrevention, quantityLots } = command;
  const order: OpenOrder = {
    orderId,
    clientOrderId: command.clientOrderId ?? 0,
    accountId,
    side,
    postOnly,
    selfTradePrevention,
    expiresAtUs: command.expiresAtUs ?? 0,
    priceTicks: command.priceTicks ?? 0,
    executedLots: 0,
    remainingLots: quantityLots,
  };
  if (wouldTrade(book, order, order.priceTicks)) return { kind: "would trade" };
  const limit = type === OrderType.Market ? marketLimit(book, order) : order.priceTicks;
  const mayMatch = timeInForce !== TimeInForce.FillOrKill || canFill(book, order, limit);
  const { notionalTicks, isEnded } = match(mayMatch ? book : [], order, limit);
  const mayRest = timeInForce === TimeInForce.GoodTillCancelled || timeInForce === TimeInForce.GoodTillDate;
  const status = rest(book, order, mayRest && !isEnded);
  const { executedLots } = order;
  const remainingLots = status === OrderStatus.Cancelled ? 0 : order.remainingLots;
  return { kind: "placed", status, executedLots, remainingLots, quoteAmount: notionalTicks * tickSize };
}

function amend(book: Book, change: Message<"AmendOrder">): BookOutput {
  const order = find(book, change);
  if (order === undefined) return { kind: "not open" };
  const { priceTicks = order.priceTicks, quantityLots } = change;
  const remainingLots = quantityLots - order.executedLots;
  const amended = (status: OrderStatus, keptPriority: boolean): BookOutput => ({
    kind: "amended",
    priceTicks: order.priceTicks,
    quantityLots: order.executedLots + order.remainingLots,
    executedLots: order.executedLots,
    remainingLots: status === OrderStatus.Cancelled ? 0 : order.remainingLots,
    status,
    keptPriority,
  });
  if (remainingLots <= 0) {
    order.remainingLots = 0;
    return amended(OrderStatus.Cancelled, false);
  }
  if (priceTicks === order.priceTicks && remainingLots <= order.remainingLots) {
    order.remainingLots = remainingLots;
    return amended(statusOf(order, true), true);
  }
  if (wouldTrade(book, order, priceTicks)) return { kind: "would trade" };
  book.splice(book.indexOf(order), 1);
  Object.assign(order, { priceTicks, remainingLots });
  const { isEnded } = match(book, order, priceTicks);
  return amended(rest(book, order, !isEnded), false);
}

/** Puts the rest of an order behind all others, if it may rest. */
function rest(book: Book, order: OpenOrder, mayRest: boolean): OrderStatus {
  if (mayRest) book.push(order);
  return statusOf(order, mayRest);
}

function statusOf({ executedLots, remainingLots }: OpenOrder, rests: boolean): OrderStatus {
  if (remainingLots === 0) return OrderStatus.Filled;
  if (!rests) return OrderStatus.Cancelled;
  return executedLots > 0 ? OrderStatus.PartlyFilled : OrderStatus.Open;
}

const { CancelBoth, CancelNewest, CancelOldest, Decrement, None } = SelfTradePrevention;

/**
 * Matches an order that is in no book with all orders that it may trade with.
 *
 * @returns the total of its trades, price in ticks times lots; and true if self-trade prevention has ended the order
 */
function match(book: Book, taker: OpenOrder, limit: number): { notionalTicks: number; isEnded: boolean } {
  let notionalTicks = 0;
  for (const maker of within(book, taker.side, limit)) {
    const lots = Math.min(taker.remainingLots, maker.remainingLots);
    const prevention = preventionOf(taker, maker);
    if (lots === 0) break;
    if (prevention === CancelNewest) return { notionalTicks, isEnded: true };
    if (prevention === CancelOldest || prevention === CancelBoth) {
      maker.remainingLots = 0;
      if (prevention === CancelBoth) return { notionalTicks, isEnded: true };
      continue;
    }
    maker.remainingLots -= lots;
    if (prevention === Decrement && lots === taker.remainingLots) return { notionalTicks, isEnded: true };
    taker.remainingLots -= lots;
    if (prevention === Decrement) continue;
    maker.executedLots += lots;
    taker.executedLots += lots;
    notionalTicks += lots * maker.priceTicks;
  }
  return { notionalTicks, isEnded: false };
}

/** True if an order would be filled completely at once, without ending by another rule. */
function canFill(book: Book, taker: OpenOrder, limit: number): boolean {
  let wanted = taker.remainingLots;
  for (const maker of within(book, taker.side, limit)) {
    const prevention = preventionOf(taker, maker);
    if (prevention === None) wanted -= maker.remainingLots;
    else if (prevention !== CancelOldest) return false;
    if (wanted <= 0) return true;
  }
  return false;
}

function preventionOf(taker: OpenOrder, maker: OpenOrder): SelfTradePrevention {
  return taker.accountId === maker.accountId ? taker.selfTradePrevention : None;
}

/** Finds the worst price down to which the book has the lots of a market order, or all lots if it has fewer. */
function marketLimit(book: Book, { side, remainingLots }: OpenOrder): number {
  const makers = within(book, side, side === Side.Buy ? Infinity : 0);
  let lots = remainingLots;
  const last = makers.find((maker) => (lots -= maker.remainingLots) <= 0) ?? makers.at(-1);
  return last?.priceTicks ?? 0;
}

function wouldTrade(book: Book, { side, postOnly }: OpenOrder, priceTicks: number): boolean {
  return postOnly && within(book, side, priceTicks).length > 0;
}

/** Lists the orders that an order of this side may trade with, best price and oldest first. */
function within(book: Book, side: Side, limit: number): Book {
  if (side === Side.Buy) return sideOf(book, Side.Sell).filter(({ priceTicks }) => priceTicks <= limit);
  return sideOf(book, Side.Buy).filter(({ priceTicks }) => priceTicks >= limit);
}

/** Lists the orders of a side, best price and oldest first. */
function sideOf<Order extends Readonly<OpenOrder>>(book: readonly Order[], side: Side): Order[] {
  const worse = side === Side.Buy ? -1 : 1;
  return book.filter((one) => one.side === side).sort((a, b) => worse * (a.priceTicks - b.priceTicks));
}

/** Lists the price levels of a side, best first. */
function levels(book: Book, side: Side): Message<"BookImage">["bids"] {
  const found = new Map<number, { priceTicks: number; quantityLots: number; orderCount: number }>();
  for (const { priceTicks, remainingLots } of sideOf(book, side)) {
    const { quantityLots, orderCount } = found.get(priceTicks) ?? { quantityLots: 0, orderCount: 0 };
    found.set(priceTicks, {
      priceTicks,
      quantityLots: quantityLots + remainingLots,
      orderCount: orderCount + 1,
    });
  }
  return [...found.values()];
}

/** Finds the open order with this order id or client order id. */
function find(
  book: Book,
  { accountId, orderId = 0, clientOrderId = 0 }: OrderReference,
): OpenOrder | undefined {
  return book.find(
    (one) =>
      one.accountId === accountId &&
      (orderId === 0 ? one.clientOrderId === clientOrderId : one.orderId === orderId),
  );
}

function withoutExpired(book: BookState, nowUs = 0): BookState {
  return book.filter(({ expiresAtUs }) => expiresAtUs === 0 || expiresAtUs > nowUs);
}

/** Returns a text that is equal only for equal books. */
function bookText(book: BookState): string {
  const text = (one: Readonly<OpenOrder>): string =>
    `${one.orderId}/${one.accountId}/${one.clientOrderId}@${one.priceTicks}:${one.executedLots}+${one.remainingLots}` +
    `${one.postOnly ? "p" : ""}s${one.selfTradePrevention}${one.expiresAtUs === 0 ? "" : `<${one.expiresAtUs}`}`;
  return [Side.Buy, Side.Sell].map((side) => sideOf(book, side).map(text).join(" ")).join("|");
}

function isSame(expected: BookOutput, actual: BookOutput): boolean {
  const isUncounted = actual.kind === "cancelledAll" && actual.orderCount === undefined;
  return isUncounted ? expected.kind === actual.kind : hasAll(actual, expected);
}

/** True if an answer has everything that is expected; it may have other fields, too. */
function hasAll(actual: unknown, expected: unknown): boolean {
  if (typeof expected !== "object" || expected === null) return actual === expected;
  if (Array.isArray(expected) && (actual as unknown[]).length !== expected.length) return false;
  const fields = actual as Readonly<Record<string, unknown>>;
  return Object.entries(expected).every(([name, value]) => hasAll(fields[name], value));
}
