import type { Historian } from "@lockstep/test-kit/simulator/history/historian";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { Workload, WorkloadCommand } from "@lockstep/test-kit/simulator/workloads/workload";
import { createAccounts } from "@lockstep/domain/accounts/accounts-service";
import { Ledger } from "@lockstep/domain/accounts/ledger";
import type { Service } from "@lockstep/domain/contract/context";
import { demoHallPlan } from "@lockstep/domain/ticketing/halls/demo-hall";
import { chartCommands } from "@lockstep/domain/ticketing/halls/hall-plan";
import { type TicketingLimits, ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";
import {
  decodeTicketingReply,
  type TicketingReply,
  ticketingService,
  Together,
} from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import {
  accountsSetup,
  FIRST_ACCOUNT,
  HOUSE_ACCOUNT,
  LAST_ACCOUNT,
  OPERATOR,
} from "@lockstep/test-kit/simulator/workloads/accounts-setup";
import { by, byOperator } from "../requests.ts";
import { OfficeCommands, WILD_SHOW } from "./office-commands.ts";
import { TicketingHistorian } from "../models/ticketing-historian.ts";

const TICKETING_SCHEMA_ID = 3;
/** Shows whose seats are compared with a model. */
const SHOWS = [1, 2];
const SEATS = 362;
const STANDING_SECTION = 5;
/** Short, so that many holds time out within a run. */
const HOLD_US = 3_000_000;
const EXTENSION_US = 2_000_000;
const REMEMBERED_MAX = 100;
/** Refunds concern only the latest purchases. */
export const limits: TicketingLimits = {
  ...ticketingLimits,
  holdsMax: 4_096,
  ticketsMax: 200_000,
  outageUs: Infinity,
};

interface KnownHold {
  readonly accountId: number;
  readonly holdId: number;
}

interface KnownTickets {
  readonly ticketId: number;
  readonly ticketCount: number;
}

/** Customers of a small theatre with fewer seats than they want: they buy holds, release them or let them time out. */
export class TicketingWorkload implements Workload {
  readonly builds: number = 2;
  readonly setup: readonly WorkloadCommand[];
  protected readonly holds: KnownHold[] = [];
  private readonly tickets: KnownTickets[] = [];
  private readonly office = new OfficeCommands();

  /** @param further commands that follow its own setup */
  constructor(further: readonly WorkloadCommand[] = []) {
    const shows = [...SHOWS, WILD_SHOW].map((showId) =>
      byOperator("CreateShow", {
        showId,
        chartId: 1,
        assetId: 1,
        payeeAccountId: HOUSE_ACCOUNT,
        onSaleAt: 0,
        holdDurationUs: HOLD_US,
        extensionUs: EXTENSION_US,
        accountSeatsMax: 60,
        prices: [650, 450, 800, 200].map((price, at) => ({ category: at + 1, price })),
        name: `Show ${showId}`,
      }),
    );
    const chart = chartCommands(demoHallPlan()).map((message) => ({ caller: OPERATOR, message }));
    this.setup = [...accountsSetup(["EUR"]), ...chart, ...shows, ...further];
  }

  makeServices(): Service[] {
    const ledger = new Ledger();
    return [createAccounts(ledger), ticketingService(new Ticketing(ledger, limits))];
  }

  newHistorian(): Historian {
    return new TicketingHistorian(demoHallPlan(), SHOWS);
  }

  draw(random: Random): WorkloadCommand {
    const accountId = random.between(FIRST_ACCOUNT, LAST_ACCOUNT);
    const showId = random.pick(SHOWS);
    const hold = this.holds.length === 0 ? undefined : random.pick(this.holds);
    const tickets = this.tickets.length === 0 ? undefined : random.pick(this.tickets);
    const dice = random.below(100);
    const otherId = random.between(FIRST_ACCOUNT, LAST_ACCOUNT);
    if (random.chance(0.3)) return this.office.draw(random, accountId, otherId);
    if (dice < 10 && tickets !== undefined) return byOperator("RefundTickets", tickets);
    if (dice < 40 && hold !== undefined) return this.end(random, hold);
    if (dice < 60) return this.pickSeats(random, accountId, showId);
    if (dice < 75) return this.pickPlaces(random, accountId, showId);
    return this.askForBest(random, accountId, showId);
  }

  ask(random: Random): WorkloadCommand {
    const showSectionId = random.pick(SHOWS) * 1_000 + random.between(1, STANDING_SECTION);
    return byOperator("SeatMap", { showSectionId });
  }

  onReply(_command: WorkloadCommand, reply: Uint8Array): void {
    if (new DataView(reply.buffer, reply.byteOffset).getUint16(4, true) !== TICKETING_SCHEMA_ID) return;
    this.note(decodeTicketingReply(reply));
  }

  protected note(answer: TicketingReply): void {
    this.office.note(answer, REMEMBERED_MAX);
    if (answer.template === "HoldPlaced") {
      this.holds.push({ accountId: answer.accountId, holdId: answer.holdId });
      if (this.holds.length > REMEMBERED_MAX) this.holds.shift();
    } else if (answer.template === "HoldBought") {
      this.tickets.push({ ticketId: answer.firstTicketId, ticketCount: answer.ticketCount });
      if (this.tickets.length > REMEMBERED_MAX) this.tickets.shift();
    }
  }

  private end(random: Random, { accountId, holdId }: KnownHold): WorkloadCommand {
    const name = random.pick(["BuyHold", "BuyHold", "ReleaseHold", "ExtendHold"] as const);
    return by(accountId, name, { holdId });
  }

  private pickSeats(random: Random, accountId: number, showId: number): WorkloadCommand {
    const first = random.below(SEATS - 4);
    const seats = Array.from({ length: random.between(1, 4) }, (_, at) => ({ seat: first + at }));
    return by(accountId, "HoldSeats", { showId, accountId, seats });
  }

  private pickPlaces(random: Random, accountId: number, showId: number): WorkloadCommand {
    const seatCount = random.between(1, 6);
    return by(accountId, "HoldPlaces", {
      showId,
      accountId,
      sectionNumber: STANDING_SECTION,
      seatCount,
    });
  }

  private askForBest(random: Random, accountId: number, showId: number): WorkloadCommand {
    const together = random.pick([Together.Row, Together.Section]);
    return by(accountId, "HoldBestAvailable", {
      showId,
      accountId,
      seatCount: random.between(1, 6),
      attributesAllowed: 0,
      together,
    });
  }
}
