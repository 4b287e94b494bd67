/*
 * Details are what files have said about an entry, beyond its day and amount. Each is stored as a word: a letter for its kind,
 * a digit for the format that gave it, and a value. Values of personal data are short hashes, which many people share.
 *
 * The journal keeps these words, so their letters, digits and hashes must not change.
 */
import { hash } from "node:crypto";
import { TRAITS_BYTES_MAX } from "@lockstep/domain/bank/journal-fields";
import type { StatementFormat } from "../bank-entry.ts";
import { asFingerprinted } from "../fingerprints/fingerprinted-text.ts";
import type { Row, RowList } from "./rows.ts";

export const Detail = {
  EntryId: "e",
  TransactionId: "t",
  OtherId: "u",
  EndToEnd: "n",
  /** Our reference: a customer, invoice or payout that it names. */
  Reference: "s",
  /** A payment file of which it may be the sum; 0 for any. */
  File: "g",
  Account: "a",
  /** The other party's name. */
  Name: "f",
  /** The beginning of that name, on which formats agree although they shorten it. */
  Initials: "p",
  /** Each longer word of that name, of which some stay when it is spelled another way. */
  NameWord: "h",
  /** All of name and purpose. Every row has it. */
  Words: "w",
  /** The header of a CSV file, and the roles of its columns. */
  Layout: "l",
  /** `total:booking` of the batch that it is a part of. */
  Batch: "b",
  /** The amounts and references of all transfers of that batch. */
  BatchContent: "m",
  /** The bank marks it as a sum of transfers. */
  Collective: "c",
  /** `before:after:tag`: the balances around its day's entries in a statement, and a fingerprint of those rows. */
  Span: "d",
  /** A statement that closes its day has listed it. */
  Final: "z",
  /** A day that a file has given it, other than the one on which it counts. */
  OtherDay: "o",
  /** `MM-DD` of its value date. */
  ValueDay: "v",
} as const;
export type Detail = (typeof Detail)[keyof typeof Detail];

export const BANK_IDS: readonly Detail[] = [Detail.TransactionId, Detail.OtherId, Detail.EntryId];

const SOURCES: Readonly<Record<StatementFormat, string>> = {
  MT940: "0",
  MT942: "1",
  "camt.052": "2",
  "camt.053": "3",
  "camt.054": "4",
  CSV: "5",
};
const OF_KIND_MAX = 3;
/** Each statement of its day gives another span. The latest ones are kept. */
const SPANS_MAX = 6;
const INITIALS = 4;
const NONE: readonly string[] = [];

/** Values of the details that depend on a row's neighbours. */
export type Place = Readonly<
  Partial<Record<"span" | "final" | "batch" | "batchContent", string | undefined>>
>;

export class Details {
  // An upload asks for these many times.
  #bankIds: readonly string[] | undefined;
  #layouts: readonly string[] | undefined;

  constructor(private readonly words: readonly string[]) {}

  static parse(text: string): Details {
    return new Details(text === "" ? [] : text.split(" "));
  }

  static of({ line, named }: Row, { format, layout }: RowList, place: Place): Details {
    const { references, payer, iban = "", text, purpose, valuedOn } = asFingerprinted(line);
    const words: string[] = [];
    const add = (kind: Detail, value: string | undefined): unknown =>
      value === undefined || words.push(kind + SOURCES[format] + value);
    const addHash = (kind: Detail, letters: string, length: number): unknown =>
      letters === "" || add(kind, shortHash(letters, length));
    const addId = (kind: Detail, id: string = ""): void => {
      for (const spelling of spellingsOf(id)) addHash(kind, spelling, 8);
    };
    add(Detail.Words, shortHash(lettersOf(`${payer} ${purpose || text}`), 4));
    add(Detail.Layout, layout);
    addId(Detail.EntryId, references.entry);
    addId(Detail.TransactionId, references.transaction);
    for (const id of references.others?.slice(0, OF_KIND_MAX) ?? []) addId(Detail.OtherId, id);
    addHash(Detail.EndToEnd, lettersOf(references.endToEnd ?? ""), 6);
    for (const { target, targetId } of named.slice(0, OF_KIND_MAX)) {
      add(
        target === "file" ? Detail.File : Detail.Reference,
        target === "payout" ? `-${targetId}` : targetId,
      );
    }
    addHash(Detail.Account, lettersOf(iban), 3);
    addHash(Detail.Name, nameOf(payer), 3);
    addHash(Detail.Initials, lettersOf(payer).slice(0, INITIALS), 3);
    for (const word of payer.match(/\p{L}{3,}/gu)?.slice(-OF_KIND_MAX) ?? []) {
      addHash(Detail.NameWord, lettersOf(word), 3);
    }
    add(Detail.Batch, place.batch);
    add(Detail.BatchContent, place.batchContent);
    add(Detail.Collective, line.kind === "collective" ? "" : undefined);
    add(Detail.Span, place.span);
    add(Detail.Final, place.final);
    add(Detail.ValueDay, valuedOn?.match(/\d\d-\d\d$/)?.[0]);
    return new Details(words);
  }

  /** True for an entry that no upload has shown yet. */
  get isEmpty(): boolean {
    return this.words.length === 0;
  }

  /** True if a statement with balances has listed it. */
  get isStated(): boolean {
    return this.has(Detail.Span);
  }

  /** The same without CSV files, whose balances may go by value dates. */
  get isStatedByBank(): boolean {
    return this.words.some((word) => word[0] === Detail.Span && word[1] !== SOURCES.CSV);
  }

  /** Our first reference in it, which may be the id of a payment file; empty without one. */
  get reference(): string {
    const file = this.values(Detail.File).find((id) => id !== "0");
    return this.values(Detail.Reference)[0] ?? (file === undefined ? "" : `file ${file}`);
  }

  /** True if it has another party, and so is no sum. */
  get isSingle(): boolean {
    return !this.has(Detail.Collective) && (this.has(Detail.Initials) || this.has(Detail.Account));
  }

  /** Total of its batch, or 0. */
  get batchTotal(): number {
    return Number.parseInt(this.values(Detail.Batch)[0] ?? "0", 10);
  }

  /** Formats disagree on which id is the booking's, so all kinds are compared. */
  get bankIds(): readonly string[] {
    return (this.#bankIds ??= this.words
      .filter((word) => BANK_IDS.includes(word[0] as Detail))
      .map((word) => word.slice(2)));
  }

  /** The layouts that have listed it. Each format but CSV is one layout. */
  get layouts(): readonly string[] {
    return (this.#layouts ??= [
      ...this.sources.filter((source) => source !== SOURCES.CSV),
      ...this.values(Detail.Layout),
    ]);
  }

  get isFromCsv(): boolean {
    return this.sources.includes(SOURCES.CSV);
  }

  has(kind: Detail): boolean {
    return this.words.some((word) => word[0] === kind);
  }

  values(kind: Detail): readonly string[] {
    let values: string[] | undefined;
    for (const word of this.words) if (word[0] === kind) (values ??= []).push(word.slice(2));
    return values ?? NONE;
  }

  shares(other: Details, kind: Detail): boolean {
    return intersect(this.values(kind), other.values(kind));
  }

  sharesFormat(other: Details): boolean {
    return intersect(this.sources, other.sources);
  }

  /** True if both have the detail, with no value in common. */
  differs(other: Details, kind: Detail): boolean {
    return areDisjoint(this.values(kind), other.values(kind));
  }

  /** The same within one format, in which a bank writes a value the same way each time. */
  differsInFormat(other: Details, kind: Detail): boolean {
    let isComparable = false;
    for (const word of this.words) {
      if (word[0] !== kind) continue;
      if (other.words.includes(word)) return false;
      isComparable ||= other.words.some((each) => each[0] === kind && each[1] === word[1]);
    }
    return isComparable;
  }

  /** Adds what another file says. @returns the same object if nothing is new */
  with(other: Details): Details {
    const added = other.words.filter((word) => !this.words.includes(word));
    if (added.length === 0) return this;
    const all = [...this.words, ...added];
    const outdated = all.filter((word) => word[0] === Detail.Span).slice(0, -SPANS_MAX);
    let room = TRAITS_BYTES_MAX + 1;
    return new Details(all.filter((word) => !outdated.includes(word) && (room -= word.length + 1) >= 0));
  }

  /** Replaces its spans, which hold only for the day that its files have given, with a note of that day. */
  datedOn(day: string): Details {
    const notes = this.sources.map((source) => Detail.OtherDay + source + day);
    return new Details([...this.words.filter((word) => word[0] !== Detail.Span), ...notes]);
  }

  /** True if that was noted for this day and the row's format. */
  isDatedOn(day: string, row: Details): boolean {
    return this.words.includes(Detail.OtherDay + row.sources[0]! + day);
  }

  only(kinds: readonly Detail[]): Details {
    return new Details(this.words.filter((word) => kinds.includes(word[0] as Detail)));
  }

  toString(): string {
    return this.words.join(" ");
  }

  private get sources(): string[] {
    return this.words.filter((word) => word[0] === Detail.Words).map((word) => word[1]!);
  }
}

export const intersect = (one: readonly string[], other: readonly string[]): boolean =>
  one.some((value) => other.includes(value));

/** True if both have values, and none in common. */
const areDisjoint = (one: readonly string[], other: readonly string[]): boolean =>
  one.length > 0 && other.length > 0 && !intersect(one, other);

export const shortHash = (text: string, length: number): string =>
  hash("sha1", text, "base64url").slice(0, length);

const lettersOf = (text: string): string =>
  /^[ -~]*$/.test(text)
    ? text.toLowerCase().replaceAll(/[^a-z\d]/g, "")
    : text
        .normalize("NFKD")
        .toLowerCase()
        .replaceAll(/[^\p{L}\p{N}]/gu, "");

/** A spreadsheet drops the leading zeros of an id, and turns a long one into `2.02701E+15`, which identifies nothing. */
function spellingsOf(id: string): Set<string> {
  const letters = /^\d(?:[.,]\d+)?E\+\d+$/i.test(id) ? "" : lettersOf(id);
  return new Set([letters, letters.replace(/^0+/, "")]);
}

/** Ignores the order of the words, and the letters that a wrong encoding garbles if there are others. */
const nameOf = (payer: string): string =>
  payer
    .toLowerCase()
    .split(/[ ,]/)
    .map((word) => word.replaceAll(/[^a-z\d]/g, ""))
    .sort()
    .join("") || lettersOf(payer);

/** Makes a number of 52 bits that is not 0. */
export const fingerprint = (...parts: readonly unknown[]): number =>
  Number.parseInt(hash("sha256", JSON.stringify(parts)).slice(0, 13), 16) + 1;
