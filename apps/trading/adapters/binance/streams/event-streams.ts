import type { exchange as contract } from "@lockstep/trading/client";
import { RETRY_MS } from "@lockstep/gateway/feed/feed";
import { ANONYMOUS } from "@lockstep/gateway/requests/gateway-cluster";
import { aggregateBody, isOneTaker } from "../markets/trades.ts";
import { toMs } from "../orders/order-form.ts";
import { ChannelFeed, type EventOf } from "./channel-feed.ts";
import type { StreamOptions, StreamSource } from "./polled-stream.ts";

/** `btcusd@trade` */
export function tradeStream({ exchange, symbol, market, from, send }: StreamOptions): StreamSource {
  const tell = ({ body: trade }: EventOf<"exchange.trades">): void => {
    send({
      e: "trade",
      E: Math.floor(exchange.nowMs()),
      s: symbol,
      t: Number(trade.tradeId),
      p: market.price(trade.priceTicks),
      q: market.quantity(trade.quantityLots),
      T: toMs(trade.timeUs),
      m: trade.takerSide === "sell",
      M: true,
    });
  };
  return new ChannelFeed(exchange.cluster, "exchange.trades", market.marketId, tell, undefined, from);
}

/** `btcusd@aggTrade` */
export function aggregateStream({ exchange, symbol, market, from, send }: StreamOptions): StreamSource {
  let group: (EventOf<"exchange.trades">["body"] & { readonly position: number })[] = [];
  const sendGroup = (): void => {
    if (group.length === 0) return;
    send({ e: "aggTrade", E: Math.floor(exchange.nowMs()), s: symbol, ...aggregateBody(group, market) });
    group = [];
  };
  const add = ({ body, position }: EventOf<"exchange.trades">): void => {
    const trade = { ...body, position };
    if (group.length > 0 && !isOneTaker(group[0]!, trade)) sendGroup();
    if (group.length === 0) setImmediate(sendGroup); // The events of a command arrive together.
    group.push(trade);
  };
  return new ChannelFeed(exchange.cluster, "exchange.trades", market.marketId, add, undefined, from);
}

/** `btcusd@bookTicker`: the present best prices, and each change of them. */
export function bookTickerStream({ exchange, symbol, market, send }: StreamOptions): StreamSource {
  const { marketId } = market;
  let state: { readonly u: number } | undefined;
  let retry: NodeJS.Timeout | undefined;
  let isClosed = false;
  const tell = (top: contract.TopOfBookState): void => {
    // Image and changes arrive on different ways.
    if (state !== undefined && top.sequence <= state.u) return;
    const best = {
      u: top.sequence,
      s: symbol,
      b: market.price(top.bidPriceTicks),
      B: market.quantity(top.bidQuantityLots),
      a: market.price(top.offerPriceTicks),
      A: market.quantity(top.offerQuantityLots),
    };
    state = best;
    send(best);
  };
  const readImage = (): void => {
    clearTimeout(retry);
    if (isClosed) return;
    exchange.query(ANONYMOUS, "exchange.top-of-book", { marketId }).then(tell, () => {
      // As during an election. A quiet market may have no change that would bring its prices. A delisting closes the stream.
      clearTimeout(retry);
      retry = setTimeout(readImage, RETRY_MS).unref();
    });
  };
  const onEvent = ({ body }: EventOf<"exchange.top-of-book">): void => tell(body);
  const feed = new ChannelFeed(exchange.cluster, "exchange.top-of-book", marketId, onEvent, readImage);
  readImage();
  return {
    get state() {
      return state;
    },
    close() {
      isClosed = true;
      feed.close();
    },
  };
}
