import type { Context } from "../../context.ts";
import type { OutcomeUnknown } from "../../outcome.ts";
import type { MessageTypes } from "../../protocol.ts";
import type { Handled, Tagged } from "../../service.ts";
import type { Decoder } from "../../wire/codec/flyweights.ts";

/** A reply or rejection as a plain object with its name. */
export type Reply<Types extends MessageTypes, Name extends keyof Types["replies"] = keyof Types["replies"]> =
  | { [Each in Name]: Tagged<Each & string, Types["replies"][Each]> }[Name]
  | Tagged<"Rejected", Rejected>;

/** The rejection, which every contract has. */
interface Rejected {
  code: number;
  value?: number | undefined;
}

/** Client of a service: one method for each command and query. */
export type Client<Types extends MessageTypes> = {
  [Name in keyof Requests<Types> as Uncapitalize<Name & string>]: (
    value: Requests<Types>[Name]["fields"],
  ) => Promise<Reply<Types, Requests<Types>[Name]["reply"]>>;
};

type Requests<Types extends MessageTypes> = Types["commands"] & Types["queries"];

/**
 * Requests to a service from another one: one method for each command. The outcome arrives later, with the
 * same tag.
 */
export type Bound<Types extends CallableTypes> = {
  [Name in keyof Types["commands"] as Uncapitalize<Name & string>]: (
    context: Context,
    tag: number,
  ) => Types["commands"][Name]["encoder"];
};

interface CallableTypes extends MessageTypes {
  readonly commands: Readonly<Record<string, { fields: object; reply: string; encoder: object }>>;
}

/** Handlers of outcomes: one for each command. */
export type Outcomes<Types extends MessageTypes> = {
  [Name in keyof Types["commands"] as `on${Name & string}Outcome`]: OutcomeHandler<Types, Name>;
};

export type OutcomeHandler<Types extends MessageTypes, Name extends keyof Types["commands"]> = (
  outcome: ReplyReader<Types, Types["commands"][Name]["reply"]> | OutcomeUnknown,
  tag: number,
  context: Context,
) => Handled;

type ReplyReader<Types extends MessageTypes, Name extends keyof Types["replies"]> =
  | { [Each in Name]: Decoder<Types["replies"][Each]> & Template<Each> }[Name]
  | (Decoder<Rejected> & Template<"Rejected">);

interface Template<Name> {
  readonly template: Name;
}
