import type { FieldDefinition, IntegerKind } from "../../contract.ts";
import { integerRange } from "../../values/integer-kinds.ts";
import type { AnyDeclaration, AnyTable } from "./any-declaration.ts";
import { messageFieldsOf } from "./declared-messages.ts";
import type { Limit, Numbers, PartNumber, PartNumbers } from "./numbers.ts";
import { listedParts } from "./outline.ts";
import { firstName } from "./renames.ts";

type Parts = Readonly<Record<string, FieldDefinition | AnyTable>>;

/**
 * Notes the released limit of each field or key that the declaration has widened, so that it holds until the next version.
 *
 * A field can be widened where its stored bytes stay the same: `utf8`, `data` and `group` everywhere, and integers and `ascii`
 * in the state. In a message, these two get another layout and id instead, so they have no released part here.
 *
 * @param numbers those of the next version, with the outline of the last release
 */
export function withWidenings(declaration: AnyDeclaration, numbers: Numbers): Numbers {
  const { immediate = [] } = declaration;
  const { version, outline = {} } = numbers;
  const fields = listedParts(outline).filter(({ kind }) => FIELD_KINDS.has(kind));
  const released = new Map(fields.map((part) => [part.place, part]));
  const widened = (parts: Parts, places: PartNumbers, prefix: string): PartNumbers => {
    const entries = Object.entries(places).map(([name, number]): [string, PartNumber] => {
      const [part, place] = [parts[name], prefix + firstName(name, number)];
      const old = released.get(place);
      if (part === undefined || old === undefined || number.since === version) return [name, number];
      const limit = immediate.includes(old.path)
        ? undefined
        : narrowerLimit(old.traits, part.kind === "table" ? part.key : part);
      const inner = "fields" in part && { fields: widened(part.fields, number.fields!, `${place}.`) };
      return [
        name,
        { ...number, ...inner, ...(limit && { limitsBefore: { ...number.limitsBefore, [version]: limit } }) },
      ];
    });
    return Object.fromEntries(entries);
  };
  const messages = { ...numbers.messages };
  for (const [name, parts] of messageFieldsOf(declaration)) {
    const message = messages[name]!;
    messages[name] = { ...message, fields: widened(parts, message.fields, `${message.id}.`) };
  }
  return { ...numbers, messages, state: widened(declaration.state, numbers.state, "") };
}

const FIELD_KINDS: ReadonlySet<string> = new Set("state command reply query event timer effect".split(" "));
/** Integers that the state keeps as numbers. */
const INTEGER = /^(u8|u16|[ui]32|[ui]53)$/;
const SIZES: Readonly<Record<string, Exclude<keyof Limit, "kind">>> = {
  utf8: "bytesMax",
  data: "bytesMax",
  group: "entriesMax",
  ascii: "length",
};

/** Reads the limit from released traits. @returns undefined unless the field holds all those values, and more */
function narrowerLimit(traits: string, field: FieldDefinition): Limit | undefined {
  const [, kind = "", size] = /^(?:table by )?(?:optional )?(\w+)(?:\((\d+)\))?/.exec(traits) ?? [];
  const member = SIZES[kind];
  if (member !== undefined) {
    const isWider = kind === field.kind && (field as Limit)[member]! > Number(size);
    return isWider ? { kind: field.kind, [member]: Number(size) } : undefined;
  }
  if (kind === field.kind || !INTEGER.test(kind) || !INTEGER.test(field.kind)) return undefined;
  const [oldMin, oldMax] = integerRange(kind as IntegerKind, false);
  const [min, max] = integerRange(field.kind as IntegerKind, false);
  return min <= oldMin && max >= oldMax ? { kind: kind as IntegerKind } : undefined;
}
