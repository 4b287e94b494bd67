import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor, Subscription } from "../cluster-port.ts";
import { compareCursors, type DecodedEvent } from "../events/decoded-event.ts";
import type { EventHub } from "../events/event-hub.ts";
import type { ChannelListener } from "../events/event-stream.ts";
import type { ProblemBody } from "../problem.ts";
import { RecentEvents } from "../events/recent-events.ts";
import { STEP_MAX } from "../requests/request-options.ts";
import type { SessionSocket } from "./client-socket.ts";
import type { JointSubscription } from "./joint-subscription.ts";

/** Gets the state that a channel's events change, as the subscriber may see it. */
export type FetchSnapshot = (
  channel: ChannelEntry,
  key: string,
  /** Position that the snapshot must have reached. */
  minPosition: number,
  onSnapshot: (body: Readonly<Record<string, unknown>>, position: number) => void,
  onProblem: (problem: ProblemBody) => void,
) => void;

export interface ChannelSubscriptionOptions {
  readonly channel: ChannelEntry;
  readonly key: string;
  /** Key in messages, if the client gave a name for it: `BTC-USD`. */
  readonly shownKey?: string;
  /** Last event that the client saw; it gets those after it. */
  readonly from: EventCursor | undefined;
  /** Id of the log that `from` belongs to; `undefined` for this one. */
  readonly logId?: string | undefined;
  /** Interval in which events are sent together; 0 sends each at once. */
  readonly intervalMs: number;
  /** True if it replaces one of the same stream: the events until the new snapshot are sent, too. */
  readonly isRenewal?: boolean;
  readonly hub: EventHub;
  readonly socket: SessionSocket;
  /** No event is sent while the subscriber's key may have lost rights. */
  readonly login?: { readonly isInDoubt: boolean };
  readonly fetchSnapshot: FetchSnapshot;
  /** Called when the subscription ended by itself: the client has no permission, or there is no snapshot. */
  readonly onFailed: (subscription: ChannelSubscription | JointSubscription, problem: ProblemBody) => void;
}

/**
 * Subscription of one client to one key of one channel: a snapshot, then every event after it, or every event after
 * `from`. The client's stream has no gap and no repetition; where that is impossible the client gets `resync`, drops
 * its state, and gets a snapshot again.
 *
 * Nothing is queued for the client: the subscription knows the cursor up to which events were sent, and reads on from
 * there.
 */
export class ChannelSubscription implements ChannelListener {
  readonly channel: ChannelEntry;
  readonly key: string;
  readonly shownKey: string;
  readonly isPrompt: boolean;
  readonly #options: ChannelSubscriptionOptions;
  readonly #socket: SessionSocket;
  readonly #intervalMs: number;
  /** Channel and key, as members of a message. */
  readonly #address: string;
  /**
   * Offset in the interval. Subscribers of one key are served at the same time, with the same message; those of
   * different keys one after the other.
   */
  readonly #phaseMs: number;
  /** State of the subscription. Waiting: for a snapshot or a permission. */
  #state: "waiting" | "catchingUp" | "live" | "closed" = "waiting";
  /** Cursor up to which everything was sent. */
  #told: EventCursor;
  /** Sequence number of the last event that was sent, or of the snapshot; `undefined` when unknown. */
  #sequence: number | undefined;
  /** Recent events of its key. */
  #events!: RecentEvents;
  /** Events that the client missed before it subscribed, until all of them were sent. */
  #missed: RecentEvents | undefined;
  #catchUp: Subscription | undefined;
  /** True if the catch-up ended while events had to wait: another one continues from the last event that was sent. */
  #mustResume = false;
  /** Number of the last requested snapshot: earlier ones are ignored. */
  #snapshotNumber = 0;
  /** Interval of the last sending, counted from a beginning that all subscribers of a key have in common. */
  #lastInterval = 0;
  /** Id of the log whose events the client expects. */
  #logId: string | undefined;

  constructor(options: ChannelSubscriptionOptions) {
    this.channel = options.channel;
    this.key = options.key;
    this.shownKey = options.shownKey ?? options.key;
    this.isPrompt = options.intervalMs === 0;
    this.#options = options;
    this.#socket = options.socket;
    this.#intervalMs = options.intervalMs;
    this.#address = `"channel":"${options.channel.path}","key":${JSON.stringify(this.shownKey)}`;
    this.#phaseMs = phaseOf(options.key);
    this.#told = options.hub.cursorOf(options.channel);
    this.#logId = options.hub.logId;
  }

  /** Last sequence number that was sent, for the heartbeat. */
  get sequence(): number | undefined {
    return this.#sequence;
  }

  get cursor(): EventCursor | undefined {
    return this.#state === "catchingUp" ? undefined : this.#told;
  }

  /** Begins to send. Call it once, after `subscribed` was sent. */
  start(): void {
    const { hub, channel, key, logId } = this.#options;
    this.#events = hub.listen(channel, key, this);
    // While the id of this log is unknown, the client's may be another: a snapshot is then safe.
    const isOtherLog = logId !== undefined && logId !== this.#logId;
    // The client's cursor may be that of an earlier market with this symbol.
    const mayBeOtherKey = this.shownKey !== key;
    const from = isOtherLog || mayBeOtherKey ? undefined : this.#options.from;
    if (from !== this.#options.from) this.#sendResync(isOtherLog ? OTHER_LOG : BY_NAME, isOtherLog);
    // The query for the snapshot authorises the subscriber, so no option may skip it.
    if (channel.key === undefined && channel.image === undefined) this.#resume(from);
    else this.#requestSnapshot(channel.image === undefined ? (from ?? this.#told) : from);
  }

  close(): void {
    this.#state = "closed";
    this.#catchUp?.close();
    this.#options.hub.unlisten(this.channel, this.key, this);
  }

  onEvent(): void {
    if (this.#state === "live") this.#tell();
  }

  onGap(): void {
    if (this.#state === "closed" || this.#state === "catchingUp") return; // A catch-up sends its events itself.
    this.#resync("this node missed events");
  }

  /** Sends new events when the client can take them. Called several times a second. */
  flush(nowMs: number): void {
    const interval = this.isPrompt ? nowMs : Math.floor((nowMs + this.#phaseMs) / this.#intervalMs);
    if (interval === this.#lastInterval || this.#socket.isSlow) return;
    this.#lastInterval = interval;
    if (this.#state === "live" || this.#state === "catchingUp") this.#tell();
  }

  /** Sends all due events, unless the client reads too slowly: then later. */
  #tell(): void {
    const events = this.#missed ?? this.#events;
    if (this.#socket.isSlow || this.#options.login?.isInDoubt === true) return;
    if (this.#mustResume || events.isGone(this.#told)) {
      this.#mustResume = false;
      if (this.#missed === undefined) this.#resync("the connection read too slowly");
      else this.#resume(this.#told); // The missed events can be read once more.
      return;
    }
    if (events.hasAfter(this.#told)) this.#tellOf(events);
  }

  #tellOf(events: RecentEvents): void {
    const socket = this.#socket;
    if (this.channel.sequence !== undefined) this.#sequence ??= events.sequenceBefore(this.#told);
    if (this.isPrompt) {
      const each = events.after(this.#told);
      const last = each.at(-1)!;
      const isWhole = this.#sequence === undefined || last.sequence === this.#sequence + each.length;
      if (isWhole) {
        this.#sendEach(each);
        this.#noteTold(last);
        return;
      }
    }
    const { last, bytes } = events.next(this.#told, this.#sequence, this.#address);
    socket.sendText(bytes);
    this.#noteTold(last);
  }

  #sendEach(events: readonly DecodedEvent[]): void {
    const socket = this.#socket;
    const { isPrivate, path } = this.channel;
    if (isPrivate && socket.sendEvents !== undefined) return socket.sendEvents(path, this.shownKey, events);
    // Bytes are shared with other readers; a private channel has few, and texts go into one frame.
    const isJoined = socket.joinsTexts && isPrivate;
    for (const event of events) {
      socket.sendText(isJoined ? event.textAt(this.#address) : event.messageAt(this.#address));
    }
  }

  #noteTold({ position, step, sequence }: DecodedEvent): void {
    this.#told = { position, step };
    this.#sequence = sequence;
  }

  #resync(reason: string, isOtherLog: boolean = this.#hasOtherLog()): void {
    const { hub } = this.#options;
    this.#catchUp?.close();
    this.#missed = undefined;
    this.#told = hub.cursorOf(this.channel);
    this.#sequence = undefined;
    this.#sendResync(reason, isOtherLog);
    if (this.channel.image === undefined) this.#resume(undefined);
    else this.#requestSnapshot(undefined);
  }

  /** Returns true if the node that the events come from was replaced by one of a restored cluster. */
  #hasOtherLog(): boolean {
    const { logId } = this.#options.hub;
    return this.#logId !== undefined && logId !== undefined && logId !== this.#logId;
  }

  #sendResync(reason: string, isOtherLog: boolean): void {
    const { hub, socket } = this.#options;
    this.#logId = hub.logId;
    const log = this.#logId === undefined ? "" : `"logId":"${this.#logId}",`;
    const other = isOtherLog ? `"isOtherLog":true,` : "";
    const { position, step } = this.#told;
    const place = this.channel.image === undefined ? `"place":"${position}.${step}",` : "";
    socket.sendText(
      `{"type":"resync",${this.#address},${other}${log}${place}"detail":${JSON.stringify(reason)}}`,
    );
  }

  /**
   * @param from set if the client needs only the events after it: the snapshot then only shows that the key exists and the
   *   client may see it
   */
  #requestSnapshot(from: EventCursor | undefined): void {
    this.#state = "waiting";
    const snapshotNumber = ++this.#snapshotNumber;
    const isCurrent = (): boolean => this.#state === "waiting" && this.#snapshotNumber === snapshotNumber;
    const { hub, fetchSnapshot, onFailed } = this.#options;
    this.#told = hub.cursorOf(this.channel);
    fetchSnapshot(
      this.channel,
      this.key,
      this.#told.position,
      (body, position) => {
        if (!isCurrent()) return; // A gap in between has caused another request for a snapshot.
        if (from !== undefined) this.#resume(from);
        else if (this.#events.isGone({ position, step: STEP_MAX })) this.#requestSnapshot(undefined);
        else this.#goLive(body, position);
      },
      (problem) => {
        if (isCurrent()) onFailed(this, problem);
      },
    );
  }

  /** Sends the events that a renewal's snapshot includes, because the client may act on each, as on a fill. */
  #tellUpTo(position: number): void {
    const isEachNeeded = this.isPrompt && this.channel.identity === undefined;
    if (this.#options.isRenewal !== true || this.#snapshotNumber > 1 || !isEachNeeded) return;
    const events = this.#events.after(this.#told).filter((event) => event.position <= position);
    if (events.length > 0 && this.#options.login?.isInDoubt !== true) this.#sendEach(events);
  }

  #goLive(body: Readonly<Record<string, unknown>>, position: number): void {
    this.#tellUpTo(position);
    const sequence = this.channel.sequence === undefined ? undefined : body[this.channel.sequence];
    this.#sequence = sequence === undefined ? undefined : Number(sequence);
    this.#socket.sendText(
      `{"type":"image",${this.#address},"position":${position},` +
        (this.#sequence === undefined ? "" : `"sequence":${this.#sequence},`) +
        `"image":${JSON.stringify(body)}}`,
    );
    this.#told = { position, step: STEP_MAX }; // Events that are part of the snapshot must not be applied to it again.
    this.#state = "live";
    if (this.isPrompt) this.#tell();
  }

  /**
   * Joins the other subscribers: everything that they got was sent, or is in `missed`, and later events are among those
   * of the key.
   */
  #catchUpWithOthers(missed: RecentEvents): void {
    if (this.#options.login?.isInDoubt === true) {
      this.#mustResume = true;
      return;
    }
    if (missed.isGone(this.#told)) return; // The catch-up continues from there when the connection has read the sent events.
    while (missed.hasAfter(this.#told)) this.#tellOf(missed);
    this.#missed = undefined;
    this.#goOnWithOthers();
  }

  /** Continues with the events of the key, as all other subscribers do. */
  #goOnWithOthers(): void {
    this.#state = "live";
    const here = this.#options.hub.cursorOf(this.channel);
    if (compareCursors(here, this.#told) < 0) return; // The client saw more at another node.
    this.#told = here;
    this.#sequence ??= this.#events.lastSequence;
  }

  #resume(from: EventCursor | undefined): void {
    const { hub, channel, key } = this.#options;
    if (from !== undefined) this.#told = from;
    if (from === undefined || (compareCursors(from, hub.cursorOf(channel)) >= 0 && !hub.isAhead(from))) {
      this.#missed = undefined;
      this.#goOnWithOthers(); // The client missed nothing.
      return;
    }
    this.#state = "catchingUp";
    this.#catchUp?.close();
    // Many missed events are sent without waiting for the interval: there may be more than are kept.
    const togetherMax = Math.ceil(hub.eventsMax / 2);
    let count = 0;
    const missed = new RecentEvents(new Set([{ cursor: from }]), hub.eventsMax, from);
    this.#missed = missed;
    this.#catchUp = hub.catchUp(channel, key, from, {
      onEvent: (event) => {
        if (this.#missed !== missed) return;
        missed.add(event);
        if (this.isPrompt || ++count % togetherMax === 0) this.#tell();
      },
      onGap: () => {
        if (this.#missed === missed) this.#resync("the events after `from` are no longer in memory");
      },
      onOtherLog: () => {
        if (this.#missed === missed) this.#resync(OTHER_LOG, true);
      },
      onCaughtUp: () => {
        if (this.#missed === missed) this.#catchUpWithOthers(missed);
      },
    });
  }
}

const BY_NAME = "a subscription by name begins anew; subscribe by id to resume after `from`";
const OTHER_LOG = "`from` is of another log: the cluster was restored from a backup, or is another one";

/** Returns a number that spreads the keys, the same for the same key. */
function phaseOf(key: string): number {
  let phase = 0;
  for (let at = 0; at < key.length; at++) phase = (phase * 31 + key.charCodeAt(at) * 37) % 65_536;
  return phase;
}
