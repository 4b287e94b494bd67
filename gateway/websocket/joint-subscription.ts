import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor } from "../cluster-port.ts";
import type { EventHub } from "../events/event-hub.ts";
import type { ChannelListener } from "../events/event-stream.ts";
import type { Fields, Join } from "../partitions/partition-rules.ts";
import type { RecentEvents } from "../events/recent-events.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import type { ChannelSubscriptionOptions, FetchSnapshot } from "./channel-subscription.ts";

/** Log with a part of the events. */
export interface JointLog {
  readonly hub: EventHub;
  readonly fetchSnapshot: FetchSnapshot;
}

export interface JointSubscriptionOptions extends Omit<ChannelSubscriptionOptions, "hub" | "fetchSnapshot"> {
  readonly logs: readonly JointLog[];
  /** Joins the snapshots; `undefined` when they are all alike. */
  readonly join: Join | undefined;
}

/**
 * Subscription of one client to a key with events in several partitions, such as an account's orders: a snapshot of all
 * of them, then every event of each, as they arrive. Cursors of different logs cannot be compared, so a client that
 * comes back gets a snapshot, and not the events that it missed.
 */
export class JointSubscription {
  readonly channel: ChannelEntry;
  readonly key: string;
  readonly shownKey: string;
  /** Always `undefined`: sequences are counted in one log. */
  readonly sequence: undefined;
  readonly #options: JointSubscriptionOptions;
  readonly #address: string;
  readonly #parts: readonly Part[];
  #isLive = false;
  #isClosed = false;
  /** Number of the last requested snapshot: earlier ones are ignored. */
  #snapshotNumber = 0;

  constructor(options: JointSubscriptionOptions) {
    this.channel = options.channel;
    this.key = options.key;
    this.shownKey = options.shownKey ?? options.key;
    this.#options = options;
    this.#address = `"channel":"${options.channel.path}","key":${JSON.stringify(this.shownKey)}`;
    const onEvent = (): void => this.#tell();
    const onGap = (): void => this.#resync("this gateway missed events");
    this.#parts = options.logs.map((log) => new Part(log, options.channel, onEvent, onGap));
  }

  /** Begins to send. Call it once, after `subscribed` was sent. */
  start(): void {
    for (const part of this.#parts) part.events = part.log.hub.listen(this.channel, this.key, part);
    if (this.#options.from === undefined) this.#requestSnapshot();
    else this.#resync("the events after `from` are in several logs");
  }

  close(): void {
    this.#isClosed = true;
    this.#isLive = false;
    for (const part of this.#parts) part.log.hub.unlisten(this.channel, this.key, part);
  }

  /** Sends the events that waited for a slow reader. Called several times a second. */
  flush(): void {
    this.#tell();
  }

  #tell(): void {
    const { socket, login } = this.#options;
    for (const part of this.#parts) {
      if (!this.#isLive || socket.isSlow || login?.isInDoubt === true) return;
      if (part.events.isGone(part.cursor)) return this.#resync("the connection read too slowly");
      for (const event of part.events.after(part.cursor)) {
        socket.sendText(event.messageAt(this.#address));
        part.cursor = { position: event.position, step: event.step };
      }
    }
  }

  #resync(reason: string): void {
    if (this.#isClosed) return;
    this.#options.socket.sendText(`{"type":"resync",${this.#address},"detail":${JSON.stringify(reason)}}`);
    this.#requestSnapshot();
  }

  #requestSnapshot(): void {
    this.#isLive = false;
    const snapshotNumber = ++this.#snapshotNumber;
    const isCurrent = (): boolean => !this.#isClosed && this.#snapshotNumber === snapshotNumber;
    let missing = this.#parts.length;
    for (const part of this.#parts) {
      part.cursor = part.log.hub.cursorOf(this.channel);
      part.log.fetchSnapshot(
        this.channel,
        this.key,
        part.cursor.position,
        (body, position) => {
          if (!isCurrent()) return;
          part.image = body;
          part.cursor = { position, step: STEP_MAX }; // Events that are part of the snapshot must not be applied to it again.
          if (--missing === 0) this.#goLive();
        },
        (problem) => {
          if (isCurrent()) this.#options.onFailed(this, problem);
        },
      );
    }
  }

  #goLive(): void {
    const { socket, join } = this.#options;
    const [reply] = this.channel.image?.replies ?? [];
    if (reply !== undefined) {
      const snapshots = this.#parts.map(({ image }) => image);
      const position = Math.max(...this.#parts.map(({ cursor }) => cursor.position));
      const image = JSON.stringify(join?.(snapshots, reply) ?? snapshots[0]);
      socket.sendText(`{"type":"image",${this.#address},"position":${position},"image":${image}}`);
    }
    this.#isLive = true;
    this.#tell();
  }
}

/** Part of the subscription in one log. */
class Part implements ChannelListener {
  readonly isPrompt = true;
  /** Cursor up to which everything was sent. */
  cursor: EventCursor;
  events!: RecentEvents;
  image: Fields = {};

  constructor(
    readonly log: JointLog,
    channel: ChannelEntry,
    readonly onEvent: () => void,
    readonly onGap: () => void,
  ) {
    this.cursor = log.hub.cursorOf(channel);
  }
}
