import type { CustomField, FieldDefinition, Fields } from "../../contract.ts";
import { storedForm } from "./field-values.ts";
import type { AccessRule, AnyDeclaration, AnyTable } from "./any-declaration.ts";
import { messageFieldsOf, replyNameOf } from "./declared-messages.ts";
import { retired, storedName, withRenames } from "./renames.ts";

/**
 * Numbers of a service's messages and fields, as the file beside it keeps them. A number belongs to its name for ever: a part
 * that the declaration no longer has keeps its number.
 */
export interface Numbers {
  readonly schemaId: number;
  /** Names of the service before its renames, the first one first. Stored data keeps the first. */
  readonly formerNames?: readonly string[];
  /** The declaration's version; each part has the version that added it as `since`. */
  readonly version: number;
  /** The lower number that the source had when `version` was released. Only earlier releases made such versions. */
  readonly statedVersion?: number;
  /**
   * Time at which each version after the first was released. It tells two releases of one number apart, for a merge and for a
   * node. Files from before format version 7 lack it.
   */
  readonly releasedAt?: Readonly<Record<string, string>>;
  /** Identifies the contract of this version. */
  readonly contract?: string;
  readonly messages: Readonly<Record<string, MessageNumbers>>;
  /** Messages of earlier versions whose bytes the present messages cannot extend. The service still reads them. */
  readonly former: readonly FormerMessage[];
  readonly rejections: Readonly<Record<string, number>>;
  /** Fields and tables of the state, in the order of snapshots. */
  readonly state: PartNumbers;
  /** Hooks of an extension, with the version from which each runs. */
  readonly hooks?: Readonly<Record<string, number>>;
  /** Requests of the product that an extension uses, with the version from which it may. */
  readonly uses?: Readonly<Record<string, number>>;
  /** Custom fields of an extension, as each version that has changed them declares them. */
  readonly customFields?: readonly {
    readonly since: number;
    readonly fields: readonly Omit<CustomField, "doc">[];
  }[];
  /** Access rules of an extension by message id, as each version that has changed them declares them. */
  readonly access?: readonly {
    readonly since: number;
    readonly rules: Readonly<Record<number, AccessRule>>;
  }[];
  /** Migrations in the order in which they run, each with the version whose activation starts it. */
  readonly migrations?: Readonly<Record<string, number>>;
  /**
   * First version in which `reject` ends its handler, and whose parts fail a handler that writes to them too early. Files from
   * before format version 6 get it with their next version.
   */
  readonly strictSince?: number;
  /** Most rows that a query may read. Absent in files that an earlier release began: their queries only cause a warning. */
  readonly queryRowsMax?: number;
  /** Absent in files from before format version 6. */
  readonly outline?: Outline;
}

/** Parts that a version declares, by kind and path: `state rooms.guest`. See outline.ts. */
export type Outline = Readonly<Record<string, OutlinePart>>;

export interface OutlinePart {
  /** Identifies it through renames; by default its path. */
  readonly place?: string;
  readonly since?: number;
  /** Such as `utf8(20), default none`. */
  readonly traits?: string;
  /** Traits of a widened field before each version that has widened it. */
  readonly traitsBefore?: Readonly<Record<string, string>>;
}

export interface MessageNumbers {
  readonly id: number;
  readonly since?: number;
  /** Fields in the order of their bytes, within each kind. */
  readonly fields: PartNumbers;
  /** Names before its renames, the first one first. */
  readonly formerNames?: readonly string[];
  /** See `EffectDefinition.storedAs`. */
  readonly storedAs?: string;
}

export interface FormerMessage extends MessageNumbers {
  readonly name: string;
}

export type PartNumbers = Readonly<Record<string, PartNumber>>;

export interface PartNumber {
  /** Form of its bytes: `u53`, `ascii 12`, `u8 Drink`; with `?` if it is optional. In the state, its form in snapshots. */
  readonly form: string;
  readonly since?: number;
  /** Fields of a list's entries, or of a table. */
  readonly fields?: PartNumbers;
  /** Names of a message's field before its renames, the first one first. */
  readonly formerNames?: readonly string[];
  /** Name of a part of the state in snapshots, if it has been renamed, or if its name was taken. */
  readonly storedAs?: string;
  /** Limits of the field, or of a table's key, before each version that has widened it. */
  readonly limitsBefore?: Readonly<Record<string, Limit>>;
}

/** Members of a field that limit its values. */
export interface Limit {
  readonly kind: FieldDefinition["kind"];
  readonly bytesMax?: number;
  readonly entriesMax?: number;
  readonly length?: number;
}

export const FIRST_REJECTION = 10;

/** Gives a number to each part that has none. @returns `before` itself if no part is new or renamed */
export function numbered(declaration: AnyDeclaration, before: Numbers): Numbers {
  const known = withRenames(declaration, before);
  const { enums = {}, sets = {}, state, queries = {}, rejections = {} } = declaration;
  const isFirst = known.version === 0;
  const version = known.version + 1;
  const since = isFirst ? {} : { since: version };
  const formOf = (field: FieldDefinition): string => messageForm(field, { ...enums, ...sets });
  const former = [...known.former];
  const messages: Record<string, MessageNumbers> = { ...known.messages };
  const newId = (): number => {
    return 1 + Math.max(0, ...[...Object.values(messages), ...former].map(({ id }) => id));
  };
  for (const [name, fields] of messageFieldsOf(declaration)) {
    const last = messages[name];
    if (last !== undefined && canGrow(last.fields, fields, formOf)) {
      messages[name] = { ...last, fields: numberedFields(fields, last.fields, since, formOf) };
      continue;
    }
    if (last !== undefined) former.push({ name, ...last });
    // No log has queries. So a new form replaces the old one at once, and a channel is readable while its new guard waits.
    const query = Object.entries(queries).find(([each]) => name === each || name === replyNameOf(each))?.[1];
    const isAtOnce = query !== undefined && (last !== undefined || query.guards !== undefined);
    const from = isAtOnce ? last?.since !== undefined && { since: last.since } : since;
    messages[name] = {
      id: newId(),
      ...from,
      ...(last?.storedAs !== undefined && { storedAs: last.storedAs }),
      fields: numberedFields(fields, {}, {}, formOf),
    };
  }
  const codes: Record<string, number> = { ...known.rejections };
  for (const name of Object.keys(rejections)) {
    codes[name] ??= Math.max(FIRST_REJECTION - 1, ...Object.values(codes)) + 1;
  }
  const next = {
    ...known,
    version,
    messages,
    former,
    rejections: codes,
    state: numberedFields(state, known.state, since, stateForm),
  };
  const isSame = JSON.stringify({ ...next, version: known.version }) === JSON.stringify(before);
  return isSame ? before : next;
}

/** True if readers of either form can read both: the fields are the same, with new ones behind them. */
function canGrow(known: PartNumbers, fields: Fields, formOf: (field: FieldDefinition) => string): boolean {
  return Object.entries(known).every(([name, { form, fields: inner }]) => {
    const field = fields[name];
    if (field === undefined || formOf(field) !== form) return false;
    return field.kind !== "group" || canGrow(inner ?? {}, field.fields, formOf);
  });
}

type Part = FieldDefinition | AnyTable;

/** Appends new parts. A part that has changed its form is a new one, and the old one keeps its place under another name. */
function numberedFields<Given extends Part>(
  parts: Readonly<Record<string, Given>>,
  known: PartNumbers,
  since: { readonly since?: number },
  formOf: (part: Given) => string,
): PartNumbers {
  const changed = Object.keys(known).filter(
    (name) => parts[name] !== undefined && formOf(parts[name]) !== known[name]!.form,
  );
  const result = { ...changed.reduce((places, name) => retired(places, name, since.since), known) };
  // Snapshots tell the rows of two tables apart by the tables' names.
  const isTaken = (name: string): boolean =>
    Object.entries(result).some(
      ([other, one]) => one.form.startsWith("table") && storedName(other, one) === name,
    );
  for (const [name, part] of Object.entries(parts)) {
    const last = result[name];
    const inner =
      part.kind === "group" || part.kind === "table"
        ? (part.fields as Readonly<Record<string, Given>>)
        : undefined;
    result[name] = {
      ...(last ?? { form: formOf(part), ...since }),
      ...(last === undefined &&
        part.kind === "table" &&
        isTaken(name) && { storedAs: `${name} ${since.since}` }),
      ...(inner === undefined
        ? {}
        : { fields: numberedFields(inner, last?.fields ?? {}, last === undefined ? {} : since, formOf) }),
    };
  }
  return result;
}

function messageForm(
  field: FieldDefinition,
  types: Readonly<Record<string, { readonly encoding: string }>>,
): string {
  const { kind } = field;
  const form =
    kind === "ascii"
      ? `${kind} ${field.length}`
      : kind === "enum" || kind === "set"
        ? `${types[field.of]?.encoding} ${field.of}`
        : kind;
  return field.optional === true ? `${form}?` : form;
}

function stateForm(part: Part): string {
  if (part.kind === "table") return storedForm(part.key) === "text" ? "table by text" : "table";
  return part.optional === true ? `${storedForm(part)}?` : storedForm(part);
}
