import { readTime, writeTime } from "../codec/fix-time.ts";
import type { Field, Fields, FixMessage } from "../codec/message.ts";
import { unsupportedIn } from "../dictionary/field-policy.ts";
import { Tag } from "../dictionary/fields.ts";
import { ExecType, MsgType, OrdStatus, OrdType } from "../dictionary/values.ts";
import type { Request } from "../session/answers.ts";
import { DUPLICATE, OrderRefusal, UNKNOWN_ORDER, UNSUPPORTED } from "./order-terms.ts";
import type { Refusal } from "./refusals.ts";
import { ordStatusOf, type ReportedOrder } from "./reported-order.ts";
import type { AccountSession } from "./account-session.ts";

/**
 * Makes an idempotency key from the number and time of a request, which are the same when the client sends it again.
 *
 * @param session name of the session; requests of two sessions never have the same key
 */
export function keyOf(session: string, message: FixMessage): string {
  // As a number: in JSON, the text of a time looks like a decimal, for which the cluster's gateway reads a request twice.
  const timeMs = readTime(message.get(Tag.OrigSendingTime) ?? message.get(Tag.SendingTime)!);
  return `fix/${session}/${message.sequence}/${timeMs}`;
}

/** @throws OrderRefusal for a field or value that the exchange would not obey */
export function checkSupported(message: FixMessage): void {
  const text = unsupportedIn(message);
  if (text !== undefined) throw new OrderRefusal(UNSUPPORTED, text);
}

/** @throws OrderRefusal for another account than the session's */
export function checkAccount(fields: Fields, accountId: number): void {
  const given = fields.get(Tag.Account);
  if (given === undefined || given === String(accountId)) return;
  throw new OrderRefusal(
    UNSUPPORTED,
    `this session is for Account ${accountId}; SenderSubID selects another`,
  );
}

/** @throws OrderRefusal if a request to cancel or replace an order describes another one */
export function checkIdentity(message: Fields, symbol: string, side: string): void {
  const given = message.get(Tag.Symbol)!;
  if (given !== symbol && plain(given) !== plain(symbol)) {
    throw new OrderRefusal(UNSUPPORTED, `the order has another Symbol, ${symbol}`);
  }
  if (message.get(Tag.Side) !== side) {
    throw new OrderRefusal(UNSUPPORTED, `Side of the order is ${side} and cannot change`);
  }
}

/** A market may be named as `BTC-USD`, `btc-usd` or `BTC/USD`. */
const plain = (symbol: string): string => symbol.toUpperCase().replace("/", "-");

/** Answers a request with the refusal of its order. @param type value of ExecType */
export function refuse(
  account: AccountSession,
  request: Request,
  refusal: Refusal,
  type: string = ExecType.Rejected,
): void {
  const { message } = request;
  request.answer(() => sendRefusal(account, message, refusal, String(message.sequence), type));
}

/**
 * Reports the refusal of an order. A duplicate gets the state of the order that has its ClOrdID, which goes on trading.
 *
 * @param id makes ExecID unique in the session
 */
export function sendRefusal(
  { ids, nowMs, outbox, reports }: AccountSession,
  order: Fields,
  refusal: Refusal,
  id: string,
  type: string = ExecType.Rejected,
): void {
  const clientId = order.get(Tag.ClOrdID)!;
  const first =
    refusal.reason === DUPLICATE ? reports.known(refusal.orderId ?? ids.orderIdOf(clientId)) : undefined;
  if (first === undefined) {
    return outbox.send(
      MsgType.ExecutionReport,
      refusalFields(order, refusal, { id, type, timeMs: nowMs() }),
      {},
    );
  }
  const fields: Field[] = [
    [Tag.OrdRejReason, String(DUPLICATE)],
    [Tag.Text, refusal.text],
  ];
  reports.tellState({ ...first, clientId }, fields, type, `R${id}.${nowMs()}`);
}

/** Values of CxlRejReason by those of OrdRejReason. */
const CHANGE_REASONS: Readonly<Record<number, string>> = { [UNKNOWN_ORDER]: "1", [DUPLICATE]: "6" };

/**
 * Sends an OrderCancelReject.
 *
 * @param order undefined if it is unknown
 */
export function refuseChange(
  { accountId, nowMs, outbox }: AccountSession,
  message: FixMessage,
  { reason, text }: Refusal,
  isTooLate: boolean,
  order: ReportedOrder | undefined,
): void {
  const fields: Field[] = [
    [Tag.OrderID, order?.orderId ?? "NONE"],
    [Tag.ClOrdID, message.get(Tag.ClOrdID)!],
    [Tag.OrigClOrdID, message.get(Tag.OrigClOrdID)!],
    [Tag.OrdStatus, order === undefined ? OrdStatus.Rejected : ordStatusOf(order)],
    [Tag.Account, String(accountId)],
    [Tag.CxlRejResponseTo, message.type === MsgType.OrderCancelRequest ? "1" : "2"],
    [Tag.CxlRejReason, isTooLate ? "0" : (CHANGE_REASONS[reason] ?? "99")],
    [Tag.TransactTime, writeTime(nowMs())],
    [Tag.Text, text],
  ];
  outbox.send(MsgType.OrderCancelReject, fields, {});
}

/** Fields of a request that its refusal repeats. */
const REPEATED = [
  Tag.ClOrdID,
  Tag.OrdStatusReqID,
  Tag.ListID,
  Tag.Account,
  Tag.Symbol,
  Tag.Side,
  Tag.OrderQty,
  Tag.CashOrderQty,
  Tag.OrdType,
  Tag.Price,
];

/**
 * Describes the refusal of an order in an ExecutionReport.
 *
 * @param id makes ExecID unique in the session
 * @param type value of ExecType
 */
export function refusalFields(
  order: Fields,
  { reason, text }: Refusal,
  { id, type, timeMs }: { readonly id: string; readonly type: string; readonly timeMs: number },
): Field[] {
  const repeated = REPEATED.flatMap((tag) => {
    const value = order.get(tag);
    // A client that validates with the gateway's dictionary knows no other OrdType.
    const isForeign = tag === Tag.OrdType && !Object.values<string | undefined>(OrdType).includes(value);
    return value === undefined || isForeign ? [] : [[tag, value] as const];
  });
  return [
    [Tag.OrderID, order.get(Tag.OrderID) ?? "NONE"],
    [Tag.ExecID, type === ExecType.OrderStatus ? "0" : `R${id}.${timeMs}`],
    [Tag.ExecType, type],
    [Tag.OrdStatus, OrdStatus.Rejected],
    [Tag.OrdRejReason, String(reason)],
    ...repeated,
    [Tag.LeavesQty, "0"],
    [Tag.CumQty, "0"],
    [Tag.AvgPx, "0"],
    [Tag.TransactTime, writeTime(timeMs)],
    [Tag.Text, text],
  ];
}
