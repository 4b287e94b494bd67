import { setImmediate as nextTurn } from "node:timers/promises";
import swagger from "@fastify/swagger";
import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { rejectionReference } from "@lockstep/domain/contract/errors/rejection-sentence";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import apiReference from "@scalar/fastify-api-reference";
import Fastify, { type FastifyInstance, type RouteOptions } from "fastify";
import type { FastifySchema } from "fastify";
import { WELL_KNOWN_KEY } from "../access/authenticator.ts";
import { KEY_HEADER, SIGNATURE_HEADER, TIMESTAMP_HEADER } from "../access/request-signature.ts";
import { API_PREFIX, type Catalog, type ChannelEntry, type RequestEntry, statusOf } from "../catalog.ts";
import type { Feed } from "../feed/feed.ts";
import type { FieldForm, FieldForms } from "../http/field-forms.ts";
import { embeddedRejectionsOf } from "@lockstep/domain/contract/errors/embedded-rejections";
import { DEFAULT_NAME } from "../brand.ts";
import { type Chapter, chaptersOf, type Operation, type TitledRequest } from "./api-groups.ts";
import { asyncApiDocument, type RequestSchemas } from "./asyncapi.ts";
import { withCurlSamples } from "./curl-samples.ts";
import {
  commandSchema,
  type DocumentationOptions,
  isTable,
  PROBLEM_CONTENT,
  PROBLEM_SCHEMA,
  querySchema,
  withExample,
} from "./openapi.ts";
import type {} from "./route-replies.ts"; // schema.reply

/** Makes a server without a socket that has the page at `/docs`, and the OpenAPI and AsyncAPI documents of a gateway. */
export async function documentationServer(
  routes: readonly RouteOptions[],
  catalog: Catalog,
  { version, brand, developmentKeys, apiGroups = [] }: DocumentationOptions,
  forms?: FieldForms,
  feed?: Feed,
): Promise<FastifyInstance> {
  await nextTurn(); // Loading this module has taken one, and commands wait meanwhile.
  const title = brand?.name ?? DEFAULT_NAME;
  const isOpen = developmentKeys.some(({ key }) => key === WELL_KNOWN_KEY);
  const app = Fastify({ exposeHeadRoutes: false });
  // These routes are described, and never called.
  app.setValidatorCompiler(() => () => true);
  app.setSerializerCompiler(() => (body) => JSON.stringify(body));
  const entries = new Map(catalog.requests.map((entry) => [entry.url, entry]));
  const chapters = chaptersOf(
    routes.map((route) => operationOf(route, entries.get(route.url))),
    apiGroups,
    new Map(
      catalog.services.map(({ name, doc }) => [
        name,
        `${doc}${rejectionsText(catalog, name)}${channelsText(catalog, name)}`,
      ]),
    ),
  );
  await app.register(swagger, {
    openapi: {
      openapi: "3.1.0",
      info: { title, version, description: DESCRIPTION },
      tags: chapters.map(({ name, description }) => ({ name, ...(description && { description }) })),
      ...tagGroupsOf(chapters),
      components: {
        schemas: eventSchemas(catalog),
        securitySchemes: {
          key: { type: "apiKey", in: "header", name: KEY_HEADER },
          timestamp: { type: "apiKey", in: "header", name: TIMESTAMP_HEADER },
          signature: { type: "apiKey", in: "header", name: SIGNATURE_HEADER },
        },
      },
      // The page offers the first one: a development key, which needs no signature.
      security: [{ key: [] }, { key: [], timestamp: [], signature: [] }],
    },
  });
  // The document lists operations in the order of their routes.
  for (const { name, operations } of chapters) {
    for (const { route, entry, ...titled } of operations) {
      const schema = entry === undefined ? routeSchema(route, catalog) : requestSchema(catalog, entry, forms);
      const example = titled.example ?? entry?.example;
      const shown = { ...withExample(withTitle(schema, titled), example), tags: [name] };
      app.route({ ...route, schema: shown, handler: () => undefined });
      await nextTurn();
    }
  }
  if (feed !== undefined) {
    const schemasOf = (entry: RequestEntry): RequestSchemas => socketSchemas(entry, forms);
    const sources = { title, version, catalog, feed, problem: PROBLEM_SCHEMA as Schema, schemasOf };
    const known = [undefined, ...catalog.services.map(({ name }) => name)];
    app.get<{ Querystring: { service?: string } }>(
      "/docs/asyncapi.json",
      { schema: { hide: true } },
      ({ query: { service } }, reply) => {
        if (!known.includes(service)) return reply.callNotFound();
        return asyncApiDocument(sources, service);
      },
    );
  }
  app.get("/docs/page.json", { schema: { hide: true } }, (_request, reply) =>
    reply
      .type("application/json")
      .send(JSON.stringify(withCurlSamples(app.swagger(), isOpen), requiringExamples)),
  );
  await app.register(apiReference, {
    routePrefix: "/docs",
    configuration: {
      sources: [{ url: "./page.json" }],
      documentDownloadType: "none", // Clients are generated from openapi.json, to which the description links.
      withDefaultFonts: false,
      telemetry: false,
      hideClientButton: true,
      hiddenClients: { shell: ["curl"] },
      // A wide table scrolls instead of breaking its words.
      customCss: `.markdown table { display: block !important; overflow-x: auto !important; table-layout: auto !important }
        .markdown table * { word-break: normal !important; overflow-wrap: normal !important }`,
      // These three would send the document to Scalar's own site.
      showDeveloperTools: "never",
      agent: { disabled: true },
      mcp: { disabled: true },
      pageTitle: `API · ${title}`,
      ...(brand?.logo && {
        favicon: `data:${brand.logo.type};base64,${brand.logo.content.toString("base64")}`,
      }),
      authentication: {
        preferredSecurityScheme: "key",
        ...(isOpen ? { securitySchemes: { key: { value: WELL_KNOWN_KEY } } } : {}),
      },
    },
  });
  await app.ready();
  await nextTurn();
  app.swagger(); // It keeps the result.
  await nextTurn();
  return app;
}

/**
 * Replacer that marks each parameter with an example as required, because the page shows and sends no others. A query
 * needs `market` or `marketId`, which OpenAPI can only describe as two optional parameters.
 */
function requiringExamples(_name: string, value: unknown): unknown {
  const { in: place, schema } = (value ?? {}) as { readonly in?: unknown; readonly schema?: object };
  return place === "query" && "example" in (schema ?? {}) ? { ...(value as object), required: true } : value;
}

interface RouteOperation extends Operation {
  readonly route: RouteOptions;
  /** Undefined for a route that is not derived from a contract. */
  readonly entry: RequestEntry | undefined;
}

function operationOf(route: RouteOptions, entry: RequestEntry | undefined): RouteOperation {
  const path = route.url.replace(`${API_PREFIX}/`, "").replaceAll("/", ".");
  // The page hides an operation whose tag is in no section, so each has a tag.
  return { path, tag: entry?.service ?? route.schema?.tags?.[0] ?? "other", route, entry };
}

/** Lists the sections in the extension that Scalar and Redoc read. A single section needs no heading. */
function tagGroupsOf(chapters: readonly Chapter<unknown>[]): object {
  const sections = [...new Set(chapters.map(({ section }) => section))].map((name) => ({
    name,
    tags: chapters.filter(({ section }) => section === name).map((chapter) => chapter.name),
  }));
  return sections.length > 1 ? { "x-tagGroups": sections } : {};
}

/** A route that has only a summary keeps that as its description. */
function withTitle(schema: FastifySchema, { title, details }: Partial<TitledRequest>): FastifySchema {
  if (title === undefined) return schema;
  const description = [schema.description ?? schema.summary, details].filter(Boolean).join("\n\n");
  return { ...schema, summary: title, ...(description !== "" && { description }) };
}

function requestSchema(catalog: Catalog, entry: RequestEntry, forms: FieldForms | undefined): FastifySchema {
  const schema = entry.kind === "command" ? commandSchema(catalog, entry) : querySchema(catalog, entry);
  return withOtherForms(schema, entry, forms);
}

/** Returns the schemas of a request on the WebSocket, where the message around it has a query's options and the reply's name. */
function socketSchemas(entry: RequestEntry, forms: FieldForms | undefined): RequestSchemas {
  const replies = entry.replies.map(({ jsonSchema }) => jsonSchema);
  const member = entry.kind === "command" ? "body" : "querystring";
  const plain = {
    [member]: entry.schema,
    response: { 200: replies.length === 1 ? replies[0] : { oneOf: replies } },
  };
  const route = withOtherForms(plain, entry, forms);
  const { content } = (
    route.response as Record<number, { content: Record<string, { schema: Schema }> }>
  )[200];
  const { oneOf, ...reply } = content["application/json"].schema;
  return { body: route[member] as Schema, reply: oneOf === undefined ? reply : { anyOf: oneOf } };
}

/** Completes the schema of a route that is not derived from a contract: any route can answer with an error. */
function routeSchema(route: RouteOptions, catalog: Catalog): FastifySchema {
  const { reply, ...schema } = route.schema ?? {};
  const {
    response = {
      200: { description: "Success.", ...(typeof reply === "function" ? reply(catalog) : reply) },
    },
  } = schema;
  const errors = { default: { description: "An error.", content: PROBLEM_CONTENT } };
  return { operationId: operationIdOf(route), ...schema, response: { ...errors, ...(response as object) } };
}

/** Makes an operation id for routes without one: generated clients name their functions after it. */
function operationIdOf({ method, url }: RouteOptions): string {
  const words = url.split(/[^A-Za-z0-9-]+/).filter((word) => word !== "" && word !== "v1");
  return [String(method).toLowerCase(), ...words].join("-");
}

const DESCRIPTION =
  "Commands change the state and respond once they are committed; queries read it. " +
  "Errors are RFC 9457 problems with a stable `code`. Every response includes its position in the log. " +
  "Generate a client from the [OpenAPI document](/docs/openapi.json). " +
  "The WebSocket and its feed are in the [AsyncAPI document](/docs/asyncapi.json).";

/** Lists a service's rejections in Markdown, once for all of its operations. */
function rejectionsText(catalog: Catalog, service: string): string {
  const rows = catalog
    .rejections(service)
    .map(
      (each) =>
        `| \`${each.label}\` | ${statusOf(each.name)} | ${rejectionReference(each).replaceAll("|", "\\|")} |`,
    );
  if (rows.length === 0) return "";
  return [
    "",
    "",
    "Rejections of this service:",
    "",
    "| code | status | detail |",
    "|--|--|--|",
    ...rows,
  ].join("\n");
}

/** Describes a service's channels in Markdown, as part of the service's description: OpenAPI has no WebSockets. */
function channelsText(catalog: Catalog, service: string): string {
  const channels = channelsOf(catalog).filter(({ path }) => path.startsWith(`${service}.`));
  if (channels.length === 0) return "";
  const rows = channels.map(({ path, doc, key, image, events }) => {
    const names = events.map((event) => `\`${kebab(event.name)}\``).join(", ");
    return `| \`${path}\` | ${key ?? ""} | ${image === undefined ? "" : `\`${image.name}\``} | ${names} | ${doc} |`;
  });
  return [
    "",
    "",
    "Channels of the WebSocket `/v1/ws`. The bodies of their events are among the models, as `channel.event`:",
    "",
    "| channel | key | image | events | about |",
    "|--|--|--|--|--|",
    ...rows,
  ].join("\n");
}

/** Makes the JSON Schema of the body of each event, by channel and name: `exchange.trades.trade-executed`. */
function eventSchemas(catalog: Catalog): Readonly<Record<string, object>> {
  return Object.fromEntries(
    channelsOf(catalog).flatMap(({ path, events }) =>
      events.map((event) => [`${path}.${kebab(event.name)}`, event.jsonSchema]),
    ),
  );
}

const channelsOf = (catalog: Catalog): ChannelEntry[] =>
  catalog.channelPaths.map((path) => catalog.channel(path)!);

type Definitions = Readonly<Record<string, FieldDefinition>>;
type Schema = Readonly<Record<string, unknown>>;

/** Adds the members that the gateway reads and writes beside the contract's fields to the schema of a request's route. */
function withOtherForms(
  route: FastifySchema,
  entry: RequestEntry,
  forms: FieldForms | undefined,
): FastifySchema {
  const member = entry.kind === "command" ? "body" : "querystring";
  const { 200: reply, ...others } = route.response as Readonly<Record<string, Schema>>;
  const { oneOf } = reply as { readonly oneOf?: readonly Schema[] };

  /** A request does not require a field with several forms, because any of them is enough. */
  const withForms = (schema: Schema, fields: Definitions, isRequest: boolean, hasOptions = false): Schema => {
    const added = [
      ...(forms?.describe(fields, hasOptions ? "request" : "reply") ?? []),
      ...(isRequest ? [] : problemsOf(fields)),
    ];
    const wide = widened(schema, added);
    const properties = { ...(wide["properties"] as object), ...forms?.widen?.(entry, fields) } as Record<
      string,
      Schema
    >;
    for (const [name, field] of Object.entries(fields)) {
      if (field.kind !== "group") continue;
      const items = properties[name]!["items"] as Schema;
      properties[name] = { ...properties[name], items: withForms(items, field.fields, isRequest) };
    }
    if (!isRequest) return { ...wide, properties };
    const required = (schema["required"] ?? []) as readonly string[];
    for (const { field, name } of added) {
      if (field === undefined || !required.includes(field)) continue;
      const description = `${String(properties[name]["description"])}. Give this or ${field}`;
      properties[name] = { ...properties[name], description };
    }
    const needed = required.filter((name) => !added.some(({ field }) => field === name));
    return { ...wide, properties, required: needed };
  };

  const told = entry.replies.map(({ definition }, at) =>
    withForms(oneOf?.[at] ?? reply!, definition.fields, false),
  );
  const { description, headers, ...schema } = oneOf === undefined ? told[0] : { ...reply, oneOf: told };
  const content = {
    "application/json": { schema },
    ...(isTable(entry) && { "text/csv": { schema: { type: "string" } } }),
  };
  return {
    ...route,
    [member]: withForms(route[member] as Schema, entry.fields, true, true),
    response: { ...others, 200: { description, headers, content } },
  };
}

function problemsOf(fields: Definitions): FieldForm[] {
  return embeddedRejectionsOf(fields).map(({ field, member }) => ({
    field,
    name: member,
    schema: {
      ...PROBLEM_SCHEMA,
      description: `${field} as an error, with code and sentence; absent if that is 0`,
    },
  }));
}

/** Puts each other form behind its field; options come last. */
function widened(schema: Schema, others: readonly FieldForm[]): Schema {
  const of = (wanted: string | undefined): [string, Schema][] =>
    others.filter(({ field }) => field === wanted).map((other) => [other.name, other.schema]);
  const properties = Object.entries((schema["properties"] ?? {}) as Readonly<Record<string, Schema>>);
  const all = properties.flatMap(([name, property]) => [[name, property] as const, ...of(name)]);
  return { ...schema, properties: Object.fromEntries([...all, ...of(undefined)]) };
}
