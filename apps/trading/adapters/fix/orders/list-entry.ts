import type { exchange, Markets } from "@lockstep/trading/client";
import type { Fields, FixMessage } from "../codec/message.ts";
import { entriesOf } from "../dictionary/dictionary.ts";
import { Tag } from "../dictionary/fields.ts";
import { BusinessRejectReason, MsgType } from "../dictionary/values.ts";
import type { Handler, Request } from "../session/answers.ts";
import { businessReject } from "../session/business-reject.ts";
import { repeatsCustomFields } from "./custom-fields.ts";
import { checkAccount, checkSupported, sendRefusal } from "./order-requests.ts";
import {
  DUPLICATE,
  type OrderReference,
  OrderRefusal,
  readTerms,
  type Terms,
  UNSUPPORTED,
} from "./order-terms.ts";
import { refusalOf } from "./refusals.ts";
import type { AccountSession } from "./account-session.ts";

const ONE_CANCELS_THE_OTHER = "1";

/** True for a list of two orders, which are placed one after the other. A bracket is one command. */
export const hasSeveralCommands = (message: FixMessage): boolean =>
  message.type === MsgType.NewOrderList && Number(message.get(Tag.NoOrders)) === 2;

/** Carries out requests for lists: two alternatives, an order behind another one, and brackets. */
export class ListEntry {
  /** Handlers by message type. */
  readonly handlers: Readonly<Record<string, Handler>>;
  readonly #account: AccountSession;

  constructor(account: AccountSession) {
    this.#account = account;
    this.handlers = {
      [MsgType.NewOrderList]: (request, markets) => this.#place(request, markets),
      [MsgType.ListCancelRequest]: (request) => this.#cancel(request),
      [MsgType.ListStatusRequest]: async (request) => request.answer(() => this.#tellState(request.message)),
    };
  }

  /** Places a list. The first reports of all its orders answer the request. */
  async #place(request: Request, markets: Markets): Promise<void> {
    const { ids, lists, pending } = this.#account;
    const { message } = request;
    const listId = message.get(Tag.ListID)!;
    const orders = ordersIn(message);
    const clientIds = orders.map((order) => order.get(Tag.ClOrdID)!);
    const unreported = new Set(clientIds.filter((clientId) => ids.orderIdOf(clientId) === undefined));
    if (message.is(Tag.PossDupFlag) && unreported.size === 0) return request.answer();
    /** Orders that the exchange has taken, and whose events will be reported. */
    const taken = new Set<number>();
    let isPending = false;
    try {
      this.#check(message, orders);
      const market = markets.market(orders[0]!.get(Tag.Symbol)!);
      const all = orders.map((order) => readTerms(order, market));
      lists.begin(listId, clientIds);
      for (const [nth, terms] of all.entries()) {
        const clientId = clientIds[nth]!;
        if (!unreported.has(clientId)) continue;
        ids.noteSent(clientId, terms.clientOrderId);
        const onEnd = (): void =>
          void (unreported.delete(clientId) && unreported.size === 0 && request.answer());
        const [symbol, side] = [market.symbol, orders[nth]!.get(Tag.Side)!];
        pending.add({ clientId, terms, timeInForce: orders[nth]!.get(Tag.TimeInForce), symbol, side, onEnd });
      }
      isPending = true;
      await this.#send(message, all, (nth) => taken.add(nth));
      for (const clientId of clientIds) pending.noteDone(clientId);
    } catch (error) {
      const refusal = refusalOf(error);
      const refused = orders.filter((_, nth) => !taken.has(nth));
      if (isPending) {
        for (const clientId of clientIds) pending.remove(clientId);
        lists.forget(listId, refused);
      }
      request.answer(() => {
        for (const [nth, order] of refused.entries()) {
          sendRefusal(this.#account, order, refusal, `${message.sequence}.${nth}`);
        }
        lists.refuse(listId, refused, refusal);
      });
    }
  }

  /** @throws OrderRefusal */
  #check(message: FixMessage, orders: readonly Fields[]): void {
    const { accountId, ids, lists, identities } = this.#account;
    identities.checkAge(message);
    checkSupported(message);
    if (Number(message.get(Tag.TotNoOrders)) !== orders.length) {
      throw new OrderRefusal(UNSUPPORTED, "a list is one message: TotNoOrders is the number of its orders");
    }
    if (message.get(Tag.ContingencyType) === undefined) {
      throw new OrderRefusal(UNSUPPORTED, "a list needs ContingencyType");
    }
    const isAlternative = message.get(Tag.ContingencyType) === ONE_CANCELS_THE_OTHER;
    if (orders.length !== 2 && (isAlternative || orders.length !== 3)) {
      throw new OrderRefusal(UNSUPPORTED, "ContingencyType 1 takes 2 orders, and 2 takes 2 or 3");
    }
    const listId = message.get(Tag.ListID)!;
    if (lists.isKnown(listId) && !message.is(Tag.PossDupFlag)) {
      throw new OrderRefusal(DUPLICATE, `there is a list ${listId} already`);
    }
    const seen = new Set<string>();
    for (const order of orders) {
      checkAccount(order, accountId);
      const clientId = order.get(Tag.ClOrdID)!;
      const isTaken = !message.is(Tag.PossDupFlag) && ids.isKnown(clientId);
      if (isTaken || seen.has(clientId)) {
        throw new OrderRefusal(DUPLICATE, `there is an order ${clientId} already`);
      }
      seen.add(clientId);
    }
    if (new Set(orders.map((order) => order.get(Tag.Symbol))).size > 1) {
      throw new OrderRefusal(UNSUPPORTED, "all orders of a list are for one Symbol");
    }
  }

  /** Places all orders of a list. @param onTaken called for each order that the exchange has taken */
  async #send(message: FixMessage, orders: readonly Terms[], onTaken: (nth: number) => void): Promise<void> {
    const { client, accountId, identities } = this.#account;
    const idempotencyKey = identities.keyOf(message);
    const isAlternative = message.get(Tag.ContingencyType) === ONE_CANCELS_THE_OTHER;
    if (orders.length === 3) {
      await client.command("exchange.place-bracket", { accountId, ...bracketOf(orders) }, { idempotencyKey });
      return;
    }
    // The order that waits for its price comes first: the other one may trade at once, and then ends it.
    const first = isAlternative ? orders.findIndex(({ trigger }) => trigger !== undefined) : 0;
    if (first < 0) {
      throw new OrderRefusal(UNSUPPORTED, "one of two alternatives must be a stop or take-profit");
    }
    const place = async (nth: number, link: Partial<Terms>): Promise<string> => {
      const order = { accountId, ...orders[nth]!, ...link };
      const key = { idempotencyKey: `${idempotencyKey}/${nth}` };
      const { orderId } = await client.command("exchange.place-order", order, key);
      onTaken(nth);
      return orderId;
    };
    const orderId = await place(first, {});
    try {
      await place(1 - first, isAlternative ? { insteadOfOrderId: orderId } : { afterOrderId: orderId });
    } catch (error) {
      refusalOf(error); // Without an answer, the client sends the list again.
      await this.#cancelOrder({ orderId });
      throw error;
    }
  }

  async #cancel(request: Request): Promise<void> {
    const { lists } = this.#account;
    const listId = request.message.get(Tag.ListID)!;
    await request.turn(); // The list may still be under way.
    const open = lists.isKnown(listId) ? lists.openOrders(listId) : [];
    for (const order of open) await this.#cancelOrder(order);
    request.answer(open.length === 0 ? () => this.#tellState(request.message) : undefined);
  }

  /** Cancels an order, unless it is closed: the end of one order may have ended the others. */
  async #cancelOrder(order: OrderReference): Promise<void> {
    const { client, accountId } = this.#account;
    await client.command("exchange.cancel-order", { accountId, ...order }).catch(refusalOf);
  }

  #tellState(message: FixMessage): void {
    const { lists, outbox } = this.#account;
    const listId = message.get(Tag.ListID)!;
    if (lists.isKnown(listId)) return lists.tell(listId);
    const fields = businessReject(
      message,
      BusinessRejectReason.UnknownId,
      `there is no list ${listId}`,
      listId,
    );
    outbox.send(MsgType.BusinessMessageReject, fields, {});
  }
}

/** Reads the orders of a list by their ListSeqNo, each with the id of the list. */
function ordersIn(message: FixMessage): Fields[] {
  const listId = message.get(Tag.ListID)!;
  return entriesOf(message, Tag.NoOrders)
    .toSorted((one, other) => Number(one.get(Tag.ListSeqNo)) - Number(other.get(Tag.ListSeqNo)))
    .map((entry) => new Map([...entry, [Tag.ListID, listId]]));
}

type Bracket = Omit<exchange.PlaceBracket, "accountId">;

/** Terms that the two orders behind an entry may have. */
const EXIT_TERMS: ReadonlySet<string> = new Set([
  "marketId",
  "side",
  "type",
  "quantityLots",
  "priceTicks",
  "trigger",
  "triggerPriceTicks",
  "triggerSide",
  "timeInForce",
  "clientOrderId",
  "clientOrderName",
  "customFields",
] satisfies (keyof Terms)[]);

/** @throws OrderRefusal if the orders are no bracket */
function bracketOf([entry, ...exits]: readonly Terms[]): Bracket {
  const isExit = (order: Terms): boolean =>
    order.side !== entry!.side &&
    order.quantityLots === entry!.quantityLots &&
    (order.timeInForce ?? "goodTillCancelled") === "goodTillCancelled" &&
    Object.keys(order).every((name) => EXIT_TERMS.has(name));
  const takeProfit = exits.find(({ type, trigger }) => type === "limit" && trigger === undefined);
  const stop = exits.find(({ type, trigger }) => type === "market" && trigger === "stop");
  if (takeProfit === undefined || stop === undefined || !exits.every(isExit)) {
    throw new OrderRefusal(
      UNSUPPORTED,
      "behind the first order of a bracket come a limit order and a stop (OrdType 3), for the other Side and the same OrderQty",
    );
  }
  if (!exits.every(({ customFields }) => repeatsCustomFields(customFields, entry!.customFields))) {
    throw new OrderRefusal(UNSUPPORTED, "all orders of a bracket have the CustomFields of the first");
  }
  if (entry!.triggerSide !== undefined || entry!.trailsFromPriceTicks !== undefined) {
    throw new OrderRefusal(
      UNSUPPORTED,
      "the first order of a bracket has no TriggerPriceType and no TrailsFromPx",
    );
  }
  return {
    ...entry!,
    takeProfitPriceTicks: takeProfit.priceTicks!,
    ...named("takeProfit", takeProfit),
    stopPriceTicks: stop.triggerPriceTicks!,
    ...(stop.triggerSide === undefined ? {} : { stopTriggerSide: stop.triggerSide }),
    ...named("stop", stop),
  };
}

/** Names an order of a bracket as its client does. */
function named(order: "takeProfit" | "stop", { clientOrderId, clientOrderName }: Terms): Partial<Bracket> {
  return {
    [`${order}ClientOrderId`]: clientOrderId,
    ...(clientOrderName === undefined ? {} : { [`${order}ClientOrderName`]: clientOrderName }),
  };
}
