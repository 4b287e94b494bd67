/**
 * Messages of a cluster in their JSON form, as types alone. `messages/` has those of the framework;
 * each business brings its own.
 */
export interface Api {
  /** Commands by path, such as `exchange.place-order`. */
  readonly commands: Readonly<Record<string, RequestTypes>>;
  readonly queries: Readonly<Record<string, RequestTypes>>;
  /** Channels by path, such as `exchange.book`. */
  readonly channels: Readonly<Record<string, ChannelTypes>>;
}

export interface RequestTypes {
  readonly fields: object;
  readonly reply: object;
}

/** Fields as a program passes them: optional ones may also be undefined, such as the cursor of a first page. */
export type FieldsOf<Types extends RequestTypes> = Types["fields"] | OrUndefined<Types["fields"]>;

type OrUndefined<Fields> = {
  readonly [Name in keyof Fields]: object extends Pick<Fields, Name>
    ? Fields[Name] | undefined
    : Fields[Name];
};

export interface ChannelTypes {
  /** Key of one of its streams: an account's or market's number; `undefined` for a channel with a single stream. */
  readonly key: string | number | undefined;
  /** State that its events change; `never` for a channel without one. */
  readonly image: object;
  /** Bodies of its events, by name. */
  readonly events: object;
}

export type CommandPath<A extends Api> = keyof A["commands"] & string;
export type QueryPath<A extends Api> = keyof A["queries"] & string;
export type ChannelPath<A extends Api> = keyof A["channels"] & string;
