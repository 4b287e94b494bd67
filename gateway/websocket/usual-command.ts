import { UsualJson, Words } from "@lockstep/domain/contract/wire/json/usual-json";
import type { Catalog, RequestEntry } from "../catalog.ts";
import { isRequestId, type RequestId } from "./json-message.ts";

/** Command of a JSON message, encoded already. */
export interface UsualCommand {
  readonly id: RequestId;
  readonly entry: RequestEntry;
  /** SBE message, valid until the catalog encodes another one. */
  readonly bytes: Uint8Array;
  readonly idempotencyKey: string | undefined;
  /** Sequence number, which is not checked yet. */
  readonly sequence: unknown;
  readonly forward: boolean;
}

const MEMBERS = new Words(
  (["id", "command", "body", "idempotencyKey", "sequence", "forward"] as const).map((name) => [name, name]),
);
const json = new UsualJson();

/**
 * Reads a command in the form that programs usually send, without a string or an object for its parts. Hot path.
 *
 * @returns `undefined` for every other message, also for a faulty one: `parseMessage` reads those
 */
export function readUsualCommand(frame: Uint8Array, catalog: Catalog): UsualCommand | undefined {
  let id: unknown;
  let entry: RequestEntry | undefined;
  let bytes: Uint8Array | undefined;
  let key: unknown;
  let sequence: unknown;
  let forward: unknown;
  if (!json.wrap(frame).beginObject()) return undefined;
  do {
    const name = json.member(MEMBERS);
    let value: unknown;
    if (name === "id" && id === undefined) value = id = json.scalar();
    else if (name === "command" && entry === undefined) value = entry = json.word(catalog.commandWords);
    else if (name === "body" && bytes === undefined) value = bytes = entry?.encodeUsual(json);
    else if (name === "idempotencyKey" && key === undefined) value = key = json.scalar();
    else if (name === "sequence" && sequence === undefined) value = sequence = json.scalar();
    else if (name === "forward" && forward === undefined) value = forward = json.scalar();
    if (value === undefined) return undefined;
  } while (json.nextMember());
  if (!json.endObject() || !json.isAtEnd || entry === undefined || bytes === undefined) return undefined;
  if (!isRequestId(id) || (key !== undefined && typeof key !== "string")) return undefined;
  if (forward !== undefined && typeof forward !== "boolean") return undefined;
  return { id, entry, bytes, idempotencyKey: key, sequence, forward: forward ?? false };
}
