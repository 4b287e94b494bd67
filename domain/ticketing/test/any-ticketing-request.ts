import { AnyRequest } from "@lockstep/test-kit/drawing/any-request";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { ticketingContract } from "../ticketing-contract.ts";

import type { BoxOfficeHost } from "./ticketing-host.ts";

const largest = Number.MAX_SAFE_INTEGER;
const hour = 3_600_000_000;

export const ticketingRequests: AnyRequest<BoxOfficeHost> = new AnyRequest(ticketingContract, [
  [/chartId|assetId/, () => 1],
  [/showId/i, (_, random) => random.pick([7, 7, 8, 9, random.below(40)])],
  [/accountId/i, (_, random) => random.between(1, 3)],
  [/holdId/, pendingHold],
  [/ticketId/i, validTicket],
  [/^seat$/, (_, random) => random.pick([random.below(26), random.below(26), largest % 2 ** 32])],
  [/seatNames/, (_, random) => random.pick(["", "", "A 3, A 4"])],
  [/sectionNumber/, (_, random) => random.below(6)],
  [
    /category|priceType|seriesId|paymentId|refundId|transferId|contentId/i,
    (_, random) => random.between(1, 4),
  ],
  [/Count$|capacity/, (_, random) => random.pick([random.below(8), random.below(8), 250])],
  [/Ppm$/, (_, random) => random.pick([0, 333_333, 1_000_000, 4_000_000])],
  [/At$|Us$|payBy/, ({ now }, random) => random.pick([0, 1, now + random.below(hour), now + hour, largest])],
  [/amount|price$/i, (_, random) => random.pick([0, 1, 400, 999, 1_000_000_000_000, largest])],
]);

function pendingHold({ ticketing }: BoxOfficeHost, random: Random): number {
  const { holds } = ticketing.office;
  const pending = holds.allPending().map(({ id }) => id);
  return random.pick([random.below(99), ...pending, ...pending]);
}

function validTicket({ ticketing }: BoxOfficeHost, random: Random): number {
  const { tickets } = ticketing.office;
  const valid = [...tickets.all()].filter(({ isValid }) => isValid).map(({ id }) => id);
  return random.pick([random.below(99), ...valid, ...valid]);
}
