import type { EventCursor } from "@lockstep/domain/contract/projection";
import type { RunOrigin } from "../log/batches/batch-builder.ts";
import type { RingCursor } from "./event-ring.ts";
import { frames } from "./frame-codec.ts";
import { RefusalCode } from "./frame.ts";
import type { Connection } from "../transport/connection.ts";
import { type ChunkPool, FrameOutbox } from "../transport/outbox.ts";

/** Subscription of a client, with its cursor in the ring of events. */
export interface Subscriber {
  readonly id: number;
  cursor: RingCursor;
  /** Last cursor that the client has seen on another node, while this node is behind it: until then, nothing is sent. */
  ahead: EventCursor | undefined;
  /** Schema id of the contract whose events it gets; 0 for all. */
  readonly schemaId: number;
  /** True if it gets DatedEvents frames. */
  readonly isDated?: boolean;
  /** Bytes of events outside its subscriptions since the last CaughtUp frame. */
  passedBytes: number;
}

/** Connected client with its proof, its queries and its outbound frames. */
export class ServedClient implements RunOrigin {
  readonly connection: Connection;
  readonly outbox: FrameOutbox;
  readonly subscribers: Map<number, Subscriber> = new Map();
  /** True if the client has proven the cluster's secret, or is in this process. */
  proven: boolean;
  /**
   * First correlation id that was not sequenced; 0 if there is none. Until a run begins there (or before), later runs
   * would only leave a gap, and are refused.
   */
  resendFrom = 0;
  closed = false;
  /** True once it has sent a command to a service with personal fields: its replies may need to be decrypted. */
  hasPersonalData = false;
  /** True if the node reads nothing from the client, because the client does not read. */
  isPausedForEgress = false;

  constructor(connection: Connection, pool: ChunkPool, proven: boolean) {
    this.connection = connection;
    this.outbox = new FrameOutbox(connection, pool);
    this.proven = proven;
  }

  send(frame: Uint8Array): void {
    if (!this.closed) this.outbox.append(frame);
  }

  /** Notes that a run was not sequenced: later runs must not be either. */
  noteNotSequenced(sessionId: number, first: number): void {
    if (sessionId !== 0 && (this.resendFrom === 0 || first < this.resendFrom)) this.resendFrom = first;
  }

  refuse(
    run: { sessionId: number; first: number; count: number },
    code: RefusalCode,
    text: string,
    badIndex = 0,
  ): void {
    // Only the first refused run has a reason of its own: the client starts again from there.
    const isFollower = run.sessionId !== 0 && this.resendFrom !== 0 && run.first > this.resendFrom;
    this.noteNotSequenced(run.sessionId, run.first);
    this.send(
      frames.Refused.encode({
        sessionId: run.sessionId,
        firstCorrelationId: run.first,
        count: run.count,
        badIndex,
        code: isFollower ? RefusalCode.OutOfOrder : code,
        text,
      }),
    );
  }

  onNotSequenced(sessionId: number, first: number, count: number, late: boolean): void {
    const run = { sessionId, first, count };
    if (late) this.refuse(run, RefusalCode.Late, "its deadline passed before it was sequenced");
    else this.refuse(run, RefusalCode.NotLeader, "");
  }
}
