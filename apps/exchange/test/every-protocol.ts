import { Acceptor } from "@lockstep/fix/acceptor";
import { versionOf } from "@lockstep/host/application";
import { binance } from "../../trading/adapters/binance/feature.ts";
import { BinanceClient } from "../../trading/adapters/binance/test/binance-client.ts";
import { application } from "../../trading/application.ts";
import { FeedInMemory } from "../../trading/test/feed/feed-in-memory.ts";

/** The exchange in memory, behind its own API, the Binance API and FIX. */
export interface EveryProtocol {
  readonly feed: FeedInMemory;
  readonly binance: BinanceClient;
  readonly acceptor: Acceptor;
  stop(): Promise<void>;
}

export async function startEveryProtocol(version: number = versionOf(application)): Promise<EveryProtocol> {
  const feed = await FeedInMemory.start({ plugins: await binance.plugins!() }, version);
  const logger = { info: () => {}, warn: () => {} };
  const acceptor = await Acceptor.open({ urls: [feed.url], host: "127.0.0.1", port: 0, logger });
  return {
    feed,
    binance: new BinanceClient(feed.gateway, () => Math.floor(feed.exchange.run.nowUs / 1_000)),
    acceptor,
    async stop() {
      await acceptor.close();
      await feed.stop();
    },
  };
}
