import { wholeIn } from "../codec/wire.ts";
import type { KeptReport } from "./session-log.ts";

/** Names the event from which a report can be built again. */
export interface EventReference {
  readonly accountId: number;
  /** `position.step` of the event. */
  readonly place: string;
  /** Values that the report has from a request, with tabs between them. */
  readonly note: string;
}

/** Reference as the log keeps it. */
export interface KeptReference extends EventReference {
  /** MsgSeqNum of the report; 0 if the numbers have begun anew since. */
  readonly number: number;
  readonly sentMs: number;
  /** Time of the first report of the oldest order that was open then, and had only references. */
  readonly sinceMs: number;
}

/** Letter with which the log recognises an entry with references. */
const MARK = "J";
/** An entry has 2,048 bytes at most, and a line 300. */
const ENTRY_BYTES_MAX = 1_700;

export const hasReferences = ({ text }: KeptReport): boolean => text.startsWith(MARK);

/**
 * Writes references as lines. A head names the time, account and position for a run of consecutive numbers; each further
 * line is a report, with the distance of its event from the one before: about ten bytes in place of three hundred.
 */
export class ReferenceWriter {
  #entries: KeptReport[] = [];
  #text = "";
  #firstNumber = 0;
  #nextNumber = 0;
  #accountId = 0;
  #position = 0;

  /** @returns the number of bytes added */
  add({ accountId, place, note }: EventReference, number: number, sentMs: number, sinceMs: number): number {
    const dot = place.indexOf(".");
    const position = wholeIn(place, 0, dot);
    if (this.#text.length > ENTRY_BYTES_MAX) this.#endEntry();
    const before = this.#text.length;
    if (before === 0) this.#firstNumber = number;
    if (before === 0 || number !== this.#nextNumber || accountId !== this.#accountId) {
      this.#text += `${MARK}${sentMs} ${sentMs - sinceMs} ${number} ${accountId} ${position}\n`;
      this.#position = position;
    }
    this.#text += `${position - this.#position}${place.slice(dot)}${note === "" ? "" : `\t${note}`}\n`;
    this.#nextNumber = number + 1;
    this.#accountId = accountId;
    this.#position = position;
    return this.#text.length - before;
  }

  /** Returns the entries of one record. */
  take(): KeptReport[] {
    this.#endEntry();
    return this.#entries.splice(0);
  }

  #endEntry(): void {
    if (this.#text === "") return;
    this.#entries.push({ number: this.#firstNumber, orderId: "0", isOpen: false, text: this.#text });
    this.#text = "";
  }
}

/** Reads the references among a session's entries, the oldest first. */
export function referencesIn(kept: readonly KeptReport[]): KeptReference[] {
  const references: KeptReference[] = [];
  for (const entry of kept.filter(hasReferences)) {
    let [sentMs, ageMs, next, accountId, position] = [0, 0, 0, 0, 0];
    for (const line of entry.text.slice(0, -1).split("\n")) {
      if (line.startsWith(MARK)) {
        [sentMs = 0, ageMs = 0, next = 0, accountId = 0, position = 0] = line.slice(1).split(" ").map(Number);
        continue;
      }
      const [distance, ...values] = line.split("\t");
      const [positions, step] = distance!.split(".");
      position += Number(positions);
      const number = entry.number === 0 ? 0 : next++;
      const place = `${position}.${step}`;
      references.push({ accountId, place, note: values.join("\t"), number, sentMs, sinceMs: sentMs - ageMs });
    }
  }
  return references;
}
