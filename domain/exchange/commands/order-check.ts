import { AMOUNT_MAX } from "../../accounts/accounts.ts";
import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import { customValuesOf } from "../../contract/values/custom-values.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "../exchange-messages.ts";
import { CHECKED_LINKS } from "../exchange-versions.ts";
import { boundedFee } from "../extensions/extension-fees.ts";
import { admittedTerms, fillOf, sideName } from "../extensions/hook-subjects.ts";
import { feeOf } from "../orders/fees.ts";
import { type OrderRequest, requestOf } from "../orders/order-request.ts";
import { hasInactiveTerms } from "../orders/requested-terms.ts";
import { type Forecast, forecastMatch } from "../trading/match-forecast.ts";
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
    const heldAmount = amountToHold(this.trading, admission);
    if (heldAmount > AMOUNT_MAX) return new Rejection(RejectionCode.AmountOutOfRange);
    const released = links.partner?.side === request.side ? links.partner.held : 0;
    const free = settlement.freeFor(request, market) + released;
    if (heldAmount > free) return new Rejection(RejectionCode.InsufficientFunds, free);
    const rejection = hooks.rehearse("place", [], [admittedTerms(admission)], market, customFields, context);
    if (rejection !== undefined) return rejection;
    const forecast = forecastMatch(this.trading, request, waits ? 0 : quantity, market, cost.limit);
    return { heldAmount, ...forecast, feeAmount: this.feeFor(admission, forecast, context) };
  }

  private feeFor({ customFields, market, request }: Admission, forecast: Forecast, context: Context): number {
    const { hooks, terms } = this.trading;
    const { accountId, side } = request;
    const { executedLots: quantityLots, quoteAmount: notional } = forecast;
    const feeAmount = feeOf(notional, terms.takerFeePpm(accountId, market.rules), true);
    if (!hooks.fee.isUsed || quantityLots === 0) return feeAmount;
    // The estimate counts all trades as one fill, at their average price.
    const priceTicks = Math.round(notional / market.notionalOf(1, quantityLots));
    const taker = {
      accountId,
      orderId: 0,
      side: sideName(side),
      feeAmount,
      customFields: customValuesOf(customFields),
    };
    const fill = fillOf({ ...taker, liquidity: "taker" }, { priceTicks, quantityLots, notional }, market);
    hooks.fee.foretell(fill, context);
    return Math.max(0, boundedFee(fill.feeAmount, feeAmount, notional, context));
  }
}

type Estimate = Message<"OrderChecked"> | Rejection;
