import type { Exchange } from "@lockstep/binance/exchange";
import { type DayTicker, readDayTicker, type TickerFigures } from "@lockstep/binance/markets/tickers";
import type { StreamOptions, StreamSource } from "@lockstep/binance/streams/polled-stream";
import {
  AllTickersStream,
  miniTickerMessage,
  type ReadTicker,
  tickerMessage,
  tickerStream,
  windowTickerReader,
} from "@lockstep/binance/streams/ticker-streams";

type Form<Figures = DayTicker> = (symbol: string, figures: Figures) => object;

export const tickerBody: Form & ReadTicker = alsoReader(tickerMessage);

export const miniTickerBody: Form<TickerFigures> & ReadTicker = alsoReader(
  (symbol: string, figures: TickerFigures) => miniTickerMessage("24hrMiniTicker", symbol, figures),
);

/** `!ticker@arr` and `!miniTicker@arr` */
export function allTickersStream(exchange: Exchange, send: (data: object) => void, form: Form): StreamSource {
  return new AllTickersStream(exchange, send, readerOf(form));
}

/** `btcusd@ticker_1h`. @returns undefined for an unknown window */
export function windowTickerStream(window: string): ((options: StreamOptions) => StreamSource) | undefined {
  const read = windowTickerReader(window);
  return read && ((options) => tickerStream(options, read));
}

function readerOf(form: Form): ReadTicker {
  return async (exchange, symbol, market) => form(symbol, await readDayTicker(exchange, market));
}

/** Programs pass these forms to `tickerStream`, which calls its argument as a reader. */
function alsoReader<Given extends Form>(form: Given): Given & ReadTicker {
  const both = (...args: Parameters<Form> | Parameters<ReadTicker>): object =>
    args.length === 2 ? form(...args) : readerOf(form)(...args);
  return both as Given & ReadTicker;
}
