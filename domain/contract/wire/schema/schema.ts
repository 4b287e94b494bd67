/**
 * A message schema of Simple Binary Encoding 1.0 with all offsets and null values resolved. Contracts and
 * schema files are converted to it, and codecs are made from it.
 */
export interface Schema {
  /** The `package` of the schema file. */
  readonly name: string;
  readonly id: number;
  readonly version: number;
  /** Version in the header of messages that never grew; by default 1, or 0 in a schema of version 0. */
  readonly firstVersion?: number | undefined;
  /** Makes writers leave out the parts that are newer than the active version, as contracts require. */
  readonly isActivated?: true;
  readonly doc: string;
  readonly byteOrder: "littleEndian" | "bigEndian";
  /** Header before every message, with the members blockLength, templateId, schemaId and version. */
  readonly header: Composite;
  /** Enums, sets and composites with a name in generated code, in order of declaration. */
  readonly types: readonly (Enumeration | FlagSet | Composite)[];
  readonly messages: readonly Message[];
}

export type Primitive =
  | "char"
  | "int8"
  | "int16"
  | "int32"
  | "int64"
  | "uint8"
  | "uint16"
  | "uint32"
  | "uint64"
  | "float"
  | "double";

export type Presence = "required" | "optional" | "constant";

export type Type = Encoding | Enumeration | FlagSet | Composite;

/** A scalar, or an array of scalars. */
export interface Encoding {
  readonly kind: "encoding";
  readonly name: string;
  readonly doc: string;
  readonly primitive: Primitive;
  /** Elements; 1 for a scalar, 0 for the bytes of variable data. */
  readonly length: number;
  readonly presence: Presence;
  /** Value of a constant. */
  readonly constant?: number | bigint | string;
  /** Smallest and largest value; bigint for 64-bit primitives. */
  readonly min: number | bigint;
  readonly max: number | bigint;
  /** Value that stands for an absent one if `presence` is "optional". */
  readonly nullValue: number | bigint;
  readonly characterEncoding?: string;
  readonly semanticType?: string;
  /** Version of the type. If its field is older, earlier messages have text in ASCII there. */
  readonly since: number;
}

export interface Enumeration {
  readonly kind: "enum";
  readonly name: string;
  readonly doc: string;
  readonly primitive: Primitive;
  readonly nullValue: number;
  /** "Boolean" makes an enum of 0 and 1 a boolean in programs. */
  readonly semanticType?: string;
  readonly values: readonly Named[];
  readonly since: number;
}

export interface FlagSet {
  readonly kind: "set";
  readonly name: string;
  readonly doc: string;
  readonly primitive: Primitive;
  /** `value` is the bit's number, from 0. */
  readonly choices: readonly Named[];
  readonly since: number;
}

export interface Named {
  readonly name: string;
  readonly value: number;
  readonly doc: string;
  readonly since: number;
}

export interface Composite {
  readonly kind: "composite";
  readonly name: string;
  readonly doc: string;
  /** Bytes, with the gaps that explicit offsets leave. */
  readonly size: number;
  readonly members: readonly Member[];
  readonly since: number;
}

export interface Member {
  readonly name: string;
  readonly offset: number;
  readonly type: Type;
}

/** Common parts of messages and of groups' entries. */
export interface Block {
  /** Bytes of the fixed part, which may end in reserved space. */
  readonly blockLength: number;
  readonly fields: readonly Field[];
  readonly groups: readonly Group[];
  readonly data: readonly Data[];
}

export interface Message extends Block {
  readonly name: string;
  readonly id: number;
  readonly doc: string;
  readonly since: number;
  readonly deprecated?: number;
}

export interface Field {
  readonly name: string;
  readonly id: number;
  readonly doc: string;
  /** Bytes from the start of the block. */
  readonly offset: number;
  readonly type: Type;
  readonly presence: Presence;
  /** Value of a constant; for an enum, that of the named value. */
  readonly constant?: number | bigint | string;
  readonly since: number;
  readonly deprecated?: number;
  /** Value that a reader sees if the writer is older than the field. Without this value, the field is absent. */
  readonly fallback?: number | bigint | string;
}

export interface Group extends Block {
  readonly name: string;
  readonly id: number;
  readonly doc: string;
  /** Composite with the members blockLength and numInGroup, whose largest value bounds the entries. */
  readonly dimension: Composite;
  /** Set if a contract has added it after data, which SBE does not allow. The ids of the block's parts then give their order. */
  readonly followsData?: true;
  readonly since: number;
  readonly deprecated?: number;
}

export interface Data {
  readonly name: string;
  readonly id: number;
  readonly doc: string;
  /** Composite with the members length, whose largest value bounds the bytes, and varData. */
  readonly encoding: Composite;
  readonly since: number;
  readonly deprecated?: number;
}
