import type { Context, Service, StateReader, StateWriter } from "./context.ts";
import type { Contract, EventDefinition } from "./contract.ts";
import { contractSchema } from "./wire/schema/contract-schema.ts";
import { readU53 } from "./values/integers.ts";
import type { MessageBuffer } from "./message-buffer.ts";
import type { Protocol } from "./protocol.ts";
import type { Handled, Lifecycle } from "./service.ts";
import type { WallClock } from "./values/wall-clock.ts";

/**
 * Makes rows of committed events, so that users can ask about the past. An application declares projections
 * beside its services; every node keeps their rows beside its log, and answers the queries of their contracts
 * from them.
 */
export interface Projection {
  readonly name: string;
  /**
   * Version of the rows. Raise it when the same events would make other rows: nodes then make the rows again
   * from the log.
   */
  readonly version: number;
  /**
   * Version of the rows' layout. Raise it, too, when the queries cannot read the previous rows. Previous rows
   * of the same layout answer queries until the new ones are made. Default 1.
   */
  readonly layout?: number;
  /** False if its queries only read the events of channels. Nodes then rebuild nothing when it is added or removed. */
  readonly hasRows?: boolean;
  /** Contract of the queries, with its codecs. */
  readonly protocol: Protocol;
  /** Rules for private queries, by the query's name. */
  readonly guards?: Readonly<Record<string, Guard>>;
  /** Queries of services that the projection answers in their place, with the same reply. */
  readonly remembers?: readonly Remembered[];
  open(history: History): OpenProjection;
}

/**
 * Rule for a private query. A service knows each caller's rights: a caller may send the private query only if
 * the service would answer its `query` to that caller.
 */
export interface Guard {
  /** Query of a service, such as `accounts.Account`. */
  readonly query: string;
  /** Field of both queries that names their subject, such as `accountId`. */
  readonly field: string;
}

/** A query of a service that the history answers if the service no longer has the subject. */
export interface Remembered {
  /** Name of the query, such as `exchange.Order`. */
  readonly query: string;
  /** Code of the rejection with which the service reports that it no longer has the subject. */
  readonly rejection: number;
}

export interface OpenProjection {
  /** Answers the queries. The generated `…Service` makes it from a `ProjectionHandlers`. */
  readonly service: Service;
  /**
   * Services that answer what the projection `remembers`; `answerFor` makes them from a contract and its
   * handlers.
   */
  readonly remembering?: readonly Service[];
  /** Handlers of events; `on` makes one from a decoder and a function. */
  readonly handlers: readonly EventHandler[];
  /** Called for each rejected command, in the order of the log, but not in order with the events. */
  readonly onRejected?: (command: RejectedCommand, at: EventTime) => void;
  /** Called before each commit and query: sets rows whose changes the projection has collected in a memory of its own. */
  readonly writeRows?: () => void;
  /**
   * Builds a small part of what queries keep in memory, so that the first one need not wait for all of it. It may do what a query
   * may. Called after a start and after commits, between other work.
   * @returns true if more remains
   */
  readonly prepare?: () => boolean;
  /**
   * Called after keys of personal data may have been destroyed, before the next query and at the next commit. A projection that
   * keeps results of `reveal` in memory must drop those of the erased keys.
   * @param isErased takes a result of `keyNumberOf`
   */
  readonly dropErased?: (isErased: (keyNumber: number) => boolean) => void;
  /**
   * Deletes rows that the projection can do without, because the disk is short of room: rows from before a
   * moment, at most `rowsMax`. Without this method, all rows are kept; events of channels and lists are
   * deleted in any case.
   * @returns true if more such rows remain
   */
  forget?(beforeUs: number, rowsMax: number): boolean;
}

/** A command that was rejected, or whose reply may reject a part of it. Valid during the call. */
export interface RejectedCommand {
  readonly principalId: number;
  /** View with the messages of the command and of its reply. */
  readonly view: DataView;
  readonly commandOffset: number;
  readonly replyOffset: number;
}

/** Storage that a projection reads and writes. */
export interface History {
  /** Opens a table of the projection, by a name that no other projection has. */
  table<Row extends object>(name: string): Table<Row>;
  /**
   * Opens the events of a channel, such as `exchange.trades`, as they were published. The history keeps them
   * without any projection.
   */
  events(channel: string): ChannelEvents;
  /**
   * Opens a list of the projection: messages by a key. No channel may have the name of the list. If one event
   * makes several messages for a key, a query must select at most one of them, because pages begin and end at
   * cursors.
   */
  list(name: string): OwnList;
  /**
   * Returns a cursor behind everything that happened before a moment; undefined if that cursor is within the
   * last second.
   */
  placeAt(timeUs: number): EventCursor | undefined;
  /** Time since which nothing is missing, in microseconds since 1970; 0 if the history is complete. */
  readonly completeSinceUs: number;
  /**
   * Returns the clock of a time zone such as Europe/Berlin; undefined if there is no such zone. For queries
   * only.
   */
  clockOf(timeZone: string): WallClock | undefined;
  /**
   * Decrypts the value of a personal field, for a search; "" after its erasure. For queries only: never put the result into a
   * row, and keep it in memory only with `dropErased`.
   */
  reveal(value: string): string;
}

/** Key of a row: numbers and texts. Rows are sorted by the first part, then by the second, and so on. */
export type RowKey = readonly (number | string)[];

/** Rows of plain values. Queries and handlers read all changes so far, committed or not. */
export interface Table<Row extends object> {
  get(key: RowKey): Row | undefined;
  set(key: RowKey, row: Row): void;
  delete(key: RowKey): void;
  /** Iterates over the rows from one key to before another. For queries only. */
  range(range: RowRange): Iterable<{ readonly key: RowKey; readonly value: Row }>;
}

export interface RowRange {
  readonly from: RowKey;
  readonly to: RowKey;
  /** Returns the last row first. */
  readonly isReverse?: boolean;
}

/** Identifies an event in the log, alike on every node and in every replay. Messages to clients call it `place`. */
export interface EventCursor {
  readonly position: number;
  readonly step: number;
}

export interface EventTime extends EventCursor {
  /** Cluster time in microseconds since 1970. */
  readonly timeUs: number;
}

export interface ChannelEvents {
  /** Iterates over the events of one value of the channel's key, the newest first. For queries only. */
  newest(key: number, before?: EventCursor): Iterable<KeptEvent>;
  /** Iterates over the same events, the oldest first. In a handler, they end with the current one. */
  oldest(key: number, after?: EventCursor): Iterable<KeptEvent>;
  /** Iterates over the events up to the current one, the newest first. For handlers only. */
  taken(key: number): Iterable<KeptEvent>;
}

export interface OwnList extends ChannelEvents {
  /** @param message buffer whose last message is appended as a copy */
  append(key: number, message: MessageBuffer, at: EventTime): void;
}

export interface KeptEvent extends EventTime {
  /**
   * View of the message; read it with a decoder of the contract: `decoder.wrap(event.view, event.offset)`.
   */
  readonly view: DataView;
  readonly offset: number;
  /** Length of the message, with up to 7 bytes of padding. */
  readonly length: number;
  readonly templateId: number;
}

export interface EventHandler {
  readonly schemaId: number;
  readonly templateId: number;
  handle(view: DataView, offset: number, at: EventTime): void;
}

interface EventDecoder {
  wrap(view: DataView, offset: number): this;
}

/** Calls a handler for each event of a kind: `on(exchangeContract, TradeExecutedDecoder, (trade, at) => …)`. */
export function on<Decoder extends EventDecoder>(
  { schemaId }: Contract,
  Decoder: { new (): Decoder; readonly templateId: number },
  handle: (event: Decoder, at: EventTime) => void,
): EventHandler {
  const decoder = new Decoder();
  return {
    schemaId,
    templateId: Decoder.templateId,
    handle: (view, offset, at) => handle(decoder.wrap(view, offset), at),
  };
}

/** Answers queries of another service's contract, by template id, with that service's replies. */
export function answerFor(
  { name, schemaId }: Contract,
  queries: Readonly<Record<number, (view: DataView, offset: number, context: Context) => void>>,
): Service {
  const nothing = (): void => {};
  return {
    name,
    schemaId,
    onQuery: (view, offset, _length, context) =>
      queries[view.getUint16(offset + 2, true)](view, offset, context),
    validate: () => undefined,
    onCommand: nothing,
    onTimer: nothing,
    onSessionOpened: nothing,
    onSessionClosed: nothing,
    takeSnapshot: nothing,
    loadSnapshot: nothing,
  };
}

/**
 * Base class for the handlers of a projection's queries. Its state is the rows, so it takes no part in
 * snapshots.
 */
export abstract class ProjectionHandlers implements Lifecycle {
  takeSnapshot(_writer: StateWriter): Handled {}
  loadSnapshot(_reader: StateReader): Handled {}
}

/** A kind of event that the history keeps, with the list that the events are in. */
export interface KeptEventKind {
  readonly schemaId: number;
  readonly templateId: number;
  readonly channel: string;
  /** Name of the channel in the store, if its service has been renamed. */
  readonly storedAs?: string;
  /** True if the channel's key is no number, such as a text. The events of all its values then share the list 0. */
  readonly isShared?: boolean;
  readKey(view: DataView, offset: number): number;
}

/**
 * Lists the kinds of events that the history keeps: those that no later event replaces. Events that replace
 * each other, such as the levels of a book, are state, which the service has.
 */
export function keptEvents(contracts: readonly Contract[]): KeptEventKind[] {
  return contracts.flatMap((contract) =>
    Object.values(contract.events).flatMap((event) => {
      const { key, replaces } = contract.channels[event.channel];
      if (replaces !== undefined) return [];
      const readKey = key === undefined ? () => 0 : keyReader(contract, event, key);
      const channel = `${contract.name}.${event.channel.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
      const kind = {
        schemaId: contract.schemaId,
        templateId: event.id,
        channel,
        ...(contract.storedAs !== undefined && {
          storedAs: channel.replace(contract.name, contract.storedAs),
        }),
      };
      return [readKey === undefined ? { ...kind, isShared: true, readKey: () => 0 } : { ...kind, readKey }];
    }),
  );
}

/** Reads the key of an event; undefined if the key is no number. */
function keyReader(
  contract: Contract,
  event: EventDefinition,
  key: string,
): ((view: DataView, offset: number) => number) | undefined {
  const message = contractSchema(contract).messages.find(({ id }) => id === event.id);
  const field = message?.fields.find(({ name }) => name === key);
  if (field?.type.kind !== "encoding" || ["bool", "ascii"].includes(event.fields[key]!.kind)) {
    return undefined;
  }
  const at = HEADER_BYTES + field.offset;
  switch (field.type.primitive) {
    case "uint8":
      return (view, offset) => view.getUint8(offset + at);
    case "uint16":
      return (view, offset) => view.getUint16(offset + at, true);
    case "uint32":
      return (view, offset) => view.getUint32(offset + at, true);
    case "uint64":
      return (view, offset) => readU53(view, offset + at);
    default:
      return undefined;
  }
}

const HEADER_BYTES = 8;
