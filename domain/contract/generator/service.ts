import type { Contract } from "../contract.ts";
import { replyNames } from "../define-contract.ts";
import { camel, serviceName } from "../wire/schema/names.ts";
import { calledOutcomes, calledServices } from "./calls.ts";
import { docLines, indented } from "./source.ts";

/**
 * Writes the declarations that make a contract a service: handlers, the service itself, its client, and the
 * interface for services that call it. Their types follow from those of the messages; their behaviour follows
 * from the contract while the program runs.
 */
export function serviceParts(contract: Contract): string[] {
  return [
    ...messageTypes(contract),
    ...calledServices(contract),
    ...handlers(contract),
    ...service(contract),
    ...client(contract),
    ...binding(contract),
  ];
}

function messageTypes(contract: Contract): string[] {
  const { commands, queries, replies, events } = contract;
  const name = serviceName(contract);
  const request = (name: string, reply: string | readonly string[], more: string): string => {
    const names = replyNames({ reply }).map((each) => `"${each}"`);
    return `    ${name}: { fields: ${name};${more} reply: ${names.join(" | ")} };`;
  };
  const plain = (of: object): string[] => Object.keys(of).map((message) => `    ${message}: ${message};`);
  const part = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [`  ${title}: {};`] : [`  ${title}: {`, ...lines, "  };"];
  return [
    "/** All messages by name, as types. */",
    `export interface ${name}Messages {`,
    ...part(
      "commands",
      Object.entries(commands).map(([command, { reply }]) =>
        request(command, reply, ` encoder: ${command}Encoder;`),
      ),
    ),
    ...part(
      "queries",
      Object.entries(queries).map(([query, { reply }]) => request(query, reply, "")),
    ),
    ...part("replies", plain(replies)),
    ...part("events", plain(events)),
    "  rejection: keyof typeof RejectionCode;",
    "}",
    "/** Every message and timer, for programs that serve any contract, such as a gateway; see `protocol`. */",
    `export const ${camel(name)}Codecs: Codecs<${name}Messages> = messages.codecs();`,
    "",
  ];
}

function handlers(contract: Contract): string[] {
  const { name, commands, queries, timers } = contract;
  const methods = (messages: object, parameter: string): string[] =>
    Object.keys(messages).map(
      (message) => `on${message}(${parameter}: ${message}Decoder, context: Context): Handled;`,
    );
  const ofTimers = Object.entries(timers).flatMap(([timer, { doc, key }]) => [
    ...docLines(`A timer: ${doc} Its key: ${key}. There is no caller to reply to.`),
    ...methods({ [timer]: key }, "timer"),
  ]);
  return [
    `/** Handlers of the ${name} service: one method per command and query, each with exactly one reply or rejection. */`,
    `export interface ${serviceName(contract)}Handlers extends ${["Lifecycle", ...calledOutcomes(contract)].join(", ")} {`,
    ...indented(methods(commands, "command")),
    ...indented(methods(queries, "query")),
    ...indented(ofTimers),
    "}",
    "",
  ];
}

function service(contract: Contract): string[] {
  const name = serviceName(contract);
  const make = `${camel(name)}Service`;
  return [
    `/** The service that a cluster runs, from its handlers: \`${make}(new ${name}())\`. */`,
    `export const ${make}: (handlers: ${name}Handlers) => Service = codec.serviceMaker(messages);`,
    "/** Checks a command or query from outside. @returns the error, for the sender; undefined if there is none */",
    `export const validate${name}Request: codec.Validator = messages.requestValidator();`,
    "",
  ];
}

function client(contract: Contract): string[] {
  const name = serviceName(contract);
  return [
    `/** Sends requests to the ${contract.name} service through a session: one method per command and query. */`,
    `export interface ${name}Client extends codec.Client<${name}Messages> {}`,
    `export const ${name}Client: new (channel: ClientChannel) => ${name}Client = codec.typedClient(messages);`,
    "/** A reply as a plain object with its name. */",
    `export type ${name}Reply = codec.Reply<${name}Messages>;`,
    `export const decode${name}Reply: (message: Uint8Array) => ${name}Reply = codec.replyDecoder(messages);`,
    "",
  ];
}

/**
 * Writes the interface for services that call this one, wherever it runs: requests, and handlers of their
 * outcomes.
 */
function binding(contract: Contract): string[] {
  const name = serviceName(contract);
  if (Object.keys(contract.commands).length === 0) return [];
  return [
    `/** The ${contract.name} service as other services call it, in the same cluster or in another one: one request per command. The outcome arrives later, with the same tag. */`,
    `export interface Bound${name} extends codec.Bound<${name}Messages> {}`,
    `/** Makes requests to the ${contract.name} service, wherever it runs, on behalf of \`caller\`. */`,
    `export const ${name}Binding: new (caller: Caller) => Bound${name} = codec.serviceBinding(messages);`,
    `/** Handlers of the outcomes of requests to the ${contract.name} service: one call per request, in the order of the requests. */`,
    `export interface ${name}Outcomes extends codec.Outcomes<${name}Messages> {}`,
    `export const ${name}OutcomeDecoders: new () => codec.OutcomeDecoders = codec.outcomeDecoders(messages);`,
    `export const dispatch${name}Outcome: codec.OutcomeDispatcher<${name}Outcomes> = codec.outcomeDispatcher(messages);`,
    `export const validate${name}Outcome: codec.OutcomeValidator = codec.outcomeValidator(messages);`,
    "",
  ];
}
