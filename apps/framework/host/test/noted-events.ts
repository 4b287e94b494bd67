import type { Fields } from "@lockstep/domain/contract/contract";
import type { TakenEvent } from "../features/publish/event-publisher.ts";
import { EventTables } from "../features/publish/postgres/event-tables.ts";
import type { Reports } from "../ports/reports.ts";

/** Derives the tables of a service `notes`, whose one event `Noted` has these fields. */
export function tablesOfNotes(fields: Fields, reports: readonly Reports[] = []): Promise<EventTables> {
  const events = { Noted: { id: 1, doc: "A note.", channel: "notes", fields } };
  const contract = { name: "notes", schemaId: 1, events, channels: { notes: {} } };
  return EventTables.of({
    protocols: [{ contract }] as never,
    reports: reports.map((each) => async () => each),
  });
}

export function notedEvent(position: number, json: object): TakenEvent {
  const entry = { channel: { schemaId: 1 }, templateId: 1, toJson: () => json };
  return { position, step: 0, timeUs: position, entry } as unknown as TakenEvent;
}
