import { TurnShare } from "@lockstep/cluster/backup/turn-share";
import { type NoteSource, notesIn } from "@lockstep/cluster/consistency/answer-notes";
import type { LogStore } from "@lockstep/cluster/log/log-store";
import { CarriedAnswers } from "@lockstep/cluster/maintenance/carried-answers";
import type { StoredMsg } from "@nats-io/jetstream";
import type { LogConnection } from "./log-connection.ts";
import { streamsOfLog } from "./log-stream.ts";
import { OBJECT_CHUNK_BYTES } from "./stream-settings.ts";

/** A log with the notes of its batches. */
export interface NotedLog {
  readonly log: Pick<LogStore, "firstIndex" | "hashAt">;
  readonly notes: NoteSource;
}

/**
 * Copies of the notes (answer-notes.ts) beside a log on NATS servers, so that a build is compared even if every disk is lost.
 *
 * A batch is published before it is applied, so its note follows separately. The notes are messages in the stream of the snapshots,
 * under a subject that belongs to no object. They need no stream or permission of their own, and earlier releases do not see them.
 */
export class NoteCopies {
  private readonly stream: string;
  private readonly subject: string;

  constructor(private readonly connection: LogConnection) {
    [, , this.stream] = streamsOfLog(connection.name);
    this.subject = `$O.${connection.name}-snapshots.C.notes`;
  }

  /** Returns the index of the last batch whose note the servers have; 0 without one. */
  async lastIndex(): Promise<number> {
    const { streams } = this.connection.manager;
    return lastIndexIn(await streams.getMessage(this.stream, { last_by_subj: this.subject }));
  }

  /** Sends the notes of the batches after one index and up to another, as far as the log has them. */
  async send({ log, notes }: NotedLog, afterIndex: number, lastIndex: number): Promise<void> {
    const share = new TurnShare();
    let waiting: Uint8Array[] = [];
    let waitingBytes = 0;
    const publish = async (): Promise<void> => {
      if (waitingBytes > 0) await this.connection.client.publish(this.subject, Buffer.concat(waiting));
      [waiting, waitingBytes] = [[], 0];
    };
    // A running node may trim its log meanwhile.
    for (let index = afterIndex; (index = Math.max(index + 1, log.firstIndex)) <= lastIndex;) {
      const bytes = notes.at(index, log.hashAt(index))?.bytes;
      if (bytes !== undefined) {
        if (waitingBytes + bytes.length > OBJECT_CHUNK_BYTES) await publish();
        waiting.push(bytes);
        waitingBytes += bytes.length;
      }
      await share.yieldIfUsed();
    }
    await publish();
  }

  /** Copies the notes into a directory that has none. @returns the index of the last one; 0 if there is none */
  async load(directory: string): Promise<number> {
    const answers = new CarriedAnswers([], directory);
    for (let next = await this.from(1); next !== null; next = await this.from(next.seq + 1)) {
      answers.addAll(next.data);
    }
    answers.finish();
    return answers.lastIndex;
  }

  /** Removes the messages whose batches all lie before an index, except the last message. */
  async trimBefore(index: number): Promise<void> {
    const { streams } = this.connection.manager;
    const last = await streams.getMessage(this.stream, { last_by_subj: this.subject });
    let [low, high] = [1, last?.seq ?? 1];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (lastIndexIn(await this.from(middle)) < index) low = middle + 1;
      else high = middle;
    }
    // The servers take a sequence number of 1 for no limit.
    if (low > 1) await streams.purge(this.stream, { filter: this.subject, seq: low });
  }

  /** Reads the first message with notes from a sequence number on. */
  private from(seq: number): Promise<StoredMsg | null> {
    const request = { seq, next_by_subj: this.subject };
    return this.connection.manager.streams.getMessage(this.stream, request);
  }
}

function lastIndexIn(message: StoredMsg | null): number {
  return message === null ? 0 : ([...notesIn(message.data)].at(-1)?.index ?? 0);
}
