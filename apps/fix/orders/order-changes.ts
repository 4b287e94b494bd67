import { LockstepError, type Market, type Markets } from "@lockstep/trading/client";
import { writeTime } from "../codec/fix-time.ts";
import type { FixMessage } from "../codec/message.ts";
import { isPrivate, Tag } from "../dictionary/fields.ts";
import { MsgType, OrdType } from "../dictionary/values.ts";
import type { Request } from "../session/answers.ts";
import { marketOf } from "../markets/market-directory.ts";
import { referenceOf } from "./order-entry.ts";
import { checkAccount, checkIdentity, refuseChange } from "./order-requests.ts";
import {
  type Changes,
  DUPLICATE,
  type OrderReference,
  OrderRefusal,
  readChanges,
  UNSUPPORTED,
} from "./order-terms.ts";
import type { PendingChange } from "./pending-requests.ts";
import { refusalOf, unlessUnanswered } from "./refusals.ts";
import { type ReportedOrder, termOf } from "./reported-order.ts";
import type { AccountSession } from "./account-session.ts";

/** Carries out an OrderCancelRequest or OrderCancelReplaceRequest. The report of its event answers it. */
export async function changeOrder(
  account: AccountSession,
  request: Request,
  markets: Markets,
): Promise<void> {
  const { accountId, identities, ids, pending, reports } = account;
  const { message } = request;
  const [clientId, originalId] = [message.get(Tag.ClOrdID)!, message.get(Tag.OrigClOrdID)!];
  if (message.is(Tag.PossDupFlag) && ids.orderIdOf(clientId) !== undefined) return request.answer();
  let order: OrderReference | undefined;
  let isPending = false;
  let market: Market | undefined;
  try {
    order = referenceOf(account, message, originalId);
    if (ids.isKnown(clientId)) throw new OrderRefusal(DUPLICATE, `there is a request ${clientId} already`);
    checkAccount(message, accountId);
    const open = reports.open(order.orderId);
    market = (open ?? reports.known(order.orderId))?.market ?? marketOf(markets, message);
    const earlier = pending.get(originalId);
    const meant = open && { symbol: open.market.symbol, side: termOf(open, Tag.Side)! };
    const { symbol, side } = meant ??
      earlier?.identity ?? { symbol: market.symbol, side: message.get(Tag.Side)! };
    if (symbol !== message.get(Tag.Symbol) || side !== message.get(Tag.Side)) {
      checkIdentity(message, symbol, side);
    }
    let changes: Changes | undefined;
    if (message.type === MsgType.OrderCancelReplaceRequest) {
      identities.checkAge(message);
      changes = readChanges(message, market);
      if (open !== undefined) {
        checkUnchanged(message, open);
        changes = forOpenOrder(changes, open, pending.changesOf(order));
      }
    }
    const sending = send(account, message, order, changes);
    const isDone = sending.then(
      () => (change.isDone = true),
      () => (change.isDone = false),
    );
    const change: PendingChange = { clientId, originalId, changes, order, isDone };
    ids.noteSent(clientId);
    pending.add({ clientId, identity: { symbol, side }, change, onEnd: () => request.answer() });
    isPending = true;
    await sending;
    pending.noteDone(clientId);
  } catch (error) {
    const refusal = refusalOf(error, market);
    if (isPending) pending.remove(clientId);
    const isClosed = error instanceof LockstepError && error.code === "ORDER_CLOSED";
    const closed = isClosed ? await reports.present(order!).catch(unlessUnanswered) : undefined;
    request.answer(() => {
      const known = closed ?? reports.known(order?.orderId ?? ids.orderIdOf(originalId));
      refuseChange(account, message, refusal, isClosed, known);
    });
  }
}

async function send(
  account: AccountSession,
  message: FixMessage,
  order: OrderReference,
  changes: Changes | undefined,
): Promise<void> {
  const { client, accountId, identities } = account;
  const key = identities.of(message);
  const command = (named: OrderReference): Promise<unknown> =>
    changes === undefined
      ? client.command("exchange.cancel-order", { accountId, ...named }, key)
      : client.command("exchange.amend-order", { accountId, ...named, ...changes }, key);
  try {
    await command(order);
  } catch (error) {
    if (!(error instanceof LockstepError) || error.code !== "IDEMPOTENCY_CONFLICT") throw error;
    // The gateway before named the order by its other id.
    const { clientOrderId, orderId } = await client.query("exchange.order", { accountId, ...order });
    await command(
      order.orderId === undefined || clientOrderId === undefined ? { orderId } : { clientOrderId },
    );
  }
}

/** Terms of a trigger, which a client repeats in a replacement even after the order was triggered. */
const TRIGGER_TERMS = [
  ["triggerPriceTicks", Tag.StopPx],
  ["trailingTicks", Tag.PegOffsetValue],
  ["trailsFromPriceTicks", Tag.TrailsFromPx],
] as const;

/** Leaves out the terms of a trigger that stay as they are, and counts busted trades as the exchange does. */
function forOpenOrder(changes: Changes, order: ReportedOrder, underWay: readonly PendingChange[]): Changes {
  const needed = { ...changes, quantityLots: changes.quantityLots + (order.bustedLots ?? 0) };
  for (const [name, tag] of TRIGGER_TERMS) {
    const ticks = changes[name];
    const isChanging = underWay.some((each) => each.changes?.[name] !== undefined);
    if (ticks !== undefined && !isChanging && order.market.price(ticks) === termOf(order, tag)) {
      delete needed[name];
    }
  }
  // The exchange refuses an expiry for a stop without a limit, even the present one.
  if (changes.expiresAtUs && writeTime(changes.expiresAtUs / 1_000) === termOf(order, Tag.ExpireTime)) {
    if (underWay.length === 0) delete needed.expiresAtUs;
  }
  return needed;
}

/** Terms that a replacement repeats and cannot change. */
const FIXED = [
  "OrdType",
  "TimeInForce",
  "ExecInst",
  "TriggerPriceType",
  "MaxFloor",
  "SelfTradePrevention",
] as const;

/** @throws OrderRefusal if a replacement would change more than an open order allows */
function checkUnchanged(message: FixMessage, order: ReportedOrder): void {
  for (const name of FIXED) {
    const given = message.get(Tag[name]);
    if (given === undefined || (name === "TriggerPriceType" && given === "2")) continue;
    const value = termOf(order, Tag[name]) ?? "none";
    // The reports from which an order was restored may lack private tags.
    if (value === "none" && isPrivate(Tag[name])) continue;
    const isTriggeredLimit = name === "OrdType" && given === OrdType.Limit && order.status !== "waiting";
    const isSame =
      name === "ExecInst"
        ? ["6", "a"].every((each) => given.includes(each) === value.includes(each))
        : given === value || Number(given) === Number(value);
    if (isSame || isTriggeredLimit) continue;
    throw new OrderRefusal(
      UNSUPPORTED,
      `${name} of the order is ${value} and cannot change: cancel it and place another one`,
    );
  }
}
