import type { LockstepApi, Market, Markets } from "@lockstep/trading/client";
import { Role } from "@lockstep/domain/contract/context";
import type { Caller } from "@lockstep/gateway/cluster-port";
import type { LimitedCaller } from "@lockstep/gateway/access/key-limits";
import { RejectedError } from "@lockstep/gateway/problem";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { SignatureKey } from "@lockstep/gateway/requests/idempotency";
import type { ReadOptions } from "@lockstep/gateway/requests/requests";
import { AccountEvents } from "./account/account-events.ts";
import { BustedMarkets, FormerMarkets } from "./markets/former-markets.ts";
import { isListed, Symbols } from "./markets/symbols.ts";
import { ClientOrderIds } from "./orders/client-order-ids.ts";
import { BinanceError } from "./requests/binance-error.ts";
import { RecentValues } from "@lockstep/trading/adapters/recent-values";
import { Usage } from "./requests/usage.ts";
import { ORDER_LISTS } from "@lockstep/domain/exchange/exchange-versions";

type Queries = LockstepApi["queries"];
type Commands = LockstepApi["commands"];

/** Source of the markets. */
export interface MarketSource {
  /** Returns all markets, at most a second old; newer ones if `has` returns false for these. */
  markets(has?: (markets: Markets) => boolean): Promise<Markets>;
  /** Returns one market, by symbol or id, with its present rules. */
  market(name: string | number): Promise<Market>;
}

/** An answer with its place in the log. */
export interface At<Body> {
  readonly body: Body;
  readonly position: number;
}

const ACCOUNTS_KNOWN_MAX = 100_000;
const FILL_TIMES_KNOWN_MIN = 10_000;
const CANCELS_KNOWN_MIN = 10_000;

const TRADER: Caller = { principalId: 0, roles: Role.Trader };
/** An order that every version refuses if it knows the query. */
const NO_ORDER: Queries["exchange.check-order"]["fields"] = {
  accountId: 0,
  marketId: 0,
  side: "buy",
  type: "limit",
  timeInForce: "goodTillCancelled",
  selfTradePrevention: "none",
  postOnly: false,
  quantityLots: 0,
};

/** The exchange behind the gateway, with the types of its contracts. */
export class Exchange {
  readonly cluster: GatewayCluster;
  /** Clock that checks signatures: milliseconds since 1970. */
  readonly nowMs: () => number;
  readonly accountEvents: AccountEvents;
  readonly clientOrderIds: ClientOrderIds;
  /** Times of the last fills of open orders, in microseconds, by order id and executed quantity. */
  readonly fillTimes: RecentValues<number> = new RecentValues(FILL_TIMES_KNOWN_MIN);
  readonly bustedMarkets: BustedMarkets;
  readonly #formerMarkets: FormerMarkets;
  readonly usage: Usage = new Usage();
  /** Clients' ids of their cancels, by order; the log does not keep them. */
  readonly cancelIds: RecentValues<string> = new RecentValues(CANCELS_KNOWN_MIN);
  readonly #source: MarketSource;
  /** The first account of each principal, which never changes. */
  readonly #accounts = new Map<number, number>();

  // @before exchange 2
  #hasLists = false;

  constructor(cluster: GatewayCluster, source: MarketSource, nowMs: () => number) {
    this.cluster = cluster;
    this.#source = source;
    this.nowMs = nowMs;
    this.accountEvents = new AccountEvents(cluster);
    this.clientOrderIds = new ClientOrderIds(cluster);
    this.bustedMarkets = new BustedMarkets(cluster);
    this.#formerMarkets = new FormerMarkets(this);
  }

  async query<Path extends keyof Queries>(
    caller: Caller,
    path: Path,
    fields: Queries[Path]["fields"],
    read?: ReadOptions,
  ): Promise<Queries[Path]["reply"]> {
    return (await this.queryAt(caller, path, fields, read)).body;
  }

  /** Sends a query. @returns the answer, with the position of the state that gave it */
  async queryAt<Path extends keyof Queries>(
    caller: Caller,
    path: Path,
    fields: Queries[Path]["fields"],
    read?: ReadOptions,
  ): Promise<At<Queries[Path]["reply"]>> {
    const { body, position } = await this.cluster.query(caller, path, fields, read);
    return { body: body as never, position };
  }

  /** @param idempotencyKey makes it safe to repeat the request */
  async command<Path extends keyof Commands>(
    caller: Caller,
    path: Path,
    fields: Commands[Path]["fields"],
    idempotencyKey?: SignatureKey,
  ): Promise<At<Commands[Path]["reply"]>> {
    try {
      const { body, position } = await this.cluster.send(caller, path, fields, idempotencyKey);
      return { body: body as never, position };
    } catch (error) {
      const hasNoRoom = error instanceof RejectedError && error.code === "IDEMPOTENCY_TABLE_FULL";
      if (!hasNoRoom || idempotencyKey === undefined) throw error;
      return this.command(caller, path, fields); // Clients requested no idempotency, and nothing was applied yet.
    }
  }

  /** @param has false for a list that is too old */
  markets(has?: (markets: Markets) => boolean): Promise<Markets> {
    return this.#source.markets(has);
  }

  async symbols(): Promise<Symbols> {
    return Symbols.of(await this.markets());
  }

  /** Returns the last market with a symbol, which may be delisted. @throws BinanceError */
  async marketOf(symbol: string): Promise<Market> {
    const hasSymbol = (markets: Markets): boolean => {
      const market = Symbols.of(markets).find(symbol);
      return market !== undefined && isListed(market);
    };
    const market = Symbols.of(await this.#source.markets(hasSymbol)).market(symbol);
    return isListed(market) ? this.#current(market) : market;
  }

  /** The list may be a second old, and the symbol may have passed to another market since. */
  async #current({ symbol }: Market): Promise<Market> {
    const market = await this.#source.market(symbol);
    if (market.symbol !== symbol) throw new BinanceError(-1121, "Invalid symbol.");
    return market;
  }

  /**
   * Finds a market for a query of its past; it may be delisted.
   * @throws BinanceError
   */
  async marketOfHistory(symbol: string): Promise<Market> {
    return (await this.symbols()).find(symbol) ?? this.#formerMarkets.market(symbol);
  }

  /** Returns the market that has a symbol now, with its present rules. @throws BinanceError */
  async marketNow(symbol: string): Promise<Market> {
    const market = await this.marketOf(symbol);
    if (!isListed(market)) throw new BinanceError(-1121, "Invalid symbol.");
    return market;
  }

  /** Returns 2 if the log has activated that version of the exchange or a later one, and else 1, which rejects its queries. */
  // @before exchange 2
  async probeVersion(): Promise<number> {
    if (this.#hasLists) return ORDER_LISTS;
    try {
      await this.query(TRADER, "exchange.check-order", NO_ORDER);
    } catch (error) {
      if (!(error instanceof RejectedError)) throw error;
      this.#hasLists = error.code !== "UNSUPPORTED";
    }
    return this.#hasLists ? ORDER_LISTS : 1;
  }

  /** Returns the account that a key trades with: the first one that it may use. */
  async accountOf(caller: LimitedCaller): Promise<number> {
    const [named] = caller.limits?.accounts ?? [];
    if (named !== undefined) return Number(named);
    const known = this.#accounts.get(caller.principalId);
    if (known !== undefined) return known;
    const { accounts } = await this.query(caller, "accounts.my-accounts", {});
    const [first] = accounts;
    if (first === undefined) {
      throw new BinanceError(-2015, "The key's principal has no account: an operator can open one.", 401);
    }
    if (this.#accounts.size >= ACCOUNTS_KNOWN_MAX) this.#accounts.clear();
    this.#accounts.set(caller.principalId, first.accountId);
    return first.accountId;
  }
}
