import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { customValuesOf } from "../../contract/values/custom-values.ts";
import { type Decoder, encoders, Liquidity, type Message, RejectionCode } from "../exchange-messages.ts";
import { CHECKED_LINKS } from "../exchange-versions.ts";
import { boundedFee } from "../extensions/extension-fees.ts";
import { admittedTerms, fillOf, sideName } from "../extensions/hook-subjects.ts";
import { payerOf, ratePpmOf } from "../orders/fee-rates.ts";
import { chargeOrder } from "../orders/fees.ts";
import { type OrderRequest, requestOf } from "../orders/order-request.ts";
import { hasInactiveTerms } from "../orders/requested-terms.ts";
import { type ForecastFill, forecastMatch } from "../trading/match-forecast.ts";
import type { Trading } from "../trading/trading.ts";
import { type Admission, admit, amountToHold } from "./order-admission.ts";
import { NO_LINKS } from "./order-links.ts";
import { replyToRetry } from "./order-retries.ts";

/** Computes the reply that an order would get if the book had only what it shows, and changes no state. */
export class OrderCheck {
  constructor(private readonly trading: Trading) {}

  onCheckOrder(query: Decoder<"CheckOrder">, context: Context): void {
    const order = query.toObject();
    // The cluster turns away such a command, but no query.
    if (hasInactiveTerms(order, context.version)) return context.reject(RejectionCode.Unsupported);
    const market = this.trading.markets.find(order.marketId);
    const check = (): Estimate =>
      this.check({ ...requestOf("place", order, context), isForecast: true }, context);
    const estimate = market === undefined ? check() : market.keepingBand(check);
    if (estimate instanceof Rejection) return reject(estimate, context);
    new encoders.OrderChecked().reply(context).set(estimate);
  }

  private check(request: OrderRequest, context: Context): Estimate {
    const { trading } = this;
    const { accountId, afterOrderId } = request;
    const repeated = trading.rules.checkCaller(accountId, context) ?? replyToRetry(trading, request, context);
    if (repeated instanceof Rejection) return repeated;
    if (repeated !== undefined) return { ...repeated, heldAmount: 0 };
    const assumesParent =
      afterOrderId !== undefined && (afterOrderId === 0 || context.version < CHECKED_LINKS);
    const admission = admit(trading, request, context, assumesParent ? NO_LINKS : undefined);
    return admission instanceof Rejection ? admission : this.estimate(admission, context);
  }

  private estimate(admission: Admission, context: Context): Estimate {
    const { hooks, settlement } = this.trading;
    const { cost, customFields, links, market, quantity, request, waits } = admission;
    const heldAmount = amountToHold(this.trading, admission, context);
    if (heldAmount > AMOUNT_MAX) return new Rejection(RejectionCode.AmountOutOfRange);
    const released = links.partner?.side === request.side ? links.partner.held : 0;
    const free = settlement.freeFor(request, market) + released;
    if (heldAmount > free) return new Rejection(RejectionCode.InsufficientFunds, free);
    const rejection = hooks.rehearse("place", [], [admittedTerms(admission)], market, customFields, context);
    if (rejection !== undefined) return rejection;
    const { fills, ...totals } = forecastMatch(
      this.trading,
      request,
      waits ? 0 : quantity,
      market,
      cost.limit,
    );
    return { heldAmount, ...totals, feeAmount: this.feeOf(fills, admission, context) };
  }

  /** Charges fill by fill, as the trades would, to figures that stand for the order. */
  private feeOf(fills: readonly ForecastFill[], admission: Admission, context: Context): number {
    const payer = payerOf(this.trading.terms, admission.request.accountId, Liquidity.Taker, admission.market);
    const charged = { fee: 0, feeResidual: 0, placedAt: context.now };
    let total = 0;
    for (const fill of fills) {
      const fee = chargeOrder(charged, fill.notional, ratePpmOf(payer, fill, context));
      total += this.trading.hooks.fee.isUsed ? this.askExtensions(fill, fee, admission, context) : fee;
    }
    return total;
  }

  /** @returns the fee that they want for a fill; 0 for a rebate */
  private askExtensions(
    { lots: quantityLots, notional, priceTicks }: ForecastFill,
    feeAmount: number,
    { customFields, market, request }: Admission,
    context: Context,
  ): number {
    const taker = {
      accountId: request.accountId,
      orderId: 0,
      side: sideName(request.side),
      feeAmount,
      customFields: customValuesOf(customFields),
    };
    const fill = fillOf({ ...taker, liquidity: "taker" }, { priceTicks, quantityLots, notional }, market);
    this.trading.hooks.fee.foretell(fill, context);
    return Math.max(0, boundedFee(fill.feeAmount, feeAmount, notional, context));
  }
}

type Estimate = Message<"OrderChecked"> | Rejection;
