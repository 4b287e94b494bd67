import type { Primitive } from "../schema/schema.ts";

/** A field that is one little-endian integer between two bounds, or a boolean. */
export interface NumberSlot {
  readonly at: number;
  readonly primitive: Primitive;
  readonly ends: readonly [min: number, max: number];
  readonly isBoolean: boolean;
  /** Oldest version of the message that has the field. */
  readonly since: number;
}

/** A field, group or data, as `set` takes it from a plain object. */
export interface SetPart<Writer> {
  /** Name in the plain object. */
  readonly name: string;
  /** True if `undefined` leaves the part as it is. */
  readonly mayLack: boolean;
  /** Writes any value, or refuses it. */
  readonly set: (writer: Writer, value: unknown) => void;
  readonly number?: NumberSlot | undefined;
}

/** Text that writes `n` at an offset. */
const writers: Partial<Record<Primitive, (at: string) => string>> = {
  uint8: (at) => `view.setUint8(${at}, n);`,
  uint16: (at) => `view.setUint16(${at}, n, true);`,
  uint32: (at) => `view.setUint32(${at}, n, true);`,
  int32: (at) => `view.setInt32(${at}, n, true);`,
  uint64: (at) => `view.setUint32(${at}, n, true); view.setUint32(${at} + 4, n / 4294967296, true);`,
  int64: (at) =>
    `view.setUint32(${at}, n, true); view.setInt32(${at} + 4, Math.floor(n / 4294967296), true);`,
};

/**
 * Compiles `set` for one message. A loop that all messages share reads each property by a variable name and calls closures,
 * which V8 cannot optimise. The text writes only valid numbers itself, and leaves all else to the parts.
 *
 * @param parts fields before groups and data, which may move the message to another view
 */
export function compiledSet<Writer>(
  parts: readonly SetPart<Writer>[],
): (this: Writer, value: object) => Writer {
  const statements = parts.map(({ mayLack, name, number }, nth) => {
    const call = `${mayLack ? "if (n !== undefined) " : ""}set${nth}(this, n);`;
    return `n = value[${JSON.stringify(name)}]; ${number === undefined ? "" : inlined(number)} ${call}`;
  });
  const body = `const { offset, root: { version, view } } = this; let n;\n${statements.join("\n")}\nreturn this;`;
  try {
    // oxlint-disable-next-line typescript/no-implied-eval -- The text has only quoted names and numbers of the contract.
    const make = new Function(
      ...parts.map((_, nth) => `set${nth}`),
      `return function set(value) { ${body} };`,
    );
    return make(...parts.map(({ set }) => set)) as (this: Writer, value: object) => Writer;
  } catch (error) {
    if (error instanceof EvalError) return loopedSet(parts);
    throw error;
  }
}

/** Does the same by a loop, for web pages and other runtimes that forbid `new Function`. */
function loopedSet<Writer>(parts: readonly SetPart<Writer>[]): (this: Writer, value: object) => Writer {
  return function (value) {
    for (const { mayLack, name, set } of parts) {
      const given: unknown = Reflect.get(value, name);
      if (given !== undefined || !mayLack) set(this, given);
    }
    return this;
  };
}

/** Returns the first branch of an `if`, or nothing. */
function inlined({ at, ends: [min, max], isBoolean, primitive, since }: NumberSlot): string {
  const write = writers[primitive]?.(`offset + ${at}`);
  if (write === undefined) return "";
  const isValid = isBoolean
    ? 'typeof n === "boolean"'
    : `typeof n === "number" && n >= ${min} && n <= ${max} && Math.floor(n) === n`;
  return `if (${isValid}) { if (version >= ${since}) { ${isBoolean ? "n = n ? 1 : 0;" : ""} ${write} } } else`;
}
