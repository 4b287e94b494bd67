import { hash } from "node:crypto";
import type { CustomField, FieldDefinition, Fields } from "@lockstep/domain/contract/contract";
import { MOMENT } from "@lockstep/domain/contract/values/moment";
import { upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import type { Application } from "../../../application.ts";
import { type ReadableField, readableFieldsOf } from "../../../node/notation/readable-fields.ts";
import type { Unit } from "../../../node/notation/unit.ts";
import type { OwnColumn, Reports, SqlType } from "../../../ports/reports.ts";

/** The table of one kind of event, or of one of its lists. */
export interface EventTable {
  readonly name: string;
  readonly doc: string;
  /** `EVENT_COLUMNS`, and the index of the entry in each list that leads to the table. */
  readonly keys: readonly Pick<Column, "name" | "type" | "doc">[];
  readonly columns: readonly Column[];
  /** Tables of its lists, by field. */
  readonly lists: ReadonlyMap<string, EventTable>;
}

/** It has the value of a field, or reads its own. */
export type Column = (OwnColumn | (Omit<OwnColumn, "read"> & { readonly field: string })) & {
  /** Set if a number is shown as a symbol or a decimal. */
  readonly conversion?: ColumnConversion;
};

export interface ColumnConversion {
  /** Position in `EventTables.conversions`, by which the threads of a node name it. */
  readonly index: number;
  readonly readable: ReadableField;
  /** Field with the id of the market or asset, and the depth of its row: 0 for the event. Undefined for a fixed currency. */
  readonly instrument: { readonly field: string; readonly depth: number } | undefined;
}

const TIME: SqlType = "timestamp with time zone";
const EVENT_COLUMNS: EventTable["keys"] = [
  { name: "event_position", type: "bigint", doc: "position of the command in the log" },
  { name: "event_step", type: "bigint", doc: "order among the events of the command" },
  { name: "event_time", type: TIME, doc: "cluster time of the command" },
];
const CUSTOM_TYPES: Readonly<Record<CustomField["type"], readonly [SqlType, string]>> = {
  integer: ["bigint", "number"],
  flag: ["boolean", "boolean"],
  text: ["text", "string"],
  ascii: ["text", "string"],
  choice: ["text", "string"],
};
/** PostgreSQL cuts longer names. */
const NAME_BYTES_MAX = 63;

/** Derives a table from each event that is published, with the symbols and decimals of the JSON API, and no personal field. */
export class EventTables {
  /** Tables of events, by schema id and template id. */
  readonly ofEvents: (EventTable | undefined)[][] = [];
  readonly all: EventTable[] = [];
  readonly conversions: ColumnConversion[] = [];
  private readonly units: readonly Unit[];

  static async of(application: Pick<Application, "protocols" | "units" | "reports">): Promise<EventTables> {
    return new EventTables(application, await Promise.all((application.reports ?? []).map((load) => load())));
  }

  private constructor(
    { protocols, units = [] }: Pick<Application, "protocols" | "units">,
    readonly reports: readonly Reports[],
  ) {
    const all = [...reports.flatMap((each) => each.units ?? []), ...units.filter((unit) => "formOf" in unit)];
    // Of a unit, `readableFieldsOf` needs only `formOf`.
    this.units = all.filter((unit) => unit === all.find(({ name }) => name === unit.name)) as Unit[];
    for (const { contract } of protocols) {
      for (const [name, event] of Object.entries(contract.events)) {
        if (contract.channels[event.channel].replaces !== undefined) continue;
        const table = `${snake(contract.storedAs ?? contract.name)}_${snake(event.formerNames?.[0] ?? name)}`;
        const path = `${contract.name}.${name}`;
        (this.ofEvents[contract.schemaId] ??= [])[event.id] = this.add(
          path,
          table,
          event.doc,
          EVENT_COLUMNS,
          [event.fields],
        );
      }
    }
  }

  /** @param levels fields of the event, and of each list down to the table's own */
  private add(
    event: string,
    name: string,
    doc: string,
    keys: EventTable["keys"],
    levels: readonly Fields[],
  ): EventTable {
    const fields = Object.entries(levels.at(-1)!);
    const taken = new Set(keys.map((key) => key.name));
    const columns = fields
      .flatMap(([field, definition]) => this.columnsOf(event, field, definition, levels))
      .map((column) => ({ ...column, name: claim(column.name, taken) }));
    const lists = new Map<string, EventTable>();
    const table = {
      name: claim(name, new Set(this.all.map((each) => each.name))),
      doc,
      keys,
      columns,
      lists,
    };
    this.all.push(table);
    for (const [field, list] of fields) {
      if (list.kind !== "group") continue;
      const index = {
        name: `${snake(field)}_index`,
        type: "bigint",
        doc: "number of the entry, from 0",
      } as const;
      const below = [...levels, list.fields];
      lists.set(field, this.add(event, `${name}_${snake(field)}`, list.doc, [...keys, index], below));
    }
    return table;
  }

  private columnsOf(
    event: string,
    field: string,
    definition: FieldDefinition,
    levels: readonly Fields[],
  ): readonly Column[] {
    const own = this.reports.map((each) => each.columnsOf?.(event, field, definition)).find(Boolean);
    if (own !== undefined) return own;
    if (definition.kind === "group" || isPrivate(definition)) return [];
    if ("format" in definition) {
      return (definition.declared ?? []).flatMap((custom) =>
        isPrivate(custom) ? [] : customColumn(field, custom),
      );
    }
    const { doc, unit } = definition;
    const plain: Column = { name: snake(field), type: typeOf(definition), doc, field };
    if (plain.type !== "bigint") return [plain];
    if (unit === MOMENT) return [{ ...plain, name: snake(field.replace(/Us$/, "")), type: TIME }];
    const [readable] = readableFieldsOf({ [field]: definition }, this.units);
    if (readable === undefined) return [plain];

    const isDecimal = /^\d+(\.\d+)?$/.test(readable.example);
    const idField = isDecimal ? `${readable.unit?.name}Id` : field;
    const depth = levels.findLastIndex((fields) => idField in fields);
    if (readable.unit !== undefined && depth < 0) {
      // Without its asset, an amount stays whole. Its name says so, because other tables have decimals.
      return [unit?.startsWith("minor units") ? { ...plain, name: `${plain.name}_minor_units` } : plain];
    }
    const instrument = readable.unit && { field: idField, depth };
    const conversion = { index: this.conversions.length, readable, instrument };
    this.conversions.push(conversion);
    const name = snake(readable.name.replace(/Decimal$/, ""));
    const converted = { ...plain, name, doc: readable.doc ?? doc, conversion };
    return isDecimal ? [{ ...converted, type: "numeric" }] : [plain, { ...converted, type: "text" }];
  }
}

function isPrivate(field: FieldDefinition | CustomField): boolean {
  return (
    ("personal" in field && field.personal !== undefined) || ("isSecret" in field && field.isSecret === true)
  );
}

function customColumn(field: string, { name, type, doc }: CustomField): Column {
  const [sqlType, jsonType] = CUSTOM_TYPES[type];
  return {
    name: `custom_${snake(name)}`,
    type: sqlType,
    doc,
    read(row) {
      // An old event may have a value from an earlier field of this name, which the column would refuse.
      const value = (row[field] as Readonly<Record<string, unknown>> | undefined)?.[name];
      return typeof value === jsonType ? value : undefined;
    },
  };
}

function typeOf({ kind }: FieldDefinition): SqlType {
  switch (kind) {
    case "bool":
      return "boolean";
    case "set":
      return "jsonb";
    case "u64":
      return "numeric";
    case "enum":
    case "ascii":
    case "utf8":
    case "data":
      return "text";
    default:
      return "bigint";
  }
}

function snake(name: string): string {
  return upperSnake(name).toLowerCase().replaceAll(/\W/g, "_");
}

/** Finds a name that fits and is free. Fields are added at the end, so the earlier ones keep theirs. */
function claim(wanted: string, taken: Set<string>): string {
  const name =
    wanted.length > NAME_BYTES_MAX
      ? `${wanted.slice(0, NAME_BYTES_MAX - 9)}_${hash("sha256", wanted).slice(0, 8)}`
      : wanted;
  if (taken.has(name)) return claim(`${wanted}_2`, taken);
  taken.add(name);
  return name;
}
