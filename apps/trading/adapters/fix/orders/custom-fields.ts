import { isUtf8 } from "node:buffer";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import { parseJsonObject } from "@lockstep/domain/contract/wire/json/parse-json";

// The custom fields of extensions are one tag with JSON in UTF-8, so that every venue has the same dictionary. Each
// character of a FIX value stands for one byte. JSON escapes the separator of fields, as it does all control characters.

/** The exchange checks the members. @returns undefined unless the value is a JSON object in UTF-8 */
export function decodeCustomFields(value: string): CustomValues | undefined {
  const bytes = Buffer.from(value, "latin1");
  return isUtf8(bytes) ? (parseJsonObject(bytes.toString()) as CustomValues | undefined) : undefined;
}

export function encodeCustomFields(values: CustomValues): string {
  return Buffer.from(JSON.stringify(values)).toString("latin1");
}

/** True if a request asks for nothing but values that an order has. The order may have defaults beside them. */
export function repeatsCustomFields(given: CustomValues = {}, ofOrder: CustomValues = {}): boolean {
  return Object.entries(given).every(([name, value]) => (value ?? "") === "" || value === ofOrder[name]);
}
