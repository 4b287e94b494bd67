import type { Decoder } from "../../wire/codec/flyweights.ts";
import { propertyName } from "../../wire/codec/shape.ts";
import type { Fields } from "../../contract.ts";

type Values = Readonly<Record<string, unknown>>;
type Read = (from: object) => Record<string, unknown>;

/**
 * Functions for objects with the same properties. They are compiled from the names at the start, because the engine copies and
 * freezes an object literal many times faster than an object whose properties are set in a loop.
 */
export interface RowFunctions {
  /** Copies all properties. */
  readonly copy: Read;
  /** Overwrites all properties of `to`. */
  readonly assign: (to: Record<string, unknown>, from: Values) => void;
  /** Takes the properties that `given` has, and the others from `initial`. */
  readonly complete: (given: Values, initial: Values) => Record<string, unknown>;
  /** True if no property differs. */
  readonly areEqual: (one: Values, other: Values) => boolean;
  /** Calls `changed` with the index of each property that differs. */
  readonly compare: (one: Values, other: Values, changed: (index: number) => void) => void;
}

export function rowFunctions(names: readonly string[]): RowFunctions {
  const differences = names.map((name) => `one[${JSON.stringify(name)}] !== other[${JSON.stringify(name)}]`);
  const comparison = differences.map((differs, at) => `if (${differs}) changed(${at});`);
  return {
    copy: compiled(
      "from",
      objectOf(names, (key) => `from[${key}]`),
    ),
    assign: compiled(
      "to, from",
      `{ ${names.map((name) => `to[${JSON.stringify(name)}] = from[${JSON.stringify(name)}];`).join(" ")} }`,
    ),
    complete: compiled(
      "given, initial",
      objectOf(names, (key) => `${key} in given ? given[${key}] : initial[${key}]`),
    ),
    areEqual: compiled("one, other", `!(${differences.join(" || ") || "false"})`),
    compare: compiled("one, other, changed", `{ ${comparison.join(" ")} }`),
  };
}

/** Makes the function that reads all fields of a message, as `toObject` does. */
export function fieldsReader(fields: Fields = {}): (message: Decoder<Values>) => object {
  const isWhole = Object.values(fields).every(({ kind, optional }) => kind !== "group" && optional !== true);
  if (!isWhole) return (message) => message.toObject();
  return compiled(
    "message",
    objectOf(Object.keys(fields), (_, name) => `message.${propertyName(name)}`),
  );
}

/** Writes an object literal. */
function objectOf(names: readonly string[], valueOf: (key: string, name: string) => string): string {
  const members = names.map((name) => {
    const key = JSON.stringify(name);
    return `${key}: ${valueOf(key, name)}`;
  });
  return `({ ${members.join(", ")} })`;
}

/** @param body expression or block, made of the names of fields */
export function compiled<Compiled>(parameters: string, body: string): Compiled {
  // oxlint-disable-next-line typescript/no-implied-eval -- The text has only names that the service's developer has written.
  return new Function(`return (${parameters}) => ${body}`)() as Compiled;
}
