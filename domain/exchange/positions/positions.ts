import type { Context } from "../../contract/context.ts";
import { readRows, tellGap } from "../../contract/history-page.ts";
import {
  type ChannelEvents,
  type EventTime,
  type Guard,
  type History,
  on,
  type OpenProjection,
  type Projection,
  ProjectionHandlers,
  type Table,
} from "../../contract/projection.ts";
import { protocol } from "../../contract/protocol.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { type Decoder as ExchangeDecoder, decoders } from "../exchange-messages.ts";
import { type NewFill, onFill } from "../history/fill.ts";
import { type UnitHistory, unitsAt, withUnits } from "../history/market-units.ts";
import { StandingTrades } from "../history/standing-trades.ts";
import { type Position, proportionOf } from "./position.ts";
import { tradeOf, withoutTrade } from "./position-correction.ts";
import { PositionRows } from "./position-rows.ts";
import { positionsContract } from "./positions-contract.ts";
import {
  type Decoder,
  encoders,
  positionsCodecs,
  type PositionsHandlers,
  positionsService,
} from "./positions-messages.ts";
import { AccountWorth } from "./worth.ts";

/** Allows only an account's owner and operators to ask. */
const OWNER: Guard = { query: "accounts.Account", field: "accountId" };

/** Profit and loss of every account's trades, and the worth of its balances. */
export const positions: Projection = {
  name: "positions",
  version: 4,
  layout: 3,
  protocol: protocol(positionsContract, positionsCodecs),
  guards: { Positions: OWNER, Worth: OWNER },
  open(history: History): OpenProjection {
    const book = new PositionBook(history);
    return {
      service: positionsService(new PositionQueries(history, book)),
      writeRows: () => book.positions.writeRows(),
      handlers: [
        on(exchangeContract, decoders.MarketAdded, (market) => book.marketAdded(market)),
        on(exchangeContract, decoders.MarketRulesChanged, (market, at) => book.rulesChanged(market, at)),
        onFill((fill, at) => book.filled(fill, at)),
        on(exchangeContract, decoders.FillBusted, (fill) => book.busted(fill)),
        on(exchangeContract, decoders.TradeBusted, (trade, { timeUs }) => book.tradeBusted(trade, timeUs)),
      ],
    };
  },
};

interface MarketPrice extends UnitHistory {
  tickSize: number;
  /** Price of the last trade, in the units at its position; 0 before the first. */
  lastTicks: number;
  lastPosition?: number;
}

class PositionBook {
  readonly positions: PositionRows;
  readonly markets: Table<MarketPrice>;
  private readonly orders: ChannelEvents;
  private readonly standing: StandingTrades;

  constructor(history: History) {
    this.positions = new PositionRows(history);
    this.markets = history.table("position-markets");
    this.orders = history.events("exchange.orders");
    this.standing = new StandingTrades(history, "position-busts");
  }

  marketAdded({ marketId, lotSize }: ExchangeDecoder<"MarketAdded">): void {
    if (lotSize > 0) this.markets.set([marketId], { tickSize: 0, lastTicks: 0, lotSize });
  }

  rulesChanged(rules: ExchangeDecoder<"MarketRulesChanged">, { position }: EventTime): void {
    const key = [rules.marketId];
    const market = this.markets.get(key) ?? { tickSize: 0, lastTicks: 0, lotSize: rules.lotSize };
    this.markets.set(key, withUnits(market, rules, position));
  }

  filled(fill: NewFill, at: EventTime): void {
    const { accountId, marketId } = fill;
    const key = [marketId];
    const market = this.markets.get(key);
    if (market === undefined) return; // Events of version 1 have no lot size.
    this.positions.add(accountId, marketId, tradeOf(fill, market.lotSize));
    if (!fill.isTaker) return;
    const { priceTicks, quantityLots, quoteAmount } = fill;
    market.tickSize = quoteAmount / quantityLots / priceTicks;
    market.lastTicks = priceTicks;
    market.lastPosition = at.position;
    this.markets.set(key, market);
  }

  busted(fill: ExchangeDecoder<"FillBusted">): void {
    const { accountId, marketId } = fill;
    const market = this.markets.get([marketId]);
    if (market === undefined) return;
    this.positions.change(accountId, marketId, (position) =>
      withoutTrade(position, fill, this.orders, market),
    );
  }

  tradeBusted({ marketId, tradeId }: ExchangeDecoder<"TradeBusted">, timeUs: number): void {
    const market = this.markets.get([marketId]);
    if (market === undefined || this.standing.takeBack(marketId, tradeId, timeUs) === undefined) return;
    const { priceTicks = 0, position = 0 } = this.standing.last(marketId) ?? {};
    this.markets.set([marketId], { ...market, lastTicks: priceTicks, lastPosition: position });
  }
}

class PositionQueries extends ProjectionHandlers implements PositionsHandlers {
  private readonly worth: AccountWorth;

  constructor(
    private readonly history: History,
    private readonly book: PositionBook,
  ) {
    super();
    this.worth = new AccountWorth(history);
  }

  onWorth(query: Decoder<"Worth">, context: Context): void {
    this.worth.answer(query, context);
  }

  onPositions(query: Decoder<"Positions">, context: Context): void {
    const { accountId } = query;
    const { positions, markets } = this.book;
    const page = readRows(positions.of(accountId), [], query, context);
    if (page === undefined) return;
    const reply = new encoders.PositionList().reply(context);
    reply.accountId = accountId;
    if (page.cursor !== undefined) reply.cursor = page.cursor;
    tellGap(reply, this.history);
    for (const { marketId, ...position } of page.rows) {
      const [market] = markets.range({ from: [marketId], to: [marketId + 1] });
      reply.positions.add().set({ marketId, ...position, ...valueOf(position, market?.value) });
    }
  }
}

/** Values a position at the price of the market's last trade. */
function valueOf(
  { quantity, entryAmount }: Position,
  market: MarketPrice | undefined,
): { readonly marketAmount: number; readonly unrealisedAmount: number } | undefined {
  if (market === undefined || market.lastTicks === 0) return undefined;
  const { tickSize, lotSize } = unitsAt(market, market.lastPosition ?? 0);
  const marketAmount = proportionOf(market.lastTicks * tickSize, Math.abs(quantity), lotSize);
  const gain = marketAmount - entryAmount;
  return { marketAmount, unrealisedAmount: quantity < 0 ? -gain : gain };
}
