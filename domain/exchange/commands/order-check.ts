import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { type Decoder, decoders, encoders, RejectionCode } from "../exchange-messages.ts";
import { CHECKED_LINKS } from "../exchange-versions.ts";
import { customValuesOf } from "../../contract/values/custom-values.ts";
import { boundedFee } from "../extensions/extension-fees.ts";
import { enteringTerms, fillOf, sideName, waitingTerms } from "../extensions/hook-subjects.ts";
import type { Market } from "../markets/market.ts";
import { BUY } from "../markets/order-book.ts";
import { feeOf } from "../orders/fees.ts";
import { forecastMatch } from "../trading/match-forecast.ts";
import type { Trading } from "../trading/trading.ts";
import { InnerContext } from "./inner-context.ts";
import { OrderAdmission } from "./order-admission.ts";
import type { OrderEntry } from "./order-entry.ts";
import { OrderLinks } from "./order-links.ts";

/** Computes the reply that an order would get, and changes no state. Cold. */
export class OrderCheck {
  private readonly admission: OrderAdmission;
  private readonly links: OrderLinks;
  private readonly buffer = new MessageBuffer();
  private readonly message = new decoders.PlaceOrder();
  private readonly inner = new InnerContext();

  constructor(
    private readonly trading: Trading,
    private readonly entry: OrderEntry,
  ) {
    this.admission = new OrderAdmission(trading);
    this.links = new OrderLinks(trading);
  }

  onCheckOrder(query: Decoder<"CheckOrder">, context: Context): void {
    new encoders.PlaceOrder().claim(this.buffer).set(query.toObject());
    const message = this.message.wrap(this.buffer.view, 0);
    const market = this.entry.marketOfNew(message, this.inner.begin(context));
    if (market === undefined) return this.answerAsEntry(context);
    const customFields = this.trading.hooks.admitFields(message.customFields, context);
    if (customFields === undefined) return;
    const assumesParent =
      message.hasAfterOrderId && (message.afterOrderId === 0 || context.version < CHECKED_LINKS);
    const links = assumesParent ? undefined : this.links;
    // A query leaves the price band in place, although an order would let it follow the last trades.
    const { bandMiddle, bandMovesAt } = market;
    if (this.admission.allow(message, market, links, context)) {
      this.estimate(message, market, links, customFields, context);
    }
    market.centreBand(bandMiddle);
    market.bandMovesAt = bandMovesAt;
  }

  /** Answers for an order that is rejected, or that repeats an earlier one and so gets that one's reply. */
  private answerAsEntry(context: Context): void {
    const { rejection, value, replies } = this.inner;
    if (rejection !== 0) return context.reject(rejection, value);
    const { executedLots, quoteAmount, feeAmount } = new decoders.OrderPlaced().wrap(replies.view, 0);
    new encoders.OrderChecked().reply(context).set({ heldAmount: 0, executedLots, quoteAmount, feeAmount });
  }

  private estimate(
    message: Decoder<"PlaceOrder">,
    market: Market,
    links: OrderLinks | undefined,
    customFields: string,
    context: Context,
  ): void {
    const { accounts, hooks, rules, settlement, terms } = this.trading;
    const { accountId, side, timeInForce, selfTradePrevention: prevention } = message;
    const { quantity, waits } = this.admission;
    // A waiting order that is linked to another one holds its amount only when its turn comes.
    const holdsLater = waits && (links?.isBound ?? true);
    const heldAmount = holdsLater
      ? 0
      : settlement.needOf(accountId, market, side, rules.notional, rules.lots);
    if (heldAmount > AMOUNT_MAX) return context.reject(RejectionCode.AmountOutOfRange);
    const assetId = side === BUY ? market.rules.quoteAssetId : market.rules.baseAssetId;
    const free = accounts.freeOf(accountId, assetId) + (links?.heldByAlternative(side) ?? 0);
    if (heldAmount > free) return context.reject(RejectionCode.InsufficientFunds, free);
    const asked = waits
      ? waitingTerms(message, this.admission.triggerPrice, market)
      : enteringTerms(message, quantity, rules.notional);
    if (!hooks.rehearse("place", [], [asked], market, customFields, context)) return;
    const order = {
      accountId,
      side,
      quantity: waits ? 0 : quantity,
      limit: rules.limit,
      timeInForce,
      prevention,
    };
    const forecast = forecastMatch(this.trading, market, order);
    let feeAmount = feeOf(forecast.quoteAmount, terms.takerFeePpm(accountId, market.rules), true);
    if (hooks.fee.isUsed && forecast.executedLots > 0) {
      // The estimate counts all trades as one fill, at their average price.
      const { executedLots: quantityLots, quoteAmount: notional } = forecast;
      const executed = {
        priceTicks: Math.round(notional / market.notionalOf(1, quantityLots)),
        quantityLots,
        notional,
      };
      const taker = {
        accountId,
        orderId: 0,
        side: sideName(side),
        feeAmount,
        customFields: customValuesOf(customFields),
      };
      const fill = fillOf({ ...taker, liquidity: "taker" }, executed, market);
      hooks.fee.foretell(fill, context);
      feeAmount = Math.max(0, boundedFee(fill.feeAmount, feeAmount, notional, context));
    }
    new encoders.OrderChecked().reply(context).set({ heldAmount, ...forecast, feeAmount });
  }
}
