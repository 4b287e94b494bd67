import { accountsContract } from "../../accounts/accounts-contract.ts";
import { accountsCodecs } from "../../accounts/accounts-messages.ts";
import { createAccounts } from "../../accounts/accounts-service.ts";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { Ledger } from "../../accounts/ledger.ts";
import { Role } from "../../contract/context.ts";
import { Extensions } from "../../contract/services/extensions/extensions.ts";
import { findAuctionPrice } from "../markets/auction-price.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { heldForOrders, violations } from "../exchange-invariants.ts";
import type { ExchangeLimits } from "../exchange-limits.ts";
import {
  CancelReason,
  MarketPhase,
  OrderStatus,
  RejectionCode,
  OrderType,
  SelfTradePrevention,
  TimeInForce,
  Validity,
  exchangeCodecs,
  exchangeService,
} from "../exchange-messages.ts";
import { Exchange } from "../exchange-service.ts";
import { STATED_ORDERS } from "../exchange-versions.ts";
import { fork } from "../fork/fork.ts";
import type { CoverageCount } from "./coverage-count.ts";
import { NaiveExchange } from "./naive-exchange/naive-exchange.ts";
import type { NaiveReply } from "./naive-exchange/naive-reply.ts";
import { OracleAnswers } from "./oracle-answers.ts";
import {
  Draw,
  OPERATOR,
  drawCommand,
  type DrawnCommand,
  oracleMarkets,
  ownerOf,
  TRADERS,
} from "./oracle-commands.ts";
import { acceptForkFields, drawForkFields } from "./oracle-fork.ts";
import { OracleHistory } from "./oracle-history.ts";
import { OracleMarketData } from "./oracle-market-data.ts";
import { OrderFollower, same } from "./order-follower.ts";
import { type Message, type Outcome, Scenario } from "../../contract/test/scenario.ts";
import { PrincipalRoles } from "../../contract/principal-roles.ts";
import { loadState, recordCopy, recordState, SteppedCopy } from "../../contract/test/state-record.ts";

/** The exchange's checks may return the fork's rejections. */
const withForkRejections = { ...exchangeContract, rejections: fork.contract.rejections };

/** Small bounds, which random commands reach. */
const smallLimits: ExchangeLimits = {
  marketsMax: 6,
  ordersMax: 130,
  datedOrdersMax: 6,
  customOrdersMax: 1_000,
  matchesMax: 2,
  pagesMax: 3,
  pagesOfAccountMax: 1,
  closedOrdersMax: 4,
  rememberedUs: 900,
  rememberedOfAccountMax: 16,
  rememberedMax: 40,
  tradedOrdersMax: 1_000_000,
  unfilledUs: 1_500,
  bandRestsUs: 150,
  triggeredMax: 2,
  triggeredWorkMax: 3,
  trailingOrdersMax: 3,
  indicativeUs: 50,
  tradesMax: 40,
  workedOrdersMax: 3,
  childIntervalUsMin: 3,
  hoursMax: 2,
};

/**
 * Runs the real exchange and the naive one side by side. After each command, all that a client can learn must agree: the forecast,
 * the reply, retries, events, balances, market data and the history.
 */
export class OracleRun {
  private readonly limits: ExchangeLimits;
  private readonly ledger = new Ledger();
  private readonly principals = new PrincipalRoles();
  private exchange: Exchange;
  private readonly naive: NaiveExchange;
  private readonly scenario: Scenario;
  private readonly coverage: CoverageCount;
  /** Maps the serial numbers of the naive exchange to order ids, and back. */
  private readonly idOf: number[] = [0];
  private readonly serialOf = new Map<number, number>();
  /** Maps the numbers of the naive algo orders to the real ones. */
  private readonly algoIdOf: number[] = [0];
  /** Trades in the first reply to an order, by serial number. */
  private readonly firstFills = new Map<number, unknown>();
  private readonly answers: OracleAnswers;
  private readonly marketData: OracleMarketData;
  /** Undefined in versions whose events do not tell everything. */
  private readonly follower: OrderFollower | undefined;
  private readonly history: OracleHistory | undefined;
  /** A fork's rules and fields apply with the newest version. */
  private readonly isForked: boolean;
  private copy: SteppedCopy | undefined;

  /**
   * @param scale factor of all money, with which fills reach the thresholds of fee tiers
   * @param mayFork false to leave a fork's version inactive
   */
  constructor(
    coverage: CoverageCount,
    version: number,
    otherLimits: Partial<ExchangeLimits> = {},
    scale: number = 1,
    mayFork: boolean = true,
  ) {
    const limits = (this.limits = { ...smallLimits, ...otherLimits });
    this.isForked = mayFork && version === exchangeContract.version && fork.contract.version > 0;
    this.exchange = this.newExchange();
    this.scenario = new Scenario(
      { service: createAccounts(this.ledger), contract: accountsContract, codecs: accountsCodecs },
      { service: exchangeService(this.exchange), contract: withForkRejections, codecs: exchangeCodecs },
    );
    this.coverage = coverage;
    this.naive = new NaiveExchange(limits, version);
    this.principals.lookUp = (principalId) => (this.naive.disabled.has(principalId) ? 0 : undefined);
    this.scenario.activate(version);
    if (this.isForked) this.naive.local = this.scenario.activateFork(fork.contract);
    const ask = (name: string, fields: object): Message =>
      this.scenario.as(OPERATOR, Role.Operator).ask(name, fields).reply!;
    this.answers = new OracleAnswers(this.scenario, this.naive, coverage);
    this.marketData = new OracleMarketData(this.naive, this.idOf, ask);
    if (version >= STATED_ORDERS) {
      this.scenario.at(this.scenario.now + 1); // An order of the activation's very time might be an earlier one.
      this.follower = new OrderFollower(ask, () => this.scenario.now, version);
      this.history = new OracleHistory(ask);
    }
    for (const code of ["SHARE", "MONEY"]) this.ledger.createAsset({ code, decimals: 0 });
    for (const { accountId, shares, ...trader } of TRADERS) {
      const money = trader.money * scale;
      this.ledger.openAccount(ownerOf(accountId));
      this.ledger.transfer(EXTERNAL_ACCOUNT, accountId, 1, shares);
      this.ledger.transfer(EXTERNAL_ACCOUNT, accountId, 2, money);
      this.naive.accounts.push({
        owner: ownerOf(accountId),
        suspended: false,
        free: [0, shares, money],
        held: [0, 0, 0],
      });
    }
    for (const rules of oracleMarkets) {
      const market = rules.symbol === "FEES" ? { ...rules, tickSize: rules.tickSize * scale } : rules;
      this.read(
        this.scenario.as(OPERATOR, Role.Operator).when("CreateMarket", market).replies("MarketCreated")
          .events,
      );
      this.naive.apply("CreateMarket", { ...market }, OPERATOR, Role.Operator, 0);
    }
  }

  /** Executes one command, which depends on the seed and on the state. */
  step(seed: number, drawNext: typeof drawCommand = drawCommand): void {
    const draw = new Draw(seed);
    const now = this.scenario.now + draw.below(10);
    const expired = this.scenario.at(now);
    this.naive.expire(now, this.idOf);
    this.learnNew(expired.events);
    this.compareTrades(expired.events);
    this.coverage.add("order", "expired", expired.all("OrderExpired").length);
    this.coverage.add("auction", "traded", expired.all("AuctionTraded").length);
    this.read(expired.events);

    if (draw.below(60) === 0) this.suspend(draw);
    const isRestarted = draw.below(150) === 0;
    if (isRestarted) this.restart();
    if (draw.below(40) === 0) this.disable(draw);
    const command = drawNext(draw, this.naive, now);
    const own = this.isForked && command.name === "PlaceOrder" ? drawForkFields(draw) : undefined;
    if (own !== undefined) command.fields["customFields"] = JSON.stringify(own);
    try {
      const { events } = this.execute(command, now);
      const changesAll =
        isRestarted || ["SetAccountTerms", "ChangeMarket", "DelistMarket"].includes(command.name);
      this.retry(
        changesAll ? this.serialOf.keys() : [...expired.events, ...events].map((event) => event["orderId"]),
      );
    } catch (error) {
      if (error instanceof Error) {
        error.message += `\nafter ${command.name} ${JSON.stringify(command.fields)}`;
      }
      throw error;
    }
    this.continueCopy(1 + (seed % 600));
  }

  private execute({ name, fields, principalId, roles }: DrawnCommand, now: number): Outcome {
    const real = { ...fields };
    for (const name of ["orderId", "cancelOrderId", "insteadOfOrderId", "afterOrderId"]) {
      const serial = real[name];
      if (typeof serial === "number") real[name] = this.idOf[serial] ?? serial;
    }
    if (name === "CancelWorkedOrder") {
      real["workedOrderId"] = this.algoIdOf[real["workedOrderId"] as number] ?? real["workedOrderId"];
    }
    this.scenario.as(principalId, roles);
    const outcome = name === "PlaceOrder" ? this.answers.place(real) : this.scenario.when(name, real);
    const known = this.naive.serial;
    const expected = this.naive.apply(name, fields, principalId, roles, now);
    // First, because the orders and balances would differ too, without naming the rejection.
    same(rejectionIn(outcome.reply!), rejectionIn(expected), "the rejection differs from the oracle's");
    this.learnNew(outcome.events);
    this.coverage.add("command", name);
    if (outcome.reply!.template === "WorkedOrderState") {
      this.algoIdOf[expected["workedOrderId"] as number] ??= outcome.reply!["workedOrderId"] as number;
    }
    this.compareReply(outcome.reply!, expected, fields, known);
    this.compareTrades(outcome.events);
    this.compareReasons(outcome.events);
    this.read(outcome.events);
    this.count(name, fields, outcome.reply!, outcome.events);
    this.compareBalances();
    this.compareBooks();
    this.compareAlgoOrders();
    this.follower?.compareOpenOrders(TRADERS.map(({ accountId }) => accountId));
    same(violations(this.exchange.trading), []);
    same(this.ledger.violations(), []);
    return outcome;
  }

  private retry(orderIds: Iterable<unknown>): void {
    for (const orderId of new Set(orderIds) as Set<number>) {
      const serial = this.serialOf.get(orderId);
      if (serial !== undefined) this.answers.retry(orderId, serial);
    }
  }

  /** Keeps a copy for a snapshot under way at all times, so that each kind of change meets one. */
  private continueCopy(bytes: number): void {
    if (this.copy?.step(bytes) === false) return;
    if (this.copy !== undefined) {
      same(this.copy.recordIn(new Exchange(new Ledger(), this.limits)), this.copy.expected);
    }
    this.copy = new SteppedCopy(this.exchange);
  }

  /** Checks at the end that a snapshot has the whole state. */
  finish(): void {
    const state = recordState(this.exchange);
    same(recordCopy(this.exchange, new Exchange(new Ledger(), this.limits)), state);
    same(recordCopy(this.ledger, new Ledger()), recordState(this.ledger));
    const loaded = loadState(this.newExchange(), state);
    same(recordState(loaded), state);
    same(violations(loaded.trading), []);
  }

  /** Continues with an exchange that was loaded from a snapshot. */
  private restart(): void {
    const state = recordState(this.exchange);
    this.exchange = loadState(this.newExchange(), state);
    this.scenario.replace(exchangeService(this.exchange));
    this.copy = undefined;
  }

  private newExchange(): Exchange {
    const extensions = new Extensions();
    const exchange = new Exchange(this.ledger, this.limits, extensions, this.principals);
    if (this.isForked) acceptForkFields(extensions);
    return exchange;
  }

  /** Disables one owner, or none. */
  private disable(draw: Draw): void {
    this.naive.disabled.clear();
    if (draw.once(2)) this.naive.disabled.add(ownerOf(draw.of(TRADERS).accountId));
  }

  private compareAlgoOrders(): void {
    const { algoOrders } = this.exchange.trading;
    same(algoOrders.count, this.naive.algos.length);
    for (const algo of this.naive.algos) {
      const workedOrderId = this.algoIdOf[algo.workedOrderId]!;
      const expected = { ...this.naive.stateOf(algo), workedOrderId };
      const real: Record<string, unknown> = algoOrders.stateOf(algoOrders.get(workedOrderId)!);
      same(Object.fromEntries(Object.keys(expected).map((name) => [name, real[name]])), expected);
      if (algo.busted > 0 && algo.durationUs !== undefined) this.coverage.add("algo order", "busted");
      if (algo.rejection === RejectionCode.Forbidden) {
        this.coverage.add("algo order", "of a disabled principal");
      }
      if (algo.executed > 0) this.coverage.add("algo order", "traded");
    }
  }

  private suspend(draw: Draw): void {
    const { accountId } = draw.of(TRADERS);
    const suspended = draw.below(5) === 0;
    this.naive.accounts[accountId]!.suspended = suspended;
    const operator = this.scenario.as(OPERATOR, Role.Operator);
    if (!suspended || draw.once(2)) {
      operator.when("SuspendAccount", { accountId, suspended });
      return;
    }
    const { events } = operator.when("HaltAccount", { accountId });
    this.coverage.add("command", "HaltAccount");
    this.naive.apply("CancelAllOrders", { accountId }, OPERATOR, Role.Operator, this.scenario.now);
    this.compareTrades(events);
    this.compareReasons(events);
    this.read(events);
  }

  /**
   * Compares two replies after a translation of order ids: a serial number always has the same order id, and
   * new orders have new ids.
   */
  private compareReply(
    reply: Message,
    expected: NaiveReply,
    asked: Record<string, unknown>,
    known: number,
  ): void {
    if (reply.template === "Rejected") {
      const label = reply["rejection"] as string;
      this.coverage.add("rejection", label);
      let value = expected["value"] as number | undefined;
      const isOrder = [
        "BadLink",
        "CannotBeAmended",
        "FeesWouldRise",
        "ClientOrderIdTaken",
        "OrderClosed",
        "UnknownOrder",
      ].includes(label);
      const isOfClient = value === asked["clientOrderId"] || value === asked["cancelClientOrderId"];
      if (isOrder && !isOfClient) value = this.idOf[value!] ?? value;
      if (label === "UnknownWorkedOrder" || label === "WorkedOrderOver") {
        value = this.algoIdOf[value!] ?? value;
      }
      // Some rejections have a 0 without meaning.
      same(
        [label, reply["value"] ?? 0],
        [expected["rejection"], value ?? 0],
        "the rejection differs from the oracle's",
      );
      return;
    }
    const translated = { ...expected };
    const isNew = (expected["orderId"] as number) > known;
    for (const name of Object.keys(expected).filter((field) => /^(?!client).*orderId$/i.test(field))) {
      translated[name] = (name === "workedOrderId" ? this.algoIdOf : this.idOf)[expected[name] as number];
    }
    if (reply.template === "OrderPlaced" && !isNew) this.coverage.add("order", "asked again");
    if (reply["placedRejection"] === RejectionCode.BadLink && "placedRejectionValue" in expected) {
      const serial = expected["placedRejectionValue"] as number;
      translated["placedRejectionValue"] = this.idOf[serial] ?? serial;
    }
    if (this.follower !== undefined && "clientOrderName" in reply && "orderId" in reply) {
      same(reply["clientOrderName"], asked["clientOrderName"] ?? "");
    }
    const {
      template: _template,
      clientOrderId: _clientOrderId,
      clientOrderName: _clientOrderName,
      fills,
      furtherFillCount = 0,
      ...fields
    } = reply;
    same(meaningful(fields), meaningful(translated), "the reply differs from the oracle's");
    same(furtherFillCount, 0);
    if (fills === undefined) return;
    const serial = expected["orderId"] as number;
    if (reply["status"] === OrderStatus.Waiting) same(fills, []);
    else if (isNew || reply.template === "AmendConfirmed") this.compareFills(fills, serial);
    else if ((fills as unknown[]).length > 0) same(fills, this.firstFills.get(serial)!);
    if (isNew) this.firstFills.set(serial, fills);
  }

  /** Learns the ids of new orders, which both exchanges number in the same order. */
  private learnNew(events: readonly Message[]): void {
    const accepted = events.filter((event) => event.template === "OrderAccepted");
    for (const event of accepted) {
      const orderId = event["orderId"] as number;
      same(this.serialOf.has(orderId), false);
      this.serialOf.set(orderId, this.idOf.length);
      this.idOf.push(orderId);
    }
    same(this.idOf.length - 1, this.naive.serial);
  }

  /** Compares the immediate trades that a reply lists. */
  private compareFills(fills: unknown, serial: unknown): void {
    const expected = this.naive.trades
      .filter(({ taker }) => taker === serial)
      .map(({ marketId, price, quantity, takerFee, tradeId }) => ({
        tradeId,
        priceTicks: price,
        quantityLots: quantity,
        quoteAmount: price * quantity * this.naive.markets[marketId - 1]!.rules.tickSize,
        feeAmount: takerFee,
      }));
    same(fills, expected, "the reply's fills differ from the oracle's");
  }

  private compareTrades(events: readonly Message[]): void {
    const fills = events.filter((event) => event.template === "OrderFilled");
    const trades = events
      .filter((event) => event.template === "TradeExecuted")
      .map((trade, n) => {
        const [maker, taker] = [fills[2 * n]!, fills[2 * n + 1]!];
        same([maker["timeUs"], taker["timeUs"]], [trade["timeUs"], trade["timeUs"]]);
        return {
          marketId: trade["marketId"],
          tradeId: trade["tradeId"],
          price: trade["priceTicks"],
          quantity: trade["quantityLots"],
          takerSide: trade["takerSide"],
          maker: this.serialOf.get(maker["orderId"] as number),
          taker: this.serialOf.get(taker["orderId"] as number),
          makerFee: maker["feeAmount"],
          takerFee: taker["feeAmount"],
        };
      });
    const expected = this.naive.trades.map(
      ({ buyerId: _buyerId, sellerId: _sellerId, isForgotten: _isForgotten, ...trade }) => trade,
    );
    same(trades, expected, "the events of the trades differ from the oracle's");
  }

  private compareReasons(events: readonly Message[]): void {
    const reasons = events
      .filter((event) => event.template === "OrderCancelled")
      .map((event) => event["reason"]);
    // "Cancel all" has one reason for all orders; the naive exchange does not list it.
    if (this.naive.reasons.length > 0) same(reasons, this.naive.reasons);
    for (const reason of reasons) {
      this.coverage.add("cancel reason", nameOf(CancelReason, reason as number));
    }
  }

  /** Rebuilds the orders, the books and the history from the events. */
  private read(events: readonly Message[]): void {
    this.follower?.follow(events);
    this.marketData.follow(events);
    this.history?.follow(events, this.scenario.now);
    for (const event of events) {
      if (event.template === "OrderAmended" && event["reason"] !== undefined) {
        this.coverage.add("resized", nameOf(CancelReason, event["reason"] as number));
      }
    }
  }

  private compareBalances(): void {
    for (const { accountId } of TRADERS) {
      const { free, held } = this.naive.accounts[accountId]!;
      for (const assetId of [1, 2]) {
        const real = [this.ledger.freeOf(accountId, assetId), this.ledger.heldOf(accountId, assetId)];
        same(
          real,
          [free[assetId], held[assetId]],
          `the free and held balance of account ${accountId} differ from the oracle's`,
        );
        same(heldForOrders(this.exchange.trading, accountId).get(assetId) ?? 0, held[assetId]);
      }
    }
  }

  private compareBooks(): void {
    for (const market of this.exchange.trading.markets.all()) {
      const { book } = market;
      this.marketData.compare(market.id);
      const model = this.naive.markets[market.id - 1]!;
      same([market.phase, book.isCalled, market.bandMiddle], [model.phase, model.called, model.middle]);
      if (book.isCalled) {
        same(findAuctionPrice(market), this.naive.auctionPrice(model));
        this.coverage.add("phase", nameOf(MarketPhase, market.phase));
      }
    }
  }

  private count(
    name: string,
    fields: Record<string, unknown>,
    reply: Message,
    events: readonly Message[],
  ): void {
    const { coverage } = this;
    if (name === "PlaceOrder" && events.some((event) => event.template === "OrderAccepted")) {
      coverage.add("order", "accepted");
      coverage.add("type", nameOf(OrderType, fields["type"] as number));
      coverage.add("time in force", nameOf(TimeInForce, fields["timeInForce"] as number));
      coverage.add(
        "self-trade prevention",
        nameOf(SelfTradePrevention, fields["selfTradePrevention"] as number),
      );
      if (fields["postOnly"] === true) coverage.add("order", "post-only");
      if (fields["validFor"] !== undefined) {
        coverage.add("valid for", nameOf(Validity, fields["validFor"] as number));
      }
      if (fields["visibleLots"] !== undefined) coverage.add("order", "iceberg");
      if (fields["insteadOfOrderId"] !== undefined) coverage.add("order", "alternative");
      if (fields["afterOrderId"] !== undefined) coverage.add("order", "behind another");
      if (fields["quoteAmount"] !== undefined) coverage.add("order", "by amount");
      if (fields["trailingTicks"] !== undefined) coverage.add("order", "trailing");
      if (events.some((event) => event.template === "OrderFilled")) coverage.add("order", "traded");
      if (events.some((event) => event.template === "SelfTradePrevented")) {
        coverage.add("prevented", nameOf(SelfTradePrevention, fields["selfTradePrevention"] as number));
      }
      coverage.add("status", nameOf(OrderStatus, reply["status"] as number));
    }
    coverage.add("order", "triggered", events.filter((event) => event.template === "OrderTriggered").length);
    if (
      events.length === 0 &&
      (reply["stopOrderId"] !== undefined ||
        (reply.template === "OrderReplaced" && reply["cancelledLots"] !== 0))
    ) {
      coverage.add("retry", reply["orderId"] === undefined ? "failed replacement" : name);
    }
    if (reply.template === "AmendConfirmed") {
      coverage.add("order", reply["keptPriority"] === true ? "amended in place" : "amended away");
      const moved = fields["triggerPriceTicks"] ?? fields["trailingTicks"];
      if (moved !== undefined) coverage.add("order", "trigger moved");
    }
  }
}

/** The state of an algo order has a code under the same name. */
function rejectionIn({ rejection }: Readonly<Record<string, unknown>>): string {
  return typeof rejection === "string" ? rejection : "none";
}

/** Leaves out a rejection's value of 0, which has no meaning in some. */
function meaningful(fields: object): object {
  return Object.fromEntries(
    Object.entries(fields).filter(([name, value]) => !name.endsWith("RejectionValue") || (value ?? 0) !== 0),
  );
}

function nameOf(values: Record<string, number>, value: number): string {
  return Object.keys(values).find((name) => values[name] === value)!;
}
