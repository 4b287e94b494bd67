import type { ChannelEntry } from "../catalog.ts";
import type { EventCursor } from "../cluster-port.ts";
import {
  ChannelFollower,
  type FetchSnapshot,
  type FollowedLog,
  type FollowerListener,
  type Gap,
  type Snapshot,
} from "../events/channel-follower.ts";
import type { DecodedEvent } from "../events/decoded-event.ts";
import type { RecentEvents } from "../events/recent-events.ts";
import type { Join } from "../partitions/partition-rules.ts";
import type { ProblemBody } from "../problem.ts";
import type { SessionSocket } from "./client-socket.ts";
import type { StreamTurns } from "./stream-turns.ts";

interface SubscriberOptions {
  readonly channel: ChannelEntry;
  readonly key: string;
  /** Key in messages, if the client gave a name for it: `BTC-USD`. */
  readonly shownKey?: string;
  /** Last event that the client saw; it gets those after it. */
  readonly from: EventCursor | undefined;
  /** Id of the log that `from` belongs to; `undefined` for this one. */
  readonly logId?: string | undefined;
  /** True if the name is known to have meant the same key at `from`. */
  readonly wasSameKey?: boolean | undefined;
  /** Interval in which events are sent together; 0 sends each at once. */
  readonly intervalMs: number;
  /** Cursors of the subscription to the same stream that it replaces: the events until the new snapshot are sent, too. */
  readonly renews?: readonly EventCursor[] | undefined;
  readonly socket: SessionSocket;
  /** Turns that it shares with the connection's other streams. */
  readonly turns?: StreamTurns;
  /** No event is sent while the subscriber's key may have lost rights. */
  readonly login?: { readonly isInDoubt: boolean };
  /** Called when the subscription ended by itself: the client has no permission, or there is no snapshot. */
  readonly onFailed: (subscription: ChannelSubscription, problem: ProblemBody) => void;
}

export interface ChannelSubscriptionOptions extends SubscriberOptions, FollowedLog {}

/** Options for a key that may have events in several partitions, such as an account's orders. */
export interface JointSubscriptionOptions extends SubscriberOptions {
  readonly logs: readonly FollowedLog[];
  /** Joins the snapshots; `undefined` when they are all alike. */
  readonly join: Join | undefined;
}

/**
 * Subscription of one client to one key of a contract's channel, with the events as the log has them: `image`, then `event`
 * or `events`. After a gap the client gets `resync`, drops its state, and gets a snapshot again.
 */
export class ChannelSubscription implements FollowerListener {
  readonly channel: ChannelEntry;
  readonly key: string;
  readonly shownKey: string;
  readonly isPrompt: boolean;
  readonly #options: ChannelSubscriptionOptions | JointSubscriptionOptions;
  readonly #logs: readonly FollowedLog[];
  readonly #socket: SessionSocket;
  /** Channel and key, as members of a message. */
  readonly #address: string;
  /**
   * Offset in the interval. Subscribers of one key are served at the same time, with the same message; those of
   * different keys one after the other.
   */
  readonly #phaseMs: number;
  #follower!: ChannelFollower;
  /** Sequence number of the last event that was sent, or of the snapshot; `undefined` when unknown. */
  #sequence: number | undefined;
  /** Interval of the last sending, counted from a beginning that all subscribers of a key have in common. */
  #lastInterval = 0;
  /** Reason why the first gap is not the default one. */
  #gapReason: string | undefined;
  /** Snapshot that waits for room: those of many subscriptions would overflow the client's queue. No event passes it. */
  #waiting: string | undefined;

  constructor(options: ChannelSubscriptionOptions | JointSubscriptionOptions) {
    const { channel, key } = options;
    this.channel = channel;
    this.key = key;
    this.shownKey = options.shownKey ?? key;
    const logs = "logs" in options ? options.logs : [options];
    const needsNoQuery = channel.key === undefined && channel.image === undefined;
    this.#logs = needsNoQuery ? logs.map(({ hub }) => ({ hub, fetchSnapshot: noSnapshot })) : logs;
    this.isPrompt = options.intervalMs === 0 || logs.length > 1;
    this.#options = options;
    this.#socket = options.socket;
    this.#address = `"channel":"${channel.path}","key":${JSON.stringify(this.shownKey)}`;
    this.#phaseMs = phaseOf(key);
  }

  /** Last sequence number that was sent, for the heartbeat. */
  get sequence(): number | undefined {
    if (this.#waiting !== undefined) return undefined;
    return this.#logs.length > 1 ? undefined : (this.#sequence ?? this.#follower.readers[0].joinedSequence);
  }

  get reached(): readonly EventCursor[] {
    return this.#follower.reached;
  }

  get isReady(): boolean {
    return this.#waiting === undefined && this.#hasRoom && this.#options.login?.isInDoubt !== true;
  }

  get #hasRoom(): boolean {
    return this.#options.turns?.hasRoom ?? !this.#socket.isSlow;
  }

  /** Begins to send. Call it once, after `subscribed` was sent. */
  start(): void {
    const { channel, key, from, logId, renews, wasSameKey } = this.#options;
    const follower = (this.#follower = new ChannelFollower(this.#logs, channel, key, this));
    this.#options.turns?.add(this);
    const isJoint = this.#logs.length > 1;
    // While the id of this log is unknown, the client's may be another: a snapshot is then safe.
    const isOtherLog = !isJoint && logId !== undefined && logId !== this.#logs[0].hub.logId;
    if (from === undefined) {
      if (channel.image === undefined) follower.resume(follower.reached);
      else if (renews !== undefined && channel.identity === undefined) follower.renew(renews);
      else follower.start();
      return;
    }
    if (isJoint) this.#gapReason = "the events after `from` are in several logs";
    else if (!isOtherLog && this.shownKey !== key && wasSameKey !== true) this.#gapReason = BY_NAME;
    if (isOtherLog || this.#gapReason !== undefined) follower.start({ after: [from], isOtherLog });
    else follower.resume([from]);
  }

  close(): void {
    this.#options.turns?.delete(this);
    this.#follower.close();
  }

  /** Sends a snapshot that has waited for room. */
  sendWaiting(): void {
    const text = this.#waiting;
    this.#waiting = undefined;
    if (text !== undefined) this.#socket.sendText(text);
  }

  /** Sends new events when the client can take them. Called several times a second. */
  flush(nowMs: number): void {
    if (this.#waiting !== undefined && this.#hasRoom && this.#options.login?.isInDoubt !== true) {
      this.sendWaiting();
    }
    if (!this.isPrompt) {
      const interval = Math.floor((nowMs + this.#phaseMs) / this.#options.intervalMs);
      if (interval === this.#lastInterval || this.#socket.isSlow) return;
      this.#lastInterval = interval;
    }
    this.#follower.read();
  }

  onSnapshot({ bodies, cursors, gap }: Snapshot): void {
    if (gap !== undefined) this.#sendResync(gap, cursors[0]);
    const { image, sequence: sequenceField } = this.channel;
    this.#sequence = undefined;
    if (image === undefined) return;
    const join = bodies.length > 1 && "join" in this.#options ? this.#options.join : undefined;
    const body = join?.(bodies, image.replies[0]) ?? bodies[0];
    const sequence = sequenceField === undefined || bodies.length > 1 ? undefined : body[sequenceField];
    if (sequence !== undefined) this.#sequence = Number(sequence);
    this.#waiting =
      `{"type":"image",${this.#address},"position":${Math.max(...cursors.map(({ position }) => position))},` +
      (this.#sequence === undefined ? "" : `"sequence":${this.#sequence},`) +
      `"image":${JSON.stringify(body)}}`;
    if (this.#hasRoom) this.sendWaiting();
  }

  take(events: RecentEvents, after: EventCursor): EventCursor {
    const isCounted = this.channel.sequence !== undefined && this.#logs.length === 1;
    const before = isCounted ? (this.sequence ?? events.sequenceBefore(after)) : undefined;
    const each = this.isPrompt ? events.after(after) : undefined;
    const isWhole =
      each !== undefined && (before === undefined || each.at(-1)!.sequence === before + each.length);
    const last = isWhole ? this.#sendEach(each) : this.#sendTogether(events, after, before);
    this.#sequence = last.sequence;
    return last;
  }

  onFailed(problem: ProblemBody): void {
    this.#options.onFailed(this, problem);
  }

  #sendTogether(events: RecentEvents, after: EventCursor, sequence: number | undefined): DecodedEvent {
    const { last, bytes } = events.next(after, sequence, this.#address);
    this.#socket.sendText(bytes);
    return last;
  }

  /** @returns the last event that was sent */
  #sendEach(events: readonly DecodedEvent[]): DecodedEvent {
    const socket = this.#socket;
    const { isPrivate, path, identity } = this.channel;
    const last = events.at(-1)!;
    if (isPrivate && socket.sendEvents !== undefined) {
      socket.sendEvents(path, this.shownKey, events);
      return last;
    }
    // Bytes are shared with other readers; a private channel has few, and texts go into one frame.
    const isJoined = socket.joinsTexts && isPrivate;
    for (const event of events) {
      // Only after the last one is a conflated channel's state one that has existed.
      const address =
        identity === undefined || event === last ? this.#address : `${this.#address},"more":true`;
      socket.sendText(isJoined ? event.textAt(address) : event.messageAt(address));
      if (identity === undefined && socket.isSlow) return event;
    }
    return last;
  }

  #sendResync({ after, isOtherLog }: Gap, upTo: EventCursor): void {
    const { path, image, identity } = this.channel;
    const isJoint = this.#logs.length > 1;
    const defaultReason =
      identity === undefined ? "this node no longer has the events" : "the subscription fell behind";
    const namesMissed = identity === undefined && !isJoint && !isOtherLog;
    const message = {
      type: "resync",
      channel: path,
      key: this.shownKey,
      isOtherLog: isOtherLog || undefined,
      logId: isJoint ? undefined : this.#logs[0].hub.logId,
      place: image === undefined && !isJoint ? placeOf(upTo) : undefined,
      missed: namesMissed ? { after: placeOf(after[0]), upTo: placeOf(upTo) } : undefined,
      detail: this.#gapReason ?? (isOtherLog ? OTHER_LOG : defaultReason),
    };
    this.#gapReason = undefined;
    this.#socket.sendText(JSON.stringify(message));
  }
}

const BY_NAME = "the name may have meant another key at `from`; subscribe by id to resume there";
const OTHER_LOG = "`from` is of another log: the cluster was restored from a backup, or is another one";

const noSnapshot: FetchSnapshot = (_channel, _key, minPosition, onSnapshot) => onSnapshot({}, minPosition);

const placeOf = ({ position, step }: EventCursor): string => `${position}.${step}`;

/** Returns a number that spreads the keys, the same for the same key. */
function phaseOf(key: string): number {
  let phase = 0;
  for (let at = 0; at < key.length; at++) phase = (phase * 31 + key.charCodeAt(at) * 37) % 65_536;
  return phase;
}
