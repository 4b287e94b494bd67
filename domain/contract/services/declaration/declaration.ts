import type { Searching } from "./text-search.ts";
import type {
  ChannelDefinition,
  Contract,
  EnumDefinition,
  Field,
  FieldDefinition,
  Fields,
  FixedText,
  SetDefinition,
  TypedContract,
  VariableField,
} from "../../contract.ts";
import type { FieldValue, FieldValues } from "../../contract-types.ts";
import { ContractError } from "../../errors/contract-error.ts";
import type { EffectOutcome, EffectPolicy } from "../effects/effect-types.ts";
import type { EnteredText, Person, TextHandling } from "../../values/personal.ts";

/**
 * Declaration of a whole service: its state, its messages, and a handler beside each. The compiler infers the types of the
 * handlers' parameters from it. Contract, snapshots and the service itself follow.
 *
 * @typeParam S fields and tables of the state
 * @typeParam CN names of the commands, `C` their fields, and `CR` those of their replies; likewise of queries
 * @typeParam E fields of the events
 * @typeParam TN names of the timers, and `T` their fields
 * @typeParam R rejections
 * @typeParam N enums of the contract
 * @typeParam XN names of the effects, `X` their fields, `XR` those of their results, and `Call` what their functions get
 */
export interface Declaration<
  S extends StateFields = StateFields,
  CN extends string = string,
  C extends Messages = Messages,
  CR extends Messages = Messages,
  QN extends string = string,
  Q extends Messages = Messages,
  QR extends Messages = Messages,
  E extends Messages = Messages,
  TN extends string = string,
  T extends Messages = Messages,
  R extends Texts = Texts,
  N extends Enums = Enums,
  XN extends string = never,
  X extends Messages = {},
  XR extends Messages = {},
  Call = unknown,
> extends Behaviour<S, CN, C, CR, QN, Q, QR, E, TN, T, R, N, XN, X, XR, Call> {
  /** Values, and tables by key. */
  readonly state: S;
}

/**
 * Declaration without its state, which an extension may leave out.
 *
 * @typeParam Reading further members of the context of queries, and `Writing` those of other handlers
 */
export interface Behaviour<
  S,
  CN extends string,
  C,
  CR,
  QN extends string,
  Q,
  QR,
  E,
  TN extends string,
  T,
  R,
  N,
  XN extends string = never,
  X = {},
  XR = {},
  Call = unknown,
  Reading = unknown,
  Writing = unknown,
> {
  /** Lower-case words with hyphens; routes and commands begin with it. */
  readonly name: string;
  /** Name before a rename. The service then keeps its numbers, and with them its state. */
  readonly renamedFrom?: string;
  readonly doc: string;
  /**
   * Number of this version; 1 by default. Raise it for every change after a release, and branch on `version` where a handler
   * changes.
   */
  readonly version?: number;
  /** Lowest version whose branches the handlers still have. `lockstep upgrade retire` says when to raise it. */
  readonly oldestVersion?: number;
  /** Released parts that are given up with their data: `"rooms.guest"`, `"afterTrade"`. Without this, their loss is refused. */
  readonly dropped?: readonly string[];
  /** Released parts whose limit, default or roles change when the build is installed. Without this, such an edit is refused. */
  readonly immediate?: readonly string[];
  /** Steps that run once, in this order, when the version that has added them is activated. */
  readonly migrations?: NoInfer<
    Readonly<Record<string, Migration<S, N, CommandContext<S, E, T, TN, R, N, XN, X> & Writing>>>
  >;
  /** Sees a personal text of a request before the node encrypts it, to check it or to choose its key. It must keep nothing of it. */
  readonly beforeEncryption?: NoInfer<
    (entered: EnteredText, state: QueryContext<S, R, N>["state"]) => TextHandling | undefined
  >;
  readonly commands?: {
    readonly [Name in CN]: Request & {
      /** Fields in JSON that the documentation shows as an example. */
      readonly example?: Readonly<Record<string, unknown>>;
      /** Whether API keys need the right to move money. By default they do if an extension uses such a command. */
      readonly movesMoney?: boolean;
      /** Changes the state, and returns the reply or a rejection. After a rejection or an exception, nothing has changed. */
      handle(
        fields: FieldValues<N, Part<C, Name>>,
        context: CommandContext<S, E, T, TN, R, N, XN, X> & Writing,
      ): Answer<FieldValues<N, Part<CR, Name>>>;
    };
  } & Sent<C> &
    Replied<CR>;
  readonly queries?: {
    readonly [Name in QN]: Request & {
      /** Reads the state, and returns the reply or a rejection. */
      handle(
        fields: FieldValues<N, Part<Q, Name>>,
        context: QueryContext<S, R, N> & Reading,
      ): Answer<FieldValues<N, Part<QR, Name>>> | Searching<object, never>;
    };
  } & Sent<Q> &
    Replied<QR>;
  readonly events?: {
    readonly [Name in keyof E]: Described & {
      /** One of `channels`; by default all public events of the service are in the channel `events`. */
      readonly channel?: string;
      /** Puts the event into the channel `inbox` of the principal in its field `principalId`. Operators may subscribe, too. */
      readonly private?: boolean;
      readonly fields?: E[Name] & Fields;
    };
  };
  readonly timers?: {
    readonly [Name in TN]: Described & {
      /** Handles the moment for which `schedule` has set the timer. */
      handle(
        fields: FieldValues<N, Part<T, Name>> & { readonly key: number },
        context: CommandContext<S, E, T, TN, R, N, XN, X> & Writing,
      ): void | undefined;
    };
  } & Sent<T>;
  /** Work outside of the cluster, which handlers `start`. */
  readonly effects?: {
    readonly [Name in XN]: Described &
      EffectPolicy & {
        /** Field whose value orders effects: those with the same value run one at a time, in the order of their start. */
        readonly orderBy?: string;
        /** Number of unfinished effects from which commands that start another are rejected. Default 100,000. */
        readonly queueMax?: number;
        /** Does the work on the leader, after the commit, at least once. It is no handler, and may use clock and network. */
        run(
          fields: FieldValues<N, Part<X, Name>>,
          call: Call,
        ): Promise<Result<FieldValues<N, Part<XR, Name>>>>;
        /** Replaces the generated idempotency key, if the other side knows the work by another. It must not throw. */
        idempotencyKeyOf?(fields: FieldValues<N, Part<X, Name>>): string;
        /** Changes the state when the log has the outcome. */
        handle?(
          outcome: EffectOutcome<FieldValues<N, Part<X, Name>>, FieldValues<N, Part<XR, Name>>>,
          context: CommandContext<S, E, T, TN, R, N, XN, X> & Writing,
        ): void | undefined;
      };
  } & Sent<X> &
    Resulting<XR>;
  /** Streams that clients subscribe to, as in contracts. */
  readonly channels?: Readonly<Record<string, ChannelDefinition>>;
  /** Reasons to reject, each a sentence for the caller: `Bid at least {value:cents}.` */
  readonly rejections?: R;
  readonly enums?: N;
  readonly sets?: Readonly<Record<string, SetDefinition>>;
}

/** With a `table`, the handler runs once for each row: when another handler first touches it, or else in the background. */
type Migration<S, N, Context> = Described &
  (
    | { readonly table?: undefined; handle(subject: {}, context: Context): void | undefined }
    | {
        [Name in keyof S]: S[Name] extends TableField<infer Key, infer Row, unknown>
          ? {
              readonly table: Name;
              handle(
                subject: { readonly key: FieldValue<N, Key>; readonly row: FieldValues<N, Row> },
                context: Context,
              ): void | undefined;
            }
          : never;
      }[keyof S]
  );

type Sent<Messages> = { readonly [Name in keyof Messages]: { readonly fields?: Messages[Name] & Fields } };
type Replied<Replies> = { readonly [Name in keyof Replies]: { readonly reply?: Replies[Name] & Fields } };
type Resulting<Results> = { readonly [Name in keyof Results]: { readonly result?: Results[Name] & Fields } };
type Result<Values> = keyof Values extends never ? unknown : Values;

interface Request extends Described {
  /** Bits of `Role`; the caller needs one of them. Without it, every caller may send the message. */
  readonly roles?: number;
}

interface Described {
  /** Sentence for the documentation; by default the name. */
  readonly doc?: string;
  /** Name before a rename. Logged commands and pending timers then reach this handler. */
  readonly renamedFrom?: string;
}

/** Fields of messages by name; `unknown` for a message without fields. */
export type Messages = Readonly<Record<string, unknown>>;
export type Texts = Readonly<Record<string, string>>;
export type Enums = Readonly<Record<string, EnumDefinition>>;
type Part<Parts, Name> = Name extends keyof Parts ? Parts[Name] : {};

/** Values and tables of a state, by name. */
export type StateFields = Readonly<Record<string, FieldDefinition | TableField<KeyField, Fields, Indexes>>>;

/** Field that can identify the rows of a table. */
export type KeyField = Field<"u8" | "u16" | "u32" | "u53" | "id"> | FixedText | VariableField<"utf8">;

/** A table of a state: rows of fields, by key. */
export interface TableField<Key, Row, Ix = {}> {
  readonly kind: "table";
  readonly key: Key;
  readonly fields: Row;
  readonly indexes?: Ix;
  /** Set by `renamedFrom`. */
  readonly renamedFrom?: string;
}

/** Indexes of a table by name, each with the fields that order it. */
export type Indexes<Name = string> = Readonly<Record<string, readonly Name[]>>;

/**
 * Declares a table of the state: `lots: table(u32("number of the lot"), { title: utf8(200, "name of the lot") })`.
 *
 * @param indexes for `find`: `{ byRoom: ["room", "startsAtUs"] }`. They follow from the rows, so you can change them at any time
 * @throws ContractError for an index of a list, of bytes, or of a field that the rows do not have
 */
export function table<
  const Key extends KeyField,
  const Row extends Fields,
  const Ix extends Indexes<keyof Row & string> = {},
>(key: Key, fields: Row, indexes?: Ix): TableField<Key, Row, NoInfer<Ix>> {
  for (const [name, names] of Object.entries<readonly string[]>(indexes ?? {})) {
    const wrong = names.find((field) => [undefined, "group", "data"].includes(fields[field]?.kind));
    if (wrong === undefined) continue;
    const expected = "a field of the table that is neither a list nor bytes";
    throw new ContractError("BAD_CONTRACT", `a field of the index ${name}`, wrong, expected);
  }
  return { kind: "table", key, fields, ...(indexes && { indexes }) };
}

/**
 * Declares that a field or table had another name, so that it keeps its data: `guestName: renamedFrom("guest", utf8(100, "name"))`.
 * Once `lockstep numbers` has released the rename, you can delete the call.
 */
export function renamedFrom<const Part extends FieldDefinition | TableField<KeyField, Fields, Indexes>>(
  name: string,
  part: Part,
): Part {
  return { ...part, renamedFrom: name };
}

/** Rows of a table by key, in the order of the keys. Handlers change the rows that they get. */
export interface Table<Key, Row, Ix = {}> extends ReadonlyTable<Key, Row, Ix> {
  get(key: Key): Row | undefined;
  /** Adds a row, or replaces the row with this key. Fields that are left out have their defaults. @returns the row */
  set(key: Key, row: Readonly<Partial<Row>>): Row;
  /** @returns false if there was no row with this key */
  delete(key: Key): boolean;
  entries(): IterableIterator<[Key, Row]>;
  values(): IterableIterator<Row>;
  [Symbol.iterator](): IterableIterator<[Key, Row]>;
  find<Name extends keyof Ix & string>(index: Name, where?: Where<Row, Ix[Name]>, page?: Page): [Key, Row][];
  range(keys?: Bounds<Key>, page?: Page): [Key, Row][];
}

export interface ReadonlyTable<Key, Row, Ix = {}> {
  readonly size: number;
  has(key: Key): boolean;
  get(key: Key): Readonly<Row> | undefined;
  keys(): IterableIterator<Key>;
  entries(): IterableIterator<[Key, Readonly<Row>]>;
  values(): IterableIterator<Readonly<Row>>;
  [Symbol.iterator](): IterableIterator<[Key, Readonly<Row>]>;
  /**
   * Finds rows in the order of an index, and then of their keys.
   *
   * @param where values of the index's first fields; the last of them may be a range: `{ room, startsAtUs: { gte: now } }`
   */
  find<Name extends keyof Ix & string>(
    index: Name,
    where?: Where<Row, Ix[Name]>,
    page?: Page,
  ): [Key, Readonly<Row>][];
  /** Finds the rows of a range of keys, in their order. */
  range(keys?: Bounds<Key>, page?: Page): [Key, Readonly<Row>][];
}

/** Range of values: greater than, greater or equal, less than, less or equal. */
export interface Bounds<Value> {
  readonly gt?: Value | undefined;
  readonly gte?: Value | undefined;
  readonly lt?: Value | undefined;
  readonly lte?: Value | undefined;
}

export interface Page {
  /** Largest number of rows. */
  readonly limit?: number;
  /** Begins with the last row. */
  readonly reverse?: boolean;
  /** Range of the keys, for the next page of a `find` that gives each field of its index one value. */
  readonly keys?: Bounds<number | string>;
}

type Where<Row, Names> = {
  readonly [Name in Names extends readonly (infer Each)[] ? Each & keyof Row : never]?:
    | Row[Name]
    | Bounds<NonNullable<Row[Name]>>;
};

type State<S, N> = {
  -readonly [Name in keyof S as S[Name] extends FieldDefinition ? Name : never]: FieldValue<N, S[Name]>;
} & {
  readonly [Name in keyof S as S[Name] extends FieldDefinition ? never : Name]: S[Name] extends TableField<
    infer Key,
    infer Row,
    infer Ix
  >
    ? Table<FieldValue<N, Key>, FieldValues<N, Row>, Ix>
    : never;
};

type ReadonlyState<S, N> = {
  readonly [Name in keyof S]: S[Name] extends TableField<infer Key, infer Row, infer Ix>
    ? ReadonlyTable<FieldValue<N, Key>, FieldValues<N, Row>, Ix>
    : FieldValue<N, S[Name]>;
};

/** Refusal that a handler returns instead of a reply. */
export class Refusal {
  constructor(
    readonly name: string,
    readonly value: number | undefined,
  ) {}
}

/** The reply or a rejection. A handler whose reply has no fields may return nothing. */
type Answer<Reply> = Refusal | (keyof Reply extends never ? void | undefined : Reply);

/** Everything that a query's handler may use besides its fields. The members can be destructured. */
export interface QueryContext<S, R, N> {
  readonly state: ReadonlyState<S, N>;
  /** Cluster time in microseconds since 1970. */
  readonly now: number;
  /** The caller; 0 while a timer fires. */
  readonly principalId: number;
  /** Bits of `Role`. */
  readonly roles: number;
  /** Active version of the service. */
  readonly version: number;
  /** Rejects the request and ends the handler: `return reject("BidTooLow", least)`. The number explains the rejection. */
  readonly reject: (name: keyof R & string, value?: number) => Refusal;
}

/** Everything that a handler may use besides its fields. All values follow from the log. */
export interface CommandContext<S, E, T, TN, R, N, XN = never, X = {}> extends Omit<
  QueryContext<S, R, N>,
  "state"
> {
  readonly state: State<S, N>;
  /** Number of the command in the log. */
  readonly position: number;
  /** Publishes an event when the handler has succeeded. */
  readonly publish: <Name extends keyof E & string>(name: Name, ...fields: Given<N, E[Name]>) => void;
  /**
   * Sets the timer with this key, or moves it.
   *
   * @param at cluster time in microseconds
   */
  readonly schedule: <Name extends TN>(
    name: Name,
    at: number,
    key: number,
    ...fields: Given<N, Part<T, Name>>
  ) => void;
  /** Removes the timer with this key, if there is one. */
  readonly cancel: (name: TN, key: number) => void;
  /** Starts an effect when the handler has succeeded. A command is rejected with `Overloaded` if the queue is full. */
  readonly start: <Name extends XN>(name: Name, ...fields: Given<N, Part<X, Name>>) => void;
  /** Returns a number from 0 to `bound` - 1, the same in every replay. */
  readonly random: (bound: number) => number;
  /** Returns a number that no other call returns, such as for an id. */
  readonly nextId: () => number;
  /** Destroys the key of a person when the handler has succeeded: `erase(row.email)`, or `erase({ customerId })`. */
  readonly erase: (person: Person) => void;
}

/** Argument with the fields of a message; none for a message without fields. */
type Given<N, Fields> = keyof FieldValues<N, Fields> extends never ? [] : [fields: FieldValues<N, Fields>];

/** Type of the contract that a declaration gives. The reply to `Add` is `AddReply`. */
export type DeclaredContract<
  CN,
  C,
  CR,
  QN,
  Q,
  QR,
  E,
  TN,
  T,
  R,
  N,
  XN = never,
  X = {},
  XR = {},
> = TypedContract<{
  readonly enums: N;
  readonly commands: DeclaredRequests<CN, C>;
  readonly queries: DeclaredRequests<QN, Q>;
  readonly replies: DeclaredReplies<CN, CR> & DeclaredReplies<QN, QR>;
  readonly events: { readonly [Name in keyof E]: { readonly fields: E[Name]; readonly channel: "events" } };
  readonly channels: { readonly events: {} };
  readonly timers: { readonly [Name in TN & string]: { readonly fields: Part<T, Name> } };
  readonly effects: {
    readonly [Name in XN & string]: { readonly fields: Part<X, Name>; readonly result: Part<XR, Name> };
  };
  readonly rejections: R;
}> &
  Contract;

type DeclaredRequests<Names, Sent> = {
  readonly [Name in Names & string]: {
    readonly fields: Part<Sent, Name>;
    readonly reply: `${Name}Reply`;
  };
};
type DeclaredReplies<Names, Replied> = {
  readonly [Name in Names & string as `${Name}Reply`]: { readonly fields: Part<Replied, Name> };
};
