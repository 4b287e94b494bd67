import type { Schema } from "../wire/schema/schema.ts";
import { literal } from "./source.ts";

/** Writes a schema as a constant: one line for each type and message, without texts for people. */
export function schemaSource({ types, messages, ...schema }: Schema): string[] {
  const list = (name: string, values: readonly unknown[]): string[] => [
    `  ${name}: [`,
    ...values.map((value) => `    ${source(value)},`),
    "  ],",
  ];
  return [
    "const schema: codec.Schema = {",
    ...Object.entries(schema).map(([name, value]) => `  ${name}: ${source(value)},`),
    ...list("types", types),
    ...list("messages", messages),
    "};",
  ];
}

function source(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(source).join(", ")}]`;
  if (typeof value !== "object" || value === null) return literal(value as number | bigint | string);
  const members = Object.entries(value).map(([name, member]) =>
    name === "doc" ? 'doc: ""' : `${name}: ${source(member)}`,
  );
  return `{ ${members.join(", ")} }`;
}
