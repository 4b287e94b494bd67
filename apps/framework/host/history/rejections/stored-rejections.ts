/**
 * Decides what the history keeps of a rejected command.
 *
 * Invariant: no text but a client id is kept, and no number but ids and quantities. A rejected command may have a password, a
 * voucher's code or a name in any other field, and no erasure knows of it.
 */
import type { CommandDefinition, FieldDefinition, Fields } from "@lockstep/domain/contract/contract";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { embeddedRejectionsOf } from "@lockstep/domain/contract/errors/embedded-rejections";
import type { RejectedCommand } from "@lockstep/domain/contract/projection";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import { CLIENT_ID_BYTES_MAX } from "@lockstep/domain/contract/rejections-contract";
import type { Message } from "@lockstep/domain/contract/rejections-messages";
import { decodeRejected } from "@lockstep/cluster/state-machine/system-messages";

export type StoredRejection = Message<"StoredRejection">;

/** Returns the number that stands for a client's id in commands; the id itself if none does. */
export type NumberOfId = (id: string) => string;

type Values = Readonly<Record<string, unknown>>;

/** Finds the word in `clientId`, `clientOrderId`, `takeProfitClientOrderId`. */
const CLIENT_WORD = /^client(?=[A-Z])|(?<=\w)Client(?=[A-Z])/;
const ACCOUNT_ID_MAX = 2 ** 32 - 2;

/** Makes one rejection of a command that was rejected as a whole, and otherwise one of each rejected part. */
export function storedRejectionsOf(
  { view, commandOffset, replyOffset, principalId }: RejectedCommand,
  protocols: ReadonlyMap<number, Protocol>,
  numberOf: NumberOfId,
): StoredRejection[] {
  const schemaId = view.getUint16(commandOffset + 4, true);
  const templateId = view.getUint16(commandOffset + 2, true);
  const protocol = protocols.get(schemaId);
  // A command that this build cannot read keeps its row, without fields. An exception would stop the history for good.
  const known = protocol?.at(view, commandOffset);
  const isReadable = known?.validate(view, commandOffset, replyOffset - commandOffset) === undefined;
  const command = isReadable ? known : undefined;
  const whole = {
    fields: command?.definition.fields ?? NO_FIELDS,
    values: valuesOf(command, view, commandOffset),
  };
  const stored = (
    rejectedBy: number,
    code: number,
    value: number | undefined,
    part = "",
    entry?: Source,
  ): StoredRejection => {
    const sources = entry === undefined ? [whole] : [entry, whole];
    const kept = keptValuesOf(sources.toReversed());
    const accountId = kept["accountId"] === undefined ? Infinity : Number(kept["accountId"]);
    return {
      principalId,
      accountId:
        Number.isInteger(accountId) && accountId >= 0 && accountId <= ACCOUNT_ID_MAX ? accountId : undefined,
      commandSchemaId: schemaId,
      commandTemplateId: templateId,
      rejectedBy,
      code,
      value,
      clientIds: sources.flatMap((source) => clientIdsOf(source, part, numberOf)).map((text) => ({ text })),
      part,
      request: JSON.stringify(kept),
    };
  };
  if (view.getUint16(replyOffset + 2, true) === REJECTED_TEMPLATE_ID) {
    const { schemaId: rejectedBy, code, value } = decodeRejected(view, replyOffset)!;
    return [stored(rejectedBy, code, value)];
  }
  // A cancel has no parts. Its reply may have an earlier rejection of what it cancels.
  if ((command?.definition as CommandDefinition | undefined)?.reducesRisk === true) return [];
  const reply = protocol?.at(view, replyOffset);
  const replied = {
    fields: reply?.definition.fields ?? NO_FIELDS,
    values: valuesOf(reply, view, replyOffset),
  };
  return [{ outcome: replied, entry: undefined }, ...entriesOf(replied, whole)].flatMap(
    ({ outcome: { fields, values }, entry }) =>
      planOf(fields).rejections.flatMap(({ field, member }) => {
        const [code = 0, value] = [values[field], values[`${field}Value`]] as (number | undefined)[];
        return code === 0
          ? []
          : [stored(schemaId, code, Number.isSafeInteger(value) ? value : undefined, member, entry)];
      }),
  );
}

/** A message, or an entry of one of its lists. */
interface Source {
  readonly fields: Fields;
  readonly values: Values;
}

const NO_FIELDS: Fields = {};

function valuesOf(message: MessageProtocol | undefined, view: DataView, offset: number): Values {
  return message?.toJsonCompiled(view, offset) ?? {};
}

/** Lists the entries of a reply. Each is about the command's entry at its place in the list of the same name, or else names its own subject. */
function entriesOf(reply: Source, command: Source): { outcome: Source; entry: Source }[] {
  return Object.entries(reply.fields).flatMap(([name, list]) => {
    if (list.kind !== "group" || planOf(list.fields).rejections.length === 0) return [];
    const outcomes = (reply.values[name] ?? []) as Values[];
    const [sent, entries] = [command.fields[name], command.values[name] as Values[]];
    return outcomes.map((values, at) => {
      const outcome = { fields: list.fields, values };
      const isPaired = sent?.kind === "group" && entries.length === outcomes.length;
      return { outcome, entry: isPaired ? { fields: sent.fields, values: entries[at] } : outcome };
    });
  });
}

function keptValuesOf(sources: readonly Source[]): Values {
  const kept: Record<string, unknown> = {};
  for (const { fields, values } of sources) {
    const { keptNames } = planOf(fields);
    for (const name in values) if (keptNames.has(name)) kept[name] = values[name];
  }
  return kept;
}

/** Lists the ids as the client gave them: all of a whole command, and of a part its own, or else the command's main one. */
function clientIdsOf({ fields, values }: Source, part: string, numberOf: NumberOfId): string[] {
  const given = planOf(fields).clientIds.flatMap(({ field, nameField, prefix }) => {
    const id = `${(values[field] ?? "") as string | number}`;
    if (id === "" || id === "0" || Buffer.byteLength(id) > CLIENT_ID_BYTES_MAX) return [];
    // A name that the number does not stand for is free text.
    const name = values[nameField];
    return [{ prefix, id: typeof name === "string" && name !== "" && numberOf(name) === id ? name : id }];
  });
  const own = given.filter(({ prefix }) => part === "" || part === `${prefix}Problem`);
  return (own.length > 0 ? own : given.filter(({ prefix }) => prefix === "")).map(({ id }) => id);
}

interface Plan {
  readonly keptNames: ReadonlySet<string>;
  /** The one without a prefix is first. */
  readonly clientIds: readonly {
    readonly field: string;
    readonly nameField: string;
    readonly prefix: string;
  }[];
  readonly rejections: ReturnType<typeof embeddedRejectionsOf>;
}

const plans = new WeakMap<Fields, Plan>();
const planOf = (fields: Fields): Plan => plans.getOrInsertComputed(fields, newPlan);

function newPlan(fields: Fields): Plan {
  const clientIds = Object.entries(fields).flatMap(([field, definition]) => {
    const match = field.endsWith("Id") ? CLIENT_WORD.exec(field) : null;
    const isPlainText =
      definition.kind === "ascii" || (definition.kind === "utf8" && !("personal" in definition));
    if (match === null || !(isPlainText || INTEGER_KINDS.has(definition.kind))) return [];
    return [{ field, nameField: field.replace(/Id$/, "Name"), prefix: field.slice(0, match.index) }];
  });
  return {
    keptNames: new Set(Object.keys(fields).filter((name) => isKept(name, fields[name]))),
    clientIds: clientIds.toSorted((one, other) => one.prefix.length - other.prefix.length),
    rejections: embeddedRejectionsOf(fields),
  };
}

/** Without `u64`, which is for hashes. */
const INTEGER_KINDS: ReadonlySet<string> = new Set(["u8", "u16", "u32", "i32", "u53", "i53", "id"]);

function isKept(name: string, { kind, unit }: FieldDefinition): boolean {
  return kind === "enum" || (INTEGER_KINDS.has(kind) && (unit !== undefined || name.endsWith("Id")));
}
