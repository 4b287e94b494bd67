import type {
  Decoder,
  DecoderClass,
  Encoder,
  EncoderClass,
  EventEncoder,
  ReplyEncoder,
  TimerDecoder,
  TimerEncoder,
} from "./wire/codec/flyweights.ts";
import type { OutcomeHandler } from "./services/binding/service-types.ts";
import type { Context, Service } from "./context.ts";
import type { builtInRejections, Contract, Field, Group } from "./contract.ts";
import type { EffectOutcome, EffectStarter } from "./services/effects/effect-types.ts";
import type { Optional } from "./fields.ts";
import type { Handled, Lifecycle } from "./service.ts";

/**
 * Infers the types of a contract's messages from its value: `MessageOf<typeof exchangeContract,
 * "PlaceOrder">`. The module of a service's messages gives them short names.
 */

type Definition<C extends Contract> = NonNullable<C["types"]>;
/** A part of a contract's definition, such as its commands or enums, with its literal types. */
export type Part<C extends Contract, Name extends string> =
  Definition<C> extends { readonly [Key in Name]: infer Messages } ? Messages : {};

type Requests<C extends Contract> = Part<C, "commands"> & Part<C, "queries">;
export type Messages<C extends Contract> = Requests<C> &
  Part<C, "replies"> &
  Part<C, "events"> &
  Part<C, "timers"> &
  Refusal;

/** The rejection, which every contract has. */
interface Refusal {
  readonly Rejected: {
    readonly fields: { readonly code: Field<"u16">; readonly value: Optional<Field<"i53">> };
  };
}

/** The names of all messages and timers of a contract. */
export type NameOf<C extends Contract> = keyof Messages<C> & string;

/** A message as a plain object: a request as its caller writes it, and any other as its reader gets it. */
export type MessageOf<C extends Contract, Name extends NameOf<C>> = FieldValues<
  Part<C, "enums">,
  FieldsOf<Messages<C>[Name]>,
  Name extends keyof Requests<C> ? "written" : "read"
>;

type Values<C extends Contract, Name extends NameOf<C>, How extends Use> = FieldValues<
  Part<C, "enums">,
  FieldsOf<Messages<C>[Name]>,
  How
>;

/** A writer may leave out a later field with a fallback, so earlier programs still compile. A reader always gets it. */
type Use = "read" | "written";

export type FieldsOf<Message> = Message extends { readonly fields: infer Fields } ? Fields : never;

/** Fields as a plain object. @typeParam Enums the contract's */
export type FieldValues<Enums, Fields, How extends Use = "read"> = Flat<
  {
    -readonly [Name in keyof Fields as MayLack<Fields[Name], How> extends true ? never : Name]: FieldValue<
      Enums,
      Fields[Name],
      How
    >;
  } & {
    -readonly [Name in keyof Fields as MayLack<Fields[Name], How> extends true ? Name : never]?:
      | FieldValue<Enums, Fields[Name], How>
      | undefined;
  }
>;
/** Joins an intersection into one object type, which compiler errors show more clearly. */
export type Flat<Type> = { [Name in keyof Type]: Type[Name] };

/**
 * True for a field that programs may leave out: an optional one, or a later one, which earlier programs do not know.
 */
type MayLack<Of, How extends Use> = Of extends { readonly optional: true }
  ? true
  : Of extends { readonly since: number }
    ? Of extends { readonly fallback: unknown }
      ? How extends "written"
        ? true
        : false
      : true
    : false;

export type FieldValue<Enums, Of, How extends Use = "read"> =
  Of extends Field<keyof Scalars>
    ? Scalars[Of["kind"]]
    : Of extends { readonly kind: "enum"; readonly of: infer Name }
      ? ValueOf<EnumsOf<Enums>, Name>
      : Of extends Group<infer Entry>
        ? readonly FieldValues<Enums, Entry, How>[]
        : never;

interface Scalars {
  readonly u8: number;
  readonly u16: number;
  readonly u32: number;
  readonly i32: number;
  readonly u53: number;
  readonly i53: number;
  readonly id: number;
  readonly u64: bigint;
  readonly bool: boolean;
  readonly set: number;
  readonly ascii: string;
  readonly utf8: string;
  readonly data: Uint8Array;
}

type EnumsOf<Enums> = {
  readonly [Name in keyof Enums]: Enums[Name] extends { readonly values: infer Values } ? Values : never;
};
type ValueOf<Named, Name> = Name extends keyof Named ? Named[Name][keyof Named[Name]] : never;

/** Numbers of a contract's enums and bits of its sets, by name: `Side.Buy`. */
export type NumbersOf<C extends Contract> = EnumsOf<Part<C, "enums">> & BitsOf<Part<C, "sets">>;
type BitsOf<Sets> = {
  readonly [Name in keyof Sets]: Sets[Name] extends { readonly bits: infer Bits }
    ? { readonly [Bit in keyof Bits]: number }
    : never;
};

/** Rejection codes of a contract, by name. */
export type RejectionCodesOf<C extends Contract> = {
  readonly [Name in RejectionOf<C>]: number;
};
type RejectionOf<C extends Contract> =
  | (keyof Part<C, "rejections"> & string)
  | keyof typeof builtInRejections;

/** Decoder of a message from the log or from a client. */
export type DecoderOf<C extends Contract, Name extends NameOf<C>> = Name extends keyof Part<C, "timers">
  ? TimerDecoder<Values<C, Name, "read">>
  : Name extends keyof Part<C, "replies"> | "Rejected"
    ? Decoder<Values<C, Name, "read">> & { readonly template: Name }
    : Decoder<Values<C, Name, "read">>;

/** Encoder of a message, into a handler's replies, events or timers, or into a buffer. */
export type EncoderOf<C extends Contract, Name extends NameOf<C>> = TextCopies<FieldsOf<Messages<C>[Name]>> &
  (Name extends keyof Part<C, "timers">
    ? TimerEncoder<Values<C, Name, "written">>
    : Name extends keyof Part<C, "events">
      ? EventEncoder<Values<C, Name, "written">>
      : Name extends keyof Requests<C>
        ? Encoder<Values<C, Name, "written">>
        : ReplyEncoder<Values<C, Name, "written">>);

/** Methods that copy text at a fixed offset from another message without making a string. */
type TextCopies<Fields> = {
  readonly [
    Name in keyof Fields as Fields[Name] extends Field<"ascii"> ? `copy${Capitalize<Name & string>}` : never
  ]: (from: DataView, fromOffset: number) => void;
};

export type DecodersOf<C extends Contract> = {
  readonly [Name in NameOf<C>]: DecoderClass<DecoderOf<C, Name>>;
};
export type EncodersOf<C extends Contract> = {
  readonly [Name in NameOf<C>]: EncoderClass<EncoderOf<C, Name>>;
};

/** All messages by name, as types, for protocols, clients and tests. */
export interface MessagesOf<C extends Contract> {
  readonly commands: {
    readonly [Name in keyof Part<C, "commands"> & NameOf<C>]: {
      readonly fields: MessageOf<C, Name>;
      readonly encoder: EncoderOf<C, Name>;
      readonly reply: RepliesTo<Part<C, "commands">[Name]>;
    };
  };
  readonly queries: {
    readonly [Name in keyof Part<C, "queries"> & NameOf<C>]: {
      readonly fields: MessageOf<C, Name>;
      readonly reply: RepliesTo<Part<C, "queries">[Name]>;
    };
  };
  readonly replies: { readonly [Name in keyof Part<C, "replies"> & NameOf<C>]: MessageOf<C, Name> };
  readonly events: { readonly [Name in keyof Part<C, "events"> & NameOf<C>]: MessageOf<C, Name> };
  readonly effects: {
    readonly [Name in EffectNameOf<C>]: {
      readonly fields: EffectFieldsOf<C, Name>;
      readonly result: EffectResultOf<C, Name, "written">;
    };
  };
  readonly rejection: RejectionOf<C>;
}

/** The names of the replies that confirm a request. */
export type RepliesTo<Request> = Request extends { readonly reply: infer Reply }
  ? Reply extends readonly (infer Each extends string)[]
    ? Each
    : Reply extends string
      ? Reply
      : never
  : never;

/**
 * Handlers of a service: one method for each command, query and timer, and for the outcome of each command
 * that it calls of other services.
 */
export type HandlersOf<C extends Contract> = Lifecycle & {
  [Name in Handleable<C> as `on${Name}`]: Handler<DecoderOf<C, Name>>;
} & CalledOutcomes<C> & {
    [Name in EffectNameOf<C> as `on${Name}Outcome`]: Handler<OutcomeOf<C, Name>>;
  };

export type EffectNameOf<C extends Contract> = keyof Part<C, "effects"> & string;

export type EffectFieldsOf<
  C extends Contract,
  Name extends EffectNameOf<C>,
  How extends Use = "read",
> = FieldValues<Part<C, "enums">, FieldsOf<Part<C, "effects">[Name]>, How>;

export type EffectResultOf<
  C extends Contract,
  Name extends EffectNameOf<C>,
  How extends Use = "read",
> = FieldValues<
  Part<C, "enums">,
  Part<C, "effects">[Name] extends { readonly result: infer Result } ? Result : {},
  How
>;

/** Outcome of an effect, as its handler gets it. */
export type OutcomeOf<C extends Contract, Name extends EffectNameOf<C>> = EffectOutcome<
  EffectFieldsOf<C, Name>,
  EffectResultOf<C, Name>
>;

/** Effects of a contract by name: `effects.SendEmail.start(context, { … })`. */
export type EffectsOf<C extends Contract> = {
  readonly [Name in EffectNameOf<C>]: EffectStarter<EffectFieldsOf<C, Name, "written">>;
};

/**
 * Builds a service from an object with a handler for each message, timer and outcome. The objects in its
 * `handledBy` may have some of these handlers instead.
 */
export type ServiceMaker<Handlers extends Lifecycle> = <Given extends Divided<Handlers>>(
  service: Given &
    Omit<Handlers, HandledElsewhere<Given>> &
    Unhandled<HandledElsewhere<Given> & keyof Handlers>,
) => Service;
type Divided<Handlers> = Lifecycle & { readonly handledBy?: readonly Partial<Handlers>[] };
type Unhandled<Names> = { readonly [Name in Exclude<Names, keyof Lifecycle> & string]?: undefined };
type HandledElsewhere<Given> = Given extends { readonly handledBy: readonly (infer Part)[] }
  ? Part extends object
    ? keyof Part
    : never
  : never;

type Handleable<C extends Contract> = (keyof Requests<C> | keyof Part<C, "timers">) & NameOf<C>;

/** A handler, declared as a method so that its parameters may have narrower types. */
type Handler<Message> = { handle(message: Message, context: Context): Handled }["handle"];

/** Methods with which a service calls another one: one for each command that its contract names. */
export type CallsOf<C extends Contract, Other extends Contract> = {
  [Each in CalledOf<C> as Each["contract"] extends Other ? Each["call"] : never]: Each["make"];
};

type CalledOutcomes<C extends Contract> = { [Each in CalledOf<C> as Each["outcome"]]: Each["handle"] };

/** Union of the commands that a service calls of others. */
type CalledOf<C extends Contract> = CalledCommand<
  Part<C, "calls"> extends readonly (infer Each)[] ? Each : never
>;
type CalledCommand<Each> = Each extends { readonly contract: infer Other extends Contract }
  ? { [Name in CalledNames<Each, Other>]: CalledAs<Other, Name> }[CalledNames<Each, Other>]
  : never;
type CalledNames<Each, Other extends Contract> = (Each extends { readonly commands: readonly (infer Name)[] }
  ? Name
  : keyof Part<Other, "commands">) &
  keyof MessagesOf<Other>["commands"] &
  string;
interface CalledAs<Other extends Contract, Name extends keyof MessagesOf<Other>["commands"] & string> {
  readonly contract: Other;
  readonly call: Uncapitalize<Name>;
  readonly make: (context: Context, tag: number) => MessagesOf<Other>["commands"][Name]["encoder"];
  readonly outcome: `on${Name}Outcome`;
  readonly handle: OutcomeHandler<MessagesOf<Other>, Name>;
}

/** Numbers of one enum, as fields hold them. */
export type EnumOf<C extends Contract, Name extends keyof Part<C, "enums">> = ValueOf<
  EnumsOf<Part<C, "enums">>,
  Name
>;

/**
 * Type of a contract. An interface gives it a short name in compiler errors: `interface Shop extends
 * ContractOf<typeof shopContract> {}`.
 */
export type ContractOf<C extends Contract> = C;
