import { compareCursors } from "@lockstep/domain/contract/history/cursor-order";
import type { Catalog, ChannelEntry, EventEntry } from "../catalog.ts";
import type { ClusterPort, EventListener, EventCursor, Subscription } from "../cluster-port.ts";
import { type DecodedEvent, decodeEvent } from "./decoded-event.ts";
import { type EventReader, RecentEvents } from "./recent-events.ts";
import { STEP_MAX } from "../requests/request-options.ts";

/** Reader of one key of one channel: it reads the key's recent events. */
export interface ChannelListener extends EventReader {
  /** True if it is called with each event; other listeners read events when they have time. */
  readonly isPrompt: boolean;
  /** Called after each new event; in a conflated channel, after the last one of a command. */
  onEvent(): void;
  /** Called when events are missing: drop the state derived from them. */
  onGap(): void;
}

interface KeyListeners {
  readonly events: RecentEvents;
  readonly all: Set<ChannelListener>;
  readonly prompt: Set<ChannelListener>;
}

/** Reader of all keys of a channel, undecoded: the gateway's own caches. */
export interface ChannelTap {
  onEvent(entry: EventEntry, view: DataView, offset: number): void;
  onGap(): void;
}

/**
 * Events of one contract. The gateway subscribes to them at the node only while there are readers: without any, an
 * event costs the gateway nothing. An event with readers is decoded once.
 */
export class EventStream implements EventListener {
  readonly isDated = true;
  eventCount = 0;
  gapCount = 0;
  readonly #port: ClusterPort;
  readonly #catalog: Catalog;
  readonly #schemaId: number;
  readonly #eventsMax: number;
  readonly #listeners = new Map<ChannelEntry, Map<string, KeyListeners>>();
  readonly #taps: { readonly channel: ChannelEntry; readonly tap: ChannelTap }[] = [];
  /** Keys with staged events. */
  #unfinished: KeyListeners[] = [];
  #subscription: Subscription | undefined;
  #position = 0;
  #step = 0;

  /** @param eventsMax most events of a key, for readers that are behind */
  constructor(port: ClusterPort, catalog: Catalog, schemaId: number, eventsMax: number) {
    this.#port = port;
    this.#catalog = catalog;
    this.#schemaId = schemaId;
    this.#eventsMax = eventsMax;
  }

  /** Cursor after which every event arrives: that of the last event, or of the beginning of the subscription. */
  get cursor(): EventCursor {
    if (this.#subscription !== undefined) return { position: this.#position, step: this.#step };
    return { position: this.#port.status().appliedPosition, step: STEP_MAX };
  }

  /** @returns the events of the key from now on, and some earlier ones when others listen to it */
  listen(channel: ChannelEntry, key: string, listener: ChannelListener): RecentEvents {
    this.#begin();
    const keys = this.#listeners.getOrInsertComputed(channel, () => new Map<string, KeyListeners>());
    let listeners = keys.get(key);
    if (listeners === undefined) {
      const all = new Set<ChannelListener>();
      const events = new RecentEvents(all, this.#eventsMax, this.cursor);
      keys.set(key, (listeners = { events, all, prompt: new Set() }));
    }
    listeners.all.add(listener);
    if (listener.isPrompt) listeners.prompt.add(listener);
    return listeners.events;
  }

  unlisten(channel: ChannelEntry, key: string, listener: ChannelListener): void {
    const keys = this.#listeners.get(channel);
    const listeners = keys?.get(key);
    if (keys === undefined || listeners === undefined) return;
    listeners.all.delete(listener);
    listeners.prompt.delete(listener);
    if (listeners.all.size === 0) keys.delete(key);
    if (keys.size === 0) this.#listeners.delete(channel);
    if (this.#listeners.size === 0 && this.#taps.length === 0) this.close();
  }

  tap(channel: ChannelEntry, tap: ChannelTap): void {
    this.#taps.push({ channel, tap });
    this.#begin();
  }

  close(): void {
    this.#subscription?.close();
    this.#subscription = undefined;
    this.#unfinished = [];
  }

  /** Passes an event to its readers. Hot path: an event without readers costs a look-up. */
  onEvent(
    view: DataView,
    offset: number,
    _length: number,
    position: number,
    step: number,
    timeUs?: number,
    hasMore?: boolean,
  ): void {
    this.#position = position;
    this.#step = step;
    this.eventCount++;
    const entry = this.#catalog.eventAt(view, offset);
    // An unknown event is from a newer build: it is not for the clients of this one.
    if (entry !== undefined) {
      for (const { channel, tap } of this.#taps) {
        if (channel === entry.channel) tap.onEvent(entry, view, offset);
      }
      const listeners = this.#listeners.get(entry.channel)?.get(entry.readKey(view, offset));
      if (listeners !== undefined) {
        this.#add(listeners, entry.channel, decodeEvent(entry, view, offset, position, step, timeUs));
      }
    }
    if (hasMore !== true && this.#unfinished.length > 0) this.#endCommand();
  }

  onCaughtUp(cursor: EventCursor): void {
    if (compareCursors(cursor, this.cursor) <= 0) return;
    this.#position = cursor.position;
    this.#step = cursor.step;
  }

  onResync(cursor: EventCursor): void {
    this.#position = cursor.position;
    this.#step = cursor.step;
    this.gapCount++;
    this.#unfinished = [];
    for (const { tap } of this.#taps) tap.onGap();
    const keys = [...this.#listeners.values()].flatMap((each) => [...each.values()]);
    // All first: a listener may read other keys, which must not claim to be complete up to the new cursor.
    for (const { events } of keys) events.clear(cursor);
    for (const { all } of keys) for (const listener of all) listener.onGap();
  }

  #add(listeners: KeyListeners, channel: ChannelEntry, event: DecodedEvent): void {
    if (channel.identity === undefined) {
      listeners.events.add(event);
      notify(listeners);
    } else if (listeners.events.stage(event, channel)) this.#unfinished.push(listeners);
  }

  #endCommand(): void {
    const unfinished = this.#unfinished;
    this.#unfinished = [];
    for (const listeners of unfinished) listeners.events.commit(() => notify(listeners));
  }

  #begin(): void {
    if (this.#subscription !== undefined) return;
    const { cursor } = this;
    this.#position = cursor.position;
    this.#step = cursor.step;
    this.#subscription = this.#port.subscribe(cursor, this, this.#schemaId);
  }
}

function notify({ prompt }: KeyListeners): void {
  for (const listener of prompt) listener.onEvent();
}
