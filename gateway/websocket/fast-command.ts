import { FastJsonReader, Words } from "@lockstep/domain/contract/wire/json/fast-json-reader";
import type { Catalog, RequestEntry } from "../catalog.ts";
import type { FieldForms, Fields } from "../http/field-forms.ts";
import { isRequestId, type RequestId } from "./json-message.ts";

/** Command of a JSON message. */
export interface FastCommand {
  readonly id: RequestId;
  readonly entry: RequestEntry;
  /** SBE message, valid until the catalog encodes another one. Empty if there is a `body`. */
  readonly bytes: Uint8Array;
  /** Fields whose symbols and decimals are still to be converted, and checked. */
  readonly body?: Fields | undefined;
  readonly idempotencyKey: string | undefined;
  /** Sequence number, which is not checked yet. */
  readonly sequence: unknown;
  readonly forward: boolean;
}

const MEMBERS = new Words(
  (["id", "command", "body", "idempotencyKey", "sequence", "forward"] as const).map((name) => [name, name]),
);
const json = new FastJsonReader();

/**
 * The fast path for commands: reads one straight from its bytes, if `FastJsonReader` can. Hot path.
 *
 * @returns `undefined` for every other message, also for a faulty one: `parseMessage` reads those
 */
export function readFastCommand(
  frame: Uint8Array,
  catalog: Catalog,
  forms?: FieldForms,
): FastCommand | undefined {
  let id: unknown;
  let entry: RequestEntry | undefined;
  let body: Uint8Array | Fields | undefined;
  let key: unknown;
  let sequence: unknown;
  let forward: unknown;
  if (!json.wrap(frame).beginObject()) return undefined;
  do {
    const name = json.member(MEMBERS);
    let value: unknown;
    if (name === "id" && id === undefined) value = id = json.scalar();
    else if (name === "command" && entry === undefined) value = entry = json.word(catalog.commandWords);
    else if (name === "body" && body === undefined) value = body = entry && readBody(entry, forms);
    else if (name === "idempotencyKey" && key === undefined) value = key = json.scalar();
    else if (name === "sequence" && sequence === undefined) value = sequence = json.scalar();
    else if (name === "forward" && forward === undefined) value = forward = json.scalar();
    if (value === undefined) return undefined;
  } while (json.nextMember());
  if (!json.endObject() || !json.isAtEnd || entry === undefined || body === undefined) return undefined;
  if (!isRequestId(id) || (key !== undefined && typeof key !== "string")) return undefined;
  if (forward !== undefined && typeof forward !== "boolean") return undefined;
  const bytes = body instanceof Uint8Array ? body : NO_BYTES;
  const fields = body instanceof Uint8Array ? undefined : body;
  return { id, entry, bytes, body: fields, idempotencyKey: key, sequence, forward: forward ?? false };
}

function readBody(entry: RequestEntry, forms: FieldForms | undefined): Uint8Array | Fields | undefined {
  const begin = json.at;
  const bytes = entry.encodeUsual(json);
  if (bytes !== undefined || forms === undefined) return bytes;
  json.at = begin;
  const members = membersOf(entry, forms);
  const fields: Record<string, unknown> = {};
  if (!json.beginObject()) return undefined;
  do {
    const member = json.member(members);
    if (member === undefined || fields[member.name] !== undefined) return undefined;
    const value = member.words === undefined ? json.scalar() : json.word(member.words);
    if (value === undefined) return undefined;
    fields[member.name] = value;
  } while (json.nextMember());
  return json.endObject() ? fields : undefined;
}

interface Member {
  readonly name: string;
  /** Values of an enum. */
  readonly words: Words<string> | undefined;
}

const bodyMembers = new WeakMap<RequestEntry, Words<Member>>();
const NO_BYTES = new Uint8Array(0);

/** Returns the members that a command's body may have, in any form. */
function membersOf(entry: RequestEntry, forms: FieldForms): Words<Member> {
  let members = bodyMembers.get(entry);
  if (members === undefined) {
    const properties = entry.schema["properties"] as Record<string, { enum?: unknown[] } | undefined>;
    const names = [
      ...Object.keys(entry.fields),
      ...forms.describe(entry.fields, "request").map(({ name }) => name),
    ];
    const memberOf = (name: string): Member => {
      const values = properties[name]?.enum?.filter((value) => typeof value === "string");
      return { name, words: values && new Words(values.map((value) => [value, value])) };
    };
    members = new Words(names.map((name) => [name, memberOf(name)]));
    bodyMembers.set(entry, members);
  }
  return members;
}
