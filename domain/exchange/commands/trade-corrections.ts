import type { Context } from "../../contract/context.ts";
import { type Decoder, encoders, type Message, RejectionCode, Side } from "../exchange-messages.ts";
import type { Market } from "../markets/market.ts";
import type { RecentTrade } from "../output/recent-trades.ts";
import { EXTENSIONS, STANDING_PRICE, STATED_ORDERS } from "../exchange-versions.ts";
import { feeFields } from "../output/order-events.ts";
import type { Trading } from "../trading/trading.ts";
import { type KnownOrder, Order } from "../orders/order.ts";

interface Payment {
  readonly from: number;
  readonly to: number;
  readonly assetId: number;
  readonly amount: number;
}

/** Busts trades that an operator declares invalid. Cold. */
export class TradeCorrections {
  constructor(private readonly trading: Trading) {}

  /** Returns lots, money and fees to the accounts that gave them, or changes nothing. */
  onBustTrade({ marketId, tradeId }: Decoder<"BustTrade">, context: Context): void {
    const { markets, orders, settlement, trades } = this.trading;
    const market = markets.find(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    const trade = trades.find(marketId, tradeId);
    if (trade === undefined) return context.reject(RejectionCode.UnknownTrade, tradeId);
    const legs = this.legsOf(trade, market);
    const held = legs.map((leg) => leg.held);
    for (const leg of legs) this.release(leg, trade, market, context);
    const poor = this.pay(paymentsFor(trade, market));
    for (const [at, leg] of legs.entries()) settlement.coverPartly(leg, market, held[at]);
    if (poor !== undefined) return context.reject(RejectionCode.CannotBust, poor);
    trades.forget(marketId, tradeId);
    const { priceTicks, quantityLots } = trade;
    const quoteAmount = market.notionalOf(priceTicks, quantityLots);
    const what = { marketId, tradeId, priceTicks, quantityLots };
    new encoders.TradeBustConfirmed().reply(context).set({ ...what, quoteAmount });
    new encoders.TradeBusted().publish(context).set({ ...what, timeUs: context.now });
    const tell = (accountId: number, orderId: number, side: number, fee: number): void => {
      const fill = { ...what, accountId, orderId, side: side as Side, quoteAmount, ...feeFields(fee) };
      // Up to that version, the event of a fill without a rebate keeps its shorter form.
      const isShort = fee >= 0 && context.version < STATED_ORDERS;
      new encoders.FillBusted()
        .claim(context.events, isShort ? EXTENSIONS - 1 : context.version)
        .set({ ...fill, timeUs: context.now, ...stateOf(orders.byId(accountId, orderId)) });
    };
    tell(trade.makerId, trade.makerOrderId, 1 - trade.takerSide, trade.makerFee);
    tell(trade.takerId, trade.takerOrderId, trade.takerSide, trade.takerFee);
    this.trading.balances.tell([trade.makerId, trade.takerId, market.rules.feeAccountId], market, context);
    this.trading.algoOrders.bust(trade.takerId, trade.takerOrderId, quantityLots, context); // Its children never rest.
    this.trading.hooks.busted(trade, market, context);
    market.triggers?.links.onExecuted(trade.makerOrderId, -quantityLots);
    market.triggers?.links.onExecuted(trade.takerOrderId, -quantityLots);
    if (context.version < STANDING_PRICE) return;
    market.takeBack(priceTicks, trades.standingOf(marketId), trades.olderPriceOf(marketId));
    this.trading.finish(market, context);
  }

  /** Lists the open orders that protect the quantity bought in the trade, because they may hold it. */
  private legsOf({ makerOrderId, takerOrderId }: RecentTrade, { triggers }: Market): Order[] {
    const { pool } = this.trading.orders;
    const bought = [makerOrderId, takerOrderId].map((orderId) => {
      const bracket = pool.brackets.of(orderId);
      return bracket?.orderIds[0] === orderId ? triggers!.links.legsOf(bracket) : [];
    });
    return bought.flat().filter((leg) => leg.parent === undefined);
  }

  /** Releases the amount that a leg holds for the lots of a trade. */
  private release(leg: Order, trade: RecentTrade, market: Market, context: Context): void {
    const { settlement } = this.trading;
    const lots = Math.max(0, leg.openLots - trade.quantityLots);
    settlement.keep(leg, market, settlement.needFor(leg, market, lots, leg.costPrice, context));
  }

  /** @returns the account that has too little, in which case all payments were returned; else undefined */
  private pay(payments: readonly Payment[]): number | undefined {
    const { accounts } = this.trading;
    const done: Payment[] = [];
    for (const payment of payments) {
      const { from, to, assetId, amount } = payment;
      if (accounts.transfer(from, to, assetId, amount) !== 0) {
        for (const paid of done.toReversed()) {
          accounts.transfer(paid.to, paid.from, paid.assetId, paid.amount);
        }
        return from;
      }
      done.push(payment);
    }
    return undefined;
  }
}

function stateOf(
  order: KnownOrder | undefined,
): Pick<
  Message<"FillBusted">,
  "clientOrderId" | "clientOrderName" | "status" | "executedLots" | "remainingLots"
> {
  if (order === undefined) return {};
  const { clientOrderId, clientOrderName, executed, status } = order;
  const remainingLots = order instanceof Order ? order.openLots : 0;
  return {
    clientOrderId: clientOrderId || undefined,
    clientOrderName,
    status,
    executedLots: executed,
    remainingLots,
  };
}

function paymentsFor(trade: RecentTrade, market: Market): readonly Payment[] {
  const { baseAssetId, feeAccountId, lotSize, quoteAssetId } = market.rules;
  const { makerFee, makerId, priceTicks, quantityLots, takerFee, takerId, takerSide } = trade;
  const [buyerId, sellerId, sellerFee] =
    takerSide === Side.Buy ? [takerId, makerId, makerFee] : [makerId, takerId, takerFee];
  const proceeds = market.notionalOf(priceTicks, quantityLots) - sellerFee;
  const fees = makerFee + takerFee; // Negative if a rebate was the larger part.
  return [
    { from: buyerId, to: sellerId, assetId: baseAssetId, amount: quantityLots * lotSize },
    { from: sellerId, to: buyerId, assetId: quoteAssetId, amount: proceeds },
    fees < 0
      ? { from: buyerId, to: feeAccountId, assetId: quoteAssetId, amount: -fees }
      : { from: feeAccountId, to: buyerId, assetId: quoteAssetId, amount: fees },
  ];
}
