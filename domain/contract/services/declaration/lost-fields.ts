import { type FieldDefinition, type IntegerKind, resultNameOf } from "../../contract.ts";
import { integerRange } from "../../values/integer-kinds.ts";
import type { AnyDeclaration, AnyTable } from "./any-declaration.ts";
import { messageFieldsOf } from "./declared-messages.ts";
import { storedForm } from "./field-values.ts";
import type { Numbers, PartNumber, PartNumbers } from "./numbers.ts";

type Parts = Readonly<Record<string, FieldDefinition | AnyTable>>;

/**
 * Field, table or timer whose data a declaration can no longer read.
 *
 * A place identifies it in every build, because numbers are only appended: `state.1.0` is the first field of the state's second
 * part, and `7.2` the third field of message 7.
 */
export interface LostField {
  readonly place: string;
  /** Such as `rooms.guest` or `CheckIn.guest`. */
  readonly path: string;
  /** Completes the path. */
  readonly what: "is gone" | "has another kind" | "has another kind of key";
  /** True if the declaration lists it as `dropped`. */
  readonly isDropped: boolean;
}

/** Lists everything that the numbers have and the declaration cannot read, with data or without. */
export function lostFields(declaration: AnyDeclaration, numbers: Numbers): LostField[] {
  const { commands = {}, timers = {}, effects = {}, dropped = [] } = declaration;
  const replayed = new Set([
    ...Object.keys({ ...commands, ...timers, ...effects }),
    ...Object.keys(effects).map(resultNameOf),
  ]);
  const present = new Map(messageFieldsOf(declaration));
  const all = [
    ...Object.entries(numbers.messages).map(([name, one]) => ({ name, ...one })),
    ...numbers.former,
  ];
  const ofMessages = all.flatMap(({ name, id, fields }): Loss[] => {
    if (!present.has(name)) return [{ place: `${id}`, path: name, what: "is gone" }];
    if (!replayed.has(name)) return [];
    return lostIn(fields, present.get(name)!, `${id}.`, `${name}.`, canHold);
  });
  return [...lostIn(numbers.state, declaration.state, "state.", "", () => true), ...ofMessages].map(
    (loss) => ({
      ...loss,
      isDropped: dropped.includes(loss.path),
    }),
  );
}

type Loss = Omit<LostField, "isDropped">;

function lostIn(
  places: PartNumbers,
  parts: Parts,
  placePrefix: string,
  pathPrefix: string,
  isReadable: (place: PartNumber, field: FieldDefinition) => boolean,
): Loss[] {
  return Object.entries(places).flatMap(([numbered, number], at): Loss[] => {
    const name = numbered.split(" ")[0]!;
    const [place, path, part] = [`${placePrefix}${at}`, pathPrefix + name, parts[name]];
    if (part === undefined) return [{ place, path, what: "is gone" }];
    if (name !== numbered || (part.kind !== "table" && !isReadable(number, part))) {
      const isKey = part.kind === "table" && number.form.startsWith("table");
      return [{ place, path, what: isKey ? "has another kind of key" : "has another kind" }];
    }
    return "fields" in part
      ? lostIn(number.fields ?? {}, part.fields, `${place}.`, `${path}.`, isReadable)
      : [];
  });
}

/** True if a field holds every value of a message's earlier field. */
function canHold({ form }: PartNumber, field: FieldDefinition): boolean {
  const [kind, detail] = form.replace("?", "").split(" ") as [string, string | undefined];
  if (field.kind === "enum" || field.kind === "set") return detail === field.of;
  if (field.kind === "ascii") return kind === "ascii" && Number(detail) <= field.length;
  if (storedForm({ kind } as FieldDefinition) !== storedForm(field)) return false;
  if (storedForm(field) !== "number") return true;
  const [oldMin, oldMax] = integerRange(kind as IntegerKind, false);
  const [min, max] = integerRange(field.kind as IntegerKind, false);
  return min <= oldMin && max >= oldMax;
}
