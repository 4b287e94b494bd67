import {
  type Acting,
  type Asking,
  bool,
  defineExtension,
  optional,
  table,
  u32,
  u53,
  whenAbsent,
} from "lockstep";
import { type ExchangeRequests, trading } from "lockstep/trading";

/*
 * Cross margin: the loan is paid into the trader's account, and everything in that account backs it.
 *
 *     margin level = collateral value / debt
 *
 * Invariants: no request of a trader takes the level below the initial margin. Below the maintenance margin, the account's
 * collateral is sold until the debt is paid.
 */

const INITIAL_PERCENT = 125;
const MAINTENANCE_PERCENT = 110;
/** Part of a liquidated debt that the account pays to the insurance fund, if it can. */
const PENALTY_PERCENT = 2;
const HOUR_US = 3_600_000_000;
/** Pause of a liquidation that can sell nothing, such as while the book has no bids. */
const RETRY_US = 1_000_000;
/** Loans that one step reviews, so that other commands do not wait. */
const LOANS_PER_STEP = 50;
const OPEN_WITHDRAWALS = ["awaitingApproval", "paying", "unknown"];

const money = (doc: string) => u53(doc, "minor units of the asset");
const accountId = u32("the account");
const assetId = u32("asset that is lent");
const amount = money("the amount");
const debt = money("loan and interest");
const interestPpm = u32("interest per hour", "millionths");
const funds = {
  poolAccountId: u32("account that lends"),
  insuranceAccountId: u32("account that covers shortfalls"),
};
const collateral = {
  marketId: u32("market in which it is priced and sold"),
  weightPercent: whenAbsent(80, u32("part of its price that counts")),
};

export const marginLending = defineExtension(trading, {
  name: "margin-lending",
  doc: "Lends one asset against the balances of an account.",
  module: import.meta.url,
  partitions: "first",
  uses: [
    "accounts.open-account",
    "accounts.transfer",
    "accounts.balance",
    "accounts.held-funds",
    "accounts.withdrawals",
    "exchange.market",
    "exchange.top-of-book",
    "exchange.open-orders",
    "exchange.cancel-all-orders",
    "exchange.place-order",
  ],
  access: { Borrow: "owner", Repay: "owner", Margin: "owner", loans: "owner" },
  state: {
    assetId,
    interestPpm,
    ...funds,
    badDebt: money("shortfalls that the insurance fund could not cover"),
    collateral: table(u32("the asset"), collateral),
    loans: table(accountId, { debt, liquidatedDebt: optional(money("debt when its liquidation began")) }),
    isReviewing: bool("true while the timer Review is set"),
    isReviewStale: bool("true if something has changed since the review began"),
  },
  channels: { loans: { doc: "Changes of an account's loan.", key: "accountId" } },
  events: {
    Borrowed: { channel: "loans", fields: { accountId, assetId, amount, debt } },
    Repaid: { channel: "loans", fields: { accountId, assetId, amount, debt } },
    InterestCharged: { channel: "loans", fields: { accountId, assetId, amount, debt } },
    LiquidationBegan: { channel: "loans", fields: { accountId, assetId, debt } },
    Liquidated: {
      channel: "loans",
      fields: {
        accountId,
        assetId,
        debt,
        penalty: money("paid to the insurance fund"),
        shortfall: money("debt that the account could not pay"),
      },
    },
  },
  history: { Interest: "InterestCharged", Liquidations: "Liquidated" },
  rejections: {
    LendingClosed: "Lending is not set up.",
    OtherAsset: "The pool lends {value:assetName}, and collateral must be quoted in it.",
    BadRate: "A weight is at most 100%, and interest at most 1% an hour.",
    PoolTooSmall: "The pool cannot lend this much.",
    MarginTooLow: `The margin level would be {value}%, and must stay at ${INITIAL_PERCENT}% or more.`,
    BeingLiquidated: "The account is being liquidated.",
    NoLoan: "The account has no loan.",
  },

  commands: {
    SetUpLending: {
      doc: "Opens the pool and the insurance fund, or changes the interest. Fund both by deposit or transfer.",
      fields: { assetId, interestPpm },
      reply: funds,
      handle({ assetId, interestPpm }, { state, self, ask, send, reject }) {
        if (state.assetId !== 0 && state.assetId !== assetId) return reject("OtherAsset", state.assetId);
        if (interestPpm > 10_000) return reject("BadRate");
        state.poolAccountId ||= send("accounts.open-account", { ownerPrincipalId: self }).accountId;
        state.insuranceAccountId ||= send("accounts.open-account", { ownerPrincipalId: self }).accountId;
        ask("accounts.balance", { accountId: state.poolAccountId, assetId }); // Rejects an unknown asset.
        Object.assign(state, { assetId, interestPpm });
        return { poolAccountId: state.poolAccountId, insuranceAccountId: state.insuranceAccountId };
      },
    },

    AcceptCollateral: {
      doc: "Accepts the base asset of a market as collateral, or changes its weight.",
      fields: collateral,
      handle(fields, context) {
        const { state, ask, reject } = context;
        if (state.assetId === 0) return reject("LendingClosed");
        const { baseAssetId, quoteAssetId } = ask("exchange.market", { marketId: fields.marketId });
        if (quoteAssetId !== state.assetId) return reject("OtherAsset", state.assetId);
        if (fields.weightPercent > 100) return reject("BadRate");
        state.collateral.set(baseAssetId, fields);
        reviewSoon(context);
      },
    },

    Borrow: {
      doc: "Pays a loan into the account.",
      fields: { accountId, amount },
      reply: { debt },
      handle({ accountId, amount }, context) {
        const { state, now, send, publish, schedule, reject } = context;
        const { assetId, poolAccountId, loans } = state;
        if (assetId === 0) return reject("LendingClosed");
        if (amount > freeOf(poolAccountId, assetId, context)) return reject("PoolTooSmall");
        send("accounts.transfer", { accountId: poolAccountId, toAccountId: accountId, assetId, amount });
        if (!loans.has(accountId)) schedule("ChargeInterest", now + HOUR_US, accountId);
        const loan = loans.get(accountId) ?? loans.set(accountId, {});
        loan.debt += amount;
        publish("Borrowed", { accountId, assetId, amount, debt: loan.debt });
        return checkMargin(accountId, 0, context) ?? { debt: loan.debt }; // A rejection takes the transfer back.
      },
    },

    Repay: {
      doc: "Pays the debt back, or a part of it.",
      fields: { accountId, amount: optional(money("absent for the whole debt")) },
      reply: { debt },
      handle({ accountId, amount: offered = Infinity }, { state, send, publish, cancel, reject }) {
        const { assetId, poolAccountId, loans } = state;
        const loan = loans.get(accountId);
        if (loan === undefined) return reject("NoLoan");
        if (loan.liquidatedDebt !== undefined) return reject("BeingLiquidated");
        const amount = Math.min(offered, loan.debt);
        send("accounts.transfer", { accountId, toAccountId: poolAccountId, assetId, amount });
        loan.debt -= amount;
        publish("Repaid", { accountId, assetId, amount, debt: loan.debt });
        if (loan.debt > 0) return { debt: loan.debt };
        loans.delete(accountId);
        cancel("ChargeInterest", accountId);
        return { debt: 0 };
      },
    },
  },

  queries: {
    Margin: {
      doc: "Returns the debt and the margin level of an account.",
      fields: { accountId },
      reply: {
        accountId,
        assetId,
        debt,
        value: money("weighted worth of the balances"),
        levelPercent: optional(u53("margin level; absent without a debt")),
        initialPercent: u32("level below which requests are rejected"),
        maintenancePercent: u32("level below which the account is liquidated"),
        interestPpm,
        isLiquidating: bool("true while its collateral is being sold"),
      },
      handle({ accountId }, context) {
        const { assetId, interestPpm, loans } = context.state;
        if (assetId === 0) return context.reject("LendingClosed");
        const { debt = 0, liquidatedDebt } = loans.get(accountId) ?? {};
        const value = valueOf(accountId, context);
        return {
          accountId,
          assetId,
          debt,
          value,
          levelPercent: debt === 0 ? undefined : levelOf(value, debt),
          initialPercent: INITIAL_PERCENT,
          maintenancePercent: MAINTENANCE_PERCENT,
          interestPpm,
          isLiquidating: liquidatedDebt !== undefined,
        };
      },
    },
    Lending: {
      doc: "Returns the accounts of the pool and of the insurance fund, and the pool's losses.",
      reply: {
        assetId,
        ...funds,
        loanCount: u32("number of loans"),
        badDebt: money("debt that was written off"),
      },
      handle: (_, { state: { assetId, poolAccountId, insuranceAccountId, loans, badDebt } }) => ({
        assetId,
        poolAccountId,
        insuranceAccountId,
        loanCount: loans.size,
        badDebt,
      }),
    },
  },

  timers: {
    ChargeInterest: {
      handle({ key: accountId }, context) {
        const { state, now, publish, schedule } = context;
        const loan = state.loans.get(accountId)!;
        const amount = Math.ceil((loan.debt * state.interestPpm) / 1_000_000);
        loan.debt += amount;
        if (amount > 0) {
          publish("InterestCharged", { accountId, assetId: state.assetId, amount, debt: loan.debt });
        }
        schedule("ChargeInterest", now + HOUR_US, accountId);
        reviewSoon(context);
      },
    },

    Review: {
      doc: "Looks for loans below the maintenance margin, among the accounts after its key.",
      handle({ key: afterId }, context) {
        const { state, now, publish, schedule, cancel } = context;
        if (afterId === 0) state.isReviewStale = false;
        const page = state.loans.range({ gt: afterId }, { limit: LOANS_PER_STEP });
        for (const [accountId, loan] of page) {
          if (loan.liquidatedDebt !== undefined) continue;
          if (levelOf(valueOf(accountId, context), loan.debt) >= MAINTENANCE_PERCENT) continue;
          loan.liquidatedDebt = loan.debt;
          publish("LiquidationBegan", { accountId, assetId: state.assetId, debt: loan.debt });
          cancel("ChargeInterest", accountId);
          schedule("Liquidate", now, accountId);
        }
        if (page.length === LOANS_PER_STEP) schedule("Review", now, page.at(-1)![0]);
        else if (state.isReviewStale) schedule("Review", now, 0);
        else state.isReviewing = false;
      },
    },

    Liquidate: {
      doc: "Sells collateral of an account until it can pay its debt, or has nothing left.",
      handle({ key: accountId }, context) {
        const { state, now, commit, publish, schedule, cancel } = context;
        const { assetId, poolAccountId, insuranceAccountId } = state;
        const loan = state.loans.get(accountId)!;
        const debt = loan.liquidatedDebt!;
        const fullPenalty = Math.ceil((debt * PENALTY_PERCENT) / 100);
        schedule("Liquidate", now + RETRY_US, accountId);
        if (!commit("exchange.cancel-all-orders", { accountId }, () => false)) return;

        const missing = loan.debt + fullPenalty - freeOf(accountId, assetId, context);
        const sale = missing > 0 ? sellCollateral(accountId, missing, context) : "done";
        if (sale === "sold") return schedule("Liquidate", now, accountId);
        loan.debt -= pay(accountId, poolAccountId, loan.debt, context);
        const canPayMore = sale === "waiting" || freeOf(accountId, assetId, context) > 0;
        if (loan.debt > 0 && canPayMore) return;

        const penalty = pay(accountId, insuranceAccountId, fullPenalty, context);
        state.badDebt += loan.debt - pay(insuranceAccountId, poolAccountId, loan.debt, context);
        publish("Liquidated", { accountId, assetId, debt, penalty, shortfall: loan.debt });
        state.loans.delete(accountId);
        cancel("Liquidate", accountId);
      },
    },
  },

  beforeOrder(order, context) {
    const loan = context.state.loans.get(order.accountId);
    if (loan === undefined) return;
    const loss = lossOf(order, context);
    if (loss === 0 && loan.liquidatedDebt === undefined) return; // It can only raise the level.
    return checkMargin(order.accountId, loss, context, order.orderId);
  },
  beforeWithdrawal: (withdrawal, context) => checkOutflow(withdrawal, context),
  beforeTransfer: (transfer, context) => checkOutflow(transfer, context),
  afterTrade: (_, context) => reviewSoon(context),
  afterBust: (_, context) => reviewSoon(context),
});

/** The part of a handler's context that values accounts. */
interface Valuing extends Asking<ExchangeRequests> {
  readonly state: {
    readonly assetId: number;
    readonly collateral: {
      get(assetId: number): { marketId: number; weightPercent: number } | undefined;
      keys(): Iterable<number>;
    };
    readonly loans: {
      get(accountId: number): { debt: number; liquidatedDebt?: number | undefined } | undefined;
    };
  };
}
interface Checking<Refusal> extends Valuing {
  readonly reject: (name: "MarginTooLow" | "BeingLiquidated", value?: number) => Refusal;
}
interface Reviewing {
  readonly state: { isReviewing: boolean; isReviewStale: boolean; readonly loans: { readonly size: number } };
  readonly now: number;
  readonly schedule: (name: "Review", at: number, key: number) => void;
}
type Selling = Valuing & Acting<ExchangeRequests>;

function levelOf(value: number, debt: number): number {
  return Math.min(Number.MAX_SAFE_INTEGER, Math.max(0, Math.floor((100 * value) / debt)));
}

function freeOf(accountId: number, assetId: number, { ask }: Valuing): number {
  return ask("accounts.balance", { accountId, assetId }, () => ({ free: 0 })).free;
}

/** Weighs an amount of any asset, at the price of its last trade. */
function worthOf(assetId: number, amount: number, { state, ask }: Valuing): number {
  if (assetId === state.assetId) return amount;
  const { marketId, weightPercent = 0 } = state.collateral.get(assetId) ?? {};
  const market = marketId === undefined ? undefined : ask("exchange.market", { marketId }, () => undefined);
  if (market === undefined) return 0;
  return ((amount / market.lotSize) * market.lastPriceTicks * market.tickSize * weightPercent) / 100;
}

/** Weighs what a liquidation could reach: the free balances, and what orders hold. */
function valueOf(accountId: number, context: Valuing): number {
  const { state, ask } = context;
  const promised = [
    ...ask("accounts.withdrawals", { accountId }).withdrawals.filter(({ status }) =>
      OPEN_WITHDRAWALS.includes(status),
    ),
    ...ask("accounts.held-funds", { accountId }).holds,
  ];
  let value = 0;
  for (const assetId of [state.assetId, ...state.collateral.keys()]) {
    const { free, held } = ask("accounts.balance", { accountId, assetId }, () => ({ free: 0, held: 0 }));
    const gone = promised.reduce((sum, each) => sum + (each.assetId === assetId ? each.amount : 0), 0);
    value += worthOf(assetId, free + held - gone, context);
  }
  return Math.min(Number.MAX_SAFE_INTEGER, Math.floor(value));
}

interface Order {
  readonly marketId: number;
  readonly side: "buy" | "sell";
  readonly quantityLots: number;
  readonly priceTicks?: number | undefined;
  readonly notional?: number;
}

/** Returns the value that an account loses if an order is filled. */
function lossOf({ marketId, side, quantityLots, priceTicks, notional }: Order, context: Valuing): number {
  const { baseAssetId, quoteAssetId, lotSize, tickSize, lastPriceTicks } = context.ask("exchange.market", {
    marketId,
  });
  const base = worthOf(baseAssetId, quantityLots * lotSize, context);
  const quote = worthOf(
    quoteAssetId,
    notional ?? quantityLots * (priceTicks ?? lastPriceTicks) * tickSize,
    context,
  );
  return Math.max(0, side === "buy" ? quote - base : base - quote);
}

/**
 * Rejects a loss after which the level would be too low, if all open orders were filled too.
 *
 * @param orderId the open order that causes the loss
 */
function checkMargin<Refusal>(
  accountId: number,
  loss: number,
  context: Checking<Refusal>,
  orderId?: number,
): Refusal | undefined {
  const { debt, liquidatedDebt } = context.state.loans.get(accountId)!;
  if (liquidatedDebt !== undefined) return context.reject("BeingLiquidated");
  let value = valueOf(accountId, context) - loss;
  for (const order of context.ask("exchange.open-orders", { accountId }).orders) {
    if (order.orderId !== orderId) value -= lossOf({ ...order, quantityLots: order.remainingLots }, context);
  }
  const level = levelOf(value, debt);
  return level < INITIAL_PERCENT ? context.reject("MarginTooLow", level) : undefined;
}

function checkOutflow<Refusal>(
  { accountId, assetId, amount }: Readonly<Record<"accountId" | "assetId" | "amount", number>>,
  context: Checking<Refusal>,
): Refusal | undefined {
  if (context.state.loans.get(accountId) === undefined) return undefined;
  const loss = worthOf(assetId, amount, context);
  return loss === 0 ? undefined : checkMargin(accountId, loss, context);
}

/** A timer reviews the loans, so that the cost of a trade does not grow with their number. */
function reviewSoon({ state, now, schedule }: Reviewing): void {
  if (state.loans.size === 0) return;
  if (!state.isReviewing) schedule("Review", now, 0);
  state.isReviewing = state.isReviewStale = true;
}

/** Sends a market order that should raise the missing amount. @returns "done" if the account has nothing to sell */
function sellCollateral(accountId: number, missing: number, context: Selling): "sold" | "waiting" | "done" {
  const { state, ask, commit } = context;
  let hasCollateral = false;
  for (const assetId of state.collateral.keys()) {
    const { marketId } = state.collateral.get(assetId)!;
    const market = ask("exchange.market", { marketId }, () => undefined);
    if (market === undefined) continue;
    const ownedLots = Math.floor(freeOf(accountId, assetId, context) / market.lotSize);
    if (ownedLots < market.minimumQuantityLots) continue;
    hasCollateral = true;
    const lotPrice = ask("exchange.top-of-book", { marketId }).bidPriceTicks * market.tickSize;
    if (lotPrice === 0) continue;
    const neededLots = Math.max(market.minimumQuantityLots, Math.ceil(missing / lotPrice));
    const quantityLots = Math.min(
      neededLots,
      ownedLots,
      market.maximumQuantityLots,
      Math.floor(market.maximumNotional / lotPrice),
    );
    const order = { accountId, marketId, side: "sell", type: "market", quantityLots } as const;
    if (commit("exchange.place-order", order, () => ({ executedLots: 0 })).executedLots > 0) return "sold";
  }
  return hasCollateral ? "waiting" : "done";
}

/** Transfers as much of an amount as the account has. @returns the amount paid */
function pay(accountId: number, toAccountId: number, due: number, context: Selling): number {
  const { assetId } = context.state;
  const amount = Math.min(due, freeOf(accountId, assetId, context));
  return amount > 0 &&
    context.send("accounts.transfer", { accountId, toAccountId, assetId, amount }, () => false)
    ? amount
    : 0;
}
