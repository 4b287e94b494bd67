import type { EventEntry } from "../catalog.ts";
import type { EventCursor } from "../cluster-port.ts";
import { sharedText } from "../websocket/text-frames.ts";

/** Clients choose the spelling of a symbol, so an event keeps the messages of only a few. */
const ADDRESSES_MAX = 8;

/** Event as subscribers get it: decoded once, shared by all of them. */
export class DecodedEvent implements EventCursor {
  readonly position: number;
  readonly step: number;
  /** `position.step`. */
  readonly place: string;
  /** Neighbours among the recent events. */
  older: DecodedEvent | undefined = undefined;
  newer: DecodedEvent | undefined = undefined;
  #content: string | undefined;
  /** Messages by address: some readers name the key by its id, and others by its symbol. */
  #messages: Map<string, Uint8Array> | undefined;

  constructor(
    { position, step }: EventCursor,

    /** Number of the event; `undefined` when its channel does not count. */
    readonly sequence: number | undefined,
    /**
     * Identity: an event makes earlier ones with the same identity superfluous; `undefined` when each event is needed.
     */
    readonly identity: string | undefined,
    /** Name such as `order-filled`. */
    readonly event: string,
    readonly body: Readonly<Record<string, unknown>>,
    /** Cluster time of its command; `undefined` from a node before 0.7. */
    readonly timeUs?: number,
    /** Version in its header: that of its newest field. */
    readonly version: number = 0,
  ) {
    this.position = position;
    this.step = step;
    this.place = `${position}.${step}`;
  }

  /** Event's part of a message, as JSON: `"event":…,"place":…,"body":…`. Made for the first reader. */
  get content(): string {
    const { event, place, sequence, timeUs, body } = this;
    return (this.#content ??=
      `"event":"${event}","place":"${place}",` +
      (sequence === undefined ? "" : `"sequence":${sequence},`) +
      (timeUs === undefined ? "" : `"timeUs":${timeUs},`) +
      `"body":${JSON.stringify(body)}`);
  }

  /**
   * Returns the message with this event alone, as UTF-8: made for the first reader, shared by all.
   *
   * @param address first members of the message: channel and key
   */
  messageAt(address: string): Uint8Array {
    const messages = (this.#messages ??= new Map<string, Uint8Array>());
    let message = messages.get(address);
    if (message === undefined) {
      message = sharedText(this.textAt(address));
      if (messages.size < ADDRESSES_MAX) messages.set(address, message);
    }
    return message;
  }

  textAt(address: string): string {
    return `{"type":"event",${address},${this.content}}`;
  }
}

export function decodeEvent(
  entry: EventEntry,
  view: DataView,
  offset: number,
  position: number,
  step: number,
  timeUs?: number,
): DecodedEvent {
  const body = entry.toJson(view, offset);
  const { channel } = entry;
  const sequence = channel.sequence === undefined ? undefined : Number(body[channel.sequence]);
  const identity = channel.identity?.map((field) => String(body[field])).join("\n");
  return new DecodedEvent(
    { position, step },
    sequence,
    identity === undefined ? undefined : `${entry.name}\n${identity}`,
    entry.name,
    body,
    timeUs,
    view.getUint16(offset + 6, true),
  );
}
