import type { MessageTypes } from "@lockstep/domain/contract/protocol";
import { differences, inWords } from "./drawing/message-text.ts";
import { ScenarioError } from "./scenario-error.ts";
import type { Message, Vocabulary } from "./drawing/vocabulary.ts";

/** Some of the fields, and of nested ones some of theirs; omitted fields are not compared. */
export type Some<T> = T extends readonly (infer Entry)[]
  ? readonly Some<Entry>[]
  : T extends Uint8Array
    ? T
    : T extends object
      ? { readonly [Field in keyof T]?: Some<T[Field]> }
      : T;

type Distribute<Types, Part extends keyof MessageTypes> = Types extends MessageTypes ? Types[Part] : never;
type KeyOf<T> = T extends object ? keyof T & string : never;
/** Names of commands, queries, replies or events, of all contracts. */
export type NameIn<Types, Part extends "commands" | "queries" | "replies" | "events" | "effects"> = KeyOf<
  Distribute<Types, Part>
>;
/** The contract's definition of the name. */
export type Said<Types, Part extends keyof MessageTypes, Name extends string> =
  Distribute<Types, Part> extends infer Parts
    ? Parts extends object
      ? Name extends keyof Parts
        ? Parts[Name]
        : never
      : never
    : never;
export type FieldsOf<Types, Part extends "commands" | "queries", Name extends string> =
  Said<Types, Part, Name> extends { fields: infer Fields } ? Fields : object;
export type ReplyOf<Types, Part extends "commands" | "queries", Name extends string> =
  Said<Types, Part, Name> extends { reply: infer Reply } ? Reply & string : string;
export type RejectionIn<Types> = Distribute<Types, "rejection"> & string;

/** A reply or event with its name. */
export type Tagged<Types, Part extends "replies" | "events", Name extends string> = Name extends string
  ? { readonly template: Name } & Said<Types, Part, Name>
  : never;

/**
 * Outcome of a command, a query, or a stretch of time. Every `expect…` throws with the complete outcome if it does not
 * match.
 */
export class Outcome<Types extends MessageTypes, Replies extends string> {
  /** @param words describes the step */
  constructor(
    private readonly words: () => string,
    /** Undefined if only time advanced. For a rejection, `template` is "Rejected". */
    readonly reply: Message | undefined,
    readonly events: readonly Message[],
    private readonly vocabulary: Vocabulary,
  ) {}

  /** Expects the reply, or one of the events, to be this message with at least these fields. */
  expect<Name extends Replies>(name: Name, fields?: Some<Said<Types, "replies", Name>>): this;
  expect<Name extends NameIn<Types, "events">>(name: Name, fields?: Some<Said<Types, "events", Name>>): this;
  expect(name: string, fields: object = {}): this {
    const isEvent = this.vocabulary.term(name).message.kind === "event";
    const candidates = (isEvent ? this.events : [this.reply]).filter((message) => message?.template === name);
    const found = candidates.map((message) => differences(this.vocabulary, message!, fields));
    if (found.some((lines) => lines.length === 0)) return this;
    const expected = `${isEvent ? "event" : "reply"} ${inWords(this.vocabulary, { ...fields, template: name })}`;
    const nearest = found.toSorted((a, b) => a.length - b.length)[0] ?? [];
    throw this.mismatch(expected, nearest);
  }

  /** Expects a rejection with this code's name, and no events. */
  expectRejection(name: RejectionIn<Types>, value?: number): this {
    const { reply, events } = this;
    const isIt = reply?.template === "Rejected" && reply.rejection === name;
    const isValue = value === undefined || reply?.value === value;
    if (isIt && isValue && events.length === 0) return this;
    const expected = value === undefined ? `rejection ${name}` : `rejection ${name}, value ${value}`;
    throw this.mismatch(`${expected}, and no events`);
  }

  /** Expects exactly these events, in this order; each is a name, or a name with some of its fields. */
  expectEvents(...expected: readonly ExpectedEvent<Types>[]): this {
    const wanted = expected.map((each) => {
      const [name, fields = {}] = (typeof each === "string" ? [each] : each) as [string, object?];
      return { ...fields, template: name };
    });
    const found = wanted.flatMap(({ template, ...fields }, at) => {
      const event = this.events[at];
      if (event === undefined || event.template !== template) return [`  event ${at + 1}: is another one`];
      return differences(this.vocabulary, event, fields).map((line) => `  event ${at + 1},${line.slice(1)}`);
    });
    if (found.length === 0 && this.events.length === wanted.length) return this;
    const lines = wanted.map((event) => `event ${inWords(this.vocabulary, event)}`);
    throw this.mismatch(lines.length === 0 ? "no events" : `exactly\n${indented(lines)}`, found);
  }

  /** Expects no event with this name; without a name, no event at all. */
  expectNo(name?: NameIn<Types, "events">): this {
    const found = name === undefined ? this.events : this.all(name);
    if (found.length === 0) return this;
    throw this.mismatch(`no ${name ?? "events"}`);
  }

  /** Returns the events with this name. @throws ScenarioError for a name that no event has, which would always find none */
  all<Name extends NameIn<Types, "events">>(name: Name): Tagged<Types, "events", Name>[] {
    if (!this.vocabulary.hasEvent(name)) throw new ScenarioError(`no contract here has an event ${name}`);
    return this.events.filter(({ template }) => template === name) as Tagged<Types, "events", Name>[];
  }

  private mismatch(expected: string, found: readonly string[] = []): ScenarioError {
    const came = [this.reply, ...this.events].filter((message) => message !== undefined);
    const lines = came.map((message) => {
      const kind = message === this.reply ? (message.template === "Rejected" ? "" : "reply ") : "event ";
      return `${kind}${inWords(this.vocabulary, message)}`;
    });
    return new ScenarioError(
      [
        this.words(),
        `expected ${expected}`,
        ...found,
        lines.length === 0 ? "nothing came" : `came\n${indented(lines)}`,
      ].join("\n"),
    );
  }
}

/** An event's name, alone or with some of its fields. */
export type ExpectedEvent<Types> =
  NameIn<Types, "events"> extends infer Name
    ? Name extends string
      ? Name | readonly [name: Name, fields: Some<Said<Types, "events", Name>>]
      : never
    : never;

function indented(lines: readonly string[]): string {
  return lines.map((line) => `  ${line.replaceAll("\n", "\n  ")}`).join("\n");
}
