import type { StateBytesReader } from "../state-machine/state-bytes.ts";
import type { ClusterStateWriter } from "../state-machine/tables/digest.ts";
import type { EffectQueue } from "./effect-queue.ts";
import type { EffectTable } from "./effect-table.ts";

type Hold = Pick<EffectQueue, "schemaId" | "name" | "heldUntilUs">;

/** Numeric members of an effect, and the length of its message. */
const NUMBERS = 9;

/** Copy of the effects for another thread, in columns: the node waits while a copy is sent, and objects take far longer. */
export interface EffectsCopy extends Pick<EffectTable, "lastId" | "epoch" | "isPaused"> {
  readonly holds: readonly Hold[];
  readonly numbers: Float64Array;
  readonly messages: Uint8Array;
  /** Name, ordering key and reason of each. */
  readonly texts: readonly string[];
}

/** Writes nothing for a cluster that has never started an effect and is not paused: earlier builds have the same state. */
export function writeEffects(table: EffectTable, writer: ClusterStateWriter): void {
  if (table.lastId === 0 && !table.isPaused) return;
  writer.entity("effects", 0);
  writer.number("lastId", table.lastId);
  writer.number("epoch", table.epoch);
  writer.number("isPaused", Number(table.isPaused));
  holdsOf(table).forEach((hold, at) => {
    writer.entity("effectHold", at);
    writer.number("schemaId", hold.schemaId);
    writer.text("name", hold.name);
    writer.number("heldUntilUs", hold.heldUntilUs);
  });
  for (const effect of table) {
    writer.entity("effect", effect.id);
    writer.number("schemaId", effect.schemaId);
    writer.text("name", effect.name);
    writer.bytes("message", effect.message);
    writer.text("orderKey", effect.orderKey);
    writer.number("epoch", effect.epoch);
    writer.number("startedUs", effect.startedUs);
    writer.number("dueUs", effect.dueUs);
    writer.number("attempts", effect.attempts);
    writer.number("reports", effect.reports);
    writer.number("isUnknown", Number(effect.isUnknown));
    writer.text("reason", effect.reason);
  }
}

export function readEffects(table: EffectTable, reader: StateBytesReader): void {
  if (reader.entity("effects") === undefined) return;
  table.lastId = reader.number("lastId");
  table.epoch = reader.number("epoch");
  table.isPaused = reader.number("isPaused") === 1;
  while (reader.entity("effectHold") !== undefined) {
    const queue = table.queueOf({ schemaId: reader.number("schemaId"), name: reader.text("name") });
    queue.heldUntilUs = reader.number("heldUntilUs");
  }
  for (let id = reader.entity("effect"); id !== undefined; id = reader.entity("effect")) {
    table.add({
      id,
      schemaId: reader.number("schemaId"),
      name: reader.text("name"),
      message: reader.bytes("message").slice(),
      orderKey: reader.text("orderKey"),
      epoch: reader.number("epoch"),
      startedUs: reader.number("startedUs"),
      dueUs: reader.number("dueUs"),
      attempts: reader.number("attempts"),
      reports: reader.number("reports"),
      isUnknown: reader.number("isUnknown") === 1,
      reason: reader.text("reason"),
    });
  }
}

export function copyEffects(table: EffectTable): EffectsCopy {
  const { lastId, epoch, isPaused } = table;
  const numbers = new Float64Array(table.count * NUMBERS);
  const messages = new Uint8Array(table.bytes);
  const texts: string[] = [];
  let at = 0;
  let offset = 0;
  for (const effect of table) {
    numbers[at++] = effect.id;
    numbers[at++] = effect.schemaId;
    numbers[at++] = effect.epoch;
    numbers[at++] = effect.startedUs;
    numbers[at++] = effect.dueUs;
    numbers[at++] = effect.attempts;
    numbers[at++] = effect.reports;
    numbers[at++] = Number(effect.isUnknown);
    numbers[at++] = effect.message.length;
    messages.set(effect.message, offset);
    offset += effect.message.length;
    texts.push(effect.name, effect.orderKey, effect.reason);
  }
  return { lastId, epoch, isPaused, holds: holdsOf(table), numbers, messages, texts };
}

export function adoptEffects(
  table: EffectTable,
  { holds, numbers, messages, texts, ...own }: EffectsCopy,
): void {
  Object.assign(table, own);
  for (const hold of holds) table.queueOf(hold).heldUntilUs = hold.heldUntilUs;
  for (let at = 0, offset = 0; at * NUMBERS < numbers.length; at++) {
    const [id, schemaId, epoch, startedUs, dueUs, attempts, reports, unknown, length] = numbers.subarray(
      at * NUMBERS,
    );
    const [name, orderKey, reason] = texts.slice(at * 3, at * 3 + 3);
    const message = messages.subarray(offset, (offset += length));
    const isUnknown = unknown === 1;
    table.add({
      id,
      schemaId,
      name,
      message,
      orderKey,
      epoch,
      startedUs,
      dueUs,
      attempts,
      reports,
      isUnknown,
      reason,
    });
  }
}

function holdsOf({ queues }: EffectTable): Hold[] {
  return queues
    .filter(({ heldUntilUs }) => heldUntilUs > 0)
    .map(({ schemaId, name, heldUntilUs }) => ({ schemaId, name, heldUntilUs }))
    .sort((a, b) => a.schemaId - b.schemaId || (a.name < b.name ? -1 : 1));
}
