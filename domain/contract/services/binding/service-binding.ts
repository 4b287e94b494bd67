import type { CallOutcome, Caller, Context } from "../../context.ts";
import { REJECTED_TEMPLATE_ID } from "../../contract.ts";
import { replyNames } from "../../define-contract.ts";
import { camel } from "../../wire/schema/names.ts";
import { OutcomeUnknown } from "../../outcome.ts";
import type { Handled } from "../../service.ts";
import type { ContractMessages } from "./contract-messages.ts";
import type { Decoder, Encoder } from "../../wire/codec/flyweights.ts";
import type { Validator } from "../../wire/codec/validator.ts";

/**
 * Makes the class that sends requests to a service, wherever it runs, on behalf of a caller: one method for
 * each command.
 */
export function serviceBinding<Bound>(messages: ContractMessages): new (caller: Caller) => Bound {
  const { schemaId } = messages.contract;
  const names = Object.keys(messages.contract.commands);
  const classes = names.map((name) => messages.encoder<Encoder<object>>(name));
  class Binding {
    readonly boundCaller: Caller;
    readonly encoders: readonly Encoder<object>[] = classes.map((Class) => new Class());

    constructor(caller: Caller) {
      this.boundCaller = caller;
    }
  }
  for (const [at, name] of names.entries()) {
    Object.assign(Binding.prototype, {
      [camel(name)](this: Binding, context: Context, tag: number): Encoder<object> {
        return this.encoders[at].claim(
          context.call(this.boundCaller, tag),
          context.versionOf?.(schemaId) ?? context.version,
        );
      },
    });
  }
  return Binding as unknown as new (caller: Caller) => Bound;
}

/** One reused decoder for each reply to a command, by template id. */
export class OutcomeDecoders {
  readonly replies: ReadonlyMap<number, Decoder<object>>;
  readonly outcomeUnknown: OutcomeUnknown = new OutcomeUnknown();

  constructor(messages: ContractMessages) {
    const { commands, replies } = messages.contract;
    const names = new Set(Object.values(commands).flatMap(replyNames));
    const decoders = [...names, "Rejected"].map((name) => {
      const Class = messages.decoder<Decoder<object>>(name);
      return [replies[name]?.id ?? REJECTED_TEMPLATE_ID, new Class()] as const;
    });
    this.replies = new Map(decoders);
  }
}

export function outcomeDecoders(messages: ContractMessages): new () => OutcomeDecoders {
  return class extends OutcomeDecoders {
    constructor() {
      super(messages);
    }
  };
}

/** Calls the handler of one outcome. */
export type OutcomeDispatcher<Outcomes> = (
  handlers: Partial<Outcomes>,
  decoders: OutcomeDecoders,
  outcome: CallOutcome,
  context: Context,
) => Handled;

type OutcomeHandler = (outcome: object, tag: number, context: Context) => Handled;

export function outcomeDispatcher<Outcomes>({ contract }: ContractMessages): OutcomeDispatcher<Outcomes> {
  const commands = new Map(
    Object.entries(contract.commands).map(([name, command]) => [
      command.id,
      { handler: `on${name}Outcome`, replies: repliesTo(contract, command) },
    ]),
  );
  return (handlers, decoders, { templateId, unknownReason, view, offset, tag }, context) => {
    const command = commands.get(templateId);
    if (command === undefined) return;
    const reply = unknownReason === 0 ? view.getUint16(offset + 2, true) : 0;
    const decoder = command.replies.has(reply) ? decoders.replies.get(reply) : undefined;
    const outcome = decoder?.wrap(view, offset) ?? decoders.outcomeUnknown.because(unknownReason);
    const named = handlers as Partial<Record<string, OutcomeHandler>>;
    named[command.handler]?.(outcome, tag, context);
  };
}

/**
 * Checks the bytes of another cluster's answer to a command.
 * @returns the error; undefined if there is none
 */
export type OutcomeValidator = (templateId: number, ...message: Parameters<Validator>) => string | undefined;

export function outcomeValidator(messages: ContractMessages): OutcomeValidator {
  const { contract } = messages;
  const { name, schemaId, commands, replies } = contract;
  const names = new Map(Object.entries(replies).map(([reply, { id }]) => [id, reply]));
  const answers = new Map(
    Object.values(commands).map((command) => [command.id, repliesTo(contract, command)]),
  );
  const validators = new Map<number, Validator>();
  return (templateId, view, offset, length) => {
    if (length < 8) return `a message has ${length} bytes, fewer than a message header's 8`;
    const schema = view.getUint16(offset + 4, true);
    if (schema !== schemaId) return `schema ${schema} is not that of ${name}, ${schemaId}`;
    const reply = view.getUint16(offset + 2, true);
    if (reply !== REJECTED_TEMPLATE_ID && answers.get(templateId)?.has(reply) !== true) {
      return `template ${reply} is not an answer to command ${templateId} of ${name}`;
    }
    const validate = validators.get(reply) ?? messages.validator(names.get(reply) ?? "Rejected");
    validators.set(reply, validate);
    return validate(view, offset, length);
  };
}

/** Template ids of the replies to a command, and of the rejection. */
function repliesTo(
  { replies }: ContractMessages["contract"],
  command: { readonly reply: string | readonly string[] },
): ReadonlySet<number> {
  return new Set([...replyNames(command).map((name) => replies[name].id), REJECTED_TEMPLATE_ID]);
}
