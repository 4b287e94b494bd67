import {
  IfCancelFails,
  MarketPhase,
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
  Trigger,
  Validity,
} from "@lockstep/domain/exchange/exchange-messages";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { FIRST_ACCOUNT, LAST_ACCOUNT } from "@lockstep/test-kit/simulator/workloads/accounts-setup";
import { by, byOperator } from "../requests.ts";
import { EPOCH_US, ExchangeClients } from "./exchange-clients.ts";
import type { Workload, WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";

const MARKETS = 3;
const SECOND_US = 1_000_000;

/**
 * All features of the exchange's second version: waiting, hidden and linked orders, orders for auctions, quotes and
 * brackets; an operator's auctions, changed rules and busted trades.
 */
export class TradingWorkload extends ExchangeClients implements Workload {
  readonly builds: number = 2;

  constructor() {
    const symbols = Array.from({ length: MARKETS }, (_, n) => `MARKET-${n + 1}`);
    super(symbols, { referencePriceTicks: 100, priceBandPpm: 100_000 });
  }

  draw(random: Random): WorkloadCommand {
    const accountId = random.between(FIRST_ACCOUNT, LAST_ACCOUNT);
    const dice = random.below(100);
    if (dice < 60) return by(accountId, "PlaceOrder", this.order(random, accountId));
    if (dice < 75) return this.change(random, accountId);
    if (dice < 85) return this.join(random, accountId);
    return this.operate(random, accountId);
  }

  ask(random: Random): WorkloadCommand {
    const marketId = random.between(1, MARKETS);
    return byOperator(random.pick(["Book", "Auction", "Market"]), {
      marketId,
    });
  }

  private order(random: Random, accountId: number) {
    const isMarket = random.chance(0.15);
    const waits = random.chance(0.2);
    const linked = random.chance(0.15) ? this.known(random)?.orderId : undefined;
    return {
      accountId,
      marketId: random.between(1, MARKETS),
      side: random.pick([Side.Buy, Side.Sell]),
      type: isMarket ? OrderType.Market : OrderType.Limit,
      timeInForce: isMarket ? TimeInForce.ImmediateOrCancel : TimeInForce.GoodTillCancelled,
      selfTradePrevention: random.pick(Object.values(SelfTradePrevention)),
      postOnly: false,
      quantityLots: random.between(1, 50),
      ...(isMarket ? {} : { priceTicks: random.between(94, 106) }),
      ...(waits ? { trigger: random.pick(Object.values(Trigger)) } : {}),
      ...(waits ? random.pick([{ triggerPriceTicks: random.between(94, 106) }, { trailingTicks: 2 }]) : {}),
      ...(!isMarket && random.chance(0.1) ? { visibleLots: 5 } : {}),
      ...(random.chance(0.15) ? { validFor: random.pick(Object.values(Validity)) } : {}),
      ...(linked === undefined ? {} : random.pick([{ insteadOfOrderId: linked }, { afterOrderId: linked }])),
      ...this.customFields(random),
    };
  }

  protected customFields(_random: Random): { readonly customFields?: string } {
    return {};
  }

  private change(random: Random, accountId: number): WorkloadCommand {
    const orderId = this.known(random)?.orderId ?? 1;
    return random.pick([
      () => by(accountId, "CancelAllOrders", { accountId }),
      () => by(accountId, "CancelAllAfter", { accountId, timeoutUs: 2 * SECOND_US }),
      () => by(accountId, "CancelOnDisconnect", { accountId, isWanted: random.chance(0.8) }),
      () => byOperator("CancelOrder", { accountId, orderId }),
      () =>
        byOperator("AmendOrder", {
          accountId,
          orderId,
          quantityLots: random.between(1, 40),
        }),
    ])();
  }

  private join(random: Random, accountId: number): WorkloadCommand {
    const price = random.between(95, 104);
    const order = this.order(random, accountId);
    const orderId = this.known(random)?.orderId ?? 1;
    const quote = {
      accountId,
      marketId: random.between(1, MARKETS),
      bidPriceTicks: price,
      bidQuantityLots: random.between(0, 20),
      offerPriceTicks: price + 1,
      offerQuantityLots: random.between(0, 20),
    };
    const prices = { takeProfitPriceTicks: price + 3, stopPriceTicks: price - 3 };
    const cancelled = { cancelOrderId: orderId, ifCancelFails: IfCancelFails.GoOn };
    return random.pick([
      () => by(accountId, "PlaceQuote", quote),
      () => by(accountId, "PlaceBracket", { ...order, ...prices }),
      () => by(accountId, "ReplaceOrder", { ...order, ...cancelled }),
    ])();
  }

  private operate(random: Random, accountId: number): WorkloadCommand {
    const marketId = random.between(1, MARKETS);
    const { Auction, Halted, PostOnly, PreOpen } = MarketPhase;
    const phase = random.pick([Auction, Auction, Halted, PostOnly, PreOpen]);
    const opensAtUs = EPOCH_US + random.below(30 * SECOND_US);
    const hours = { opensAtUs, closesAtUs: opensAtUs + 3 * SECOND_US };
    const auctions = { openingAuctionUs: SECOND_US, closingAuctionUs: SECOND_US / 2 };
    const terms = random.pick([{}, { groupId: 1 }, { takerFeePpm: 0, makerFeePpm: 0 }]);
    return random.pick([
      () =>
        byOperator("SetMarketPhase", {
          marketId,
          phase,
          durationUs: random.below(SECOND_US),
        }),
      () => byOperator("ResumeMarket", { marketId }),
      () => byOperator("ScheduleTradingHours", { marketId: MARKETS, ...hours, ...auctions }),
      () =>
        byOperator("ChangeMarket", {
          marketId,
          interruptionUs: random.pick([0, SECOND_US]),
        }),
      () => byOperator("BustTrade", { marketId, tradeId: random.between(1, 60) }),
      () => byOperator("SetAccountTerms", { accountId, ...terms }),
      () => byOperator("CancelMarketOrders", { marketId }),
    ])();
  }
}
