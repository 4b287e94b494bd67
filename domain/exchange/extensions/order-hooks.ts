import type { Context } from "../../contract/context.ts";
import type { CustomFields } from "../../contract/services/extensions/custom-fields.ts";
import type { Extensions } from "../../contract/services/extensions/extensions.ts";
import type { Hook } from "../../contract/services/extensions/hook.ts";
import { customValuesOf } from "../../contract/values/custom-values.ts";
import { OrderStatus, RejectionCode } from "../exchange-messages.ts";
import { EXTENSIONS } from "../exchange-versions.ts";
import type { Market } from "../markets/market.ts";
import { hasTerms } from "../orders/order-flags.ts";
import type { OrderPool } from "../orders/order-pool.ts";
import type { RecentTrade } from "../output/recent-trades.ts";
import type { ClosedOrder, Fill, IncomingOrder, OrderCause, Party, Trade } from "./exchange-hooks.ts";
import { closedOrder, incomingOrder, type IncomingTerms, sideName, tradeOf } from "./hook-subjects.ts";
import { OrderCustomFields } from "./order-custom-fields.ts";

/** Calls the extensions of the exchange. Callers test `isUsed` of a hook first, so that it costs nothing without them. */
export class OrderHooks {
  readonly beforeOrder: Hook<IncomingOrder>;
  readonly fee: Hook<Fill>;
  readonly afterTrade: Hook<Trade>;
  readonly afterBust: Hook<Trade>;
  readonly afterClose: Hook<ClosedOrder>;
  /** Fields that the active extensions declare, and their values in open orders. */
  readonly declared: CustomFields;
  readonly customFields: OrderCustomFields;

  constructor(
    readonly extensions: Extensions,
    private readonly pool: OrderPool,
    private readonly ordersWithFieldsMax: number,
  ) {
    this.beforeOrder = extensions.hook("beforeOrder");
    this.fee = extensions.hook<Fill>("fee", { member: "feeAmount", min: Number.MIN_SAFE_INTEGER });
    this.afterTrade = extensions.hook("afterTrade");
    this.afterBust = extensions.hook("afterBust");
    this.afterClose = extensions.hook("afterClose");
    this.declared = extensions.customFieldsOf("trading");
    this.customFields = new OrderCustomFields(pool);
  }

  /** Checks the `customFields` of a request. @returns the text to store; undefined if the request is rejected */
  admitFields(text: string, context: Context): string | undefined {
    if (context.version < EXTENSIONS) return "";
    const admitted = this.declared.admit(text, RejectionCode.UndeclaredCustomField, context);
    if (!admitted || this.customFields.byOrderId.size < this.ordersWithFieldsMax) return admitted;
    context.reject(RejectionCode.BookFull, this.ordersWithFieldsMax);
    return undefined;
  }

  /** Asks about a new order. The extensions' changes are then pending. @returns false if the request is rejected */
  ask(
    cause: OrderCause,
    terms: IncomingTerms,
    market: Market,
    customFields: string,
    context: Context,
  ): boolean {
    return this.beforeOrder.ask(incomingOrder(cause, terms, market, customValuesOf(customFields)), context);
  }

  /** Asks about an open order that is amended or triggered, as the last check. @returns false if it is rejected */
  allowOpen(
    cause: "amend" | "trigger",
    slot: number,
    terms: Pick<IncomingTerms, "priceTicks" | "quantityLots" | "notional" | "isWaiting">,
    market: Market,
    context: Context,
  ): boolean {
    if (!this.beforeOrder.isUsed) return true;
    const { pool } = this;
    const all = {
      ...terms,
      orderId: pool.idOf(slot),
      accountId: pool.account(slot),
      side: pool.side(slot),
      addedLots: terms.quantityLots - pool.openLots(slot),
      isBracketLeg: hasTerms(pool.flags(slot)) && pool.terms.isBracketLeg(slot),
    };
    if (!this.ask(cause, all, market, this.customFields.textOf(slot), context)) return false;
    this.extensions.keep(context);
    return true;
  }

  /**
   * Rehearses a command that cancels orders and places others, and changes nothing. An extension so rejects the whole
   * command, before its first part is done.
   *
   * @param cancelled orders that the command cancels first
   * @returns false if the command is rejected
   */
  rehearse(
    cause: OrderCause,
    cancelled: readonly { readonly slot: number; readonly market: Market }[],
    orders: readonly IncomingTerms[],
    market: Market,
    customFields: string,
    context: Context,
  ): boolean {
    for (const order of cancelled) {
      this.afterClose.rehearse(this.closedOrder(order.slot, OrderStatus.Cancelled, order.market), context);
    }
    const isAllowed = orders.every((terms) => this.ask(cause, terms, market, customFields, context));
    this.extensions.drop();
    return isAllowed;
  }

  /** @param amounts the notional, the maker's fee and the taker's fee */
  traded(
    maker: number,
    taker: number,
    priceTicks: number,
    quantityLots: number,
    amounts: Float64Array,
    market: Market,
    context: Context,
  ): void {
    const trade = { tradeId: market.tradeId, priceTicks, quantityLots };
    this.afterTrade.tell(
      tradeOf(trade, market, this.partyOf(maker, amounts[1]), this.partyOf(taker, amounts[2])),
      context,
    );
  }

  busted(trade: RecentTrade, market: Market, context: Context): void {
    const { makerFee, makerId, makerOrderId, takerFee, takerId, takerOrderId, takerSide } = trade;
    const maker = {
      accountId: makerId,
      orderId: makerOrderId,
      side: sideName(1 - takerSide),
      feeAmount: makerFee,
    };
    const taker = {
      accountId: takerId,
      orderId: takerOrderId,
      side: sideName(takerSide),
      feeAmount: takerFee,
    };
    this.afterBust.tell(tradeOf(trade, market, maker, taker), context);
  }

  /** Handles the end of an order that still has its slot. Hot path. */
  closed(slot: number, status: OrderStatus, market: Market, context: Context): void {
    if (this.afterClose.isUsed) this.afterClose.tell(this.closedOrder(slot, status, market), context);
    this.customFields.delete(slot);
  }

  partyOf(slot: number, feeAmount: number): Party & Pick<Fill, "customFields"> {
    const { pool } = this;
    const customFields = this.customFields.valuesOf(slot);
    return {
      accountId: pool.account(slot),
      orderId: pool.idOf(slot),
      side: sideName(pool.side(slot)),
      feeAmount,
      customFields,
    };
  }

  private closedOrder(slot: number, status: OrderStatus, market: Market): ClosedOrder {
    return closedOrder(this.pool, slot, status, market, this.customFields.valuesOf(slot));
  }
}
