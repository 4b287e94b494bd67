import { expect, test } from "vitest";
import { Ledger } from "../../accounts/ledger.ts";
import type { Context } from "../../contract/context.ts";
import { partitionedTicketing, partitionOfTicket } from "../ticketing-partition.ts";
import { partitionOfId } from "../../partitions/partition-numbers.ts";
import { Ticketing } from "../ticketing-service.ts";

const at = (date: string): Context => ({ now: Date.parse(date) * 1_000 + 123_456 }) as Context;

test.each([1, 2, 10])(
  "the ids of partition %i stay in its range through a century of restores",
  (partition) => {
    const ticketing = new Ticketing(new Ledger());
    partitionedTicketing(ticketing).numberAs(partition);
    const { holds, tickets, payments } = ticketing.office;
    const ticketIds = [tickets.issue()];
    for (let year = 2027; year < 2127; year += 5) {
      ticketing.onRestored(at(`${year}-01-01`));
      ticketIds.push(tickets.issue());
      const ids = [holds.lastId, payments.lastPaymentId, payments.lastRefundId];
      expect(new Set([...ids.map(partitionOfId), ...ticketIds.map(partitionOfTicket)])).toEqual(
        new Set([partition]),
      );
    }
    expect([0, ...ticketIds].map((ticketId) => tickets.next(ticketId))).toEqual([...ticketIds, 0]);
  },
);
