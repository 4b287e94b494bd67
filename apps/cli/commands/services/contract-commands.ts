import type { Contract, FieldDefinition, SetNaming } from "@lockstep/domain/contract/contract";
import { Role } from "@lockstep/domain/contract/context";
import { masksByName, offeredNames } from "@lockstep/domain/contract/wire/json/set-names";
import { roleNamingOf } from "@lockstep/host/node/application-roles";
import { replyNames } from "@lockstep/domain/contract/define-contract";
import { generateXml } from "@lockstep/domain/contract/generator/generate";
import { generateApplicationTypes } from "@lockstep/domain/contract/generator/json-types";
import { camel, kebab, upperSnake } from "@lockstep/domain/contract/wire/schema/names";
import { detailsOf } from "@lockstep/gateway/documentation/api-groups";
import { offeredContract } from "@lockstep/gateway/offered-protocol";
import { allProtocolsOf, type Application, projectionsOf, versionOf } from "@lockstep/host/application";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { print } from "../../output/terminal.ts";
import { nearestNames } from "@lockstep/host/node/nearest-names";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Adds `lockstep contract`, which shows an application's requests and answers without a cluster. */
export function addCommands(program: Command, { application }: NamedCluster): void {
  program
    .command("contract")
    .description("list commands, queries, events and rejections with their fields")
    .argument("[name]", "one message, such as open-account, or one service, such as accounts")
    .option("--types", "print all contracts as TypeScript types, for clients")
    .option("--sbe", "print the SBE schema of a service, for programs in other languages")
    .action(
      (name: string | undefined, { types, sbe }: { readonly types?: boolean; readonly sbe?: boolean }) => {
        if (sbe === true) return print(schemaOf(application, name));
        print(types === true ? typesOf(application) : contractText(application, name));
      },
    );
}

/** @param name of the service; by default the first one */
function schemaOf({ protocols }: Application, name: string = protocols[0]!.contract.name): string {
  const found = protocols.find(({ contract }) => contract.name === name);
  if (found !== undefined) return generateXml(found.contract).trimEnd();
  const names = protocols.map(({ contract }) => contract.name).join(", ");
  throw new CodedError("UNKNOWN_NAME", `there is no service ${name}; there are: ${names}`);
}

function typesOf(application: Application): string {
  const { protocols, apiGroups = [] } = application;
  const contracts = [...protocols, ...projectionsOf(application).map(({ protocol }) => protocol)].map(
    offeredContract,
  );
  // Editors show the docs, so these get the details too.
  const detailed = <Request extends { doc: string }>(
    service: string,
    requests: Readonly<Record<string, Request>>,
  ): Record<string, Request> =>
    Object.fromEntries(
      Object.entries(requests).map(([name, request]) => [
        name,
        { ...request, doc: `${request.doc} ${detailsOf(apiGroups, `${service}.${kebab(name)}`) ?? ""}` },
      ]),
    );
  return generateApplicationTypes(
    contracts.map((contract) => ({
      ...contract,
      commands: detailed(contract.name, contract.commands),
      queries: detailed(contract.name, contract.queries),
    })),
  ).trimEnd();
}

/** @throws UnknownNameError when nothing has the name */
export function contractText(application: Application, name?: string): string {
  const { name: applicationName } = application;
  const naming = roleNamingOf(application);
  const all = allProtocolsOf(application)
    .map(offeredContract)
    .map((contract) => ({
      contract,
      entries: entriesOf(contract, naming),
    }));
  if (name === undefined) {
    const head = `${applicationName}, behaviour version ${versionOf(application)}`;
    return [head, ...all.map(({ contract, entries }) => serviceText(contract, entries))].join("\n\n");
  }
  const wanted = kebab(name);
  const parts = all.filter(({ contract }) => contract.name === wanted); // A service and its history have the same name.
  if (parts.length > 0) {
    return parts.map(({ contract, entries }) => serviceText(contract, entries)).join("\n\n");
  }
  const detailed = ({ path, text }: Entry): string =>
    [text, detailsOf(application.apiGroups ?? [], path)].filter(Boolean).join("\n\n");
  const found = all.flatMap(({ entries }) =>
    entries.filter((entry) => entry.name === wanted || entry.path === wanted).map(detailed),
  );
  if (found.length > 0) return found.join("\n\n");
  const names = all.flatMap(({ contract, entries }) => [
    contract.name,
    ...entries.map((entry) => entry.name),
  ]);
  const near = nearestNames(wanted, [...new Set(names)]);
  const what = near.length > 0 ? `; did you mean: ${near.join(", ")}` : "";
  throw new CodedError("UNKNOWN_NAME", `${applicationName} has nothing named ${name}${what}`);
}

interface Entry {
  readonly kind: string;
  readonly name: string;
  readonly path: string;
  readonly text: string;
}

function serviceText(
  { name, schemaId, version, doc, rejections }: Contract,
  entries: readonly Entry[],
): string {
  const kinds = ["commands", "queries", "events"].map((kind) => {
    const texts = entries.filter((entry) => entry.kind === kind).map(({ text }) => indented(text));
    return texts.length === 0 ? [] : [kind, texts.join("\n")];
  });
  const refusals = Object.entries(rejections).map(([label, each]) => `  ${upperSnake(label)}  ${each.doc}`);
  return [
    `${name}: ${doc} (schema ${schemaId}, version ${version})`,
    ...kinds.flat(),
    "rejections",
    ...refusals,
  ].join("\n");
}

function entriesOf(contract: Contract, naming: SetNaming): Entry[] {
  const entry = (kind: string, name: string, lines: readonly string[]): Entry => {
    const shown = kebab(name);
    return { kind, name: shown, path: `${contract.name}.${shown}`, text: lines.join("\n") };
  };
  const requests = (kind: "commands" | "queries"): Entry[] =>
    Object.entries(contract[kind]).map(([name, request]) =>
      entry(kind, name, [
        `${kebab(name)}  ${request.doc}${rolesText(request.roles ?? 0, naming)}`,
        ...fieldLines(contract, request.fields, "  "),
        ...replyNames(request).flatMap((reply) => [
          `  -> ${kebab(reply)}  ${contract.replies[reply]!.doc}`,
          ...fieldLines(contract, contract.replies[reply]!.fields, "     "),
        ]),
      ]),
    );
  const events = Object.entries(contract.events).map(([name, event]) =>
    entry("events", name, [
      `${kebab(name)}  ${event.doc} (channel ${kebab(event.channel)})`,
      ...fieldLines(contract, event.fields, "  "),
    ]),
  );
  return [...requests("commands"), ...requests("queries"), ...events];
}

function fieldLines(
  contract: Contract,
  fields: Readonly<Record<string, FieldDefinition>>,
  indent: string,
): string[] {
  return Object.entries(fields).flatMap(([name, field]) => {
    const optional = field.optional === true ? ", optional" : "";
    const unit = field.unit === undefined ? "" : ` (${field.unit})`;
    const line = `${indent}${name}: ${typeText(contract, field)}${optional}  ${field.doc}${unit}`;
    return field.kind === "group" ? [line, ...fieldLines(contract, field.fields, `${indent}  `)] : [line];
  });
}

/** Describes a field's type in JSON. */
function typeText(contract: Contract, field: FieldDefinition): string {
  switch (field.kind) {
    case "enum":
      return Object.keys(contract.enums[field.of]!.values)
        .map((name) => JSON.stringify(camel(name)))
        .join(" | ");
    case "set":
      return `list of ${offeredNames(contract.sets[field.of]!)
        .map((name) => JSON.stringify(name))
        .join(", ")}`;
    case "ascii":
      return `text, ${field.length} ${field.unicodeSince === undefined ? "characters" : "bytes"} at most`;
    case "utf8":
      if ("format" in field) {
        return `object with ${field.declared?.map(({ name }) => name).join(", ") || "no fields"}`;
      }
      return `text, ${field.bytesMax} bytes at most`;
    case "data":
      return `base64, ${field.bytesMax} bytes at most`;
    case "group":
      return `list, ${field.entriesMax} entries at most`;
    case "bool":
      return "true | false";
    case "id":
    case "u64":
      return `${field.kind} as text`;
    default:
      return field.kind;
  }
}

function rolesText(roles: number, naming: SetNaming): string {
  const masks = masksByName(naming);
  const names = naming.offered.map(camel).filter((name) => (roles & masks.get(name)!) !== 0);
  if ((roles & Role.Gateway) !== 0) names.push("gateway");
  return names.length === 0 ? "" : ` For: ${names.join(", ")}.`;
}

const indented = (text: string): string =>
  text
    .split("\n")
    .map((line) => `  ${line}`)
    .join("\n");
