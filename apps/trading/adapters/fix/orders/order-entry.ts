import type { CommandListener, LockstepError, Market, Markets } from "@lockstep/trading/client";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { INFORMATIONAL_FIELDS } from "../dictionary/field-policy.ts";
import { Tag } from "../dictionary/fields.ts";
import { knownFields } from "../dictionary/shapes.ts";
import { BusinessRejectReason, ExecType, MsgType } from "../dictionary/values.ts";
import { marketOf } from "../markets/market-directory.ts";
import type { Request } from "../session/answers.ts";
import { businessReject } from "../session/business-reject.ts";
import { checkAccount, checkSupported, refuse } from "./order-requests.ts";
import {
  DUPLICATE,
  type OrderReference,
  OrderRefusal,
  readId,
  readTerms,
  type Terms,
  UNKNOWN_ORDER,
  UNSUPPORTED,
} from "./order-terms.ts";
import type { PendingRequest } from "./pending-requests.ts";
import { isHistoryBehind, refusalOf, UNKNOWN_SYMBOL, unlessUnanswered } from "./refusals.ts";
import { ALGO_PREFIX } from "./reported-order.ts";
import type { AccountSession } from "./account-session.ts";

/** Values of MassCancelRequestType. */
const FOR_SECURITY = "1";
const FOR_ALL = "7";

/** Carries out a NewOrderSingle. The report of the order's first event answers it. Hot path. */
export function placeOrder(
  account: AccountSession,
  request: Request,
  markets: Markets,
): Promise<void> | void {
  const { client, accountId, ids, pending, identities } = account;
  const { message } = request;
  const clientId = message.get(Tag.ClOrdID)!;
  let market: Market | undefined;
  try {
    if (ids.isKnown(clientId)) throw new OrderRefusal(DUPLICATE, `there is an order ${clientId} already`);
    if (identities.isStale(message)) return answerStale(account, request, clientId);
    checkAccount(message, accountId);
    checkSupported(message);
    market = marketOf(markets, message);
    const order = new NewOrder(account, request, clientId, market);
    const fields = order.terms as Terms & { accountId: number };
    fields.accountId = accountId;
    ids.noteSent(clientId, fields.clientOrderId);
    pending.add(order);
    client.dispatch("exchange.place-order", fields, identities.of(message), order);
  } catch (error) {
    refuse(account, request, refusalOf(error));
  }
}

/** NewOrderSingle between its sending and its first report. */
class NewOrder implements PendingRequest, CommandListener {
  readonly clientId: string;
  readonly terms: Terms;
  readonly timeInForce: string | undefined;
  readonly side: string;
  readonly #account: AccountSession;
  readonly #request: Request;
  readonly #market: Market;
  /** Time in the log before which the order was not placed; undefined for a repeated request, which may have been. */
  readonly #earliestUs: number | undefined;

  /** @throws OrderRefusal, UnitError */
  constructor(account: AccountSession, request: Request, clientId: string, market: Market) {
    const { message } = request;
    this.clientId = clientId;
    this.terms = readTerms(message, market);
    this.timeInForce = message.get(Tag.TimeInForce);
    this.side = message.get(Tag.Side)!;
    this.#account = account;
    this.#request = request;
    this.#market = market;
    this.#earliestUs = message.is(Tag.PossDupFlag) ? undefined : account.identities.earliestUs;
  }

  get symbol(): string {
    return this.#market.symbol;
  }

  onApplied(): void {
    this.#account.pending.noteDone(this.clientId);
    this.#request.noteReplied();
  }

  onFailed(error: LockstepError): void {
    this.#refuse(error).catch(this.#account.onFailed);
  }

  onLate(): void {
    if (this.#earliestUs === undefined) return;
    refuseIfOlder(this.#account, this.#request, this.#earliestUs).catch(this.#account.onFailed);
  }

  onEnd(isReported: boolean): void {
    const request = this.#request;
    if (isReported || this.#earliestUs === undefined) request.answer();
    // The status is a courtesy for a repeated order, which was applied. Without the cluster's answer, its reports still follow.
    else tellState(this.#account, request).catch(() => request.answer());
  }

  async #refuse(error: LockstepError): Promise<void> {
    const { pending, reports } = this.#account;
    const refusal = refusalOf(error);
    pending.remove(this.clientId);
    if (refusal.orderId !== undefined) await reports.presentIfKnown({ orderId: refusal.orderId });
    refuse(this.#account, this.#request, refusal);
  }
}

/** Answers a repeated order that the cluster may have placed and forgotten since. */
async function answerStale(account: AccountSession, request: Request, clientId: string): Promise<void> {
  const { identities, reports } = account;
  const { message } = request;
  try {
    const placed = await reports.present(referenceOf(account, message, clientId)).catch(unlessUnanswered);
    if (placed === undefined) identities.checkAge(message);
    request.answer(); // Its events are reported.
  } catch (error) {
    refuse(account, request, refusalOf(error));
  }
}

/** Refuses a duplicate that the session did not know: the exchange repeats its first reply then, and publishes no event. */
async function refuseIfOlder(account: AccountSession, request: Request, earliestUs: number): Promise<void> {
  const { client, accountId, pending, reports } = account;
  const clientId = request.message.get(Tag.ClOrdID)!;
  const named = { accountId, clientOrderId: readId(clientId).clientOrderId };
  const state = await client.query("exchange.order", named).catch(unlessUnanswered);
  if (
    state === undefined ||
    (state.placedAtUs ?? 0) >= earliestUs ||
    pending.remove(clientId) === undefined
  ) {
    return;
  }
  if (request.message.is(Tag.PossResend)) return tellState(account, request);
  const { orderId } = state;
  await reports.presentIfKnown({ orderId });
  refuse(account, request, { reason: DUPLICATE, text: `there is an order ${clientId} already`, orderId });
}

/** Answers an OrderStatusRequest with the state that the requests before it have left. */
export async function tellState(account: AccountSession, request: Request): Promise<void> {
  const { accountId, reports } = account;
  const { message } = request;
  const clientId = message.get(Tag.ClOrdID)!;
  await request.turn();
  try {
    checkAccount(message, accountId);
    const reference = referenceOf(account, message, clientId);
    const isAlgo = reference.orderId?.startsWith(ALGO_PREFIX) === true;
    const order =
      reports.known(reference.orderId) ?? (isAlgo ? undefined : await reports.present(reference, clientId));
    if (order === undefined) throw new OrderRefusal(UNKNOWN_ORDER, "this session has no such order");
    request.answer(() =>
      reports.tellState(
        order,
        message.fields.filter(([tag]) => tag === Tag.OrdStatusReqID),
      ),
    );
  } catch (error) {
    if (!isHistoryBehind(error) || message.type !== MsgType.OrderStatusRequest) {
      return refuse(account, request, refusalOf(error), ExecType.OrderStatus);
    }
    // Not a report, which would call the order rejected.
    const text = "the node's history of orders is catching up: ask again in a few seconds";
    const fields = businessReject(message, BusinessRejectReason.Other, text, clientId);
    request.answer(() => account.outbox.send(MsgType.BusinessMessageReject, fields, {}));
  }
}

/** Carries out an OrderMassCancelRequest. Each order gets a report of its own, too. */
export async function cancelAll(account: AccountSession, request: Request, markets: Markets): Promise<void> {
  const { client, accountId, outbox, nowMs, identities } = account;
  const { message } = request;
  const type = message.get(Tag.MassCancelRequestType)!;
  const symbol = message.get(Tag.Symbol);
  const fields: Field[] = [
    [Tag.ClOrdID, message.get(Tag.ClOrdID)!],
    [Tag.OrderID, "NONE"],
    [Tag.MassCancelRequestType, type],
    ...(symbol === undefined ? [] : [[Tag.Symbol, symbol] as const]),
  ];
  try {
    identities.checkAge(message);
    if (type !== FOR_ALL && (type !== FOR_SECURITY || symbol === undefined)) {
      throw new OrderRefusal(UNSUPPORTED, "MassCancelRequestType takes 7; 1 needs Symbol");
    }
    if (message.get(Tag.Side) !== undefined) {
      throw new OrderRefusal(UNSUPPORTED, "a mass cancel is for both sides: leave Side out");
    }
    checkSupported(message);
    if (type === FOR_ALL) checkNoInstrument(message);
    const market = type === FOR_SECURITY ? { marketId: markets.market(symbol!).marketId } : {};
    const key = identities.of(message);
    const { orderCount } = await client.command("exchange.cancel-all-orders", { accountId, ...market }, key);
    fields.push([Tag.MassCancelResponse, type], [Tag.TotalAffectedOrders, String(orderCount)]);
  } catch (error) {
    const { reason, text } = refusalOf(error);
    fields.push(
      [Tag.MassCancelResponse, "0"],
      // QuickFIX's dictionary has one character for the reason, and so refuses the standard's 99 (other).
      [Tag.MassCancelRejectReason, reason === UNKNOWN_SYMBOL ? "1" : "0"],
      [Tag.Text, text],
    );
  }
  request.answer(() =>
    outbox.send(MsgType.OrderMassCancelReport, [...fields, [Tag.TransactTime, writeTime(nowMs())]], {}),
  );
}

/** @throws OrderRefusal if a request for all markets names an instrument: it would cancel more than the client may mean */
function checkNoInstrument({ fields }: FixMessage): void {
  for (const [tag, value] of fields) {
    const { name } = knownFields[tag]!;
    if (tag === Tag.Symbol ? value !== "[N/A]" : INFORMATIONAL_FIELDS.Instrument.includes(name)) {
      throw new OrderRefusal(
        UNSUPPORTED,
        `MassCancelRequestType 7 is for all markets: leave ${name} (${tag}) out, or use type 1`,
      );
    }
  }
}

/** Names the order that a client means, also by the id of a replacement that is under way. @throws OrderRefusal */
export function referenceOf(
  { ids, pending }: AccountSession,
  message: FixMessage,
  clientId: string,
): OrderReference {
  const given = message.get(Tag.OrderID);
  // Clients repeat the OrderID of the last message, and that of a refusal is NONE.
  const orderId = given === undefined || given === "NONE" ? ids.orderIdOf(clientId) : given;
  if (orderId !== undefined) return { orderId };
  return pending.get(clientId)?.change?.order ?? { clientOrderId: readId(clientId).clientOrderId };
}
