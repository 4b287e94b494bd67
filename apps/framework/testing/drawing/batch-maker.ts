import {
  Batch,
  BATCH_HEADER_BYTES,
  type BatchHeader,
  BatchKind,
  COMMAND_HEADER_BYTES,
  CommandFlag,
  commandHeaderBytes,
  ORDERED_PLACE_BYTES,
  RUN_HEADER_BYTES,
  sealBatch,
} from "@lockstep/cluster/log/batches/batch";
import { writeU53 } from "@lockstep/domain/contract/values/integers";

/** Id of clusters that exist only in tests. */
export const CLUSTER_ID = 77;
/** Default cluster time of the first batch: a day in 2026. */
export const START_US = 1_790_000_000_000_000;

export interface MadeCommand {
  message: Uint8Array;
  principalId?: number;
  roles?: number;
  /** Texts in place of the hashes of an idempotency key and of its content. */
  idempotency?: { key: string; content: string; table?: "ShortKey" | "MediumKey" };
  /** Place in a client session, with a text in place of the hash of its name. */
  sequence?: { session: string; number: number; acknowledged?: number; after?: number };
}

export interface MadeRun {
  sessionId: number;
  first: number;
  acknowledged?: number;
  commands: MadeCommand[];
}

/** Seals batches one after the other, as a leader does. */
export class BatchMaker {
  index = 0;
  position = 0;
  timeUs: number = START_US;
  private previousHash = 0;

  /** @param afterUs cluster time since the last batch */
  make(runs: MadeRun[], afterUs = 0): Batch {
    const payloads = runs.map(encodeRun);
    const count = runs.reduce((sum, run) => sum + run.commands.length, 0);
    const length = payloads.reduce((sum, payload) => sum + payload.length, BATCH_HEADER_BYTES);
    const bytes = new Uint8Array(length);
    let at = BATCH_HEADER_BYTES;
    for (const payload of payloads) {
      bytes.set(payload, at);
      at += payload.length;
    }
    this.timeUs += afterUs;
    this.previousHash = sealBatch(bytes, {
      kind: count === 0 ? BatchKind.Empty : BatchKind.Commands,
      clusterId: CLUSTER_ID,
      index: ++this.index,
      term: 1,
      firstPosition: this.position + 1,
      count,
      previousHash: this.previousHash,
      clusterTimeUs: this.timeUs,
      highWater: { index: 0, term: 0, hash: 0 },
    });
    this.position += count;
    return new Batch(bytes);
  }

  /** Makes a batch with the cluster's own commands. */
  system(messages: Uint8Array[], afterUs = 0): Batch {
    const commands = messages.map((message) => ({ message }));
    return this.make([{ sessionId: 0, first: 1, commands }], afterUs);
  }
}

/** Seals a batch of 10 commands without meaning. Their bytes depend on index and term. */
export function makeBatch(
  given: Partial<BatchHeader> & { readonly index: number; readonly payloadBytes?: number },
): Uint8Array {
  const { payloadBytes = 200, ...header } = given;
  const { index, term = 1 } = header;
  const bytes = new Uint8Array(BATCH_HEADER_BYTES + payloadBytes).fill(index * 31 + term, BATCH_HEADER_BYTES);
  sealBatch(bytes, {
    kind: BatchKind.Commands,
    clusterId: CLUSTER_ID,
    term,
    firstPosition: (index - 1) * 10 + 1,
    count: 10,
    previousHash: 0,
    clusterTimeUs: index,
    highWater: { index: 0, term: 0, hash: 0 },
    ...header,
  });
  return bytes;
}

export function encodeRun(run: MadeRun): Uint8Array {
  const commands = run.commands.map(encodeCommand);
  const length = commands.reduce((sum, command) => sum + command.length, RUN_HEADER_BYTES);
  const bytes = new Uint8Array(length);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, length, true);
  view.setUint32(4, commands.length, true);
  writeU53(view, 8, run.sessionId);
  writeU53(view, 16, run.first);
  writeU53(view, 24, run.acknowledged ?? 0);
  let at = RUN_HEADER_BYTES;
  for (const command of commands) {
    bytes.set(command, at);
    at += command.length;
  }
  return bytes;
}

function encodeCommand(command: MadeCommand): Uint8Array {
  const flags = flagsOf(command);
  const headerBytes = commandHeaderBytes(flags);
  const length = (headerBytes + command.message.length + 7) & ~7;
  const bytes = new Uint8Array(length);
  const view = new DataView(bytes.buffer);
  view.setUint16(0, length / 8, true);
  view.setUint8(2, flags);
  view.setUint8(3, command.roles ?? 0);
  view.setUint32(4, command.principalId ?? 1, true);
  if (command.idempotency !== undefined) {
    const { key, content } = command.idempotency;
    bytes.set(new TextEncoder().encode(key.padEnd(16, ".").slice(0, 16)), COMMAND_HEADER_BYTES);
    bytes.set(new TextEncoder().encode(content.padEnd(16, ".").slice(0, 16)), COMMAND_HEADER_BYTES + 16);
  }
  if (command.sequence !== undefined) {
    const { session, number, acknowledged = 0, after } = command.sequence;
    const place = after === undefined ? COMMAND_HEADER_BYTES : headerBytes - ORDERED_PLACE_BYTES;
    bytes.set(new TextEncoder().encode(session.padEnd(16, ".").slice(0, 16)), place);
    writeU53(view, place + 16, number);
    writeU53(view, place + 24, acknowledged);
    if (after !== undefined) writeU53(view, place + 32, after);
  }
  bytes.set(command.message, headerBytes);
  return bytes;
}

function flagsOf({ idempotency, sequence }: MadeCommand): number {
  const { IdempotencyKey, InOrder, Sequence } = CommandFlag;
  if (sequence?.after !== undefined) {
    return IdempotencyKey | InOrder | (idempotency === undefined ? Sequence : 0);
  }
  if (sequence !== undefined) return IdempotencyKey | Sequence;
  if (idempotency === undefined) return 0;
  return IdempotencyKey | (idempotency.table === undefined ? 0 : CommandFlag[idempotency.table]);
}
