import {
  Batch,
  BATCH_HEADER_BYTES,
  BatchKind,
  COMMAND_HEADER_BYTES,
  RUN_HEADER_BYTES,
  sealBatch,
} from "@lockstep/cluster/log/batches/batch";
import type { ServedService } from "@lockstep/cluster/state-machine/services/service-table";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { encodeTimePassed, encodeVersionStep } from "@lockstep/cluster/state-machine/system-messages";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";

/** Ends the wait for timers that keep setting each other for the next moment. */
const TURNS_MAX = 1_000_000;

/**
 * Activates the newest version of a service between two batches, and lets its migrations end. This takes neither time nor a position,
 * so the machine can go on with the log: ids of sessions are positions.
 */
export function activateNow(
  machine: StateMachine,
  { service, supported, version: from }: ServedService,
): void {
  const { appliedIndex, appliedPosition, clusterTimeUs, version } = machine;
  const apply = (message: Uint8Array): void => {
    machine.apply(batchOf(message, machine));
    Object.assign(machine, { appliedIndex, appliedPosition, version });
  };
  apply(encodeVersionStep({ schemaId: service.schemaId, from, version: supported.version }));
  for (let left = TURNS_MAX; left > 0 && machine.halt === undefined && hasUrgentWork(machine); left--) {
    machine.clusterTimeUs++;
    apply(encodeTimePassed());
  }
  machine.clusterTimeUs = clusterTimeUs;
}

/** True if a timer is set for as soon as possible, which is the next microsecond. A migration's next slice is. */
export function hasUrgentWork({ nextDeadline, clusterTimeUs }: StateMachine): boolean {
  return nextDeadline <= clusterTimeUs + 1;
}

/** Makes a machine's next batch, with one of the cluster's own commands. */
function batchOf(
  message: Uint8Array,
  { appliedIndex, appliedPosition, clusterId, clusterTimeUs }: StateMachine,
): Batch {
  const commandBytes = (COMMAND_HEADER_BYTES + message.length + 7) & ~7;
  const commandAt = BATCH_HEADER_BYTES + RUN_HEADER_BYTES;
  const bytes = new Uint8Array(commandAt + commandBytes);
  const view = viewOf(bytes);
  view.setUint32(BATCH_HEADER_BYTES, RUN_HEADER_BYTES + commandBytes, true);
  view.setUint32(BATCH_HEADER_BYTES + 4, 1, true);
  view.setUint16(commandAt, commandBytes / 8, true);
  bytes.set(message, commandAt + COMMAND_HEADER_BYTES);
  sealBatch(bytes, {
    kind: BatchKind.Commands,
    clusterId,
    clusterTimeUs,
    index: appliedIndex + 1,
    term: 1,
    firstPosition: appliedPosition + 1,
    count: 1,
    previousHash: 0,
    highWater: { index: 0, term: 0, hash: 0 },
  });
  return new Batch(bytes);
}
