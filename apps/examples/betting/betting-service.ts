import type { Accounts } from "lockstep/accounts";
import {
  type Context,
  key,
  number,
  oneOf,
  type StateReader,
  type StateWriter,
  StoredEntity,
  type StoredIn,
  text,
} from "lockstep/contract";
import {
  type BettingHandlers,
  type Decoder,
  encoders,
  MarketStatus,
  RejectionCode,
  Side,
} from "./betting-messages.ts";
import {
  type Bet,
  heldFor,
  inOrderOfOffer,
  liability,
  type Match,
  matches,
  offers,
  profits,
  take,
} from "./betting-model.ts";

const ODDS_MIN = 101;
const ODDS_MAX = 100_000;
const COMMISSION_PPM_MAX = 100_000;
const STAKE_MAX = 1_000_000_000_000;
const ONE_MILLION = 1_000_000;

const markets = new StoredEntity("market", {
  marketId: key,
  assetId: number,
  feeAccountId: number,
  commissionPpm: number,
  startsAtUs: number,
  status: oneOf<MarketStatus>(),
  name: text,
});
const runners = new StoredEntity("runner", { runner: key, name: text });

interface Market extends StoredIn<typeof markets> {
  readonly runnerNames: readonly string[];
  /** Bets that wait for others, by id. */
  readonly offers: Map<number, Bet>;
  readonly matches: Match[];
}

/**
 * Markets and their bets. The accounts hold the money: every bet holds the most that it can lose, so no bettor needs
 * credit.
 */
export class Betting implements BettingHandlers {
  private readonly accounts: Accounts;
  private readonly markets = new Map<number, Market>();

  constructor(accounts: Accounts) {
    this.accounts = accounts;
    accounts.keepAssets?.((id) => [...this.markets.values()].some(({ assetId }) => assetId === id));
  }

  onCreateMarket(command: Decoder<"CreateMarket">, context: Context): void {
    const { assetId, feeAccountId, commissionPpm, startsAtUs, runners, name } = command.toObject();
    if (!this.accounts.hasAsset(assetId)) return context.reject(RejectionCode.UnknownAsset, assetId);
    if (!this.accounts.hasAccount(feeAccountId)) {
      return context.reject(RejectionCode.UnknownAccount, feeAccountId);
    }
    if (runners.length < 2 || startsAtUs <= context.now || commissionPpm > COMMISSION_PPM_MAX) {
      return context.reject(RejectionCode.BadTerms);
    }
    const marketId = this.markets.size + 1;
    const terms = { marketId, assetId, feeAccountId, commissionPpm, startsAtUs, name };
    const runnerNames = runners.map(({ runnerName }) => runnerName);
    this.markets.set(marketId, {
      ...terms,
      runnerNames,
      status: MarketStatus.Open,
      offers: new Map(),
      matches: [],
    });
    new encoders.MarketStarts().schedule(context, startsAtUs, marketId);
    new encoders.MarketCreated().reply(context).set({ marketId });
  }

  onPlaceBet(command: Decoder<"PlaceBet">, context: Context): void {
    const { marketId, accountId, runner, side, odds, stake } = command;
    const market = this.markets.get(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    if (market.status !== MarketStatus.Open) return context.reject(RejectionCode.MarketNotOpen);
    if (runner < 1 || runner > market.runnerNames.length) {
      return context.reject(RejectionCode.UnknownRunner, runner);
    }
    if (odds < ODDS_MIN || odds > ODDS_MAX) return context.reject(RejectionCode.BadOdds, odds);
    const isWhole = stake > 0 && stake % 100 === 0 && stake <= STAKE_MAX;
    if (!isWhole) return context.reject(RejectionCode.BadStake, stake);
    const refusal = this.accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    if (this.accounts.hold(accountId, market.assetId, heldFor(side, odds, stake)) !== 0) {
      const free = this.accounts.freeOf(accountId, market.assetId);
      return context.reject(RejectionCode.InsufficientFunds, free);
    }

    const bet: Bet = { betId: context.nextId(), accountId, runner, side, odds, offered: stake };
    const matches = take(bet, market.offers.values());
    for (const [betId, { offered }] of market.offers) if (offered === 0) market.offers.delete(betId);
    if (bet.offered > 0) market.offers.set(bet.betId, bet);
    new encoders.BetPlaced()
      .reply(context)
      .set({ betId: bet.betId, matched: stake - bet.offered, offered: bet.offered });
    for (const match of matches) this.record(market, bet, match, context);
  }

  onCancelBet({ marketId, betId }: Decoder<"CancelBet">, context: Context): void {
    const market = this.markets.get(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    const bet = market.offers.get(betId);
    if (bet === undefined) return context.reject(RejectionCode.UnknownBet, betId);
    const refusal = this.accounts.authorize(bet.accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, bet.accountId);
    this.withdraw(market, bet);
    new encoders.BetCancelled().reply(context).set({ cancelled: bet.offered });
  }

  onMarketStarts({ key }: Decoder<"MarketStarts">, context: Context): void {
    const market = this.markets.get(key)!;
    if (market.status !== MarketStatus.Open) return; // The market was void already.
    market.status = MarketStatus.Off;
    new encoders.MarketWentOff().publish(context).set({ marketId: key, lapsed: this.lapse(market) });
  }

  onSettleMarket({ marketId, winner }: Decoder<"SettleMarket">, context: Context): void {
    const market = this.markets.get(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    if (winner < 1 || winner > market.runnerNames.length) {
      return context.reject(RejectionCode.UnknownRunner, winner);
    }
    if (!isRunning(market)) return context.reject(RejectionCode.AlreadyClosed);
    this.lapse(market);
    market.status = MarketStatus.Settled;
    for (const match of market.matches) this.pay(market, match, winner);
    let taken = 0;
    for (const [accountId, gross] of profits(market.matches, winner)) {
      const commission = gross > 0 ? Math.floor((gross * market.commissionPpm) / ONE_MILLION) : 0;
      this.must(this.accounts.transfer(accountId, market.feeAccountId, market.assetId, commission));
      new encoders.BetsPaid()
        .publish(context)
        .set({ marketId, accountId, profit: gross - commission, commission });
      taken += commission;
    }
    new encoders.MarketClosed().reply(context).set({ marketId, commission: taken });
  }

  onVoidMarket({ marketId }: Decoder<"VoidMarket">, context: Context): void {
    const market = this.markets.get(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    if (!isRunning(market)) return context.reject(RejectionCode.AlreadyClosed);
    this.lapse(market);
    market.status = MarketStatus.Void;
    for (const { backerId, layerId, odds, stake } of market.matches) {
      this.must(this.accounts.release(backerId, market.assetId, stake));
      this.must(this.accounts.release(layerId, market.assetId, liability(odds, stake)));
    }
    new encoders.MarketClosed().reply(context).set({ marketId, commission: 0 });
  }

  onMarket({ marketId }: Decoder<"Market">, context: Context): void {
    const market = this.markets.get(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    const { status, startsAtUs } = market;
    const offers: { runner: number; side: Side; odds: number; stake: number }[] = [];
    for (const { runner, side, odds, offered } of [...market.offers.values()].sort(inOrderOfOffer)) {
      const last = offers.at(-1);
      if (last?.runner === runner && last.side === side && last.odds === odds) last.stake += offered;
      else offers.push({ runner, side, odds, stake: offered });
    }
    const matched = market.matches.reduce((sum, { stake }) => sum + stake, 0);
    new encoders.MarketState()
      .reply(context)
      .set({ marketId, status, startsAtUs, matched, offers: offers.slice(0, 1_000) });
  }

  onProspects({ marketId, accountId }: Decoder<"Prospects">, context: Context): void {
    const market = this.markets.get(marketId);
    if (market === undefined) return context.reject(RejectionCode.UnknownMarket, marketId);
    const refusal = this.accounts.authorize(accountId, context.principalId, context.roles);
    if (refusal !== 0) return context.reject(refusal, accountId);
    const prospects = market.runnerNames.map((_, at) => ({
      runner: at + 1,
      profit: profits(market.matches, at + 1).get(accountId) ?? 0,
    }));
    new encoders.ProspectList().reply(context).set({ prospects });
  }

  /**
   * Checks that each account holds exactly what its bets can lose, and that no two remaining offers match each other.
   */
  violations(): string[] {
    const found: string[] = [];
    const held = new Map<string, number>();
    const add = (accountId: number, assetId: number, amount: number): void => {
      const key = `${accountId}/${assetId}`;
      held.set(key, (held.get(key) ?? 0) + amount);
    };
    for (const market of this.markets.values()) {
      const { marketId, assetId, offers, matches } = market;
      for (const { accountId, side, odds, offered } of offers.values()) {
        add(accountId, assetId, heldFor(side, odds, offered));
      }
      for (const { backerId, layerId, odds, stake } of matches) {
        add(backerId, assetId, isRunning(market) ? stake : 0);
        add(layerId, assetId, isRunning(market) ? liability(odds, stake) : 0);
      }
      for (const back of offers.values()) {
        if (back.side === Side.Back && take({ ...back }, copies(offers)).length > 0) {
          found.push(`market ${marketId}: bet ${back.betId} would take another offer`);
        }
      }
    }
    for (const [key, amount] of held) {
      const [accountId, assetId] = key.split("/").map(Number);
      const actual = this.accounts.heldOf(accountId, assetId);
      if (actual === amount) continue;
      found.push(`account ${accountId}: ${actual} is held, its bets can lose ${amount}`);
    }
    return found;
  }

  takeSnapshot(writer: StateWriter, version: number): void {
    for (const market of this.markets.values()) {
      const names = market.runnerNames.map((name, at) => ({ runner: at + 1, name }));
      const matched = market.matches.map((match, at) => ({ nth: at + 1, ...match }));
      markets.write(writer, version, [market]);
      runners.write(writer, version, names);
      offers.write(writer, version, market.offers.values());
      matches.write(writer, version, matched);
    }
  }

  loadSnapshot(reader: StateReader, version: number): void {
    for (const market of markets.read(reader, version)) {
      const runnerNames = Array.from(runners.read(reader, version), ({ name }) => name);
      const bets = Array.from(offers.read(reader, version), (bet) => [bet.betId, bet] as const);
      const matched = Array.from(matches.read(reader, version), ({ nth: _nth, ...match }) => match);
      this.markets.set(market.marketId, { ...market, runnerNames, offers: new Map(bets), matches: matched });
    }
  }

  private record(market: Market, bet: Bet, match: Match, context: Context): void {
    const { marketId, assetId } = market;
    const { runner, odds, stake, backerId, layerId } = match;
    market.matches.push(match);
    new encoders.BetMatched().publish(context).set({ marketId, runner, odds, stake, backerId, layerId });
    if (bet.side === Side.Back) return;
    // A layer with better odds than requested may lose less than the held amount.
    const spared = liability(bet.odds, stake) - liability(odds, stake);
    this.must(this.accounts.release(layerId, assetId, spared));
  }

  private pay({ assetId }: Market, { runner, backerId, layerId, odds, stake }: Match, winner: number): void {
    const [from, to] = runner === winner ? [layerId, backerId] : [backerId, layerId];
    const [paid, back] =
      runner === winner ? [liability(odds, stake), stake] : [stake, liability(odds, stake)];
    this.must(this.accounts.settle(from, to, assetId, paid));
    this.must(this.accounts.release(to, assetId, back));
  }

  /** @returns the amount that was on offer */
  private lapse(market: Market): number {
    let lapsed = 0;
    for (const bet of market.offers.values()) {
      lapsed += bet.offered;
      this.withdraw(market, bet);
    }
    return lapsed;
  }

  private withdraw(market: Market, { betId, accountId, side, odds, offered }: Bet): void {
    market.offers.delete(betId);
    this.must(this.accounts.release(accountId, market.assetId, heldFor(side, odds, offered)));
  }

  /** Asserts that the accounts accept a payment from held money; a refusal is a bug and halts the apply. */
  private must(refusal: number): void {
    if (refusal !== 0) throw new Error(`the accounts refuse with ${refusal} what is held for it`);
  }
}

function isRunning({ status }: Market): boolean {
  return status === MarketStatus.Open || status === MarketStatus.Off;
}

function copies(offers: ReadonlyMap<number, Bet>): Bet[] {
  return [...offers.values()].map((offer) => ({ ...offer }));
}
