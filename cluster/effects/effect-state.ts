import type { StateBytesReader } from "../state-machine/state-bytes.ts";
import type { ClusterStateWriter } from "../state-machine/tables/digest.ts";
import type { Effect, EffectQueue } from "./effect-queue.ts";
import type { EffectTable } from "./effect-table.ts";

type Hold = Pick<EffectQueue, "schemaId" | "name" | "heldUntilUs">;

/** Copy of the effects for another thread. */
export interface EffectsCopy extends Pick<EffectTable, "lastId" | "epoch" | "isPaused"> {
  readonly holds: readonly Hold[];
  readonly effects: readonly Effect[];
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
  return { lastId, epoch, isPaused, holds: holdsOf(table), effects: [...table] };
}

export function adoptEffects(table: EffectTable, { holds, effects, ...numbers }: EffectsCopy): void {
  Object.assign(table, numbers);
  for (const hold of holds) table.queueOf(hold).heldUntilUs = hold.heldUntilUs;
  for (const effect of effects) table.add(effect);
}

function holdsOf({ queues }: EffectTable): Hold[] {
  return queues
    .filter(({ heldUntilUs }) => heldUntilUs > 0)
    .map(({ schemaId, name, heldUntilUs }) => ({ schemaId, name, heldUntilUs }))
    .sort((a, b) => a.schemaId - b.schemaId || (a.name < b.name ? -1 : 1));
}
