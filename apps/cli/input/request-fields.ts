import { ContractError } from "@lockstep/domain/contract/errors/contract-error";
import { parseWithDecimals } from "@lockstep/domain/contract/wire/json/parse-json";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { RequestName } from "../application-outline.ts";

/** Fields of a request, by their names in the contract. */
export type Fields = Record<string, unknown>;

/** @param json as typed, or read from a file. @throws Error for text that is not a JSON object */
export function parseFields({ name }: RequestName, json: string): Fields {
  let value: unknown;
  try {
    value = parseWithDecimals(json.replace(/^\uFEFF/, ""));
  } catch (error) {
    throw new Error(
      `the fields of ${name} are not JSON: ${(error as Error).message}; write them as '{"name": 1}', in single quotes`,
    );
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new Error(`the fields of ${name} are ${json}; they are a JSON object, such as '{"name": 1}'`);
  }
  return value as Fields;
}

/** Encodes a request after a check of all fields. @throws Error that names the field and its expected value */
export function encoded(entry: RequestEntry, fields: Fields): Uint8Array {
  try {
    return entry.encode(fields).slice();
  } catch (error) {
    throw error instanceof ContractError ? fieldError(entry, error) : error;
  }
}

/** Adds the place where all fields are listed to the refusal of one. */
export function fieldError({ name }: RequestName, { code, message }: CodedMessage): Error {
  return new Error(`${code}: ${message.replace(/\.$/, "")} (all fields: lockstep contract ${name})`);
}

interface CodedMessage {
  readonly code: string;
  readonly message: string;
}
