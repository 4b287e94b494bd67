import type { CommandDefinition, Contract, FieldDefinition, QueryDefinition } from "../contract.ts";
import { messagesOf, replyNames } from "../define-contract.ts";
import { kebab, camel, serviceName } from "../wire/schema/names.ts";
import { Interfaces } from "./interfaces.ts";
import { docLines, documented, indented } from "./source.ts";

type Fields = Readonly<Record<string, FieldDefinition>>;

/**
 * Writes the JSON messages of an application's contracts as TypeScript types: one module without imports,
 * which can be copied to the clients. Each contract has a namespace, because two contracts may have messages
 * of one name.
 *
 * @param api name of the type that lists all requests and channels
 */
export function generateApplicationTypes(contracts: readonly Contract[], api = "Api"): string {
  const names = contracts.map((contract) => camel(serviceName(contract)));
  const namespaces = contracts.flatMap((contract, at) => {
    const lines = typeLines(contract).join("\n").split("\n");
    return [
      ...docLines(contract.doc),
      `export declare namespace ${names[at]} {`,
      ...indented(lines),
      "}",
      "",
    ];
  });
  return [
    "// Generated from the contracts. Types only, for clients of a cluster.",
    "/* eslint-disable */",
    "",
    ...namespaces,
    `/** All requests and channels: \`new LockstepClient<${api}>(…)\`. */`,
    `export type ${api} = ${names.map((name) => `${name}.Api`).join(" & ")};`,
    "",
  ].join("\n");
}

function typeLines(contract: Contract): string[] {
  const { enums, sets } = contract;
  const names = [
    ...Object.entries(enums).map(([name, { values }]) => [name, Object.keys(values)] as const),
    ...Object.entries(sets).map(
      ([name, { bits, naming }]) => [name, naming?.offered ?? Object.keys(bits)] as const,
    ),
  ].map(
    ([name, values]) => `export type ${name} = ${values.map((each) => quoted(camel(each))).join(" | ")};`,
  );
  const interfaces = new Interfaces();
  const messages = messagesOf(contract).flatMap(([kind, name, { doc, fields }]) => [
    ...interfaces.source(name, doc, membersOf(fields, kind === "command" || kind === "query")),
    "",
  ]);
  return [...names, ...(names.length > 0 ? [""] : []), ...messages, ...apiLines(contract)];
}

function apiLines(contract: Contract): string[] {
  const { commands, queries, channels } = contract;
  const service = serviceOf(contract);
  const requests = (definitions: Readonly<Record<string, CommandDefinition | QueryDefinition>>): string[] =>
    Object.entries(definitions).map(
      ([name, definition]) =>
        `${path(service, name)}: { fields: ${name}; reply: ${replyNames(definition).join(" | ")} };`,
    );
  return [
    "/** Requests and channels by path. */",
    "export type Api = {",
    ...indented([
      "commands: {",
      ...indented(requests(commands)),
      "};",
      "queries: {",
      ...indented(requests(queries)),
      "};",
      "channels: {",
      ...indented(Object.keys(channels).flatMap((name) => channelLines(contract, name))),
      "};",
    ]),
    "};",
  ];
}

function channelLines(contract: Contract, name: string): string[] {
  const { channels, events, queries } = contract;
  const service = serviceOf(contract);
  const { doc, key, image } = channels[name]!;
  const imageType = image === undefined ? "never" : replyNames(queries[image]!).join(" | ");
  const own = Object.entries(events).filter(([, { channel }]) => channel === name);
  return [
    ...docLines(doc),
    `${path(service, name)}: {`,
    ...indented([
      `key: ${key === undefined ? "undefined" : "string | number"};`,
      `image: ${imageType};`,
      `events: { ${own.map(([event]) => `${quoted(kebab(event))}: ${event}`).join("; ")} };`,
    ]),
    "};",
  ];
}

/**
 * @param isRequest makes the fields optional that a request may leave out; a reply has every list
 * @returns the source lines of each member
 */
function membersOf(fields: Fields, isRequest: boolean): string[][] {
  return Object.entries(fields).map(([name, field]) => {
    const isList = ["set", "group", "utf8", "data"].includes(field.kind);
    const hasValue = isList || field.fallback !== undefined || field.absent !== undefined;
    const mayLack =
      field.optional === true || "format" in field || "omitsEmpty" in field || (isRequest && hasValue);
    const doc = field.unit === undefined ? field.doc : `${field.doc} (${field.unit})`;
    return documented(doc, `${name}${mayLack ? "?" : ""}: ${typeOf(field, isRequest)};`);
  });
}

function typeOf(field: FieldDefinition, isRequest: boolean): string {
  if ("format" in field) return "Readonly<Record<string, string | number | boolean>>";
  switch (field.kind) {
    case "bool":
      return "boolean";
    case "enum":
      return field.of;
    case "set":
      return `readonly ${field.of}[]`;
    case "group":
      return `readonly {\n${indented(membersOf(field.fields, isRequest).flat(), "    ").join("\n")}\n  }[]`;
    case "ascii":
    case "utf8":
    case "data":
    case "id":
    case "u64":
      return "string";
    default:
      return "number";
  }
}

/** Service under whose name clients send the requests. */
const serviceOf = ({ name, partOf = name }: Contract): string => partOf;
const quoted = (text: string): string => JSON.stringify(text);
const path = (service: string, name: string): string => quoted(`${service}.${kebab(name)}`);
