import { dateOf } from "@lockstep/gateway/http/csv";
import type { ReportRow } from "../../../ports/reports.ts";
import type { TakenEvent } from "../event-publisher.ts";
import type { Column, ColumnConversion, EventTable, EventTables } from "./event-tables.ts";
import type { InstrumentTexts, TextQuestion } from "./instrument-texts.ts";

/** @param rows the event, and the entry of each list down to the table's own */
type CellWriter = (rows: readonly ReportRow[]) => string;
/** Writes the numbers of one column for one market or asset. */
type NumberWriter = (value: number) => string;

const NULL = "\\N";
/** Decimals are proportional to their numbers, so the decimal of this one gives all others, also where it is rounded. */
const PROBE = 10 ** 15;
/** PostgreSQL's texts cannot hold the character 0. */
const ESCAPES: Readonly<Record<string, string>> = {
  "\\": "\\\\",
  "\t": "\\t",
  "\n": "\\n",
  "\r": "\\r",
  "\0": "\uFFFD",
};
const SPECIAL = /[\\\t\n\r\0]/;

/** Writes events as rows in the text format of PostgreSQL's `COPY`. */
export class CopyRows {
  private readonly cellWriters = new Map<EventTable, readonly CellWriter[]>();
  /** By the index of the conversion, then by the id of the instrument. */
  private readonly numberWriters: readonly Map<number, NumberWriter>[];
  private readonly questions = new Map<string, TextQuestion>();
  private readonly timeText = timeWriter();

  constructor(
    private readonly tables: EventTables,
    private readonly textsOf: InstrumentTexts,
  ) {
    this.numberWriters = tables.conversions.map(() => new Map());
  }

  /** @returns the lines of each table that gets any */
  async of(events: readonly TakenEvent[]): Promise<Map<EventTable, string>> {
    for (;;) {
      this.questions.clear();
      const lines = new Map<EventTable, string[]>();
      for (const { entry, view, offset, position, step, timeUs } of events) {
        const table = this.tables.ofEvents[entry.channel.schemaId][entry.templateId]!;
        this.add(lines, table, `${position}\t${step}\t${this.timeText(timeUs)}`, [
          entry.toJson(view, offset),
        ]);
      }
      if (this.questions.size === 0) {
        return new Map(lines.entries().map(([table, own]) => [table, `${own.join("\n")}\n`]));
      }
      await this.learnInstruments();
    }
  }

  private add(lines: Map<EventTable, string[]>, table: EventTable, keys: string, rows: ReportRow[]): void {
    const writers = this.cellWriters.getOrInsertComputed(table, () =>
      table.columns.map((column) => this.cellWriterOf(column, rows.length - 1)),
    );
    let line = keys;
    for (const write of writers) line += `\t${write(rows)}`;
    lines.getOrInsertComputed(table, () => []).push(line);
    for (const [field, list] of table.lists) {
      for (const [index, entry] of ((rows.at(-1)![field] ?? []) as ReportRow[]).entries()) {
        this.add(lines, list, `${keys}\t${index}`, [...rows, entry]);
      }
    }
  }

  private cellWriterOf(column: Column, depth: number): CellWriter {
    const write = this.valueWriterOf(column);
    return (rows) => {
      const value = column.read(rows[depth]);
      return value === undefined ? NULL : write(value as never, rows);
    };
  }

  private valueWriterOf({ type, conversion }: Column): (value: never, rows: readonly ReportRow[]) => string {
    if (conversion !== undefined) return this.convertedWriterOf(conversion, type === "numeric");
    if (type === "timestamp with time zone") return timeWriter();
    if (type === "jsonb") return (value) => escaped(JSON.stringify(value));
    return type === "text" ? (value) => escaped(String(value)) : String;
  }

  private convertedWriterOf(
    { index, instrument }: ColumnConversion,
    isDecimal: boolean,
  ): (value: number | string, rows: readonly ReportRow[]) => string {
    const writers = this.numberWriters[index];
    return (value, rows) => {
      const id = instrument === undefined ? 0 : Number(rows[instrument.depth][instrument.field] ?? 0);
      const write = writers.get(id);
      if (write !== undefined) return write(Number(value));
      this.questions.set(`${index} ${id}`, [index, id, isDecimal ? PROBE : id]);
      return NULL;
    };
  }

  private async learnInstruments(): Promise<void> {
    const questions = [...this.questions.values()];
    const texts = await this.textsOf(questions);
    for (const [at, [index, id, value]] of questions.entries()) {
      const text = texts[at] === undefined ? NULL : escaped(texts[at]);
      this.numberWriters[index].set(id, value === PROBE && text !== NULL ? decimalWriter(text) : () => text);
    }
  }
}

/** Writes `1050e-2`, which PostgreSQL stores as 10.50. @param probed the decimal of `PROBE` */
function decimalWriter(probed: string): NumberWriter {
  const [whole, fraction = ""] = probed.split(".");
  const [digits, divisor, exponent] = [BigInt(whole + fraction), BigInt(PROBE), `e-${fraction.length}`];
  const step = digits % divisor === 0n ? Number(digits / divisor) : NaN;
  // The probed decimal was cut, so its last digit is rounded up: else a whole result would come out one short.
  const factor = Number.isNaN(step) ? digits + 1n : digits;
  return (value) =>
    `${Number.isSafeInteger(value * step) ? value * step : (BigInt(value) * factor) / divisor}${exponent}`;
}

/** Many events in a row have the same time. */
function timeWriter(): NumberWriter {
  let [lastUs, text] = [-1, ""];
  return (timeUs) => {
    if (timeUs !== lastUs) [lastUs, text] = [timeUs, dateOf(timeUs)];
    return text;
  };
}

function escaped(text: string): string {
  return SPECIAL.test(text) ? text.replaceAll(new RegExp(SPECIAL, "g"), (mark) => ESCAPES[mark]) : text;
}
