import assert from "node:assert/strict";
import type { Ask } from "@lockstep/host/node/workers/worker-pool";
import type { Random } from "../drawing/random.ts";
import { type Booking, dayAfter, isPayers, type Transfer, transfersOf } from "../providers/bank/bookings.ts";
import type { SimulatedBank } from "../providers/bank/simulated-bank.ts";
import type { EntryPage, ListedEntry, Payer, Venue } from "./bank-week.ts";

type Journal = Pick<EntryPage, "entries" | "postings">;

/** Staff who look entries up in their online banking. They know only what that and the venue's screens show. */
export class BankStaff {
  /** How often they had to say whether a row is a duplicate. */
  decisionCount = 0;
  /** Credits that they have assigned during the week, with the payer whose money it is. */
  private readonly assigned = new Map<string, { payerId: string; amount: number; isWrong: boolean }>();

  constructor(
    private readonly venue: Venue,
    private readonly bank: SimulatedBank,
    private readonly ask: Ask,
    private readonly seen: Set<string>,
  ) {}

  async journal(): Promise<Journal> {
    const pages = [await this.venue.entries({})];
    for (let page = pages[0]!; page.nextNumber !== 0; page = pages.at(-1)!) {
      pages.push(await this.venue.entries({ toDay: page.nextDay, beforeNumber: page.nextNumber }));
    }
    return {
      entries: pages.flatMap(({ entries }) => entries),
      postings: pages.flatMap(({ postings }) => postings),
    };
  }

  /** Returns how much of a payer's money they have assigned during the week, to anybody. */
  assignedOf(payerId: string): number {
    return [...this.assigned.values()].reduce(
      (sum, each) => sum + (each.payerId === payerId ? each.amount : 0),
      0,
    );
  }

  /** Assigns most of the payers' credits that wait, some of them to another payer. */
  async assignSome(random: Random): Promise<void> {
    // A recall could take back the wrong assignment, which then could not be undone by itself.
    const recalls = transfersOf(this.bank.bookings).filter((each) => each.takesBack && isPayers(each));
    const others = this.venue.payers.filter(({ iban }) => recalls.every((each) => each.iban !== iban));
    for (const entry of (await this.journal()).entries.filter(
      ({ state, amount }) => state === "open" && amount > 0,
    )) {
      const transfer = this.transferOf(entry);
      if (transfer === undefined || !isPayers(transfer) || random.chance(0.2)) continue;
      const payer = this.payerOf(transfer)!;
      const to = others.length > 0 && random.chance(0.3) ? random.pick(others) : payer;
      await this.venue.assign(entry, "payment", to.id);
      this.assigned.set(entry.entryId, { payerId: payer.id, amount: entry.amount, isWrong: to !== payer });
      this.seen.add(to === payer ? "assigned" : "assigned wrongly");
    }
  }

  async correctAssignments(): Promise<void> {
    for (const [entryId, { isWrong }] of this.assigned) {
      if (!isWrong) continue;
      await this.venue.undo(entryId);
      this.assigned.delete(entryId);
    }
  }

  /** Calls each held entry a duplicate, unless the bank has more such transfers than the journal counts. */
  async decideAll(): Promise<void> {
    await this.dismissSums();
    const held = (await this.journal()).entries.filter(({ state }) => state === "held");
    for (const entry of held.sort(
      (one, other) => Number(!this.transferOf(one)) - Number(!this.transferOf(other)),
    )) {
      const missing = this.missingIn(await this.journal());
      const transfer = this.transferOf(entry);
      // Notices have listed the transfers of every credit sum.
      const meant = transfer ? [[transfer]] : entry.amount < 0 ? this.batchesOf(entry) : [];
      const isNew = meant.some((transfers) => transfers.every((each) => missing.includes(this.keyOf(each))));
      await this.decide(entry, !isNew);
    }
  }

  /** Assigns every open entry: recalls and returns after what they take back. */
  async assignAll(): Promise<void> {
    for (const isTakenBack of [false, true]) {
      for (const { entryId } of (await this.journal()).entries
        .toReversed()
        .filter(({ state }) => state === "open")) {
        const entry = (await this.journal()).entries.find((each) => each.entryId === entryId)!;
        if (entry.state === "open") await this.assignByTruth(entry, isTakenBack);
      }
    }
    await this.venue.tidy?.();
  }

  private async decide({ entryId }: ListedEntry, isDuplicate: boolean): Promise<void> {
    await this.venue.decide(entryId, isDuplicate);
    this.decisionCount++;
    this.seen.add(isDuplicate ? "duplicate" : "no duplicate");
  }

  /** Uploads the notices of the week if a sum waits, and dismisses the sums of credits that still do. */
  private async dismissSums(): Promise<void> {
    const sumsIn = ({ entries }: Journal, states: readonly string[]): ListedEntry[] =>
      entries.filter(
        (each) => states.includes(each.state) && !this.transferOf(each) && this.batchesOf(each).length > 0,
      );
    if (sumsIn(await this.journal(), ["open", "held"]).length === 0) return;
    await this.venue.upload(this.bank.statement("camt.054").text, this.ask);
    for (const sum of sumsIn(await this.journal(), ["open"])) {
      if (sum.amount > 0) await this.decide(sum, true);
    }
  }

  /** Lists the keys of the bank's transfers that no counted entry has. */
  private missingIn({ entries, postings }: Journal): string[] {
    const missing = transfersOf(this.bank.bookings).map((each) => this.keyOf(each));
    const count = (keys: readonly string[]): void => {
      for (const key of keys) if (missing.includes(key)) missing.splice(missing.indexOf(key), 1);
    };
    const sums: ListedEntry[] = [];
    for (const entry of entries.filter(({ state }) => state !== "held" && state !== "duplicate")) {
      const own = postings.filter(({ entryId, isInForce }) => entryId === entry.entryId && isInForce);
      const [transfer, [first]] = [this.transferOf(entry), own];
      if (first?.target === "payout") {
        count(own.map(({ amount, targetId }) => `${amount} payout ${targetId}`));
      } else if (first !== undefined) {
        const payer = this.venue.payers.find(({ id, orderId }) =>
          orderId === undefined ? id === first.targetId : orderId === first.bookingId,
        );
        count([`${entry.amount} ${payer?.id}`]);
      } else if (transfer !== undefined) count([this.keyOf(transfer)]);
      else if (entry.openAmount !== 0) sums.push(entry);
    }
    for (const sum of sums) {
      const batches = this.batchesOf(sum).map((transfers) => transfers.map((each) => this.keyOf(each)));
      count(batches.find((keys) => keys.every((key) => missing.includes(key))) ?? []);
    }
    return missing;
  }

  /** Is equal for transfers that are booked the same way. */
  private keyOf(transfer: Transfer): string {
    const payer = this.payerOf(transfer);
    if (payer === undefined) return `${transfer.cents} own`;
    return `${transfer.cents} ${isPayers(transfer) ? payer.id : `payout ${numberIn(transfer.endToEnd)}`}`;
  }

  private async assignByTruth(entry: ListedEntry, isTakenBack: boolean): Promise<unknown> {
    const { venue } = this;
    const transfer = this.transferOf(entry);
    if ((transfer?.takesBack !== undefined) !== isTakenBack) return undefined;
    if (transfer === undefined) {
      const { fileId } =
        this.bookingsOn(entry.day).find(({ cents, fileId: id }) => cents === entry.amount && id !== "") ?? {};
      assert(fileId !== undefined, `the bank does not know ${JSON.stringify(entry)}`);
      this.seen.add("file by hand");
      return venue.assign(entry, "file", numberIn(fileId));
    }
    const payer = this.payerOf(transfer);
    if (payer === undefined) return venue.assign(entry, "own", "0");
    if (isPayers(transfer)) return venue.assign(entry, "payment", payer.id);
    return venue.assign(entry, "payout", numberIn(transfer.endToEnd));
  }

  private payerOf(transfer: Transfer): Payer | undefined {
    return this.venue.payers.find(({ iban }) => iban === transfer.iban);
  }

  /** Finds a single transfer by its purpose, or by its payer if the file has cut that. */
  private transferOf(entry: ListedEntry): Transfer | undefined {
    const text = compact(entry.payer + entry.purpose);
    const transfers = transfersOf(this.bookingsOn(entry.day)).filter(({ cents }) => cents === entry.amount);
    return (
      transfers.find(({ purpose }) => text.includes(compact(purpose))) ??
      transfers.find((each) => isPayers(each) && text.startsWith(compact(each.name).slice(0, 4)))
    );
  }

  /** Lists the transfers of each booking of which an entry may be the sum. */
  private batchesOf({ day, amount }: ListedEntry): (readonly Transfer[])[] {
    return this.bookingsOn(day)
      .filter(({ cents, transfers }) => cents === amount && transfers.length > 1)
      .map(({ transfers }) => transfers);
  }

  /** Lists the bookings with this booking date, and then those with this value date. */
  private bookingsOn(date: string): Booking[] {
    const { bookings, habits } = this.bank;
    const dates = new Set([date, dayAfter(date, -(habits.valueDates?.daysAfterBooking ?? 0))]);
    return [...dates].flatMap((each) => bookings.filter(({ day }) => day === each));
  }
}

const compact = (text: string): string => text.toLowerCase().replaceAll(/\W/g, "");
const numberIn = (id: string): string => String(Number(/\d+$/.exec(id)![0]));
