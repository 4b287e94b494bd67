import type { HistoryDefinition } from "@lockstep/cluster/history/history";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { keptEvents } from "@lockstep/domain/contract/projection";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistory } from "@lockstep/domain/exchange/exchange-history";
import {
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import { statementOf } from "@lockstep/domain/accounts/statement/statement";
import { exchangeStatementLines } from "@lockstep/domain/exchange/history/statement-lines";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { ExchangeHistorian } from "../models/exchange-historian.ts";
import type { Historian } from "@lockstep/test-kit/simulator/history/historian";
import { FIRST_ACCOUNT, LAST_ACCOUNT } from "@lockstep/test-kit/simulator/workloads/accounts-setup";
import { by, byOperator } from "../requests.ts";
import { EPOCH_US, ExchangeClients, type KnownOrder } from "./exchange-clients.ts";
import type { Workload, WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";

const MARKET = 1;
/** Market with short trading hours, which operators schedule during the run. */
const HOURS_MARKET = 2;
const HOURS_WITHIN_US = 20_000_000;
const HOURS_US_MAX = 2_000_000;
const EXPIRY_US_MAX = 120_000_000;

/**
 * Traders in two markets, one of which opens and closes: they place, match, amend and cancel orders, let them expire,
 * and move money.
 */
export class ExchangeWorkload extends ExchangeClients implements Workload {
  readonly history: HistoryDefinition = {
    projections: [exchangeHistory, statementOf([exchangeStatementLines])],
    kept: keptEvents([accountsContract, exchangeContract]),
    clockOf: () => undefined,
  };
  private lastClientOrderId = 0;

  constructor() {
    super(["BASE-QUOTE", "HOURS"], { referencePriceTicks: 0, priceBandPpm: 0 });
  }

  override newHistorian(): Historian {
    return new ExchangeHistorian();
  }

  draw(random: Random): WorkloadCommand {
    const accountId = random.between(FIRST_ACCOUNT, LAST_ACCOUNT);
    const order = this.known(random);
    const dice = random.below(100);
    if (dice < 65 || order === undefined) return this.place(random, accountId);
    if (dice < 80) return by(order.accountId, "CancelOrder", order);
    if (dice < 92) return this.amend(random, order);
    if (dice < 94) {
      const market = random.chance(0.5) ? {} : { marketId: MARKET };
      return by(accountId, "CancelAllOrders", { accountId, ...market });
    }
    if (dice < 96) return this.scheduleHours(random);
    return by(accountId, "Transfer", {
      accountId,
      assetId: random.between(1, 2),
      amount: random.between(1, 5_000),
      toAccountId: random.between(FIRST_ACCOUNT, LAST_ACCOUNT),
    });
  }

  ask(random: Random): WorkloadCommand {
    if (random.chance(0.5)) {
      return byOperator("Book", { marketId: random.pick([MARKET, HOURS_MARKET]) });
    }
    const accountId = random.between(FIRST_ACCOUNT, LAST_ACCOUNT);
    return by(accountId, "Balances", { accountId });
  }

  private place(random: Random, accountId: number): WorkloadCommand {
    const isMarket = random.chance(0.1);
    const timeInForce = random.pick(
      isMarket
        ? [TimeInForce.ImmediateOrCancel, TimeInForce.FillOrKill]
        : [
            TimeInForce.GoodTillCancelled,
            TimeInForce.GoodTillCancelled,
            TimeInForce.GoodTillCancelled,
            TimeInForce.ImmediateOrCancel,
            TimeInForce.FillOrKill,
            TimeInForce.GoodTillDate,
          ],
    );
    const side = random.pick([Side.Buy, Side.Sell]);
    const isDated = timeInForce === TimeInForce.GoodTillDate;
    const expiresAtUs = EPOCH_US + random.below(EXPIRY_US_MAX);
    return by(accountId, "PlaceOrder", {
      accountId,
      marketId: random.chance(0.2) ? HOURS_MARKET : MARKET,
      side,
      type: isMarket ? OrderType.Market : OrderType.Limit,
      timeInForce,
      selfTradePrevention: random.pick(Object.values(SelfTradePrevention)),
      postOnly: timeInForce === TimeInForce.GoodTillCancelled && random.chance(0.1),
      quantityLots: random.between(1, 50),
      ...(isMarket ? {} : { priceTicks: drawPrice(random, side) }),
      ...(isDated ? { expiresAtUs } : {}),
      ...(random.chance(0.5) ? { clientOrderId: ++this.lastClientOrderId } : {}),
    });
  }

  private amend(random: Random, { accountId, orderId }: KnownOrder): WorkloadCommand {
    return by(accountId, "AmendOrder", {
      accountId,
      orderId,
      quantityLots: random.between(1, 40),
      ...(random.chance(0.5) ? { priceTicks: random.between(95, 105) } : {}),
    });
  }

  private scheduleHours(random: Random): WorkloadCommand {
    const opensAtUs = EPOCH_US + random.below(HOURS_WITHIN_US);
    const closesAtUs = opensAtUs + random.below(HOURS_US_MAX);
    const hours = { marketId: HOURS_MARKET, opensAtUs, closesAtUs };
    return byOperator("ScheduleTradingHours", hours);
  }
}

/** Draws a price. Both sides overlap a little, so that most orders rest for a while. */
function drawPrice(random: Random, side: Side): number {
  return side === Side.Buy ? random.between(90, 101) : random.between(99, 110);
}
