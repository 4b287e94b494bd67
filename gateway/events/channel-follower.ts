import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor } from "../cluster-port.ts";
import type { ProblemBody } from "../problem.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import { ChannelReader } from "./channel-reader.ts";
import type { EventHub } from "./event-hub.ts";
import type { RecentEvents } from "./recent-events.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Gets the state that a channel's events change, as the subscriber may see it. */
export type FetchSnapshot = (
  channel: ChannelEntry,
  key: string,
  /** Position that the snapshot must have reached. */
  minPosition: number,
  onSnapshot: (body: Fields, position: number) => void,
  onProblem: (problem: ProblemBody) => void,
) => void;

/** Log with events of a key. There are several only with partitions. */
export interface FollowedLog {
  readonly hub: EventHub;
  readonly fetchSnapshot: FetchSnapshot;
}

/** State of a key, with one body and one cursor for each log. */
export interface Snapshot {
  readonly bodies: readonly Fields[];
  readonly cursors: readonly EventCursor[];
  /** Set if events before it were not delivered. */
  readonly gap: Gap | undefined;
}

export interface Gap {
  /** The events after these cursors are missing, up to those of the snapshot. */
  readonly after: readonly EventCursor[];
  /** True if those cursors are of another log. */
  readonly isOtherLog: boolean;
}

export interface FollowerListener {
  readonly isPrompt: boolean;
  readonly isReady: boolean;
  /** If set, a snapshot is requested again this long after a transient error, and `onFailed` is not called. */
  readonly retryMs?: number;
  onSnapshot(snapshot: Snapshot): void;
  /** As in `EventConsumer`. @param log index of the events' log */
  take(events: RecentEvents, after: EventCursor, log: number): EventCursor;
  /** Called when there is no snapshot, as for a key that the subscriber may not see. Nothing follows. */
  onFailed(problem: ProblemBody): void;
}

/**
 * Follows one key of a channel: a snapshot, or the client's cursors, and then every event after that. Where events are not
 * available, the listener gets a new snapshot that names the gap.
 */
export class ChannelFollower {
  readonly readers: readonly ChannelReader[];
  /** True from a gap until the snapshot that names it. */
  hasGap = false;
  readonly #logs: readonly FollowedLog[];
  readonly #channel: ChannelEntry;
  readonly #key: string;
  readonly #listener: FollowerListener;
  /** Number of the last requested snapshot: earlier ones are ignored. */
  #requestNumber = 0;

  constructor(logs: readonly FollowedLog[], channel: ChannelEntry, key: string, listener: FollowerListener) {
    this.#logs = logs;
    this.#channel = channel;
    this.#key = key;
    this.#listener = listener;
    this.readers = logs.map(
      ({ hub }, log) =>
        new ChannelReader(hub, channel, key, {
          isPrompt: listener.isPrompt,
          get isReady() {
            return listener.isReady;
          },
          take: (events, after) => listener.take(events, after, log),
          onGap: (isOtherLog) => this.skip(isOtherLog),
        }),
    );
  }

  /** Cursors from which the listener could resume, once it has had a snapshot or has resumed. */
  get reached(): readonly EventCursor[] {
    return this.readers.map(({ reached }) => reached);
  }

  /** Begins with a snapshot. */
  start(gap?: Gap): void {
    this.hasGap = gap !== undefined;
    this.#fetch(this.reached, [], (bodies, cursors) => {
      if (this.readers.every((reader, log) => reader.canGoOn(cursors[log]))) {
        this.#goOn({ bodies, cursors, gap });
      } else this.start(gap);
    });
  }

  /** Begins after cursors. The query for the snapshot authorises the subscriber, so it is sent all the same. */
  resume(from: readonly EventCursor[]): void {
    this.#fetch(from, [], () => this.#forEachReader((reader, log) => reader.resume(from[log])));
  }

  /** Gives the listener a new snapshot, after all events that it includes: a client may act on each, as on a fill. */
  renew(after: readonly EventCursor[]): void {
    this.#fetch(after, after, (bodies, cursors) => {
      let behindCount = this.readers.length;
      const onReached = (): void => {
        if (--behindCount === 0) this.#goOn({ bodies, cursors, gap: undefined });
      };
      this.#forEachReader((reader, log) => reader.readThrough(cursors[log].position, onReached));
    });
  }

  /** Gives up the events that the listener has not taken, and continues with a snapshot. */
  skip(isOtherLog = false): void {
    this.start({ after: this.reached, isOtherLog });
  }

  /** Offers the events that wait. */
  read(): void {
    for (const reader of this.readers) reader.read();
  }

  close(): void {
    this.#requestNumber++;
    for (const reader of this.readers) reader.close();
  }

  /**
   * @param taken cursors at which the readers wait meanwhile
   * @param included cursors that the snapshot must include, beside all events that have reached this gateway
   */
  #fetch(
    taken: readonly EventCursor[],
    included: readonly EventCursor[],
    onFetched: (bodies: readonly Fields[], cursors: readonly EventCursor[]) => void,
  ): void {
    const requestNumber = ++this.#requestNumber;
    this.#forEachReader((reader, log) => reader.hold(taken[log]));
    const bodies: Fields[] = [];
    const cursors: EventCursor[] = [];
    let missingCount = this.#logs.length;
    for (const [log, { hub, fetchSnapshot }] of this.#logs.entries()) {
      const onSnapshot = (body: Fields, position: number): void => {
        bodies[log] = body;
        cursors[log] = { position, step: STEP_MAX }; // The snapshot includes all events of its position.
        if (--missingCount === 0 && this.#requestNumber === requestNumber) onFetched(bodies, cursors);
      };
      const minPosition = Math.max(hub.cursorOf(this.#channel).position, included.at(log)?.position ?? 0);
      fetchSnapshot(this.#channel, this.#key, minPosition, onSnapshot, (problem) => {
        if (this.#requestNumber !== requestNumber) return;
        const failedNumber = ++this.#requestNumber;
        const { retryMs } = this.#listener;
        if (retryMs === undefined || problem.status <= 500) return this.#listener.onFailed(problem);
        const retry = (): void =>
          void (this.#requestNumber === failedNumber && this.#fetch(taken, included, onFetched));
        setTimeout(retry, retryMs).unref();
      });
    }
  }

  #goOn(snapshot: Snapshot): void {
    this.#forEachReader((reader, log) => reader.hold(snapshot.cursors[log]));
    this.hasGap = false;
    this.#listener.onSnapshot(snapshot);
    this.#forEachReader((reader, log) => reader.goOn(snapshot.cursors[log]));
  }

  /** Stops when a reader's gap has caused a new request for a snapshot. */
  #forEachReader(act: (reader: ChannelReader, log: number) => void): void {
    const requestNumber = this.#requestNumber;
    for (const [log, reader] of this.readers.entries()) {
      if (this.#requestNumber === requestNumber) act(reader, log);
    }
  }
}
