import type { Fields } from "../../contract.ts";
import { CodedError } from "../../errors/coded-error.ts";
import type { AnyDeclaration } from "./any-declaration.ts";
import { defaultOf, type Enums, isData } from "./field-values.ts";
import type { Numbers, PartNumbers } from "./numbers.ts";

type Values = Readonly<Record<string, unknown>>;

/** A handler has written to a part of a later version. The write cannot be kept, so nothing of the handler is. */
export class NotActiveError extends CodedError {
  constructor(path: string, since: number) {
    super(
      "NOT_ACTIVE",
      `${path} exists only from version ${since} on: use it under if (version >= ${since})`,
    );
  }
}

/** @throws NotActiveError if a timer or effect, or a field of it that has a value, is newer than the active version */
export function checkActive(
  name: string,
  values: Values,
  version: number,
  declaration: AnyDeclaration,
  numbers: Numbers,
): void {
  const { timers, effects, enums = {} } = declaration;
  // Earlier releases left such parts out, and their logs must replay as they ran.
  const firstInactive = Math.max(version + 1, numbers.strictSince ?? Infinity);
  if (firstInactive > numbers.version) return;
  const message = numbers.messages[name]!;
  const { since = 0 } = numbers.former.find((former) => former.name === name) ?? message;
  if (since >= firstInactive) throw new NotActiveError(name, since);
  const { fields = {} } = timers?.[name] ?? effects![name]!;
  checkFields(name, fields, message.fields, values, firstInactive, enums);
}

function checkFields(
  path: string,
  fields: Fields,
  places: PartNumbers,
  values: Values,
  firstInactive: number,
  enums: Enums,
): void {
  for (const [name, field] of Object.entries(fields)) {
    const { since = 0, fields: inner = {} } = places[name]!;
    if (!isData(values[name], defaultOf(field, enums))) continue;
    if (since >= firstInactive) throw new NotActiveError(`${path}.${name}`, since);
    if (field.kind !== "group") continue;
    for (const entry of values[name] as Values[]) {
      checkFields(`${path}.${name}`, field.fields, inner, entry, firstInactive, enums);
    }
  }
}

/** A value of an enum, or a bit of a set, that a later version has added. */
export interface LaterValue {
  readonly type: string;
  readonly name: string;
  readonly number: number;
  readonly since: number;
}

export function laterValuesOf({ enums, sets }: AnyDeclaration, { outline = {} }: Numbers): LaterValue[] {
  return Object.entries({ ...enums, ...sets }).flatMap(([type, definition]) =>
    Object.entries("values" in definition ? definition.values : definition.bits).flatMap(([name, number]) => {
      const since = outline[`enum ${type}.${name}`]?.since ?? 1;
      // Fields of a new type are new themselves.
      return since > (outline[`enum ${type}`]?.since ?? 1) ? [{ type, name, number, since }] : [];
    }),
  );
}

export function hasValue(fields: Fields, values: Values, later: LaterValue): boolean {
  return Object.entries(fields).some(([name, field]) => {
    const value = values[name];
    if (field.kind === "group") {
      return (value as Values[]).some((entry) => hasValue(field.fields, entry, later));
    }
    if (!("of" in field) || field.of !== later.type) return false;
    return field.kind === "enum" ? value === later.number : (((value as number) >>> later.number) & 1) === 1;
  });
}
