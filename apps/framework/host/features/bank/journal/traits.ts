/*
 * Traits are what files have said about an entry, beyond its day and amount. Each is stored as a word: a letter for its kind,
 * a digit for the format that gave it, and a value. Values of personal data are short hashes, which many people share.
 *
 * The journal keeps these words, so their letters, digits and hashes must not change.
 */
import { hash } from "node:crypto";
import { TRAITS_BYTES_MAX } from "@lockstep/domain/bank/journal-fields";
import type { StatementFormat } from "../bank-entry.ts";
import type { Row } from "./rows.ts";

export const Trait = {
  EntryReference: "e",
  TransactionReference: "t",
  OtherReference: "u",
  EndToEnd: "n",
  /** A customer, invoice or payout that it names. */
  Subject: "s",
  Account: "a",
  /** The beginning of the other party's name, which banks shorten. */
  Party: "p",
  /** All of name and purpose. Every row has it. */
  Words: "w",
  /** `total:booking` of the collective booking that it is a part of. */
  Batch: "b",
  /** All transfers of that booking. */
  BatchContent: "k",
  /** The bank marks it as a sum of transfers. */
  Collective: "c",
  /** `before:after`: the balances around its day's entries, in a statement that has a balance. */
  Span: "d",
  /** Its day in a format that does not give the one on which it counts. */
  OtherDay: "o",
  /** `MM-DD` of its value date, on which files agree even if their booking dates differ. */
  ValueDay: "v",
} as const;
export type Trait = (typeof Trait)[keyof typeof Trait];

export const BANK_REFERENCES: readonly Trait[] = [
  Trait.TransactionReference,
  Trait.OtherReference,
  Trait.EntryReference,
];

const SOURCES: Readonly<Record<StatementFormat, string>> = {
  MT940: "0",
  MT942: "1",
  "camt.052": "2",
  "camt.053": "3",
  "camt.054": "4",
  CSV: "5",
};
const CAMT_SOURCES = new Set([SOURCES["camt.052"], SOURCES["camt.053"], SOURCES["camt.054"]]);
const OF_KIND_MAX = 3;
const PARTY_LETTERS = 4;

/** Values of the traits that depend on a row's neighbours. */
export type Place = Readonly<Partial<Record<"span" | "batch" | "batchContent", string | undefined>>>;

export class Traits {
  constructor(private readonly words: readonly string[]) {}

  static parse(text: string): Traits {
    return new Traits(text === "" ? [] : text.split(" "));
  }

  static of({ line, named }: Row, format: StatementFormat, place: Place): Traits {
    const { references, payer, iban, text, purpose, valuedOn } = line;
    const word = (kind: Trait, value: string | undefined): string[] =>
      value === undefined ? [] : [kind + SOURCES[format] + value];
    const hashed = (kind: Trait, value: string | undefined, length: number): string[] =>
      value ? word(kind, hash("sha1", lettersOf(value), "base64url").slice(0, length)) : [];
    const subjects = named.filter(({ target }) => target !== "file").slice(0, OF_KIND_MAX);
    return new Traits([
      ...hashed(Trait.Words, `${payer} ${purpose || text}`, 4),
      ...hashed(Trait.EntryReference, references.entry, 8),
      ...hashed(Trait.TransactionReference, references.transaction, 8),
      ...(references.others ?? [])
        .slice(0, OF_KIND_MAX)
        .flatMap((each) => hashed(Trait.OtherReference, each, 8)),
      ...hashed(Trait.EndToEnd, references.endToEnd, 6),
      ...subjects.flatMap(({ target, targetId }) =>
        word(Trait.Subject, `${target === "payout" ? "-" : ""}${targetId}`),
      ),
      ...hashed(Trait.Account, iban, 3),
      ...hashed(Trait.Party, lettersOf(payer).slice(0, PARTY_LETTERS), 3),
      ...word(Trait.Batch, place.batch),
      ...hashed(Trait.BatchContent, place.batchContent, 4),
      ...word(Trait.Collective, line.kind === "collective" ? "" : undefined),
      ...word(Trait.Span, place.span),
      ...word(Trait.ValueDay, valuedOn?.match(/\d\d-\d\d$/)?.[0]),
    ]);
  }

  /** True for an entry that no upload has shown yet. */
  get isEmpty(): boolean {
    return this.words.length === 0;
  }

  /** True if a statement with a balance has listed it. */
  get isProved(): boolean {
    return this.has(Trait.Span);
  }

  /** True if only CSV files have proved it, whose balances may go by value dates. */
  get isProvedByExport(): boolean {
    return this.isProved && this.words.every((word) => word[0] !== Trait.Span || word[1] === SOURCES.CSV);
  }

  get spans(): (readonly [before: number, after: number])[] {
    return this.values(Trait.Span).map((span) => span.split(":").map(Number) as [number, number]);
  }

  /** Total of its collective booking, or 0. */
  get batchTotal(): number {
    return Number.parseInt(this.values(Trait.Batch)[0] ?? "0", 10);
  }

  get bankReferences(): string[] {
    return this.words
      .filter((word) => BANK_REFERENCES.includes(word[0] as Trait))
      .map((word) => word.slice(2));
  }

  namesPayout(payoutId: string): boolean {
    return this.values(Trait.Subject).includes(`-${payoutId}`);
  }

  has(kind: Trait): boolean {
    return this.words.some((word) => word[0] === kind);
  }

  values(kind: Trait): string[] {
    return this.words.filter((word) => word[0] === kind).map((word) => word.slice(2));
  }

  shares(other: Traits, kind: Trait): boolean {
    const own = this.values(kind);
    return own.length > 0 && other.values(kind).some((value) => own.includes(value));
  }

  sharesOnlyAcrossFormats(other: Traits, kind: Trait): boolean {
    return (
      this.shares(other, kind) && !this.words.some((word) => word[0] === kind && other.words.includes(word))
    );
  }

  /** Formats disagree on which reference is the booking's, so any two count. */
  sharesBankReference(other: Traits): boolean {
    const own = this.bankReferences;
    return own.length > 0 && other.bankReferences.some((value) => own.includes(value));
  }

  sharesFormat(other: Traits): boolean {
    return this.words.some((word) => other.words.some((each) => each[1] === word[1]));
  }

  /** True if both have the trait, with no value in common. */
  differs(other: Traits, kind: Trait): boolean {
    return this.has(kind) && other.has(kind) && !this.shares(other, kind);
  }

  /** The same within one format, in which a bank writes a value the same way each time. */
  differsInFormat(other: Traits, kind: Trait): boolean {
    let isComparable = false;
    for (const word of this.words) {
      if (word[0] !== kind) continue;
      if (other.words.includes(word)) return false;
      isComparable ||= other.words.some((each) => each[0] === kind && each[1] === word[1]);
    }
    return isComparable;
  }

  /** The same within the camt formats, whose references should agree. */
  differsInCamt(other: Traits, kind: Trait): boolean {
    const inCamt = ({ words }: Traits): Traits =>
      new Traits(words.filter((word) => CAMT_SOURCES.has(word[1]!)));
    return inCamt(this).differs(inCamt(other), kind);
  }

  /** Adds what another file says. @returns the same object if nothing is new */
  with(other: Traits): Traits {
    let room = TRAITS_BYTES_MAX - this.toString().length;
    // Each export of a running day has another span.
    const isFull = (kind: string): boolean => kind === Trait.Span && this.values(kind).length >= OF_KIND_MAX;
    const added = other.words.filter(
      (word) => !this.words.includes(word) && !isFull(word[0]!) && (room -= word.length + 1) >= 0,
    );
    return added.length === 0 ? this : new Traits([...this.words, ...added]);
  }

  /** Notes the day that all of its formats have given. */
  datedOn(day: string): Traits {
    const sources = new Set(this.words.map((word) => word[1]!));
    return this.with(new Traits(Array.from(sources, (source) => Trait.OtherDay + source + day)));
  }

  /** True if that was noted for this day and the row's format. */
  isDatedOn(day: string, row: Traits): boolean {
    return this.words.includes(Trait.OtherDay + row.words[0]![1]! + day);
  }

  toString(): string {
    return this.words.join(" ");
  }
}

const lettersOf = (text: string): string =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, "");

/** Makes a number of 52 bits that is not 0. */
export const fingerprint = (...parts: readonly unknown[]): number =>
  Number.parseInt(hash("sha256", JSON.stringify(parts)).slice(0, 13), 16) + 1;
