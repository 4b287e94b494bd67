import { literal, Source } from "@lockstep/domain/contract/wire/codec/source";
import type { ReportRow } from "../../../ports/reports.ts";
import type { TakenEvent } from "../event-publisher.ts";
import { CopyBuffer } from "./copy-buffer.ts";
import type { Column, EventTable, EventTables } from "./event-tables.ts";
import type { InstrumentTexts, TextQuestion } from "./instrument-texts.ts";

/** Writes an event's row, and those of its lists. */
type EventWriter = (event: TakenEvent, json: ReportRow) => void;

/** How a column shows the numbers of one market or asset: as one text, as decimals, or not at all if the instrument is unknown. */
type Format = string | Scale | null;

interface Scale {
  readonly places: number;
  /** Units of the last place that 1 stands for; NaN unless that is whole. */
  readonly step: number;
  /** The same for `PROBE`. */
  readonly probed: bigint;
}

/** Decimals are proportional to their numbers, so the decimal of this one gives all others, also where it is rounded. */
const PROBE = 10 ** 15;

/** Turns events into the rows of their tables. */
export class CopyRows {
  private readonly writers = new Map<EventTable, EventWriter>();
  private readonly buffers = new Map<EventTable, CopyBuffer>();
  /** By the index of the conversion, then by the id of the instrument. */
  private readonly formats: readonly Map<number, Format>[];
  private readonly questions = new Map<string, TextQuestion>();

  constructor(
    private readonly tables: EventTables,
    private readonly textsOf: InstrumentTexts,
  ) {
    this.formats = tables.conversions.map(() => new Map());
  }

  /** @returns the rows of each table that gets any, valid until the next call */
  async of(events: readonly TakenEvent[]): Promise<[EventTable, Buffer][]> {
    for (this.write(events); this.questions.size > 0; this.write(events)) await this.learnInstruments();
    const all = Array.from(this.buffers, ([table, { bytes }]): [EventTable, Buffer] => [table, bytes]);
    return all.filter(([, bytes]) => bytes.length > 0);
  }

  private write(events: readonly TakenEvent[]): void {
    this.questions.clear();
    for (const buffer of this.buffers.values()) buffer.clear();
    for (const event of events) {
      const { entry, view, offset } = event;
      const table = this.tables.ofEvents[entry.channel.schemaId][entry.templateId]!;
      (this.writers.get(table) ?? this.compile(table))(event, entry.toJson(view, offset));
    }
  }

  /**
   * As in `messageJson`, a statement for each field lets V8 know the shape of the event:
   *
   *     value = row0["priceTicks"];
   *     if (value === undefined) $1.none(); else $0($1, 7, Number(row0["marketId"] ?? 0), value, true);
   */
  private compile(eventTable: EventTable): EventWriter {
    const source = new Source(`postgres.${eventTable.name}`);
    const convert = source.nameOf(this.convert);
    const member = (depth: number, field: string): string => `row${depth}[${literal(field)}]`;
    const rowsOf = (table: EventTable, depth: number): string => {
      const buffer = source.nameOf(this.buffers.getOrInsert(table, new CopyBuffer()));
      const writing = ({ type, conversion }: Column): string => {
        if (conversion !== undefined) {
          const { index, instrument } = conversion;
          const id =
            instrument === undefined ? 0 : `Number(${member(instrument.depth, instrument.field)} ?? 0)`;
          return `${convert}(${buffer}, ${index}, ${id}, Number(value), ${type === "numeric"})`;
        }
        if (type === "timestamp with time zone") return `${buffer}.time(value)`;
        if (type === "jsonb") return `${buffer}.text(JSON.stringify(value))`;
        return `Number.isSafeInteger(value) ? ${buffer}.decimal(value, 0) : ${buffer}.text(String(value))`;
      };
      const cells = table.columns.map((column) => {
        const value =
          "field" in column ? member(depth, column.field) : `${source.nameOf(column)}.read(row${depth})`;
        return `value = ${value}; if (value === undefined) ${buffer}.none(); else ${writing(column)};`;
      });
      const lists = Array.from(
        table.lists,
        ([field, list]) =>
          `for (const [index${depth}, row${depth + 1}] of (${member(depth, field)} ?? []).entries()) { ${rowsOf(list, depth + 1)} }`,
      );
      return [
        `${buffer}.decimal(event.position, 0); ${buffer}.decimal(event.step, 0); ${buffer}.time(event.timeUs);`,
        ...Array.from({ length: depth }, (_, level) => `${buffer}.decimal(index${level}, 0);`),
        ...cells,
        `${buffer}.endRow();`,
        ...lists,
      ].join("\n");
    };
    const writer = source.evaluate<EventWriter>(`(event, row0) => { let value; ${rowsOf(eventTable, 0)} }`);
    return this.writers.getOrInsert(eventTable, writer);
  }

  private readonly convert = (
    buffer: CopyBuffer,
    index: number,
    id: number,
    value: number,
    isDecimal: boolean,
  ): void => {
    const format = this.formats[index].get(id);
    if (format === undefined) this.questions.set(`${index} ${id}`, [index, id, isDecimal ? PROBE : id]);
    if (format === undefined || format === null) return buffer.none();
    if (typeof format === "string") return buffer.text(format);
    const { places, step, probed } = format;
    if (Number.isSafeInteger(value * step)) return buffer.decimal(value * step, places);
    buffer.text(`${(BigInt(value) * probed) / BigInt(PROBE)}e-${places}`);
  };

  private async learnInstruments(): Promise<void> {
    const questions = [...this.questions.values()];
    const texts = await this.textsOf(questions);
    for (const [at, [index, id, value]] of questions.entries()) {
      const text = texts[at] ?? null;
      this.formats[index].set(id, value === PROBE && text !== null ? scaleOf(text) : text);
    }
  }
}

/** @param text the decimal of `PROBE` */
function scaleOf(text: string): Scale {
  const [whole, fraction = ""] = text.split(".");
  const [probed, places] = [BigInt(whole + fraction), fraction.length];
  if (probed % BigInt(PROBE) === 0n) return { places, step: Number(probed / BigInt(PROBE)), probed };
  // The decimal was cut, so its last digit is rounded up: else a whole result would come out one short.
  return { places, step: NaN, probed: probed + 1n };
}
