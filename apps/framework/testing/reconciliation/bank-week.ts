/*
 * A week between a venue and its bank. The bank's habits come from the seed. Staff upload its files late, twice and in any
 * order, are cut off while they do, assign money to the wrong person, and correct that.
 *
 * Invariants:
 * - At any time, the report adds up, and no more of a payer's money is credited, automatically or by hand, than the bank
 *   has booked.
 * - Once all files are in, the bank's balance is the books plus the listed differences, and the only gap is the opening balance.
 * - Staff can resolve every difference, and each payer then has what they have paid.
 */
import assert from "node:assert/strict";
import { dayOf } from "@lockstep/domain/bank/days";
import type { StateName } from "@lockstep/host/features/bank/journal/journal-port";
import type { TargetName } from "@lockstep/host/features/bank/journal/rows";
import type { Ask } from "@lockstep/host/node/workers/worker-pool";
import type { Random } from "../drawing/random.ts";
import { dayAfter, sumOf, type Transfer, transfersOf } from "../providers/bank/bookings.ts";
import type { BankHabits } from "../providers/bank/habits.ts";
import { SimulatedBank } from "../providers/bank/simulated-bank.ts";
import { BankStaff } from "./bank-staff.ts";
import type { JsonRun } from "./json-run.ts";

export interface Payer {
  /** The account or invoice. */
  readonly id: string;
  readonly name: string;
  readonly iban: string;
  readonly reference: string;
  /** The `bookingId` of all their postings, if the product has one. */
  readonly orderId?: string;
}

export interface ListedEntry {
  readonly entryId: string;
  readonly day: string;
  readonly amount: number;
  readonly openAmount: number;
  readonly itemisedAmount: number;
  readonly state: StateName;
  readonly payer: string;
  readonly purpose: string;
}

export interface EntryPage {
  readonly nextDay: string;
  readonly nextNumber: number;
  readonly entries: readonly ListedEntry[];
  readonly postings: readonly {
    readonly entryId: string;
    readonly target: TargetName;
    readonly targetId: string;
    readonly amount: number;
    readonly bookingId: string;
    readonly isInForce: boolean;
    readonly principalId: number;
  }[];
}

export interface BankReport {
  readonly bankAmount: number;
  readonly ledgerAmount: number;
  readonly acceptedAmount: number;
  readonly differences: readonly {
    readonly cause: string;
    readonly bankAmount: number;
    readonly ledgerAmount: number;
  }[];
}

/** A product as its staff use it. */
export interface Venue {
  readonly iban: string;
  readonly payers: readonly Payer[];
  /** Causes of differences that no entry resolves. */
  readonly lastingCauses: readonly string[];
  upload(file: string, ask: Ask): Promise<unknown>;
  entries(cursor: { readonly toDay?: string; readonly beforeNumber?: number }): Promise<EntryPage>;
  report(): Promise<BankReport>;
  assign(
    entry: ListedEntry,
    target: Exclude<TargetName, "claim" | "order">,
    targetId: string,
  ): Promise<unknown>;
  undo(entryId: string): Promise<unknown>;
  decide(entryId: string, isDuplicate: boolean): Promise<unknown>;
  /** Does a day's other business. @returns its payment file, if it has one */
  work(random: Random, arrived: readonly Transfer[]): Promise<string | undefined>;
  /** Corrects the slips of that business. */
  tidy?(): Promise<void>;
  /** Returns what the books say that a payer has paid, less what they have got back. */
  netOf(payer: Payer): Promise<number>;
}

export const PAYER_NAMES: readonly string[] = [
  "Ann Müller",
  "Anna Berg-Lindqvist",
  "Riverside Primary School",
  "Bob Stone",
];
/** Few amounts, so that equal transfers and equal sums are common. */
const AMOUNTS = [3_000, 6_000, 6_000, 12_000];
/** A day of the bank takes a minute of the cluster, whose periodic timers would take most of the time. */
export const BANK_DAY_US = 60_000_000;
const OPENING_CENTS = 1_000_000;
const CUT_OFF = "the upload is cut off";

export class BankWeek {
  /** What has happened, for a check that the seeds reach it. */
  readonly seen: Set<string> = new Set();
  readonly bank: SimulatedBank;
  readonly staff: BankStaff;
  private readonly inbox: string[] = [];

  constructor(
    private readonly run: JsonRun,
    private readonly venue: Venue,
    private readonly random: Random,
    habits: Partial<BankHabits> = {},
  ) {
    this.bank = new SimulatedBank(random, {
      iban: venue.iban,
      day: dayOf(run.nowUs),
      openingCents: OPENING_CENTS,
      habits,
    });
    this.staff = new BankStaff(venue, this.bank, run.ask, this.seen);
  }

  async play(): Promise<void> {
    await this.uploadAll();
    await this.staff.decideAll();
    await this.checkBalance();
    await this.staff.assignAll();
    await this.checkAtEnd();
  }

  /** Plays the week, and leaves its differences open. */
  async uploadAll(): Promise<void> {
    const { bank, random, run } = this;
    const firstDay = bank.day;
    for (let halfDay = 1; halfDay <= 10; halfDay++) {
      await this.moveMoney();
      if (halfDay % 2 === 0) {
        bank.nextDay();
        run.play({ kind: "time", toUs: run.nowUs + BANK_DAY_US });
      }
      if (random.chance(0.7)) this.download();
      // Where files lose references, staff assign by hand before the next file shows the same transfers.
      if (bank.habits.purposeLengthsMax !== undefined) await this.staff.assignSome(random);
      while (this.inbox.length > 0 && random.chance(0.75)) await this.uploadOne();
      await this.staff.correctAssignments();
      if (random.chance(0.3)) await this.slip();
      await this.checkAlways();
    }
    this.download();
    while (this.inbox.length > 0) await this.uploadOne();
    // The last statement has every day that any file has named.
    const margin = Math.abs(bank.habits.valueDates?.daysAfterBooking ?? 0);
    bank.day = dayAfter(bank.day, margin);
    const last = bank.statement(random.pick(["camt.053", "MT940"]), dayAfter(firstDay, -margin));
    await this.venue.upload(last.text, run.ask);
    await this.checkAlways();
  }

  private async moveMoney(): Promise<void> {
    const { bank, random, venue } = this;
    const orders = Array.from({ length: random.below(4) }, () => {
      const { name, iban, reference } = random.pick(venue.payers);
      const purpose = random.chance(0.8) ? reference : `Thanks from ${iban.slice(-3)}`;
      return {
        cents: random.pick(AMOUNTS),
        name,
        iban,
        purpose,
        endToEnd: random.pick(["", `E${random.below(1e6)}`]),
      };
    });
    const file = await venue.work(random, bank.receive(orders));
    if (file !== undefined) assert.equal(bank.pay(file).refusal, undefined);
    if (random.chance(0.2)) bank.book({ cents: -random.pick(AMOUNTS), name: "Landlord", purpose: "Rent" });
    const reversible = bank.reversible.filter(({ iban }) => iban !== "");
    if (reversible.length > 0 && random.chance(0.3)) {
      this.seen.add(bank.takeBack(random.pick(reversible)).cents > 0 ? "return" : "recall");
    }
  }

  private download(): void {
    this.inbox.push(...this.bank.download().map(({ text }) => text));
  }

  private async uploadOne(): Promise<void> {
    const { inbox, random, run } = this;
    const at = random.chance(0.6) ? 0 : random.below(inbox.length);
    let left = random.chance(0.15) ? random.between(3, 12) : Infinity;
    try {
      await this.venue.upload(inbox[at]!, (request) =>
        left-- > 0 ? run.ask(request) : Promise.reject(new Error(CUT_OFF)),
      );
      if (random.chance(0.8)) inbox.splice(at, 1);
    } catch (error) {
      if ((error as Error).message !== CUT_OFF) throw error;
      this.seen.add("cut off");
    }
  }

  /** Books a waiting credit on anybody, or as nobody's, and takes that back. */
  private async slip(): Promise<void> {
    const { random, venue } = this;
    const open = (await this.staff.journal()).entries.filter(
      (each) => each.state === "open" && each.amount > 0,
    );
    if (open.length === 0) return;
    const entry = random.pick(open);
    await venue.assign(entry, random.pick(["payment", "payment", "own"]), random.pick(venue.payers).id);
    await this.checkAlways();
    await venue.undo(entry.entryId);
    this.seen.add("undo");
  }

  private async checkAlways(): Promise<void> {
    const { bankAmount, ledgerAmount, acceptedAmount, differences } = await this.venue.report();
    const listed = differences.reduce((sum, each) => sum + each.bankAmount - each.ledgerAmount, 0);
    assert.equal(bankAmount, ledgerAmount + acceptedAmount + listed, "the report adds up");
    for (const { cause } of differences) this.seen.add(cause);
    assert(!this.seen.has("ledgerGap"), "the payments explain the ledger");
    const { postings } = await this.staff.journal();
    for (const { id, iban, name } of this.venue.payers) {
      const credited = postings
        .filter(
          (each) =>
            each.target === "payment" && each.targetId === id && each.principalId === 0 && each.amount > 0,
        )
        .reduce((sum, { amount }) => sum + amount, this.staff.assignedOf(id));
      const paid = sumOf(
        transfersOf(this.bank.bookings).filter(
          (each) => each.iban === iban && each.cents > 0 && !each.takesBack,
        ),
      );
      assert(credited <= paid, `a transfer is credited once: ${name} has paid ${paid}, and got ${credited}`);
    }
  }

  private async checkBalance(): Promise<BankReport> {
    const report = await this.venue.report();
    const gap = report.differences.find(({ cause }) => cause === "bankGap");
    assert.equal(report.bankAmount, this.bank.balance, "the report has the bank's balance");
    assert.equal(gap?.bankAmount, OPENING_CENTS, `each entry counts once, but the gap is ${gap?.bankAmount}`);
    return report;
  }

  private async checkAtEnd(): Promise<void> {
    const { venue, bank } = this;
    await this.checkAlways();
    const { differences } = await this.checkBalance();
    assert.deepEqual(
      differences.filter(({ cause }) => cause !== "bankGap" && !venue.lastingCauses.includes(cause)),
      [],
    );
    for (const payer of venue.payers) {
      const net = sumOf(transfersOf(bank.bookings).filter(({ iban }) => iban === payer.iban));
      assert.equal(await venue.netOf(payer), net, `the books have the money of ${payer.name}`);
    }
    if (bank.bookings.some(({ fileId, transfers }) => fileId !== "" && transfers.length > 1)) {
      this.seen.add("file as one sum");
    }
  }
}

/** The seeds of a test: `BANK_SEEDS=1-200`, or the first few. */
export function bankSeeds(count: number): number[] {
  const [first = 1, last = first] = (process.env["BANK_SEEDS"] ?? `1-${count}`).split("-").map(Number);
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}
