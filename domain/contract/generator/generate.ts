import { directionOf } from "../services/binding/contract-messages.ts";
import { contractSchema, timerSchema } from "../wire/schema/contract-schema.ts";
import type { Contract } from "../contract.ts";
import type { Schema } from "../wire/schema/schema.ts";
import { callImports } from "./calls.ts";
import { codecs } from "./codecs.ts";
import { generateSbeXml } from "./sbe-xml.ts";
import { schemaSource } from "./schema-source.ts";
import { serviceParts } from "./service.ts";

/** Imports of a generated module. */
export interface GeneratedImports {
  readonly runtime: string;
  /** Module of the contract; it exports the contract as `contractName`. */
  readonly contract: string;
  readonly contractName: string;
}

/** Writes the source of `<name>-messages.ts`. */
export function generateMessages(contract: Contract, imports: GeneratedImports): string {
  const schema = contractSchema(contract);
  const messages = [...schema.messages, ...timerSchema(contract).messages];
  return assemble(
    `the contract ${contract.name}, version ${contract.version}; change that and run npm run generate`,
    imports.runtime,
    [
      `import { ${imports.contractName} } from "${imports.contract}";`,
      ...callImports(contract),
      "",
      `const messages: codec.ContractMessages = new codec.ContractMessages(${imports.contractName});`,
    ],
    [...codecs({ ...schema, messages }, (name) => directionOf(contract, name)), ...serviceParts(contract)],
  );
}

/** Writes the content of `<name>.sbe.xml`. */
export function generateXml(contract: Contract): string {
  return generateSbeXml(contractSchema(contract));
}

/** Writes codecs without a service, for a schema that is not one of our contracts. */
export function generateCodecs(schema: Schema, runtime: string): string {
  return assemble(
    `the schema ${schema.name}, id ${schema.id}, version ${schema.version}`,
    runtime,
    ["", ...schemaSource(schema), "const messages: codec.MessageSet = new codec.MessageSet(schema);"],
    codecs(schema, () => "any"),
  );
}

function assemble(origin: string, runtime: string, head: readonly string[], body: readonly string[]): string {
  const source = [...head, "", ...body].join("\n").trimEnd();
  const types = runtimeTypes.filter((name) => new RegExp(`\\b${name}\\b`).test(source));
  return [
    `// Generated from ${origin}. Do not edit.`,
    ...(types.length === 0 ? [] : [`import type { ${types.join(", ")} } from "${runtime}";`]),
    `import * as codec from "${runtime}";`,
    source,
    "",
  ].join("\n");
}

const runtimeTypes = ["Caller", "ClientChannel", "Codecs", "Context", "Handled", "Lifecycle", "Service"];
