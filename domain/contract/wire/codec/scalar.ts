import { readI53, readI53BigEndian, readU53, readU53BigEndian } from "../../values/integers.ts";
import { writeI53, writeI53BigEndian, writeU53, writeU53BigEndian } from "../../values/integers.ts";
import type { Encoding, Enumeration, FlagSet, Primitive, Schema } from "../schema/schema.ts";
import {
  isAscii,
  isAsciiText,
  isFixedUtf8,
  isFixedUtf8Text,
  readAscii,
  readFixedUtf8,
  writeAscii,
  writeFixedUtf8,
} from "../../values/text.ts";

/** Value of a field at a fixed offset in programs. */
export type Value = number | bigint | boolean | string;

/** Reads, writes and checks values of a scalar type, or text at a fixed offset. */
export interface Scalar<V extends Value = Value> {
  /** Accepted values, for error messages. */
  readonly range: string;
  /** Value that an absent field reads as. */
  readonly nullValue: V;
  readonly read: (view: DataView, at: number) => V;
  write(this: void, view: DataView, at: number, value: V): void;
  /** Writes the null value over zeros. */
  readonly writeNull: (view: DataView, at: number) => void;
  readonly isNull: (view: DataView, at: number) => boolean;
  /** True if the field can hold the value. */
  readonly fits: (value: unknown) => boolean;
  /** Checks bytes from outside. @returns the error, to follow the field's name */
  readonly problem: (view: DataView, at: number, isOptional: boolean) => string | undefined;
  /** Smallest and largest accepted number, if all numbers between them are accepted. */
  readonly ends?: readonly [min: number, max: number] | undefined;
  /** Null value as a number in the bytes; undefined if it is not a number there. */
  readonly nullRaw?: number;
}

type ByteOrder = Schema["byteOrder"];

export function scalarOf(type: Encoding | Enumeration | FlagSet, order: ByteOrder): Scalar {
  if (!scalars[order].has(type)) scalars[order].set(type, newScalar(type, order));
  return scalars[order].get(type)!;
}

const scalars: Readonly<Record<ByteOrder, WeakMap<object, Scalar>>> = {
  littleEndian: new WeakMap(),
  bigEndian: new WeakMap(),
};

function newScalar(type: Encoding | Enumeration | FlagSet, order: ByteOrder): Scalar {
  if (type.kind === "enum") {
    return type.semanticType === "Boolean" ? booleanScalar(type, order) : enumScalar(type, order);
  }
  if (type.kind === "set") return setScalar(type, order);
  if (type.primitive === "char") return textScalar(type);
  if (type.primitive === "float" || type.primitive === "double") return floatScalar(type, order);
  return isNumber(type) ? integerScalar(type, order) : bigintScalar(type, order);
}

/** True if programs read the type as a number: all its values are exact as one. */
export function isNumber(type: Encoding): boolean {
  if (type.primitive !== "int64" && type.primitive !== "uint64") return true;
  const exact = BigInt(Number.MAX_SAFE_INTEGER);
  return BigInt(type.min) >= -exact && BigInt(type.max) <= exact;
}

/** Reads and writes the numbers of a primitive type; 64-bit integers are exact below 2^53. */
export interface NumberAccess {
  readonly get: (view: DataView, at: number) => number;
  readonly set: (view: DataView, at: number, value: number) => void;
}

export function numberAccess(primitive: Primitive, order: ByteOrder): NumberAccess {
  return order === "littleEndian" ? little[primitive] : big[primitive];
}

const bytes: Pick<Record<Primitive, NumberAccess>, "char" | "int8" | "uint8"> = {
  char: { get: (view, at) => view.getUint8(at), set: (view, at, value) => view.setUint8(at, value) },
  int8: { get: (view, at) => view.getInt8(at), set: (view, at, value) => view.setInt8(at, value) },
  uint8: { get: (view, at) => view.getUint8(at), set: (view, at, value) => view.setUint8(at, value) },
};

const little: Readonly<Record<Primitive, NumberAccess>> = {
  ...bytes,
  ...wideNumbers(true),
  int64: { get: readI53, set: writeI53 },
  uint64: { get: readU53, set: writeU53 },
};

const big: Readonly<Record<Primitive, NumberAccess>> = {
  ...bytes,
  ...wideNumbers(false),
  int64: { get: readI53BigEndian, set: writeI53BigEndian },
  uint64: { get: readU53BigEndian, set: writeU53BigEndian },
};

function wideNumbers(
  isLittle: boolean,
): Omit<Record<Primitive, NumberAccess>, "char" | "int8" | "uint8" | "int64" | "uint64"> {
  return {
    int16: {
      get: (view, at) => view.getInt16(at, isLittle),
      set: (view, at, value) => view.setInt16(at, value, isLittle),
    },
    uint16: {
      get: (view, at) => view.getUint16(at, isLittle),
      set: (view, at, value) => view.setUint16(at, value, isLittle),
    },
    int32: {
      get: (view, at) => view.getInt32(at, isLittle),
      set: (view, at, value) => view.setInt32(at, value, isLittle),
    },
    uint32: {
      get: (view, at) => view.getUint32(at, isLittle),
      set: (view, at, value) => view.setUint32(at, value, isLittle),
    },
    float: {
      get: (view, at) => view.getFloat32(at, isLittle),
      set: (view, at, value) => view.setFloat32(at, value, isLittle),
    },
    double: {
      get: (view, at) => view.getFloat64(at, isLittle),
      set: (view, at, value) => view.setFloat64(at, value, isLittle),
    },
  };
}

/** A scalar whose raw form is a number. */
function fromNumber<V extends Value>(
  { get, set }: NumberAccess,
  nullRaw: number,
  isValid: (raw: number) => boolean,
  scalar: Pick<Scalar<V>, "range" | "nullValue" | "read" | "write" | "fits" | "ends">,
): Scalar<V> {
  const isNull = (raw: number): boolean => Object.is(raw, nullRaw);
  return {
    ...scalar,
    nullRaw,
    writeNull: (view, at) => set(view, at, nullRaw),
    isNull: (view, at) => isNull(get(view, at)),
    problem(view, at, isOptional) {
      const raw = get(view, at);
      if (isValid(raw) || (isOptional && isNull(raw))) return undefined;
      return `is ${raw}; it takes ${scalar.range}`;
    },
  };
}

function integerScalar(type: Encoding, order: ByteOrder): Scalar<number> {
  const access = numberAccess(type.primitive, order);
  const [min, max, nullValue] = [type.min, type.max, type.nullValue].map(Number);
  const isInside = (value: number): boolean => value >= min && value <= max;
  const scalar = fromNumber(access, nullValue, isInside, {
    range: `an integer from ${min} to ${max}`,
    ends: [min, max],
    nullValue,
    read: access.get,
    write: access.set,
    fits: (value) => typeof value === "number" && isInside(value) && Math.floor(value) === value,
  });
  // The null value has 64 bits set and is no number below 2^53, so it is written as a bigint.
  if (type.primitive !== "uint64" && type.primitive !== "int64") return scalar;
  return { ...scalar, writeNull: bigintScalar(type, order).writeNull };
}

function floatScalar(type: Encoding, order: ByteOrder): Scalar<number> {
  const access = numberAccess(type.primitive, order);
  const [min, max, nullValue] = [type.min, type.max, type.nullValue].map(Number);
  return fromNumber(access, nullValue, () => true, {
    range: `a number from ${min} to ${max}`,
    nullValue,
    read: access.get,
    write: access.set,
    fits: (value) => typeof value === "number" && value >= min && value <= max,
  });
}

function booleanScalar(type: Enumeration, order: ByteOrder): Scalar<boolean> {
  const access = numberAccess(type.primitive, order);
  return fromNumber(access, type.nullValue, (raw) => raw <= 1, {
    range: "true or false",
    ends: [0, 1],
    nullValue: false,
    read: (view, at) => access.get(view, at) === 1,
    write: (view, at, value) => access.set(view, at, value ? 1 : 0),
    fits: (value) => typeof value === "boolean",
  });
}

function enumScalar(type: Enumeration, order: ByteOrder): Scalar<number> {
  const access = numberAccess(type.primitive, order);
  const known = new Set(type.values.map(({ value }) => value));
  const [first, last] = [Math.min(...known), Math.max(...known)];
  return fromNumber(access, type.nullValue, (raw) => known.has(raw), {
    range: `one of ${type.name}: ${type.values.map(({ name, value }) => `${name} ${value}`).join(", ")}`,
    ends: last - first + 1 === known.size ? [first, last] : undefined,
    nullValue: type.nullValue,
    read: access.get,
    write: access.set,
    fits: (value) => known.has(value as number),
  });
}

function setScalar(type: FlagSet, order: ByteOrder): Scalar {
  const bits = type.choices.reduce((sum, { value }) => sum + (1n << BigInt(value)), 0n);
  const range = `flags of ${type.name}: ${type.choices.map(({ name }) => name).join(", ")}`;
  const hasOnlyKnown = (value: bigint): boolean => (value & bits) === value;
  const isNull = (): boolean => false;
  if (type.primitive === "uint64") {
    return { ...wideScalar(order, "BigUint64", 0n, range, hasOnlyKnown), isNull };
  }
  const access = numberAccess(type.primitive, order);
  const mask = Number(bits);
  const isKnown = (value: number): boolean => (value & mask) >>> 0 === value;
  const scalar = fromNumber(access, 0, isKnown, {
    range,
    nullValue: 0,
    read: access.get,
    write: access.set,
    fits: (value) => isKnown(value as number),
  });
  return { ...scalar, isNull };
}

function bigintScalar(type: Encoding, order: ByteOrder): Scalar<bigint> {
  const [min, max, nullValue] = [type.min, type.max, type.nullValue].map(BigInt);
  const accessor = type.primitive === "uint64" ? "BigUint64" : "BigInt64";
  const range = `a bigint from ${min} to ${max}`;
  return wideScalar(order, accessor, nullValue, range, (value) => value >= min && value <= max);
}

function wideScalar(
  order: ByteOrder,
  accessor: "BigInt64" | "BigUint64",
  nullValue: bigint,
  range: string,
  isValid: (value: bigint) => boolean,
): Scalar<bigint> {
  const isLittle = order === "littleEndian";
  const read = (view: DataView, at: number): bigint => view[`get${accessor}`](at, isLittle);
  const write = (view: DataView, at: number, value: bigint): void =>
    view[`set${accessor}`](at, value, isLittle);
  return {
    range,
    nullValue,
    read,
    write,
    writeNull: (view, at) => write(view, at, nullValue),
    isNull: (view, at) => read(view, at) === nullValue,
    fits: (value) => typeof value === "bigint" && isValid(value),
    problem(view, at, isOptional) {
      const raw = read(view, at);
      return isValid(raw) || (isOptional && raw === nullValue) ? undefined : `is ${raw}; it takes ${range}`;
    },
  };
}

/** Text at a fixed offset, padded with zeros. It is absent if its first byte is zero. */
function textScalar({ length, characterEncoding = "" }: Encoding): Scalar<string> {
  const isUtf8 = /^utf-?8$/i.test(characterEncoding);
  const [read, write, fits, isValid] = isUtf8
    ? [readFixedUtf8, writeFixedUtf8, isFixedUtf8Text, isFixedUtf8]
    : [readAscii, writeAscii, isAsciiText, isAscii];
  const range = isUtf8
    ? `text of at most ${length} bytes of UTF-8, without control characters`
    : `printable ASCII of at most ${length} characters`;
  return {
    range,
    nullValue: "",
    read: (view, at) => read(view, at, length),
    write: (view, at, value) => write(view, at, length, value),
    writeNull: () => {},
    isNull: (view, at) => view.getUint8(at) === 0,
    fits: (value) => fits(value as string, length),
    problem: (view, at) => (isValid(view, at, length) ? undefined : `is not ${range}, padded with zeros`),
  };
}
