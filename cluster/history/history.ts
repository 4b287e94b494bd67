import type {
  RowKey,
  ChannelEvents,
  EventHandler,
  EventCursor,
  KeptEventKind,
  OpenProjection,
  OwnList,
  Projection,
  History as ProjectionRows,
  Table as RowTable,
} from "@lockstep/domain/contract/projection";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { WallClock } from "@lockstep/domain/contract/values/wall-clock";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { QueryRunner } from "../state-machine/state-machine-queries.ts";
import { ServiceTable } from "../state-machine/services/service-table.ts";
import {
  RECORD_HEADER_BYTES,
  recordLength,
  recordPosition,
  STEPS_MAX,
} from "../state-machine/tables/outputs.ts";
import { rejectedCommandAt } from "../state-machine/tables/rejected-commands.ts";
import { Timers } from "../state-machine/tables/timers.ts";
import { EventLists } from "./event-lists.ts";
import type { EventStretch, EventTaker } from "./event-taker.ts";
import { digestEvents, type EventsDigest, type PositionRange } from "./events-digest.ts";
import type { HistoryStore, SortedValues } from "./history-store.ts";
import { endTimeOf, type OnRecord, takeStretch } from "./stretch-events.ts";
import { Table } from "./table.ts";
import { assert } from "../assert.ts";
import type { StoredKeys } from "../personal/stored-keys.ts";

/** Definition of an application's history. */
export interface HistoryDefinition {
  readonly projections: readonly Pick<Projection, "name" | "version" | "layout" | "open">[];
  /** Events that are kept as they were published. */
  readonly kept: readonly KeptEventKind[];
  /** Returns the clock of a time zone; `undefined` if there is no such zone. */
  clockOf(timeZone: string): WallClock | undefined;
  /** Keys of personal data; without them, searches see tokens. */
  readonly keys?: Pick<StoredKeys, "dropErased" | "onErasure" | "reveal">;
}

/** Use of the events of one template. */
interface Taking {
  kept: { readonly kind: KeptEventKind; readonly list: EventLists } | undefined;
  readonly handlers: EventHandler[];
}

interface Progress extends EventCursor {
  readonly timeUs: number;
  /** Position after which nothing is missing, and the cluster time at which it had been reached. */
  readonly completeSince: number;
  readonly completeSinceUs: number;
  /** Present once rows were forgotten: up to which time, and the `completeSinceUs` that remains for tables, which keep their rows. */
  readonly forgotten?: { readonly beforeUs: number; readonly tablesSinceUs: number };
  /** Absent in rows that a build began which did not assert that events are contiguous. */
  readonly isContiguous?: true;
  /** Cluster time from which the rows have the rejected commands. Absent while only a build that kept none has written them. */
  readonly rejectedSinceUs?: number;
}

/** Size of gathered events at which a commit is due. Each commit writes the rows of all busy accounts, so few cost less. */
export const GATHERED_BYTES_MAX = 67_108_864;

/** Step of a position whose events are all there. */
export const LAST_STEP: number = STEPS_MAX - 1;

const NOTHING: Progress = {
  position: 0,
  step: LAST_STEP,
  timeUs: 0,
  completeSince: 0,
  completeSinceUs: 0,
  isContiguous: true,
  rejectedSinceUs: 0,
};
const PROGRESS_KEY = ["", "progress"];
/** Key of the notes of what the history had reached, by time. */
const TIMES = ["", "times"];
const TIMES_APART_US = 1_000_000;
const NO_WORDS = new Int32Array(0);
/** Version in which queries are answered. No version limits a history: nodes need not agree on its answers. */
const VERSION_MAX = 65_534;

/**
 * History of a cluster as rows. It takes committed events in order, lets projections make rows of them, and commits the
 * rows together with the cursor that it has reached: each event counts exactly once, even if the process ends in
 * between. Queries also see what is not committed yet, so commits can be rare. It knows no domain, no thread and no clock.
 */
export class History implements ProjectionRows, EventTaker {
  private readonly store: HistoryStore;
  private readonly definition: HistoryDefinition;
  private readonly tables = new Map<string, Table>();
  private readonly lists = new Map<string, EventLists>();
  /** Uses by schema id, then by template id. */
  private readonly takings: (Taking | undefined)[][] = [];
  /** Records of the stretch that is being taken. */
  private words: Int32Array = NO_WORDS;
  private readonly queries: QueryRunner;
  /** Present time for the current query. */
  private askedUs = 0;
  private isQuerying = false;
  private committed: Progress;
  private reached: Progress;
  /** Cluster time of the last noted cursor. */
  private notedUs = -Infinity;
  /** Noted cursors that are not committed yet. */
  private readonly notes: Progress[] = [];
  /** Cursor up to which the projections have set their rows. */
  private written: Progress | undefined;
  private readonly opened: readonly OpenProjection[];

  constructor(store: HistoryStore, definition: HistoryDefinition, onError: (error: unknown) => void) {
    this.store = store;
    this.definition = definition;
    this.committed = (store.rows.get(PROGRESS_KEY) as Progress | undefined) ?? NOTHING;
    this.reached = this.committed;
    for (const kind of definition.kept) {
      this.takingOf(kind).kept = { kind, list: this.listOf(kind.channel) };
    }
    this.opened = definition.projections.map((projection) => this.openProjection(projection));
    for (const handler of this.opened.flatMap(({ handlers }) => handlers)) {
      this.takingOf(handler).handlers.push(handler);
    }
    if (definition.keys !== undefined) {
      definition.keys.onErasure = (isErased) => {
        for (const { dropErased } of this.opened) dropErased?.(isErased);
      };
    }
    this.queries = new QueryRunner(
      this.asState(this.opened.flatMap(({ service, remembering = [] }) => [service, ...remembering])),
      0,
      onError,
    );
  }

  /** Last position whose events are all in committed rows. */
  get position(): number {
    return wholePosition(this.committed);
  }

  /** Last position whose events are all taken, and its cluster time: queries see that much. */
  get taken(): { readonly position: number; readonly timeUs: number } {
    return { position: wholePosition(this.reached), timeUs: this.reached.timeUs };
  }

  /** Cursor that was taken, and perhaps not committed. */
  get cursor(): EventCursor {
    return this.reached;
  }

  get timeUs(): number {
    return this.committed.timeUs;
  }

  /** Position after which the rows are complete; 0 when nothing is missing. */
  get completeSince(): number {
    return this.committed.completeSince;
  }

  /** Cluster time of `completeSince`, in microseconds; 0 when nothing is missing. */
  get completeSinceUs(): number {
    return this.committed.completeSinceUs;
  }

  /** False if an earlier build may have left a hole in the rows, and they were not checked since. */
  get isContiguous(): boolean {
    return this.committed.isContiguous === true;
  }

  /** Cluster time of the oldest events; 0 before the first. */
  get firstTimeUs(): number {
    for (const { value } of this.store.rows.range({ from: TIMES, to: [...TIMES, Number.MAX_SAFE_INTEGER] })) {
      return (value as Progress).timeUs;
    }
    return this.notes[0]?.timeUs ?? 0;
  }

  get isCommitted(): boolean {
    return this.reached === this.committed;
  }

  /** Size of the events that are in memory until the next commit. */
  get gatheredBytes(): number {
    let bytes = 0;
    for (const list of this.lists.values()) bytes += list.gatheredBytes;
    return bytes;
  }

  table<Row extends object>(name: string): RowTable<Row> {
    let table = this.tables.get(name);
    if (table === undefined) {
      table = new Table(name, this.store.rows);
      this.tables.set(name, table);
    }
    return table as unknown as RowTable<Row>;
  }

  events(channel: string): ChannelEvents {
    return this.listOf(channel);
  }

  list(name: string): OwnList {
    return this.listOf(name);
  }

  placeAt(timeUs: number): EventCursor | undefined {
    for (const { value } of this.store.rows.range({
      from: [...TIMES, timeUs],
      to: [...TIMES, Number.MAX_SAFE_INTEGER],
    })) {
      return { position: (value as Progress).position + 1, step: 0 };
    }
    const noted = this.notes.find((note) => note.timeUs >= timeUs);
    return noted && { position: noted.position + 1, step: 0 };
  }

  reveal(value: string): string {
    assert(this.isQuerying); // Rows would keep the plain text.
    return this.definition.keys?.reveal(value) ?? value;
  }

  clockOf(timeZone: string): WallClock | undefined {
    return this.definition.clockOf(timeZone);
  }

  beginAfter(position: number, timeUs: number): void {
    this.reached = {
      ...this.reached,
      position,
      step: LAST_STEP,
      timeUs,
      completeSince: position,
      completeSinceUs: timeUs,
    };
    this.commitRows(); // First, so that projections and answers know of the gap.
  }

  /** Records that a check has found no hole. */
  markContiguous(): void {
    this.reached = { ...this.reached, isContiguous: true };
    this.commit();
  }

  /**
   * Digests the committed events of the channels in a range of positions, in slices.
   *
   * @param pause called between two slices
   */
  digest(range: PositionRange, pause: () => Promise<void>): Promise<EventsDigest> {
    const channels = new Set(this.definition.kept.map(({ channel, storedAs = channel }) => storedAs));
    return digestEvents(this.store.events, [...channels].sort(), range, pause);
  }

  /**
   * Makes room, in slices: removes events from before a moment, and the rows that projections can do without.
   *
   * @param pause called between two slices
   */
  async forgetBefore(timeUs: number, pause: () => Promise<void>): Promise<void> {
    const cursor = this.placeAt(timeUs);
    if (cursor === undefined) return;
    const forgotten = { beforeUs: timeUs, tablesSinceUs: tablesSinceUsOf(this.reached) };
    this.reached = {
      ...this.reached,
      completeSince: cursor.position - 1,
      completeSinceUs: timeUs,
      forgotten,
    };
    this.commit(); // First, so that half removed events count as missing.
    const { rows, events } = this.store;
    const times = { from: TIMES, to: [...TIMES, timeUs] };
    await this.deleteSlices(rows, () => first(SLICE, keysOf(rows.range(times))), pause);
    for (const list of this.lists.values()) {
      let from = 0;
      const next = (): RowKey[] => {
        const keys = first(SLICE, list.keysBefore(timeUs, from));
        from = (keys.at(-1)?.[1] as number | undefined) ?? from;
        return keys;
      };
      await this.deleteSlices(events, next, pause);
    }
    for (const opened of this.opened) {
      while (opened.forget?.(timeUs, SLICE) === true) {
        this.commitRows();
        await pause();
      }
    }
    this.commitRows();
  }

  private async deleteSlices(
    values: SortedValues<unknown>,
    next: () => readonly RowKey[],
    pause: () => Promise<void>,
  ): Promise<void> {
    for (let keys = next(); keys.length > 0; keys = next()) {
      this.store.transaction(() => {
        for (const key of keys) values.delete(key);
      });
      await pause();
    }
  }

  /** Makes rows of events, and skips those that it has taken before. Hot path of the history's own thread. */
  take(stretch: EventStretch): void {
    const { reached } = this;
    const { buffer, byteOffset, length } = stretch.records;
    this.words = new Int32Array(buffer, byteOffset, length >> 2);
    const end = takeStretch(stretch, reached, this.takeRecord);
    if (end === reached) return;
    const rejectedUs = this.takeRejected(stretch.rejected, wholePosition(reached));
    const timeUs = Math.max(endTimeOf(stretch) ?? reached.timeUs, rejectedUs);
    this.reached = { ...reached, ...end, timeUs };
    if (reached.rejectedSinceUs === undefined && timeUs > reached.timeUs) {
      this.reached = { ...this.reached, rejectedSinceUs: timeUs };
    }
    this.note();
  }

  /** @returns the cluster time of the last one; 0 for none */
  private takeRejected(records: Uint8Array | undefined, afterPosition: number): number {
    if (records === undefined) return 0;
    const view = viewOf(records);
    let timeUs = 0;
    for (let record = 0; record < records.length; record += recordLength(view, record)) {
      const position = recordPosition(view, record);
      if (position <= afterPosition) continue;
      const command = rejectedCommandAt(view, record);
      ({ timeUs } = command);
      for (const { onRejected } of this.opened) onRejected?.(command, { position, step: 0, timeUs });
    }
    return timeUs;
  }

  commit(): void {
    if (!this.isCommitted) this.commitRows();
  }

  private commitRows(): void {
    this.definition.keys?.dropErased();
    this.writeRows();
    this.note();
    const { notes, reached } = this;
    this.store.transaction(() => {
      for (const table of this.tables.values()) table.write();
      for (const list of this.lists.values()) list.write();
      this.store.rows.set(PROGRESS_KEY, reached);
      for (const note of notes) this.store.rows.set([...TIMES, note.timeUs], note);
    });
    notes.length = 0;
    this.committed = reached;
  }

  private writeRows(): void {
    for (const { writeRows } of this.opened) writeRows?.();
    this.written = this.reached;
  }

  /** Notes the cursor, once in a second of cluster time. */
  private note(): void {
    if (this.reached.timeUs < this.notedUs + TIMES_APART_US) return;
    this.notedUs = this.reached.timeUs;
    this.notes.push(this.reached);
  }

  /**
   * @param nowUs time of the asker's clock, which may be later than the last event
   * @returns an SBE message, valid until the next query
   */
  query(message: Uint8Array, principalId: number, roles: number, nowUs: number): Uint8Array {
    if (this.written !== this.reached) this.writeRows();
    this.askedUs = Math.max(nowUs, this.reached.timeUs);
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    this.definition.keys?.dropErased();
    this.isQuerying = true;
    const reply = this.queries.query(view, 0, message.byteLength, principalId, roles);
    this.isQuerying = false;
    return reply;
  }

  /** Lets a projection do one step of its `prepare`. @returns true if more remains */
  prepare(): boolean {
    this.isQuerying = true;
    try {
      return this.opened.some(({ prepare }) => prepare?.() === true);
    } catch (error) {
      // The query that needs the missing key reports it, and the next commit tries again.
      if (error instanceof CodedError && error.code === "KEYRING_DAMAGED") return false;
      throw error;
    } finally {
      this.isQuerying = false;
    }
  }

  close(): Promise<void> {
    return this.store.close();
  }

  private readonly takeRecord: OnRecord = (view, record, at) => {
    const offset = record + RECORD_HEADER_BYTES;
    const taking = this.takings[view.getUint16(offset + 4, true)]?.[view.getUint16(offset + 2, true)];
    if (taking === undefined) return;
    const { kept, handlers } = taking;
    if (kept !== undefined) {
      const length = recordLength(view, record) - RECORD_HEADER_BYTES;
      kept.list.appendFrom(this.words, offset, length, kept.kind.readKey(view, offset), at);
    }
    for (const handler of handlers) handler.handle(view, offset, at);
  };

  /** A projection that has only tables, and forgets none of their rows, lacks nothing after `forgetBefore`. */
  private openProjection(projection: Pick<Projection, "open">): OpenProjection {
    let forgets = false;
    const listOf = (name: string): EventLists => {
      forgets = true;
      return this.listOf(name);
    };
    let takesRejected = false;
    const sinceUs = (): number =>
      Math.max(
        forgets ? this.completeSinceUs : tablesSinceUsOf(this.committed),
        takesRejected ? (this.reached.rejectedSinceUs ?? this.askedUs) : 0,
      );
    const opened = projection.open({
      table: (name) => this.table(name),
      events: listOf,
      list: listOf,
      placeAt: (timeUs) => this.placeAt(timeUs),
      clockOf: (timeZone) => this.clockOf(timeZone),
      reveal: (value) => this.reveal(value),
      get completeSinceUs() {
        return sinceUs();
      },
    });
    forgets ||= opened.forget !== undefined;
    takesRejected = opened.onRejected !== undefined;
    return opened;
  }

  private takingOf({ schemaId, templateId }: EventHandler | KeptEventKind): Taking {
    return ((this.takings[schemaId] ??= [])[templateId] ??= { kept: undefined, handlers: [] });
  }

  private listOf(channel: string): EventLists {
    let list = this.lists.get(channel);
    if (list === undefined) {
      const { storedAs = channel } = this.definition.kept.find((kind) => kind.channel === channel) ?? {};
      list = new EventLists(storedAs, this.store.events);
      this.lists.set(channel, list);
    }
    return list;
  }

  /** Presents the history to queries like a state machine that has applied as much. */
  private asState(
    services: ConstructorParameters<typeof ServiceTable>[0],
  ): ConstructorParameters<typeof QueryRunner>[0] {
    const position = (): number => wholePosition(this.reached);
    const timeUs = (): number => this.askedUs;
    const table = new ServiceTable(services);
    for (const served of table.served) served.version = VERSION_MAX;
    return {
      halt: undefined,
      services: table,
      timers: new Timers(0),
      ids: { lastId: 0 },
      get appliedPosition() {
        return position();
      },
      get clusterTimeUs() {
        return timeUs();
      },
    };
  }
}

/** Returns the last position whose events are all there: the one before, if this one was taken in part. */
export function wholePosition({ position, step }: EventCursor): number {
  return step === LAST_STEP ? position : position - 1;
}

/** Rows removed in one slice. */
const SLICE = 10_000;

function first<Value>(count: number, values: Iterable<Value>): Value[] {
  const found: Value[] = [];
  for (const value of values) if (found.push(value) === count) break;
  return found;
}

function* keysOf(rows: Iterable<{ readonly key: RowKey }>): Iterable<RowKey> {
  for (const { key } of rows) yield key;
}

function tablesSinceUsOf({ completeSinceUs, forgotten }: Progress): number {
  return forgotten?.beforeUs === completeSinceUs ? forgotten.tablesSinceUs : completeSinceUs;
}
