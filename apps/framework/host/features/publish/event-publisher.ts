import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import type { GapEnd } from "@lockstep/cluster/history/missed-events";
import { LAST_STEP } from "@lockstep/cluster/history/history";
import { takeStretch } from "@lockstep/cluster/history/stretch-events";
import { RECORD_HEADER_BYTES } from "@lockstep/cluster/state-machine/tables/outputs";
import { isAfter } from "@lockstep/domain/contract/history/cursor-order";
import type { Catalog, EventEntry } from "@lockstep/gateway/catalog";
import type { EventCursor, EventTime } from "@lockstep/domain/contract/projection";

/** An event that waits to be published. It is decoded only by the node that gets to write it. */
export interface TakenEvent extends EventTime {
  readonly entry: EventEntry;
  readonly view: DataView;
  readonly offset: number;
}

/** End of a stream. Only one writer can append the message with the next number. */
export interface StreamEnd {
  readonly sequence: number;
  /**
   * The last event in the stream; undefined if the stream is empty, has dropped the event, or ends with another
   * cluster's.
   */
  readonly last: EventTime | undefined;
}

/** A stream, kept by another program, that numbers its messages. */
export interface EventStream {
  /** Most events in one call of `append`. */
  readonly batchMax: number;
  /** Set if the stream keeps all its events, and takes those of one log only: how to make room for another. */
  readonly otherLogAdvice?: string;
  end(): Promise<StreamEnd>;
  /**
   * Appends messages after that number: all of them, or the first ones.
   * @throws OtherWriterError; after other errors it is unknown which messages were appended
   */
  append(events: readonly TakenEvent[], afterSequence: number): Promise<void>;
  close?(): Promise<void>;
}

/** Another writer has appended to the stream. */
export class OtherWriterError extends Error {
  override readonly name = "OtherWriterError";
}

/** The stream has lost events that this publisher has passed. One that begins anew publishes them again. */
export class StreamShrankError extends Error {
  override readonly name = "StreamShrankError";
}

/** Place up to which everything was published. */
export interface PublishedPlace extends EventCursor {
  /** Number of the stream's last message at that time. Absent in the notes of releases up to 8. */
  readonly sequence?: number;
}

const START: EventCursor = { position: 0, step: LAST_STEP };
/** Silence after which a publishing node counts as gone. */
const OTHER_WRITER_MS = 5_000;
const RETRY_MS = 1_000;

export interface EventPublisherOptions {
  readonly stream: EventStream;
  readonly catalog: Catalog;
  /** Place up to which everything was published, as this node remembers it. */
  readonly place: PublishedPlace;
  /** Position after which an operator has accepted a gap. */
  readonly acceptedGapAfter?: number | undefined;
  /** Gets why publishing fails, and undefined when it works again. */
  readonly onProblem?: (text: string | undefined) => void;
  readonly notice: (text: string) => void;
  readonly wait: (ms: number) => Promise<void>;
}

/**
 * Publishes every event that no later one replaces, once and in order. The end of the stream decides where it
 * continues, after a failure and when another node publishes, too.
 */
export class EventPublisher implements EventTaker {
  /** Place of the last event taken; the stream may not have it yet. */
  private reached: EventCursor;
  private pending: TakenEvent[] = [];
  /** Size of the stretches that were taken since no event has waited. */
  private takenBytes = 0;
  /** Undefined when the end of the stream has to be read again. */
  private sequence: number | undefined;
  /** The last event in the stream when its end was read. */
  private last: EventTime | undefined;
  private problem: string | undefined;
  /** Number of the last message that the stream is known to have had. */
  private knownSequence: number;
  private hasBegun = false;
  /** True once the stream is known to have events of this log. A cluster whose data was wiped may have the same id. */
  private isOwnStream = false;
  private lastRefusal: string | undefined;

  constructor(private readonly options: EventPublisherOptions) {
    const { sequence = 0, ...place } = options.place;
    this.reached = place;
    this.knownSequence = sequence;
  }

  get cursor(): EventCursor {
    return this.reached;
  }

  /** Place to begin from after a restart. */
  get published(): PublishedPlace {
    const [first] = this.pending;
    const { position, step } = first ? { position: first.position - 1, step: LAST_STEP } : this.reached;
    return { position, step, sequence: this.knownSequence };
  }

  /** The first event that is taken, and not known to be in the stream. */
  get oldestWaiting(): EventTime | undefined {
    return this.pending.at(0);
  }

  /** Upper bound of the memory that such events hold. */
  get waitingBytes(): number {
    return this.pending.length === 0 ? 0 : this.takenBytes;
  }

  /** Reads the end of the stream. */
  async begin(): Promise<void> {
    while (this.sequence === undefined) await this.tryTo(() => this.findEnd());
    this.hasBegun = true;
  }

  take(stretch: EventStretch): void {
    this.takenBytes = this.waitingBytes + stretch.records.length;
    const own = { ...stretch, records: stretch.records.slice() }; // A replay reuses the memory for its next batch.
    this.reached = takeStretch(own, this.reached, (view, record, at) =>
      this.add(view, record + RECORD_HEADER_BYTES, at),
    );
  }

  beginAfter(position: number): void {
    this.reached = { position, step: LAST_STEP };
  }

  /**
   * Moves on to where other nodes have published, which spares this node a replay of its log. Call it after `flush`.
   *
   * @returns false if they are not ahead
   */
  async skipPublished(): Promise<boolean> {
    if (this.options.stream.otherLogAdvice === undefined || !this.isOwnStream) return false;
    this.sequence = undefined;
    await this.begin();
    if (this.last === undefined || !isAfter(this.last, this.reached)) return false;
    this.reached = { position: this.last.position, step: this.last.step };
    return true;
  }

  /**
   * Waits while other nodes publish events that this node's log no longer has. If it went ahead, they would take those
   * events for published.
   */
  async waitForOthers(throughPosition: number): Promise<void> {
    for (let before: number | undefined; ;) {
      this.sequence = undefined;
      await this.begin();
      if (this.sequence === before || (this.last?.position ?? 0) >= throughPosition) return;
      before = this.sequence;
      await this.options.wait(2 * OTHER_WRITER_MS); // Longer than another node waits before it takes over.
    }
  }

  /**
   * Decides whether to go on after events that this node cannot make: only if the stream is past them, or an operator has accepted
   * this very gap. Call it after `waitForOthers`.
   *
   * @returns why not
   */
  refuseGap(end: GapEnd, cause: string): string | undefined {
    const { last, reached, options } = this;
    if (this.isPublished({ ...end, step: LAST_STEP })) return undefined;
    // The gap is named by its beginning, which stays while the log is trimmed further, and is the same on all nodes.
    const after = last !== undefined && last.position <= end.position ? last.position : reached.position;
    if (after === options.acceptedGapAfter) {
      options.notice(
        `publishing leaves out the events from position ${after} to ${end.position}, as accepted`,
      );
      return undefined;
    }
    const refusal =
      `${cause}, and no other node has published them. ` +
      `Bring back the archive or such a node, or accept the gap with --publish-skip-after ${after}`;
    if (refusal !== this.lastRefusal) {
      options.notice(`publishing has stopped before missing events: ${refusal}`);
    }
    return (this.lastRefusal = refusal);
  }

  /**
   * Settled when the stream has all events, also those that are taken meanwhile. One call runs at a time.
   *
   * @param onProgress called after each attempt to write
   * @throws StreamShrankError
   */
  async flush(onProgress?: () => void): Promise<void> {
    while (this.pending.length > 0) {
      await this.tryTo(async () => {
        if (this.sequence === undefined) await this.findEnd();
        const { stream } = this.options;
        const batch = this.pending.slice(0, stream.batchMax);
        if (batch.length === 0) return;
        if (stream.otherLogAdvice !== undefined && this.last !== undefined && !isAfter(batch[0], this.last)) {
          throw new Error(
            `the database has the events of an earlier cluster with the same id. ${stream.otherLogAdvice}`,
          );
        }
        await stream.append(batch, this.sequence!);
        this.isOwnStream = true;
        this.knownSequence = this.sequence! += batch.length;
        this.pending.splice(0, batch.length);
      });
      onProgress?.();
    }
  }

  private async findEnd(): Promise<void> {
    const { sequence, last } = await this.options.stream.end();
    if (sequence < this.knownSequence) {
      const text = `the stream ends at message ${sequence}, and had ${this.knownSequence}: its lost events are published again`;
      if (this.hasBegun) throw new StreamShrankError(text);
      this.options.notice(text);
      this.reached =
        last !== undefined && !isAfter(last, this.reached)
          ? { position: last.position, step: last.step }
          : START;
    }
    if (!this.hasBegun && this.options.stream.otherLogAdvice !== undefined) this.checkNote(sequence, last);
    this.knownSequence = this.sequence = sequence;
    this.last = last;
    this.pending = this.pending.filter((message) => !this.isPublished(message));
  }

  /** The node's note may be of another destination. It must not lead past events that a stream of one log lacks. */
  private checkNote(sequence: number, last: EventTime | undefined): void {
    if (last === undefined) this.reached = START;
    else if (sequence !== this.knownSequence && isAfter(this.reached, last)) {
      this.reached = { position: last.position, step: last.step };
    }
  }

  /**
   * True if the stream has the event already. A new cluster, or one restored from a backup, counts places from the
   * beginning again, while time continues: an event with a later time than the stream's last one is new, whatever its
   * place.
   */
  private isPublished(event: EventTime): boolean {
    const { last } = this;
    if (last === undefined || event.timeUs > last.timeUs || isAfter(event, last)) return false;
    this.isOwnStream = true;
    return true;
  }

  private async tryTo(work: () => Promise<void>): Promise<void> {
    const { notice, wait } = this.options;
    try {
      await work();
      this.report(undefined);
    } catch (error) {
      if (error instanceof StreamShrankError) throw error;
      const problem = error instanceof OtherWriterError ? undefined : (error as Error).message;
      const isNew = problem !== this.problem;
      this.report(problem);
      this.sequence = undefined;
      if (problem === undefined) return wait(OTHER_WRITER_MS);
      if (isNew) notice(`events cannot be published: ${problem}; retrying`);
      await wait(RETRY_MS);
    }
  }

  private report(problem: string | undefined): void {
    if (problem !== this.problem) this.options.onProblem?.(problem);
    this.problem = problem;
  }

  private add(view: DataView, offset: number, at: EventTime): void {
    if (this.isPublished(at)) return;
    const entry = this.options.catalog.eventAt(view, offset);
    if (entry === undefined || entry.channel.identity !== undefined) return;
    this.pending.push({ position: at.position, step: at.step, timeUs: at.timeUs, entry, view, offset });
  }
}
