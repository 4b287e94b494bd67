import { taxIn } from "@lockstep/domain/ticketing/prices/share";
import { earnedWith } from "@lockstep/domain/ticketing/shows/takings";
import type { Message, TicketingReply } from "@lockstep/domain/ticketing/ticketing-messages";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { EventCommands } from "../testing/workloads/event-commands.ts";
import { ann, ben, cat, inTheatre, operator } from "./extended-office.ts";

/** `PRODUCT_SEEDS=300` finds more. */
const seeds = Array.from({ length: Number(process.env["PRODUCT_SEEDS"] ?? 4) }, (_, nth) => nth + 1);
const customers = new Map([ann, ben, cat].map((each) => [each.principalId, each]));

test.each(seeds)(
  "no quota is exceeded, and the receipts of each tax rate equal the tickets (seed %i)",
  (seed) => {
    inTheatre(
      [],
      ({ after, given, when }, ticketing) => {
        const random = new Random(seed);
        const commands = new EventCommands();
        const terms = {
          assetId: 1,
          payeeAccountId: 1,
          onSaleAt: 0,
          holdDurationUs: 600_000_000,
          extensionUs: 0,
        };
        for (const [name, fields] of EventCommands.setup(terms)) given(operator, name, fields);

        const sums = new Map<string, number>();
        const add = (showId: number, taxPpm: number, amount: number, taxAmount: number): void => {
          for (const [part, change] of Object.entries({ amount, taxAmount })) {
            const key = `${part} of show ${showId} at ${taxPpm}`;
            sums.set(key, (sums.get(key) ?? 0) + change);
          }
        };
        for (let step = 0; step < 250; step++) {
          if (random.chance(0.02)) after("6m");
          const [name, fields, accountId] = commands.draw(random, random.between(2, 4), random.between(2, 4));
          const outcome = when(customers.get(accountId ?? 0) ?? operator, name, fields);
          commands.note(outcome.reply as TicketingReply);
          expect(ticketing.violations()).toEqual([]);
          for (const { showId, taxPpm, amount, taxAmount, isRefund, isFee, isDeposit } of outcome.all(
            "ReceiptIssued",
          ) as unknown as Message<"ReceiptIssued">[]) {
            const sign = isRefund ? -1 : 1;
            if (!isFee && !isDeposit) add(showId, taxPpm, sign * amount, sign * taxAmount);
          }
        }

        const { shows, tickets } = ticketing.office;
        expect(tickets.count).toBeGreaterThan(0);
        for (const ticket of tickets.all()) {
          const taxPpm = shows.get(ticket.showId)!.taxOf(ticket.priceType);
          add(ticket.showId, taxPpm, -earnedWith(ticket), -taxIn(earnedWith(ticket), taxPpm));
        }
        expect([...sums].filter(([, sum]) => sum !== 0)).toEqual([]);
      },
      { snapshotSteps: 20 },
    );
  },
);
