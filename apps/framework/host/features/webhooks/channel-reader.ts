import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import { LAST_STEP, wholePosition } from "@lockstep/cluster/history/history";
import { takeStretch } from "@lockstep/cluster/history/stretch-events";
import { RECORD_HEADER_BYTES } from "@lockstep/cluster/state-machine/tables/outputs";
import type { EventCursor, EventTime } from "@lockstep/domain/contract/projection";
import type { Catalog } from "@lockstep/gateway/catalog";
import { BATCH_BYTES_MAX, BATCH_EVENTS_MAX } from "./webhooks-service.ts";

/** Bodies of requests for all events of a webhook between two places. */
export interface Batch {
  readonly after: EventCursor;
  readonly through: EventCursor;
  readonly bodies: readonly string[];
}

export interface ChannelChoice {
  readonly channel: string;
  /** Empty for all keys. */
  readonly key: string;
  readonly logId: string | undefined;
  /** Place up to which the log says that events were queued. */
  readonly after: EventCursor;
}

/**
 * A quiet channel's place is saved when the log has moved on by this many positions, so that a later leader need not read
 * far back. It exceeds the number of webhooks, whose own commands would otherwise keep an idle cluster writing.
 */
const QUIET_POSITIONS = 1_000;

/** Picks the events of one webhook out of all events, and cuts them into batches that fit a command. */
export class ChannelReader implements EventTaker {
  /** A place before this position is saved as soon as the reader is past it, even if the channel is quiet. */
  wantedPosition = 0;
  private reached: EventCursor;
  private batched: EventCursor;
  private readonly pending: { readonly at: EventCursor; readonly body: string }[] = [];

  constructor(
    private readonly catalog: Catalog,
    private readonly choice: ChannelChoice,
  ) {
    this.reached = this.batched = choice.after;
  }

  get cursor(): EventCursor {
    return this.reached;
  }

  take(stretch: EventStretch): void {
    this.reached = takeStretch(stretch, this.reached, (view, record, at) =>
      this.add(view, record + RECORD_HEADER_BYTES, at),
    );
  }

  beginAfter(position: number): void {
    this.reached = { position, step: LAST_STEP };
  }

  /** @returns undefined if nothing is worth a command */
  nextBatch(): Batch | undefined {
    const { pending, batched: after } = this;
    const isWanted =
      wholePosition(after) < this.wantedPosition && wholePosition(this.reached) >= this.wantedPosition;
    const isFar = this.reached.position - after.position >= QUIET_POSITIONS;
    if (pending.length === 0 && !isFar && !isWanted) return undefined;
    let count = 0;
    for (let bytes = -1; count < Math.min(pending.length, BATCH_EVENTS_MAX); count++) {
      bytes += 1 + Buffer.byteLength(pending[count].body);
      if (bytes > BATCH_BYTES_MAX) break;
    }
    const taken = pending.splice(0, count);
    this.batched = pending.length === 0 ? this.reached : taken.at(-1)!.at;
    return { after, through: this.batched, bodies: taken.map(({ body }) => body) };
  }

  private add(view: DataView, offset: number, { position, step, timeUs }: EventTime): void {
    const { channel, key: wanted, logId } = this.choice;
    const entry = this.catalog.eventAt(view, offset);
    if (entry?.channel.path !== channel) return;
    const key = entry.readKey(view, offset);
    if (wanted !== "" && key !== wanted) return;
    const envelope = {
      type: `${channel}.${entry.name}`,
      timestamp: new Date(timeUs / 1_000).toISOString(),
      ...(key !== "" && { key }),
      place: `${position}.${step}`,
      logId,
    };
    const whole = JSON.stringify({ ...envelope, data: entry.toJson(view, offset) });
    const fits = Buffer.byteLength(whole) <= BATCH_BYTES_MAX;
    const body = fits ? whole : JSON.stringify({ ...envelope, isTooLarge: true });
    this.pending.push({ at: { position, step }, body });
  }
}
