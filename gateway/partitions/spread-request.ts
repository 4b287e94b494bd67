import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import { type Caller, type ClusterPort, Outcome, type QueryOptions } from "../cluster-port.ts";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { Fields, PartitionAnswer } from "./partition-rules.ts";

type Send = (port: ClusterPort, listener: Parameters<ClusterPort["query"]>[3]) => void;

export interface SpreadRequestOptions {
  readonly partitions: readonly ClusterPort[];
  readonly protocols: readonly Protocol[];
  readonly caller: Caller;
  readonly fields: Fields;
  readonly isCommand: boolean;
  readonly timeoutMs: number;
  /** Sends the request unchanged. */
  readonly send: Send;
}

/**
 * Request that no field assigns to one partition: a `Way` sends requests to several partitions, and makes one answer of
 * theirs.
 */
export class SpreadRequest {
  readonly fields: Fields;
  readonly #options: SpreadRequestOptions;

  constructor(options: SpreadRequestOptions) {
    this.fields = options.fields;
    this.#options = options;
  }

  /** Numbers of the partitions, from 1. */
  get partitions(): number[] {
    return this.#options.partitions.map((_, at) => at + 1);
  }

  /** Sends the request unchanged. */
  send(partition: number): Promise<PartitionAnswer> {
    return this.#ask(partition, this.#options.send);
  }

  sendToAll(): Promise<PartitionAnswer[]> {
    return Promise.all(this.partitions.map((partition) => this.send(partition)));
  }

  /** Sends a query for the same caller. @param path path such as `exchange.order` */
  query(partition: number, path: string, fields: Fields): Promise<PartitionAnswer> {
    const { caller, timeoutMs } = this.#options;
    const options: QueryOptions = { consistency: "linearizable", timeoutMs };
    const output = new MessageBuffer();
    this.#messageAt(path).encode(fields, output);
    return this.#ask(partition, (port, listener) =>
      port.query(caller, output.message(), options, listener, 0),
    );
  }

  queryAll(path: string, fields: Fields): Promise<PartitionAnswer[]> {
    return Promise.all(this.partitions.map((partition) => this.query(partition, path, fields)));
  }

  /** @returns `undefined` when the answer is no reply: a service or the cluster has refused */
  replyIn({ outcome, bytes }: PartitionAnswer): { message: MessageProtocol; fields: Fields } | undefined {
    if (outcome !== Outcome.Replied) return undefined;
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const schemaId = view.getUint16(4, true);
    const protocol = this.#options.protocols.find(({ contract }) => contract.schemaId === schemaId);
    const message = protocol?.at(view, 0);
    if (message?.kind !== "reply") return undefined;
    return { message, fields: message.decode(view, 0) as Fields };
  }

  reply(message: MessageProtocol, fields: Fields, position: number): PartitionAnswer {
    const output = new MessageBuffer();
    message.encode(fields, output);
    return { outcome: Outcome.Replied, bytes: output.copy(), position };
  }

  /** Returns the failure of a partition whose answer is needed to go on; `undefined` when all replied. */
  silenceIn(answers: readonly PartitionAnswer[]): PartitionAnswer | undefined {
    const silent = answers.find(({ outcome }) => outcome !== Outcome.Replied);
    return silent?.outcome === Outcome.HistoryBehind
      ? silent
      : silent && { ...silent, outcome: Outcome.NoLeader };
  }

  /**
   * Picks the answer for a request that not all partitions have confirmed. A refusal says that nothing was applied, so a command
   * that another partition has applied, or may have, ends as unknown.
   *
   * @returns `undefined` when all have replied
   */
  failureIn(answers: readonly PartitionAnswer[]): PartitionAnswer | undefined {
    const failed = answers.filter((answer) => this.replyIn(answer) === undefined);
    if (failed.length === 0 || !this.#options.isCommand) return failed[0];
    const uncertain =
      failed.find(({ outcome }) => outcome === Outcome.Unknown) ?? failed.find(saysAppliedBefore);
    if (uncertain !== undefined || failed.length === answers.length) return uncertain ?? failed[0];
    const missing = this.partitions.filter((_, at) => failed.includes(answers[at]));
    const reason = `It was applied, except in partition ${missing.join(" and ")}: send it again.`;
    return { ...this.refuse(reason), outcome: Outcome.Unknown };
  }

  /** Refuses the request, for a reason that the caller can act on. */
  refuse(reason: string): PartitionAnswer {
    return { outcome: Outcome.Invalid, bytes: new TextEncoder().encode(reason), position: 0 };
  }

  #ask(partition: number, send: Send): Promise<PartitionAnswer> {
    return new Promise((resolve) => {
      send(this.#options.partitions[partition - 1], {
        onAnswer: (_tag, outcome, bytes, position) =>
          resolve({
            outcome,
            bytes: HAS_DATA.has(outcome) ? bytes.slice() : reasonOf(partition, bytes),
            position,
          }),
      });
    });
  }

  #messageAt(path: string): MessageProtocol {
    const [service, name] = path.split(".");
    const messages = this.#options.protocols
      .filter(({ contract }) => contract.name === service)
      .flatMap((protocol) => protocol.messages);
    return messages.find((message) => kebab(message.name) === name && message.kind === "query")!;
  }
}

/** True for the cluster's own rejections of a repetition. A retry would get them again. */
function saysAppliedBefore({ outcome, bytes }: PartitionAnswer): boolean {
  if (outcome !== Outcome.Replied) return false;
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  return view.getUint16(4, true) === SYSTEM_SCHEMA_ID && REPETITIONS.includes(view.getUint16(8, true));
}

const REPETITIONS: readonly number[] = [
  SystemRejection.IDEMPOTENCY_CONFLICT,
  SystemRejection.REPLY_DROPPED,
  SystemRejection.SEQUENCE_FORGOTTEN,
];

/** Outcomes whose bytes are no reason. */
const HAS_DATA: ReadonlySet<Outcome> = new Set([Outcome.Replied, Outcome.HistoryBehind]);

/** Returns a partition's reason for a failure, with its number. */
function reasonOf(partition: number, bytes: Uint8Array): Uint8Array {
  return new TextEncoder().encode(
    `Partition ${partition}: ${new TextDecoder().decode(bytes) || "no answer"}.`,
  );
}
