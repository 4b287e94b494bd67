import type { Contract, CustomFieldsField, CustomValues, Field, Group, NamedField } from "../../contract.ts";
import type { FieldsOf, Flat, Messages, Part, RepliesTo } from "../../contract-types.ts";

/**
 * All requests and channels of a contract by their paths, with the types that messages have in JSON:
 * `new LockstepClient<ApiOf<typeof coffeeShopContract>>(…)`.
 *
 * @typeParam Id type of the ids in requests and replies
 */
export interface ApiOf<C extends Contract, Id = string> {
  readonly commands: RequestsOf<C, Part<C, "commands">, Id>;
  readonly queries: RequestsOf<C, Part<C, "queries">, Id>;
  readonly channels: {
    readonly [Name in keyof Part<C, "channels"> & string as PathOf<C, Name>]: ChannelOf<
      C,
      Name,
      Part<C, "channels">[Name]
    >;
  };
}

/** Paths of the commands that can be undone. */
export type ReversiblePaths<C extends Contract, Commands = Part<C, "commands">> = {
  [Name in keyof Commands & string]: Commands[Name] extends { readonly reversible: true }
    ? PathOf<C, Name>
    : never;
}[keyof Commands & string];

type RequestsOf<C extends Contract, Requests, Id> = {
  readonly [Name in keyof Requests & string as PathOf<C, Name>]: {
    readonly fields: JsonOf<C, Name, Id>;
    readonly reply: JsonOf<C, RepliesTo<Requests[Name]>, Id>;
  };
};

interface ChannelOf<C extends Contract, Name, Channel> {
  readonly key: Channel extends { readonly key: string } ? string | number : undefined;
  readonly image: Channel extends { readonly image: infer Query extends keyof Part<C, "queries"> }
    ? JsonOf<C, RepliesTo<Part<C, "queries">[Query]>>
    : never;
  readonly events: {
    readonly [
      Event in keyof Part<C, "events"> & string as Part<C, "events">[Event] extends { readonly channel: Name }
        ? Kebab<Event>
        : never
    ]: JsonOf<C, Event>;
  };
}

/** The JSON form of a message. A request may leave out lists, texts and fields that have a default. */
export type JsonOf<C extends Contract, Name extends string, Id = string> = Name extends keyof Messages<C>
  ? Values<
      C,
      FieldsOf<Messages<C>[Name]>,
      Name extends keyof (Part<C, "commands"> & Part<C, "queries">) ? true : false,
      Id
    >
  : never;

/** The names of an enum's or set's values in JSON: `"buy" | "sell"`. */
export type JsonNamesOf<C extends Contract, Name extends string> = Name extends keyof Part<C, "enums">
  ? NamesIn<Part<C, "enums">[Name]>
  : Name extends keyof Part<C, "sets">
    ? NamesIn<Part<C, "sets">[Name]>
    : never;
type NamesIn<Definition> = Definition extends
  | { readonly values: infer Numbers }
  | { readonly bits: infer Numbers }
  ? Uncapitalize<keyof Numbers & string>
  : never;

type Values<C extends Contract, Fields, IsRequest, Id> = Flat<
  {
    -readonly [Name in keyof Fields as MayLack<Fields[Name], IsRequest> extends true ? never : Name]: Value<
      C,
      Fields[Name],
      IsRequest,
      Id
    >;
  } & {
    -readonly [Name in keyof Fields as MayLack<Fields[Name], IsRequest> extends true ? Name : never]?: Value<
      C,
      Fields[Name],
      IsRequest,
      Id
    >;
  }
>;

type MayLack<Of, IsRequest> = Of extends
  | { readonly optional: true }
  | { readonly omitsEmpty: true }
  | CustomFieldsField
  ? true
  : Of extends
        | Field<"set" | "group" | "utf8" | "data">
        | { readonly fallback: number | bigint | boolean | string }
        | { readonly absent: unknown }
    ? IsRequest
    : false;

type Value<C extends Contract, Of, IsRequest, Id> = Of extends CustomFieldsField
  ? CustomValues
  : Of extends Field<keyof Scalars<Id>>
    ? Scalars<Id>[Of["kind"]]
    : Of extends NamedField<"enum", infer Name extends string>
      ? JsonNamesOf<C, Name>
      : Of extends NamedField<"set", infer Name extends string>
        ? readonly JsonNamesOf<C, Name>[]
        : Of extends Group<infer Entry>
          ? readonly Values<C, Entry, IsRequest, Id>[]
          : never;

interface Scalars<Id> {
  readonly u8: number;
  readonly u16: number;
  readonly u32: number;
  readonly i32: number;
  readonly u53: number;
  readonly i53: number;
  readonly id: Id;
  readonly u64: string;
  readonly bool: boolean;
  readonly ascii: string;
  readonly utf8: string;
  readonly data: string;
}

/**
 * Path of a request or channel, such as `exchange.place-order`. Queries of a service's history begin with the
 * service's name.
 */
type PathOf<C extends Contract, Name extends string> = `${ServiceOf<C["types"]>}.${Kebab<Name>}`;
type ServiceOf<Definition> = Definition extends { readonly partOf: infer Service extends string }
  ? Service
  : Definition extends { readonly name: infer Service extends string }
    ? Service
    : never;

/** Converts a name to the form that it has in the gateway's paths: `place-order`. */
type Kebab<Name extends string, Begun extends string = ""> = Name extends `${infer First}${infer Rest}`
  ? Rest extends Uncapitalize<Rest>
    ? Kebab<Rest, `${Begun}${Lowercase<First>}`>
    : First extends Lowercase<First>
      ? Kebab<Rest, `${Begun}${First}-`>
      : Kebab<Rest, `${Begun}${Lowercase<First>}`>
  : Begun;
