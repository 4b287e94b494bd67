import { CatchUps, type CatchUpListener } from "./catch-up.ts";
import type { Catalog, ChannelEntry } from "../catalog.ts";
import type { ClusterPort, EventCursor, Subscription } from "../cluster-port.ts";
import { type ChannelListener, type ChannelTap, EventStream } from "./event-stream.ts";
import { logIdOf } from "../requests/log-id.ts";
import type { RecentEvents } from "./recent-events.ts";

const CATCH_UPS_MAX = 8;
const AHEAD_CATCH_UPS_MAX = 2;

/** Events of the node for all subscribers of this gateway: a stream for each contract with events. */
export class EventHub {
  readonly #port: ClusterPort;
  readonly #catalog: Catalog;
  /** Most events kept of a key, for readers that are behind. */
  readonly eventsMax: number;
  readonly #catchUps: CatchUps;
  /**
   * Catch-ups of clients that have seen more than this node. They may wait for long while the cluster has no leader,
   * and must not delay others.
   */
  readonly #aheadCatchUps: CatchUps;
  /** Streams by schema id. */
  readonly #streams = new Map<number, EventStream>();

  constructor(port: ClusterPort, catalog: Catalog, eventsMax: number) {
    this.#port = port;
    this.#catalog = catalog;
    this.eventsMax = eventsMax;
    this.#catchUps = new CatchUps(port, catalog, CATCH_UPS_MAX);
    this.#aheadCatchUps = new CatchUps(port, catalog, AHEAD_CATCH_UPS_MAX);
  }

  get eventCount(): number {
    return [...this.#streams.values()].reduce((sum, { eventCount }) => sum + eventCount, 0);
  }

  get gapCount(): number {
    return [...this.#streams.values()].reduce((sum, { gapCount }) => sum + gapCount, 0);
  }

  /** Id of the log that cursors belong to; `undefined` while it is unknown. */
  get logId(): string | undefined {
    return logIdOf(this.#port.status());
  }

  /** Returns a cursor: a reader that subscribes now gets every event of the channel after it. */
  cursorOf(channel: ChannelEntry): EventCursor {
    return this.#streamOf(channel).cursor;
  }

  /**
   * Returns true if a client may have seen this cursor at a node that has applied more than this one, or in another log.
   */
  isAhead({ position }: EventCursor): boolean {
    return position > this.#port.status().appliedPosition;
  }

  listen(channel: ChannelEntry, key: string, listener: ChannelListener): RecentEvents {
    return this.#streamOf(channel).listen(channel, key, listener);
  }

  unlisten(channel: ChannelEntry, key: string, listener: ChannelListener): void {
    this.#streamOf(channel).unlisten(channel, key, listener);
  }

  /** Subscribes to a channel for good. */
  tap(channel: ChannelEntry, tap: ChannelTap): void {
    this.#streamOf(channel).tap(channel, tap);
  }

  /** Delivers the events that a reader missed after `from`, until it has caught up with the others. */
  catchUp(channel: ChannelEntry, key: string, from: EventCursor, listener: CatchUpListener): Subscription {
    const catchUps = this.isAhead(from) ? this.#aheadCatchUps : this.#catchUps;
    return catchUps.begin(this.#streamOf(channel), channel, key, from, listener);
  }

  close(): void {
    this.#catchUps.close();
    this.#aheadCatchUps.close();
    for (const stream of this.#streams.values()) stream.close();
  }

  #streamOf({ schemaId }: ChannelEntry): EventStream {
    let stream = this.#streams.get(schemaId);
    if (stream === undefined) {
      stream = new EventStream(this.#port, this.#catalog, schemaId, this.eventsMax);
      this.#streams.set(schemaId, stream);
    }
    return stream;
  }
}
