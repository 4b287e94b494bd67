import { checksum } from "@lockstep/cluster/checksum";
import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import { LAST_STEP } from "@lockstep/cluster/history/history";
import { stretchOf } from "@lockstep/cluster/history/stretch-events";
import {
  type Outputs,
  RECORD_HEADER_BYTES,
  recordLength,
  recordPosition,
  recordStep,
} from "@lockstep/cluster/state-machine/tables/outputs";
import type { EventListener, EventCursor } from "@lockstep/domain/contract/cluster-port";
import { InvariantViolation } from "./violation.ts";

interface PublishedEvent {
  readonly position: number;
  readonly step: number;
  readonly hash: number;
}

/** Events that the reference machine published, which every subscriber has to receive. */
export class EventHistory {
  private readonly published: PublishedEvent[] = [];
  /** Events by batch, as an archive has them. */
  private readonly stretches: EventStretch[] = [];

  publish(outputs: Outputs): void {
    const { view, bytes, end } = outputs.events;
    const stretch = stretchOf(outputs, this.stretches.at(-1)?.through ?? { position: 0, step: LAST_STEP });
    this.stretches.push({
      ...stretch,
      records: stretch.records.slice(),
      rejected: stretch.rejected?.slice(),
    });
    for (let record = 0; record < end; record += recordLength(view, record)) {
      const message = bytes.subarray(record + RECORD_HEADER_BYTES, record + recordLength(view, record));
      this.published.push({
        position: recordPosition(view, record),
        step: recordStep(view, record),
        hash: checksum(message),
      });
    }
  }

  /** Gives a taker all events after its place. */
  giveTo(taker: EventTaker, throughPosition: number = Infinity): void {
    for (const stretch of this.stretches) {
      const { position } = stretch.through!;
      if (position > taker.cursor.position && position <= throughPosition) taker.take(stretch);
    }
  }

  /** Creates a listener from the beginning of the log. */
  listener(): EventListener {
    return new EventCheck(this.published);
  }
}

/**
 * Checks the events of a subscription across reconnects: each comes once, in order, and without a gap unless a resync
 * reports one.
 */
class EventCheck implements EventListener {
  private next = 0;

  constructor(private readonly published: readonly PublishedEvent[]) {}

  onEvent(view: DataView, offset: number, length: number, position: number, step: number): void {
    const expected = this.published[this.next++];
    const hash = checksum(new Uint8Array(view.buffer, view.byteOffset + offset, length));
    if (expected?.position === position && expected.step === step && expected.hash === hash) return;
    const wanted = expected === undefined ? "none" : `${expected.position}.${expected.step}`;
    throw new InvariantViolation(
      "events come once and in order",
      `a client hears ${position}.${step}, the next one is ${wanted}`,
    );
  }

  onResync(place: EventCursor): void {
    const { published } = this;
    const isHeard = ({ position, step }: PublishedEvent): boolean =>
      position < place.position || (position === place.position && step <= place.step);
    this.next = 0;
    while (this.next < published.length && isHeard(published[this.next]!)) this.next++;
  }
}
