import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Consistency, Fields, NamedKey } from "@lockstep/gateway/http/field-forms";
import type { Awaitable } from "@lockstep/gateway/requests/awaitable";
import type { Wording } from "@lockstep/gateway/requests/rejection-texts";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";

/**
 * A kind of named things that give numbers their meaning, as an asset gives an amount its decimals. A request names one
 * by its id or by its name: `assetId` or `asset`.
 */
export interface Unit<Thing = unknown> extends Partial<WordingUnit> {
  /** `asset` */
  readonly name: string;
  /** Query that lists the things; a cluster without it does not have the unit. */
  readonly listedBy: string;
  /** Commands that change what a name means. A connection's later requests by name wait for their answers. */
  readonly changedBy?: readonly string[];
  /** Event that adds a thing. With it, a subscription by name can tell whether the name meant the same at its cursor. */
  readonly addedBy?: NamedKey["addedBy"];
  /** Returns the name and the conversion of a field's other form, if this unit gives it one. */
  formOf(
    field: string,
    definition: FieldDefinition,
  ): readonly [name: string, how: Conversion<Thing>] | undefined;
  /** Returns members that replies get behind a field, though they are no form of it: what follows from the thing's terms. */
  derivedOf?(fields: Readonly<Record<string, FieldDefinition>>): readonly DerivedMember<Thing>[];
  open(cluster: GatewayCluster): UnitSource<Thing>;
  /** Returns fields that the contract requires, and that a request in other forms may leave out. */
  defaultsOf?(entry: RequestEntry, fields: Fields): Fields | undefined;
  /**
   * Returns fields with which the service rejects a command whatever its state. If the service has forgotten the thing that
   * gives the command its unit, they take the place of the decimals, so that the answer is the service's own.
   */
  standInsOf?(entry: RequestEntry): Fields | undefined;
  /** Returns the conversion of the ids that a request or its replies may have as texts. */
  textIdsOf?(entry: RequestEntry): TextIds | undefined;
  /** Writes fields of a reply that the thing's present terms would not give exactly. */
  exactTextsOf?(reply: Fields, thing: Thing): Readonly<Record<string, string | undefined>> | undefined;
}

export interface DerivedMember<Thing = unknown> {
  readonly name: string;
  /** Field that it follows. */
  readonly field: string;
  readonly doc: string;
  readonly example: string;
  write(thing: Thing): string;
}

/** Converts between the texts that clients choose as ids and the contract's numbers, for one kind of request. No look-ups. */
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

/** A unit that only rejections use, such as the name of a seat. */
export interface WordingUnit {
  readonly wording: Wording;
}

/** The things of a unit, as the gateway's node knows them. */
export interface UnitSource<Thing> {
  /** Returns a thing with its present terms. @throws RejectedError with the known names */
  named(name: string | number, consistency?: Consistency): Awaitable<Thing>;
  /** Returns all things; the list may be a second old. */
  list(): Awaitable<UnitList<Thing>>;
  /** Brings the newest things into `list`, so that the reply to `listedBy` has the other forms of each. */
  catchUp?(consistency: Consistency): Awaitable<unknown>;
  /** For a source that asks the history for removed things: the same source with only those that are at hand. */
  readonly withoutHistory?: UnitSource<Thing>;
}

export interface UnitList<Thing> {
  /** Thing that a request means if it names none. */
  readonly usual?: Thing | undefined;
  idOf(thing: Thing): number;
  withId(id: number): Thing | undefined;
  /** @throws LockstepError */
  named(name: string | number): Thing;
}

/** The things of a unit, for reading or writing one field. */
export interface Scope<Thing = unknown> {
  readonly list: UnitList<Thing>;
  /** Thing that the message is about; undefined if it names none. */
  readonly thing: Thing | undefined;
}

/** Scope of a form without a unit, which reads nothing of it. */
export const NO_SCOPE: Scope = {} as Scope;

/** Converts between a field's number and the text that people write. */
export interface Conversion<Thing = unknown> {
  /** Sample value: `10.50`. */
  readonly example: string;
  /** Meaning, if that of the field would mislead. */
  readonly doc?: string;
  /**
   * @returns undefined if the message names no thing
   * @throws UnitError for an invalid value
   */
  read(text: string | number, scope: Scope<Thing>): number | undefined;
  /**
   * @param isTable true for a table, which a spreadsheet will read
   * @returns undefined if the message names no thing
   */
  write(value: number, scope: Scope<Thing>, isTable: boolean): string | undefined;
}
