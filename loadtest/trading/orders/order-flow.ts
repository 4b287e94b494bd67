import type { Output } from "@lockstep/domain/contract/context";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { RejectionCode } from "@lockstep/domain/exchange/exchange-messages";
import { encodeCommand } from "./flow-encoding.ts";
import { type MarketOrders, OrderKind } from "./market-orders.ts";

/** Rejections of crossing adds and late cancels, as the JSON and the binary protocols name them. */
const DRAWN_REJECTIONS: ReadonlySet<string> = new Set([
  "POST_ONLY_WOULD_TRADE",
  "ORDER_CLOSED",
  "UNKNOWN_ORDER",
  ...[RejectionCode.PostOnlyWouldTrade, RejectionCode.OrderClosed, RejectionCode.UnknownOrder].map(
    (code) => `${exchangeContract.schemaId}:${code}`,
  ),
]);

/** Markets and accounts that a flow trades with, by the ids that the cluster gave them. */
export interface TradingVenue {
  readonly marketIds: readonly number[];
  readonly accountIds: readonly number[];
}

/** Share of the markets that a flow has when several share a venue: those whose index is `index` modulo `of`. */
export interface FlowShare {
  readonly index: number;
  readonly of: number;
}

/**
 * Endless flow of orders over many markets, one command of each in turn. All go through the same lap, each at another
 * place of it. Accounts take turns, and change from lap to lap. The object is reused: `next` moves it, and its fields
 * identify the command. Hot path of the load generators: no allocation.
 */
export class OrderFlow {
  kind = 0;
  /** Index in the venue's accounts. */
  account = 0;
  /** Index in the venue's markets. */
  market: number;
  /** Number of the order that is placed or changed; never repeated. In the realistic mix, text-ids.ts makes an id of it. */
  clientOrderId = 0;
  side = 0;
  priceTicks = 0;
  quantityLots = 0;
  private rejectionsDue = 0;
  /** Place in the lap and number of finished laps, by market. */
  private readonly places: Int32Array;
  private readonly laps: Int32Array;

  constructor(
    private readonly lap: MarketOrders,
    readonly venue: TradingVenue,
    private readonly share: FlowShare = { index: 0, of: 1 },
  ) {
    this.market = share.index;
    this.places = new Int32Array(venue.marketIds.length);
    this.laps = new Int32Array(venue.marketIds.length);
  }

  get isRealistic(): boolean {
    return this.lap.isRealistic;
  }

  get isNewOrder(): boolean {
    const { kind } = this;
    return kind !== OrderKind.Cancel && kind !== OrderKind.Amend && kind !== OrderKind.LateCancel;
  }

  /** Of a new order: true if it is good till cancelled. */
  get mayRest(): boolean {
    return this.kind !== OrderKind.Take && this.kind !== OrderKind.Stop;
  }

  get isToBeRejected(): boolean {
    return this.kind === OrderKind.CrossingAdd || this.kind === OrderKind.LateCancel;
  }

  /** Of an iceberg. */
  get visibleLots(): number {
    return Math.ceil(this.quantityLots / 4);
  }

  /** Number of commands until every market is at its place in the lap: market m of n has done m/n of it. */
  get openingCount(): number {
    const { index, of } = this.share;
    let count = 0;
    for (let market = index; market < this.places.length; market += of) count += this.startOf(market);
    return count;
  }

  /**
   * Moves to the next command of the opening, which must come before `next`: one market after the other.
   *
   * @returns true if there was one more
   */
  nextOfOpening(): boolean {
    while (this.places[this.market] === this.startOf(this.market)) {
      if (!this.nextMarket()) return false;
    }
    this.read();
    return true;
  }

  next(): void {
    this.nextMarket();
    this.read();
  }

  /** Encodes the command as its SBE message. */
  encode(output: Output): void {
    encodeCommand(this, output);
  }

  /** True if a command so far was drawn to get this rejection. Each such command accounts for one. */
  expects(refusal: string): boolean {
    if (this.rejectionsDue === 0 || !DRAWN_REJECTIONS.has(refusal)) return false;
    this.rejectionsDue--;
    return true;
  }

  /** @returns false when the first market's turn comes again */
  private nextMarket(): boolean {
    this.market += this.share.of;
    if (this.market < this.places.length) return true;
    this.market = this.share.index;
    return false;
  }

  /** Returns the place in the lap at which a market begins. */
  protected startOf(market: number): number {
    return Math.floor((market * this.lap.count) / this.places.length);
  }

  private read(): void {
    const { lap, market } = this;
    const at = this.places[market];
    const round = this.laps[market];
    this.kind = lap.kinds[at];
    if (this.isToBeRejected) this.rejectionsDue++;
    const order = this.isNewOrder ? at : lap.targets[at];
    this.account = (order * 31 + market * 17 + round * 7) % this.venue.accountIds.length;
    // The id rises from command to command, as with real clients, wherever in the lap the market began.
    const turn = (round + 1) * lap.count + order - this.startOf(market);
    this.clientOrderId = 1 + turn * this.places.length + market;
    this.side = lap.sides[order];
    this.priceTicks = lap.prices[at];
    this.quantityLots = lap.quantities[at];
    if (at + 1 < lap.count) {
      this.places[market] = at + 1;
    } else {
      this.places[market] = 0;
      this.laps[market] = round + 1;
    }
  }
}
