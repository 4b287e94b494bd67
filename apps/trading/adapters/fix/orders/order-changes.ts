import { numberOfListed } from "@lockstep/trading/adapters/order-numbers";
import { type CommandListener, LockstepError, type Market, type Markets } from "@lockstep/trading/client";
import { writeTime } from "../codec/fix-time.ts";
import type { FixMessage } from "../codec/message.ts";
import { isPrivate, Tag } from "../dictionary/fields.ts";
import { MsgType, OrdType } from "../dictionary/values.ts";
import type { Request } from "../session/answers.ts";
import { marketOf } from "../markets/market-directory.ts";
import { decodeCustomFields, repeatsCustomFields } from "./custom-fields.ts";
import { referenceOf } from "./order-entry.ts";
import { checkAccount, checkIdentity, checkSupported, refuseChange } from "./order-requests.ts";
import {
  type Changes,
  checkExpiryApplies,
  DUPLICATE,
  LAST_TRADE,
  type OrderReference,
  OrderRefusal,
  readChanges,
  readCustomFields,
  UNSUPPORTED,
} from "./order-terms.ts";
import type { PendingChange, PendingRequest } from "./pending-requests.ts";
import { type Refusal, refusalOf } from "./refusals.ts";
import { type ReportedOrder, reportedOrder, termOf } from "./reported-order.ts";
import type { AccountSession } from "./account-session.ts";

/** Carries out an OrderCancelRequest or OrderCancelReplaceRequest. The report of its event answers it. Hot path. */
export function changeOrder(account: AccountSession, request: Request, markets: Markets): void {
  const { ids } = account;
  const change = new OrderChange(account, request);
  if (request.message.is(Tag.PossDupFlag) && ids.orderIdOf(change.clientId) !== undefined) {
    return request.answer();
  }
  try {
    change.read(markets);
  } catch (error) {
    return change.refuse(refusalOf(error));
  }
  change.send();
}

/** Cancellation or replacement between its arrival and its report. */
class OrderChange implements PendingRequest, PendingChange, CommandListener {
  readonly clientId: string;
  readonly originalId: string;
  readonly change: PendingChange = this;
  /** Set by `read`, as far as it has come. */
  order: OrderReference = NO_ORDER;
  market: Market | undefined = undefined;
  symbol = "";
  side = "";
  changes: Changes | undefined = undefined;
  placement: PendingRequest | undefined = undefined;
  readonly #account: AccountSession;
  readonly #request: Request;
  /** Undefined until the exchange has answered. */
  #isDone: boolean | undefined = undefined;
  #onAnswered: ((isDone: boolean) => void) | undefined = undefined;

  constructor(account: AccountSession, request: Request) {
    this.clientId = request.message.get(Tag.ClOrdID)!;
    this.originalId = request.message.get(Tag.OrigClOrdID)!;
    this.#account = account;
    this.#request = request;
  }

  /** Finds the order, and reads its new terms. @throws OrderRefusal, UnitError */
  read(markets: Markets): void {
    const { accountId, identities, ids, pending, reports } = this.#account;
    const { message } = this.#request;
    const { clientId, originalId } = this;
    const order = (this.order = referenceOf(this.#account, message, originalId));
    if (ids.isKnown(clientId)) throw new OrderRefusal(DUPLICATE, `there is a request ${clientId} already`);
    checkAccount(message, accountId);
    checkSupported(message);
    const open = reports.open(order.orderId);
    const market = (this.market =
      (open ?? reports.known(order.orderId))?.market ?? marketOf(markets, message));
    const earlier = open === undefined ? pending.get(originalId) : undefined;
    this.placement = earlier?.terms === undefined ? earlier?.placement : earlier;
    this.symbol = earlier?.symbol ?? market.symbol;
    this.side = open === undefined ? (earlier?.side ?? message.get(Tag.Side)!) : termOf(open, Tag.Side)!;
    checkIdentity(message, this.symbol, this.side);
    if (message.type !== MsgType.OrderCancelReplaceRequest) return;
    identities.checkAge(message);
    this.changes = readChanges(message, market);
    checkExpiryApplies(message, open && termOf(open, Tag.ExpireTime));
    if (open === undefined) {
      return this.placement && checkUnchanged(message, expectedOrder(this.placement, market));
    }
    checkUnchanged(message, open);
    this.changes = forOpenOrder(this.changes, open, pending.changesOf(order));
  }

  send(): void {
    const { ids, pending } = this.#account;
    ids.noteSent(this.clientId);
    pending.add(this);
    this.#dispatch(this.order, this);
  }

  /** @param closed state of an order for which the request came too late */
  refuse(refusal: Refusal, isTooLate = false, closed?: ReportedOrder): void {
    const { ids, reports } = this.#account;
    this.#request.answer(() => {
      const known = closed ?? reports.known(this.order.orderId ?? ids.orderIdOf(this.originalId));
      refuseChange(this.#account, this.#request.message, refusal, isTooLate, known);
    });
  }

  isDone(): Promise<boolean> | boolean {
    return this.#isDone ?? new Promise((resolve) => (this.#onAnswered = resolve));
  }

  onApplied(): void {
    this.#noteAnswer(true);
    this.#account.pending.noteDone(this.clientId);
    this.#request.noteReplied();
  }

  onFailed(error: LockstepError): void {
    const handling =
      error.code === "IDEMPOTENCY_CONFLICT"
        ? this.#sendByOtherId().then(
            () => this.onApplied(),
            (again: unknown) => this.#fail(again),
          )
        : this.#fail(error);
    handling.catch(this.#account.onFailed);
  }

  onEnd(): void {
    this.#request.answer();
  }

  #dispatch({ orderId, clientOrderId }: OrderReference, listener: CommandListener): void {
    const { client, accountId, identities } = this.#account;
    const named = orderId === undefined ? { accountId, clientOrderId } : { accountId, orderId };
    const key = identities.of(this.#request.message);
    if (this.changes === undefined) client.dispatch("exchange.cancel-order", named, key, listener);
    else client.dispatch("exchange.amend-order", { ...named, ...this.changes }, key, listener);
  }

  /** Repeats a command in the form in which the gateway before has sent it. */
  async #sendByOtherId(): Promise<void> {
    const { client, accountId } = this.#account;
    const state = await client.query("exchange.order", { accountId, ...this.order });
    const [orderId, clientOrderId] = [state.orderId, numberOfListed(state)];
    const other =
      this.order.orderId === undefined || clientOrderId === undefined ? { orderId } : { clientOrderId };
    await new Promise<void>((onApplied, onFailed) => this.#dispatch(other, { onApplied, onFailed }));
  }

  async #fail(error: unknown): Promise<void> {
    const { pending, reports } = this.#account;
    this.#noteAnswer(false);
    const refusal = refusalOf(error);
    pending.remove(this.clientId);
    const isTooLate = error instanceof LockstepError && error.code === "ORDER_CLOSED";
    this.refuse(refusal, isTooLate, isTooLate ? await reports.presentIfKnown(this.order) : undefined);
  }

  #noteAnswer(isDone: boolean): void {
    this.#isDone = isDone;
    this.#onAnswered?.(isDone);
  }
}

const NO_ORDER: OrderReference = {};

/** Describes a new order as its first report will. */
function expectedOrder({ terms, clientId, timeInForce }: PendingRequest, market: Market): ReportedOrder {
  const status = terms!.trigger === undefined ? "open" : "waiting";
  const state = { selfTradePrevention: "cancelNewest", ...terms!, orderId: "NONE", status } as const;
  return reportedOrder(state, market, clientId, undefined, timeInForce);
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
  const custom = readCustomFields(message);
  if (custom && !repeatsCustomFields(custom, decodeCustomFields(termOf(order, Tag.CustomFields) ?? "{}"))) {
    throw new OrderRefusal(
      UNSUPPORTED,
      "CustomFields cannot change: leave the tag out to keep those of the order",
    );
  }
  for (const name of FIXED) {
    const given = message.get(Tag[name]);
    if (
      given === undefined ||
      (name === "TriggerPriceType" && order.status !== "waiting" && given === LAST_TRADE)
    ) {
      continue;
    }
    const known = termOf(order, Tag[name]);
    // The reports from which an order was restored may lack private tags. Otherwise it has SelfTradePrevention.
    if (known === undefined && isPrivate(Tag[name])) {
      if (order.status !== "waiting" || termOf(order, Tag.SelfTradePrevention) === undefined) continue;
    }
    const value = known ?? (name === "TriggerPriceType" ? LAST_TRADE : "none");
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
