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
