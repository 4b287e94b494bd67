import type { MessageTypes } from "@lockstep/domain/contract/protocol";

/** What a feature's type says about messages. */
interface TypedFeature {
  readonly messageTypes?: MessageTypes;
}

/**
 * Message types of an application with these features, as scenarios write them. One feature whose messages are unknown
 * makes all untyped, because any name may be one of its own.
 */
export type FeatureMessages<F extends TypedFeature> = string extends TypesOf<F>["rejection"]
  ? MessageTypes
  : Each<TypesOf<F>, CustomValuesOf<F>>;

type TypesOf<F> = F extends unknown
  ? "messageTypes" extends keyof F
    ? Extract<F["messageTypes"], MessageTypes>
    : MessageTypes
  : never;

/** Intersects the custom fields of all extensions. */
type CustomValuesOf<F> = (
  F extends { readonly types?: { readonly customFields: infer Values } } ? (values: Values) => void : never
) extends (values: infer All) => void
  ? All
  : never;

type Each<Types, Values> = Types extends MessageTypes ? WithCustomValues<Types, Values> : never;

/** Codecs have `customFields` as JSON text. Scenarios read an object, and write either. */
export interface WithCustomValues<Types extends MessageTypes, Values> {
  readonly commands: Requests<Types["commands"], Values>;
  readonly queries: Requests<Types["queries"], Values>;
  readonly replies: Outputs<Types["replies"], Values>;
  readonly events: Outputs<Types["events"], Values>;
  readonly effects: NonNullable<Types["effects"]>;
  /** With those that every extension and every custom field implies. */
  readonly rejection: Types["rejection"] | `${string}Failed` | `Bad${Capitalize<keyof Values & string>}`;
}

type Requests<All extends MessageTypes["commands"], Values> = {
  readonly [Name in keyof All]: {
    readonly fields: Replaced<All[Name]["fields"], Values | string> & object;
    readonly reply: All[Name]["reply"];
  };
};

type Outputs<All, Values> = { readonly [Name in keyof All]: Replaced<All[Name], Values> & object };

type Replaced<Fields, Values> = {
  [Name in keyof Fields]: Name extends "customFields"
    ? Values
    : Fields[Name] extends readonly (infer Entry extends object)[]
      ? readonly Replaced<Entry, Values>[]
      : Fields[Name];
};
