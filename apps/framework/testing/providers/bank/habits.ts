import type { Random } from "../../drawing/random.ts";

export const BANK_FORMATS = ["camt.052", "camt.053", "camt.054", "MT940", "CSV"] as const;
export type BankFormat = (typeof BANK_FORMATS)[number];

/** What a bank's files of one format tell. */
export interface FormatHabits {
  readonly hasEntryReference: boolean;
  /** Only camt has a place for it. */
  readonly hasTransactionReference: boolean;
  readonly hasEndToEnd: boolean;
  /** True if the transfers of a batch are listed. Only camt has a place for them. */
  readonly hasDetails: boolean;
  readonly nameLengthMax: number;
}

/** Files without balances may give the value date in place of the booking date. */
export interface ValueDates {
  readonly formats: readonly BankFormat[];
  readonly daysAfterBooking: number;
  /** True if notices also have other references than statements. */
  readonly renumbersNotices: boolean;
}

export interface BankHabits {
  /** Formats in which staff download statements. */
  readonly formats: readonly BankFormat[];
  readonly of: Readonly<Record<BankFormat, FormatHabits>>;
  /** True if a camt.054 announces every booking before its statement. */
  readonly sendsNotices: boolean;
  /** True if credits that arrive together are one booking. A camt.054 always lists them. */
  readonly collectsCredits: boolean;
  /** How a payment file is booked. With `sum`, no file ever lists its transfers. */
  readonly payouts: "single" | "sum" | "sumWithDetails";
  /** Booked for each payment file, and each returned payout. */
  readonly feeCents: number;
  /** Most days that a download repeats. */
  readonly overlapDaysMax: number;
  /** Without it, every file has the booking date. */
  readonly valueDates?: ValueDates;
  /** Formats that cut what payers have written to so many characters, and with it their references. */
  readonly purposeLengthsMax?: Readonly<Partial<Record<BankFormat, number>>>;
  readonly camtVersion: 2 | 8;
  readonly mt940Dialect: "german" | "dutch";
  readonly csv: { readonly isGerman: boolean; readonly hasBalance: boolean; readonly isNewestFirst: boolean };
}

export const drawValueDates = (random: Random): ValueDates => ({
  formats: random.pick<BankFormat[]>([["camt.054"], ["CSV"], ["camt.054", "CSV"]]),
  daysAfterBooking: random.pick([-2, -1, 1, 2]),
  renumbersNotices: random.chance(0.5),
});

export const drawPurposeLengths = (random: Random): NonNullable<BankHabits["purposeLengthsMax"]> =>
  Object.fromEntries(
    BANK_FORMATS.filter(() => random.chance(0.5)).map((format) => [format, random.pick([0, 4])]),
  );

export function drawHabits(random: Random): BankHabits {
  const ofFormat = (format: BankFormat): FormatHabits => ({
    hasEntryReference: random.chance(0.6),
    hasTransactionReference: format.startsWith("camt") && random.chance(0.5),
    hasEndToEnd: random.chance(0.7),
    hasDetails: format === "camt.054" || (format.startsWith("camt") && random.chance(0.5)),
    nameLengthMax: random.pick([12, 27, 54]),
  });
  const statements = BANK_FORMATS.filter((format) => format !== "camt.054");
  return {
    formats: [...new Set(Array.from({ length: random.between(1, 3) }, () => random.pick(statements)))],
    of: Object.fromEntries(BANK_FORMATS.map((format) => [format, ofFormat(format)])) as BankHabits["of"],
    sendsNotices: random.chance(0.5),
    collectsCredits: random.chance(0.4),
    payouts: random.pick(["single", "sum", "sumWithDetails"]),
    feeCents: random.pick([0, 35, 300]),
    overlapDaysMax: random.pick([0, 1, 5]),
    camtVersion: random.pick([2, 8]),
    mt940Dialect: random.pick(["german", "dutch"]),
    csv: { isGerman: random.chance(0.5), hasBalance: random.chance(0.5), isNewestFirst: random.chance(0.5) },
  };
}
