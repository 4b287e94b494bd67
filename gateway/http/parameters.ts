import { Problem } from "../problem.ts";
import { readJson } from "./json-body.ts";

/**
 * Refuses escapes in a URL that are not UTF-8: they would be taken for the text itself.
 *
 * @throws Problem
 */
export function checkEscapes(url: string): void {
  if (!url.includes("%")) return;
  try {
    decodeURIComponent(url);
  } catch {
    throw new Problem(
      "INVALID_PARAMETER",
      "The URL has escapes that are not UTF-8: é is %C3%A9, and % is %25.",
    );
  }
}

/**
 * Converts text from a URL to the JSON form of a message: numbers where its schema has integers, true and false where
 * it has booleans, arrays where it has arrays (repeated, with commas, or as JSON), and objects from JSON. Text that is not such a value stays text, and
 * the contract refuses it by name. A number has only one spelling, that of events: a subscription to the key 01 would
 * not find the events of shelf 1.
 */
export function parametersToJson(
  schema: Readonly<Record<string, unknown>>,
  parameters: Readonly<Record<string, unknown>>,
): Record<string, unknown> {
  const properties = schema.properties as Readonly<Record<string, { readonly type?: unknown }>>;
  const json: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(parameters)) {
    json[name] = Object.hasOwn(properties, name) ? convert(name, properties[name].type, value) : value;
  }
  return json;
}

function convert(name: string, type: unknown, value: unknown): unknown {
  if (includes(type, "array")) {
    if (typeof value !== "string") return value;
    if (value.startsWith("[")) return readJson(Buffer.from(value), `parameter ${name}`);
    return value.split(",").filter((part) => part !== "");
  }
  if (typeof value !== "string") return value;
  if (includes(type, "object") && value.startsWith("{")) {
    return readJson(Buffer.from(value), `parameter ${name}`);
  }
  if (includes(type, "integer") && /^(0|-?[1-9]\d{0,19})$/.test(value)) return Number(value);
  if (includes(type, "boolean") && (value === "true" || value === "false")) return value === "true";
  return value;
}

function includes(type: unknown, wanted: string): boolean {
  return type === wanted || (Array.isArray(type) && type.includes(wanted));
}
