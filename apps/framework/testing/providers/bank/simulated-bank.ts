import assert from "node:assert";
import type { Random } from "../../drawing/random.ts";
import {
  type Booking,
  dayAfter,
  type Extract,
  isPayers,
  type ShownBooking,
  sumOf,
  type Transfer,
  type TransferOrder,
} from "./bookings.ts";
import { writeCamt } from "./camt-writer.ts";
import { writeCsv } from "./csv-writer.ts";
import { type BankFormat, type BankHabits, drawHabits } from "./habits.ts";
import { writeMt940 } from "./mt940-writer.ts";
import { readPaymentFile } from "./payment-file.ts";

export interface BankOptions {
  readonly iban: string;
  /** The first day, as `2027-01-31`. */
  readonly day: string;
  readonly openingCents?: number;
  /** Habits that are not left to the seed. */
  readonly habits?: Partial<BankHabits>;
}

export interface BankFile extends Extract {
  readonly format: BankFormat;
  readonly text: string;
}

/** An account in euros, in the bank's own books. It shares no code with the readers and writers under test. */
export class SimulatedBank {
  readonly bookings: Booking[] = [];
  readonly habits: BankHabits;
  /** Day of the next bookings. It must not go back. */
  day: string;
  private readonly fileIds = new Set<string>();
  private readonly takenBack = new Set<Transfer>();
  private lastNumber = 70_000;
  private downloaded: { readonly day: string; readonly count: number };

  constructor(
    private readonly random: Random,
    private readonly options: BankOptions,
  ) {
    this.habits = { ...drawHabits(random), ...options.habits };
    this.day = options.day;
    this.downloaded = { day: this.day, count: 0 };
  }

  get balance(): number {
    return this.balanceOn(this.day);
  }

  /** Gives the balance at the end of a day. */
  balanceOn(lastDay: string): number {
    return (this.options.openingCents ?? 0) + sumOf(this.bookings.filter(({ day }) => day <= lastDay));
  }

  /** Lists the transfers that can still be taken back. */
  get reversible(): Transfer[] {
    return this.bookings
      .flatMap(({ transfers }) => transfers)
      .filter((each) => !each.takesBack && !this.takenBack.has(each));
  }

  nextDay(): void {
    this.day = dayAfter(this.day, 1);
  }

  /** Books one transfer in either direction. */
  book(order: TransferOrder): Transfer {
    return this.add([order], false)[0]!;
  }

  /** Books credits that arrive together. */
  receive(orders: readonly TransferOrder[]): Transfer[] {
    return this.add(orders, this.habits.collectsCredits);
  }

  /** Reverses a credit, or returns a payout. */
  takeBack(transfer: Transfer): Transfer {
    assert(!this.takenBack.has(transfer), "a transfer is taken back once");
    this.takenBack.add(transfer);
    const order: Transfer = { ...transfer, cents: -transfer.cents, takesBack: transfer };
    const back = this.book(order);
    if (back.cents > 0) this.chargeFee();
    return back;
  }

  /** Pays all transfers of a pain.001 file, or none. A refusal is `repeated`, or names a rule, as `invalid IBAN` does. */
  pay(xml: string): { readonly transfers: readonly Transfer[]; readonly refusal?: string } {
    const { id, orders, fault } = readPaymentFile(xml, this.options.iban);
    if (fault !== undefined) return { transfers: [], refusal: `invalid ${fault}` };
    if (this.fileIds.has(id)) return { transfers: [], refusal: "repeated" };
    this.fileIds.add(id);
    const transfers = this.add(orders, this.habits.payouts !== "single", id);
    this.chargeFee();
    return { transfers };
  }

  /** Writes the file of these days, as far as they are booked. */
  statement(format: BankFormat, firstDay: string = this.options.day, lastDay: string = this.day): BankFile {
    return this.write(
      format,
      firstDay,
      lastDay,
      this.bookings.filter(({ day }) => day >= firstDay && day <= lastDay),
    );
  }

  /** Gives the files with all that is new since the last download, in the order in which the bank offers them. */
  download(): BankFile[] {
    const { formats, overlapDaysMax, sendsNotices } = this.habits;
    const { day, count } = this.downloaded;
    this.downloaded = { day: this.day, count: this.bookings.length };
    const firstDay = dayAfter(day, -this.random.between(0, overlapDaysMax));
    // Until today has a booking, the newest statement is yesterday's, which is final.
    const lastDay =
      day === this.day || this.bookings.at(-1)?.day === this.day ? this.day : dayAfter(this.day, -1);
    const statement = this.statement(this.random.pick(formats), firstDay, lastDay);
    const noticed = this.bookings
      .slice(count)
      .filter((each) => sendsNotices || this.shown(each, "camt.054").transfers.length > 1);
    if (noticed.length === 0) return [statement];
    const notice = this.write("camt.054", day, lastDay, noticed);
    return sendsNotices ? [notice, statement] : [statement, notice];
  }

  private chargeFee(): void {
    if (this.habits.feeCents > 0) this.book({ cents: -this.habits.feeCents, purpose: "Bank fee" });
  }

  private add(orders: readonly TransferOrder[], isOneSum: boolean, fileId: string = ""): Transfer[] {
    const all = orders.map((order) => ({
      name: "",
      iban: "",
      endToEnd: "",
      ...order,
      reference: `T${++this.lastNumber}`,
    }));
    for (const transfers of isOneSum && all.length > 0 ? [all] : all.map((each) => [each])) {
      this.bookings.push({
        reference: `B${++this.lastNumber}`,
        day: this.day,
        cents: sumOf(transfers),
        transfers,
        fileId,
      });
    }
    return all;
  }

  private write(
    format: BankFormat,
    firstDay: string,
    lastDay: string,
    bookings: readonly Booking[],
  ): BankFile {
    const extract: Extract = {
      number: ++this.lastNumber % 100_000,
      iban: this.options.iban,
      firstDay,
      lastDay,
      isInterim: lastDay >= this.day,
      openingCents: this.balanceOn(dayAfter(firstDay, -1)),
      closingCents: this.balanceOn(lastDay),
      bookings: bookings.map((each) => this.shown(each, format)),
    };
    if (format === "CSV") return { ...extract, format, text: writeCsv(extract, this.habits) };
    if (format === "MT940") {
      return { ...extract, format, text: writeMt940(extract, this.habits.mt940Dialect) };
    }
    return { ...extract, format, text: writeCamt(extract, format, this.habits.camtVersion) };
  }

  private shown(booking: Booking, format: BankFormat): ShownBooking {
    const { hasEntryReference, hasTransactionReference, hasEndToEnd, hasDetails, nameLengthMax } =
      this.habits.of[format];
    const { valueDates, purposeLengthsMax, csv } = this.habits;
    const prefix = valueDates?.renumbersNotices && format === "camt.054" ? "N" : "";
    const count = booking.transfers.length;
    const isListed = count === 1 || (hasDetails && (booking.fileId === "" || this.habits.payouts !== "sum"));
    const transfers = (isListed ? booking.transfers : []).map((each) => ({
      ...each,
      name: each.name.slice(0, nameLengthMax).trim(),
      purpose: isPayers(each) ? each.purpose.slice(0, purposeLengthsMax?.[format]) : each.purpose,
      reference: hasTransactionReference ? prefix + each.reference : "",
      endToEnd: hasEndToEnd ? each.endToEnd : "",
    }));
    const reference = hasEntryReference ? prefix + booking.reference : "";
    const valueDay = dayAfter(booking.day, valueDates?.daysAfterBooking ?? 0);
    const hasValueDay = valueDates?.formats.includes(format) && !(format === "CSV" && csv.hasBalance);
    return { ...booking, day: hasValueDay ? valueDay : booking.day, valueDay, reference, count, transfers };
  }
}
