import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { contractSchema } from "@lockstep/domain/contract/wire/schema/contract-schema";
import type { Json, JsonObject } from "@lockstep/domain/contract/wire/json/json";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { camel } from "@lockstep/domain/contract/wire/schema/names";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import type { Block, Field } from "@lockstep/domain/contract/wire/schema/schema";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

const HEADER_BYTES = 8;

/**
 * Holds the codecs of a contract that were generated as code, by an earlier build, against it: a field that only one of them
 * knows would be dropped, and one that has another place be misread by the next build.
 *
 * @throws StaleMessagesError naming the first field
 */
export function checkGenerated({ contract, messages }: Protocol): void {
  const generated = messages.filter(({ madeFrom }) => madeFrom !== contract);
  if (generated.length === 0) return;
  const layouts = new Map(contractSchema(contract).messages.map((message) => [message.id, message]));
  const buffer = new MessageBuffer();
  for (const message of generated) {
    if (message.kind === "rejection") continue;
    const json = sample(contract, message.definition.fields);
    const stale = staleField(message, json, layouts.get(message.templateId)!, buffer);
    if (stale === undefined) continue;
    throw new CodedError(
      "STALE_MESSAGES",
      `the contract ${contract.name} has changed since its messages were generated: they differ in ${stale}. ` +
        "Run npm run generate, then npm run build",
    );
  }
}

/** @returns the path of the first field in which codec and contract differ; undefined when there is none */
function staleField(
  message: MessageProtocol,
  json: JsonObject,
  layout: Block,
  buffer: MessageBuffer,
): string | undefined {
  try {
    message.fromJson(json, buffer);
  } catch (error) {
    if (error instanceof ContractError) return error.field; // It needs another field, or refuses the value.
    throw error;
  }
  const { view } = buffer;
  const read = message.toJson(view, 0);
  const isLost = (name: string): boolean => JSON.stringify(read[name]) !== JSON.stringify(json[name]);
  const isMoved = ({ name, offset }: Field): boolean => {
    const lowestByte = Number(json[name]); // Of a number or boolean; NaN for others.
    return lowestByte >= 0 && view.getUint8(HEADER_BYTES + offset) !== lowestByte;
  };
  const stale = Object.keys(json).find(isLost) ?? layout.fields.find(isMoved)?.name;
  if (stale !== undefined) return `${message.name}.${stale}`;
  return view.getUint16(0, true) === layout.blockLength ? undefined : message.name;
}

/**
 * Every field has a value, and numbers another one each: it tells where they are. None is a fallback, which encoders leave out.
 */
function sample(contract: Contract, fields: Readonly<Record<string, FieldDefinition>>): JsonObject {
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, field], nth): [string, Json][] => {
      if ("format" in field) return []; // Custom fields are younger than all generated codecs.
      const value = 1 + (nth % 200);
      return [[name, valueOf(contract, field, value === field.fallback ? value + 1 : value)]];
    }),
  );
}

function valueOf(contract: Contract, field: FieldDefinition, nth: number): Json {
  const last = (names: Readonly<Record<string, number>>): string => {
    const all = Object.entries(names);
    const other = all.findLast(([name, value]) => name !== field.fallback && value !== field.fallback);
    return camel((other ?? all.at(-1)!)[0]);
  };
  switch (field.kind) {
    case "bool":
      return field.fallback !== true;
    case "enum":
      return last(contract.enums[field.of]!.values);
    case "set": {
      // A bit may have several names, and is read back by the one that is offered.
      const { bits, naming } = contract.sets[field.of]!;
      return [naming === undefined ? last(bits) : camel(naming.offered.at(-1)!)];
    }
    case "ascii":
    case "utf8":
      return "a";
    case "data":
      return "YQ==";
    case "group":
      return [sample(contract, field.fields)];
    case "id":
    case "u64":
      return `${nth}`;
    default:
      return nth;
  }
}
