import { PARTITIONS_MAX } from "../partitions/partition-numbers.ts";
import type { PartitionedService } from "../partitions/partitioned-service.ts";
import type { Exchange } from "./exchange-service.ts";

/** Length of the ranges of market ids, which the partitions have in turn. */
const MARKETS = 100;
/** Range of generations in order ids, which have 24 bits for the order's slot and the others for the generation. */
const GENERATIONS: number = 2 ** 25;

/** Finds the partition, from 1, that has a market. */
export function partitionOfMarket(marketId: number): number {
  return ((Math.ceil(marketId / MARKETS) - 1) % PARTITIONS_MAX) + 1;
}

/** Lets `Partitions` number the markets and orders of an exchange. */
export function partitionedExchange({ trading }: Exchange): PartitionedService {
  return {
    isUsed: () => trading.markets.nextId > 1,
    numberAs(partition) {
      const before = partition - 1;
      const { markets, orders } = trading;
      markets.max = partition * MARKETS;
      markets.isOwnId = (id) => partitionOfMarket(id) === partition;
      markets.reserve(before * MARKETS + 1);
      orders.pool.numberWithin(Math.max(1, before * GENERATIONS), partition * GENERATIONS - 1);
    },
    count: () => ({ marketCount: trading.markets.count }),
  };
}
