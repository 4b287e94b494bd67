import { ContractMessages } from "../binding/contract-messages.ts";
import type { Contract, FieldDefinition, Fields, IntegerKind, MessageDefinition } from "../../contract.ts";
import { completeContract } from "../../define-contract.ts";
import { ascii, data, group, optional, utf8 } from "../../fields.ts";
import { type MessageTypes, type Protocol, protocol } from "../../protocol.ts";
import type { AnyDeclaration } from "./any-declaration.ts";
import { added } from "./declared-contract.ts";
import { messageFieldsOf } from "./declared-messages.ts";
import { defaultOf, type Enums, valueCheck } from "./field-values.ts";
import type { FormerMessage, Numbers, PartNumbers } from "./numbers.ts";

/** Converts a message of an earlier version into the present form of the message. */
export interface FormerReader {
  readonly id: number;
  readonly name: string;
  /** @returns the fields by their names; those that the old message lacks, or has in another form, have their defaults */
  readonly read: (view: DataView, offset: number) => Readonly<Record<string, unknown>>;
  /** @returns the fields of the old message itself */
  readonly readOld: (view: DataView, offset: number) => Readonly<Record<string, unknown>>;
}

export function formerMessages(declaration: AnyDeclaration, numbers: Numbers): FormerReader[] {
  const { enums = {} } = declaration;
  const messages = new ContractMessages(formerContract(declaration, numbers));
  const present = new Map(messageFieldsOf(declaration));
  return formerOf(declaration, numbers).map(({ name, id, fields: places }) => {
    const codec = messages.codec(formerName(name, id));
    const convert = converter(present.get(name) ?? {}, places, enums);
    return {
      id,
      name,
      readOld: (view, offset) => codec.decode(view, offset) as Values,
      read: (view, offset) => convert(codec.decode(view, offset) as Values, view.getUint16(offset + 6, true)),
    };
  });
}

type Values = Readonly<Record<string, unknown>>;

/** Makes the function that converts the fields of an old message, or of an entry of its lists. */
function converter(
  fields: Fields,
  places: PartNumbers,
  enums: Enums,
): (old: Values, version: number) => Values {
  const parts = Object.entries(fields).map(([name, field]) => ({
    name,
    fits: valueCheck(field, enums),
    initial: defaultOf(field, enums),
    since: places[name]?.since ?? 0,
    ofEntry: field.kind === "group" ? converter(field.fields, places[name]?.fields ?? {}, enums) : undefined,
  }));
  return (old, version) =>
    Object.fromEntries(
      parts.map(({ name, fits, initial, since, ofEntry }) => {
        const given = old[name];
        const value =
          ofEntry && Array.isArray(given) ? given.map((one: Values) => ofEntry(one, version)) : given;
        return [name, name in old && since <= version && fits(value) ? value : initial];
      }),
    );
}

/**
 * Makes a contract of the messages that a declaration no longer has, so that old logs can be read. Their names have their
 * numbers: `Add1`.
 */
export function formerContract(declaration: AnyDeclaration, numbers: Numbers): Contract {
  const replies = formerOf(declaration, numbers).map(
    ({ name, id, since, fields }): [string, MessageDefinition] => [
      formerName(name, id),
      {
        id,
        doc: `${name} as it was.`,
        fields: formerFields(fields),
        ...(since === undefined ? {} : { since }),
      },
    ],
  );
  const { name, doc } = declaration;
  const { schemaId, version } = numbers;
  return completeContract({ name, doc, schemaId, version, replies: Object.fromEntries(replies) }, []);
}

/** Lists the messages that the declaration no longer has, or has in another form. */
function formerOf(declaration: AnyDeclaration, { messages, former }: Numbers): readonly FormerMessage[] {
  const present = new Map(messageFieldsOf(declaration));
  const gone = Object.entries(messages).flatMap(([name, each]) =>
    present.has(name) ? [] : [{ name, ...each }],
  );
  return [...former, ...gone];
}

const formerName = (name: string, id: number): string => `${name}${id}`;

const BYTES_MAX = 2 ** 30;
const ENTRIES_MAX = 65_534;

function formerFields(places: PartNumbers): Fields {
  const entries = Object.entries(places).map(
    ([name, { form, since, fields = {} }]): [string, FieldDefinition] => {
      const [kind, length] = form.replace("?", "").split(" ") as [string, string | undefined];
      const field = formerField(kind, Number(length), fields);
      const whole = form.endsWith("?") ? optional(field) : field;
      return [name, since === undefined ? whole : added(since, whole, {})];
    },
  );
  return Object.fromEntries(entries);
}

function formerField(kind: string, length: number, fields: PartNumbers): FieldDefinition {
  if (kind === "ascii") return ascii(length, "");
  if (kind === "utf8") return utf8(BYTES_MAX, "");
  if (kind === "data") return data(BYTES_MAX, "");
  if (kind === "group") return group(ENTRIES_MAX, "", formerFields(fields));
  return { kind: kind as IntegerKind, doc: "" };
}

/** Lets tools read the messages of earlier versions under their former names. */
export function withFormerMessages<Types extends MessageTypes>(
  present: Protocol<Types>,
  declaration: AnyDeclaration,
  numbers: Numbers,
): Protocol<Types> {
  const names = new Map(formerOf(declaration, numbers).map(({ id, name }) => [id, name]));
  if (names.size === 0) return present;
  const contract = formerContract(declaration, numbers);
  const former = protocol(contract, new ContractMessages(contract).codecs());
  return {
    ...present,
    at(view, offset) {
      const message = present.at(view, offset) ?? former.at(view, offset);
      const name = message && names.get(message.templateId);
      return name === undefined ? message : { ...message!, name };
    },
  };
}
