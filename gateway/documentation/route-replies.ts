// Replies of routes that no contract generates. Fastify's own `response` would also compile a serializer at each start, which
// drops every field that the schema lacks.
import type { Catalog } from "../catalog.ts";

type Schema = Readonly<Record<string, unknown>>;
export type RouteReply = Schema | ((catalog: Catalog) => Schema);

declare module "fastify" {
  interface FastifySchema {
    /** JSON Schema of the reply, for OpenAPI alone. */
    reply?: RouteReply;
  }
}

/** Describes an object by the fields that it always has, and those that it may have. */
export const objectOf = (required: Schema, optional: Schema = {}): Schema => ({
  type: "object",
  properties: { ...required, ...optional },
  required: Object.keys(required),
});

export const listOf = (items: Schema, description: string): Schema => ({ type: "array", items, description });

export const valueOf = (type: "string" | "integer" | "boolean", description: string): Schema => ({
  type,
  description,
});

/** Describes a route that passes on the reply of a command, or of one of several. */
export function replyOf(...commands: readonly string[]): RouteReply {
  return (catalog) => {
    const replies = new Set(commands.flatMap((path) => catalog.request("command", path).replies));
    const schemas = Array.from(replies, ({ jsonSchema }) => jsonSchema);
    return schemas.length === 1 ? schemas[0] : { anyOf: schemas };
  };
}
