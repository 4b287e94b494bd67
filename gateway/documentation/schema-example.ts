import type { JsonSchema } from "../feed/feed.ts";

/** Texts to try against a schema's pattern and length. */
const TEXTS = ["1.00", "1", "A", ""];

/** Makes a small value that fits a schema: its own example if it has one, and of an object the required members. */
export function exampleOf(schema: JsonSchema): unknown {
  const {
    examples,
    enum: values,
    anyOf,
    oneOf,
  } = schema as Readonly<Record<string, readonly unknown[] | undefined>>;
  const given = schema["const"] ?? examples?.[0] ?? schema["default"] ?? values?.[0];
  if (given !== undefined) return given;
  const [type] = [schema["type"]].flat();
  const alternative = (anyOf ?? oneOf)?.[0] as JsonSchema | undefined;
  if (type === undefined && alternative !== undefined) return exampleOf(alternative);
  switch (type) {
    case "object": {
      const properties = (schema["properties"] ?? {}) as Readonly<Record<string, JsonSchema>>;
      const required = (schema["required"] ?? []) as readonly string[];
      return Object.fromEntries(required.map((name) => [name, exampleOf(properties[name] ?? {})]));
    }
    case "array":
      return [schema["items"] ?? []].flat().map((item) => exampleOf(item as JsonSchema));
    case "string": {
      const { pattern, maxLength = Infinity } = schema as {
        readonly pattern?: string;
        readonly maxLength?: number;
      };
      if (pattern === undefined) return "1".slice(0, maxLength);
      return TEXTS.find((text) => text.length <= maxLength && new RegExp(pattern, "u").test(text));
    }
    case "boolean":
      return false;
    default:
      return Math.max(1, Number(schema["minimum"] ?? 1));
  }
}
