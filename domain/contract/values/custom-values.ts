import type { CustomValues } from "../contract.ts";

export const NO_CUSTOM_VALUES: CustomValues = Object.freeze({});

/** Reads custom fields that a service has accepted. */
export function customValuesOf(text: string): CustomValues {
  return text === "" ? NO_CUSTOM_VALUES : (JSON.parse(text) as CustomValues);
}

/** Reads a text from outside. @returns undefined unless it is a JSON object */
export function parsedObject(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const json: unknown = JSON.parse(text);
    return typeof json === "object" && json !== null && !Array.isArray(json)
      ? (json as Record<string, unknown>)
      : undefined;
  } catch {
    return undefined; // It is no JSON at all.
  }
}
