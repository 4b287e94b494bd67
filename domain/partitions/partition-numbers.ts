import type { Exchange } from "../exchange/exchange-service.ts";
import { PARTITION_IDS } from "../ticketing/office/restored-numbers.ts";
import type { Ticketing } from "../ticketing/ticketing-service.ts";

/** Most partitions: the highest market of an exchange is 1,000. */
export const PARTITIONS_MAX = 10;

// Size of each partition's range of numbers. The ranges follow each other; the first begins at 1.
const MARKETS = 100;
/** Range of show ids, which operators choose. Ids of charts and series have the same range. */
const SHOWS = 100_000;
/** Range of ticket ids until a restore. It is smaller than others, because the ids are printed on tickets. */
const TICKETS = 1_000_000_000;
/** Range of the ids of orders, holds, payments, refunds and transfers. */
const IDS: number = PARTITION_IDS;
/**
 * Range of generations in order ids, which have 24 bits for the order's slot and the others for the
 * generation.
 */
const GENERATIONS: number = 2 ** 25;

/** Finds the partition, from 1, that a number belongs to. */
export const partitionOf = {
  market: (marketId: number): number => Math.ceil(marketId / MARKETS),
  show: (showId: number): number => Math.ceil(showId / SHOWS),
  showSection: (showSectionId: number): number => Math.ceil(Math.floor(showSectionId / 1_000) / SHOWS),
  ticket: (ticketId: number): number =>
    Math.ceil(ticketId / (ticketId > PARTITIONS_MAX * TICKETS ? IDS : TICKETS)),
  id: (id: number): number => Math.ceil(id / IDS),
} as const;

/** Returns the last id of the previous partitions. */
export function idBefore(partition: number): number {
  return (partition - 1) * IDS;
}

/** Makes the services number new entities in the range of this partition. A repeated call changes nothing. */
export function numberAs(partition: number, { trading }: Exchange, { office }: Ticketing): void {
  const before = partition - 1;
  const { markets, orders } = trading;
  markets.max = partition * MARKETS;
  markets.reserve(before * MARKETS + 1);
  orders.pool.numberWithin(Math.max(1, before * GENERATIONS), partition * GENERATIONS - 1);
  const { holds, tickets, payments } = office;
  const lastOther = idBefore(partition);
  holds.lastId = Math.max(holds.lastId, lastOther);
  tickets.lastId = Math.max(tickets.lastId, before * TICKETS);
  payments.lastPaymentId = Math.max(payments.lastPaymentId, lastOther);
  payments.lastRefundId = Math.max(payments.lastRefundId, lastOther);
}
