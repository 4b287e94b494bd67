import type { EventCursor, KeptEventKind } from "@lockstep/domain/contract/projection";
import { RECORD_HEADER_BYTES } from "../state-machine/tables/outputs.ts";
import type { EventStretch, EventTaker } from "./event-taker.ts";
import { LAST_STEP } from "./history.ts";
import { takeStretch } from "./stretch-events.ts";

const TEMPLATES = 65_536;

/** Counts the events that a history would keep, so that a replay can check stored rows without making them again. */
export class EventCount implements EventTaker {
  cursor: EventCursor;
  /** Position behind which the count begins. */
  after: number;
  events = 0;
  private readonly kept: ReadonlySet<number>;

  constructor(kept: readonly KeptEventKind[], after: number) {
    this.kept = new Set(kept.map(({ schemaId, templateId }) => schemaId * TEMPLATES + templateId));
    this.after = after;
    this.cursor = { position: after, step: LAST_STEP };
  }

  take(stretch: EventStretch): void {
    this.cursor = takeStretch(stretch, this.cursor, (view, record) => {
      const offset = record + RECORD_HEADER_BYTES;
      if (this.kept.has(view.getUint16(offset + 4, true) * TEMPLATES + view.getUint16(offset + 2, true))) {
        this.events++;
      }
    });
  }

  beginAfter(position: number): void {
    this.after = position;
    this.cursor = { position, step: LAST_STEP };
    this.events = 0;
  }
}
