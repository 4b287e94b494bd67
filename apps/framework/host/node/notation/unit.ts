// Applications implement these interfaces (`Feature.units`), so their released members keep their names. Three need a
// translation: a `form` is a readable field, a `thing` is a market or an asset, and the `usual` one is the default.
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Consistency, Fields, NamedKey } from "@lockstep/gateway/http/field-forms";
import type { Awaitable } from "@lockstep/gateway/requests/awaitable";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import type { Wording } from "@lockstep/gateway/requests/rejection-texts";

/**
 * A kind of instrument: markets or assets. An instrument gives numbers their scale, as a market gives a price its tick
 * size. A request names one by id or by symbol: `marketId: 2` or `market: "BTC-USD"`.
 */
export interface Unit<Instrument = unknown> extends Partial<WordingUnit> {
  /** `market` */
  readonly name: string;
  /** Query that lists the instruments; a cluster without it does not have the unit. */
  readonly listedBy: string;
  /** Commands that change what a symbol means. A connection's later requests by symbol wait for their answers. */
  readonly changedBy?: readonly string[];
  /** Event that adds an instrument. With it, a subscription can tell whether its symbol meant the same at its cursor. */
  readonly addedBy?: NamedKey["addedBy"];
  /** Returns the readable field for a field of the contract, if this unit has one: `price` for `priceTicks`. */
  formOf(
    field: string,
    definition: FieldDefinition,
  ): readonly [name: string, conversion: Conversion<Instrument>] | undefined;
  /** Returns fields that replies get from the instrument alone, such as `priceStep`. */
  derivedOf?(fields: Readonly<Record<string, FieldDefinition>>): readonly DerivedField<Instrument>[];
  open(cluster: GatewayCluster): UnitSource<Instrument>;
  /** Returns fields that the contract requires, and that a request with readable fields may leave out. */
  defaultsOf?(entry: RequestEntry, fields: Fields): Fields | undefined;
  /**
   * Returns values with which the service rejects a command whatever its state. They replace the decimals if the
   * command's order is unknown, and hence its market, so that the rejection is the service's own.
   */
  placeholdersOf?(entry: RequestEntry): Fields | undefined;
  /** Returns the conversion of the ids that a request or its replies may have as texts. */
  textIdsOf?(entry: RequestEntry): TextIds | undefined;
  /** Returns the number that stands for a client's id in commands, so that its rejections are found by the text. */
  numberOfClientId?(text: string): string;
  /** Writes decimals of a reply that the instrument's present scale would not give exactly, as for an old trade. */
  exactTextsOf?(
    reply: Fields,
    instrument: Instrument,
  ): Readonly<Record<string, string | undefined>> | undefined;
}

/** A unit that only the texts of rejections use, such as the name of a seat. */
export interface WordingUnit {
  readonly wording: Wording;
}

/** Converts between an integer of the contract and its symbol, decimal or date. */
export interface Conversion<Instrument = unknown> {
  /** Sample value: `10.50`. */
  readonly example: string;
  /** Meaning, if that of the contract's field would mislead. */
  readonly doc?: string;
  /**
   * @returns undefined if the scope has no instrument
   * @throws UnitError for an invalid value
   */
  read(text: string | number, scope: Scope<Instrument>): number | undefined;
  /**
   * @param isTable true for a table, which a spreadsheet will read
   * @returns undefined if the scope has no instrument
   */
  write(value: number, scope: Scope<Instrument>, isTable: boolean): string | undefined;
}

/** What a conversion knows of its unit. */
export interface Scope<Instrument = unknown> {
  readonly list: UnitList<Instrument>;
  /** The market or asset that the message is about, if any. */
  readonly thing: Instrument | undefined;
}

/** Scope of a conversion without a unit, which reads nothing of it. */
export const NO_SCOPE: Scope = {} as Scope;

/** Makes the scope of a request: with the instrument that it names, or else with the default. */
export function scopeOf(list: UnitList<unknown>, instrument: unknown): Scope {
  const { usual: defaultInstrument } = list;
  return { list, thing: instrument ?? defaultInstrument };
}

/** The markets or the assets, as the gateway's node knows them. */
export interface UnitSource<Instrument> {
  /** Returns an instrument with its present terms. @throws RejectedError with the known symbols */
  named(symbolOrId: string | number, consistency?: Consistency): Awaitable<Instrument>;
  /** Returns the cached list, which may be a second old. */
  list(): Awaitable<UnitList<Instrument>>;
  /** Brings the newest instruments into `list`, so that the reply to `listedBy` has the readable fields of each. */
  catchUp?(consistency: Consistency): Awaitable<unknown>;
  /** For a source that asks the history for removed instruments: the same source with only the cached ones. */
  readonly withoutHistory?: UnitSource<Instrument>;
}

export interface UnitList<Instrument> {
  /** The default, for a request that names no instrument. */
  readonly usual?: Instrument | undefined;
  idOf(instrument: Instrument): number;
  withId(id: number): Instrument | undefined;
  /** @throws LockstepError */
  named(symbolOrId: string | number): Instrument;
}

export interface DerivedField<Instrument = unknown> {
  readonly name: string;
  /** Field of the contract after which replies have it. */
  readonly field: string;
  readonly doc: string;
  readonly example: string;
  write(instrument: Instrument): string;
}

/** Converts between the texts that clients choose as ids and the contract's numbers, for one kind of request. No lookups. */
export interface TextIds {
  /** True if the request has such a text, or its reply may have. Called for every request. */
  areIn(given: Fields): boolean;
  /** Replaces the texts among `fields`. @throws Problem */
  read(fields: Record<string, unknown>): void;
  /** Returns the reply with texts in place of the numbers that stand for them. */
  write(reply: Fields, given: Fields): Fields;
  /** Returns the JSON Schemas of those among the fields of a message or group that can be texts. */
  describe(fields: Readonly<Record<string, FieldDefinition>>): Readonly<Record<string, object>>;
}
