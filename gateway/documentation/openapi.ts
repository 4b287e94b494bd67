import { ORIGIN_MARK } from "./curl-samples.ts";
import type {} from "@fastify/swagger"; // Adds the package's fields to a route's schema.
import type {
  FastifyInstance,
  FastifyPluginAsync,
  FastifyRequest,
  LightMyRequestResponse,
  FastifySchema,
  RouteOptions,
} from "fastify";
import { sharedPlugin } from "../shared-plugin.ts";
import type { ServedBrand } from "../brand.ts";
import type { Catalog, RequestEntry } from "../catalog.ts";
import type { DevelopmentKey } from "../access/authenticator.ts";
import { columnsOf } from "../http/csv.ts";
import { UNLIMITED } from "../http/load-limits.ts";
import type { ApiGroup } from "./api-groups.ts";

export interface DocumentationOptions {
  readonly version: string;
  readonly brand?: ServedBrand | undefined;
  /** Other hosts that the page may send to: a command that is tried there is redirected to the leader. */
  readonly corsOrigins: readonly string[];
  readonly developmentKeys: readonly DevelopmentKey[];
  readonly apiGroups?: readonly ApiGroup[] | undefined;
}

/**
 * Adds OpenAPI 3.1 over the routes that follow, and a page at `/docs` that needs no other host. Both come from a server
 * of their own, which is created for the first request: to load its packages would be a tenth of a node's start.
 */
export const documentation: FastifyPluginAsync<DocumentationOptions> = sharedPlugin(async (app, options) => {
  const routes: RouteOptions[] = [];
  app.addHook("onRoute", (route) => {
    if (route.method !== "HEAD") routes.push(route);
  });
  let server: Promise<FastifyInstance> | undefined;
  const makeServer = async (): Promise<FastifyInstance> => {
    const { documentationServer } = await import("./documentation-server.ts");
    const listed = routes.filter(({ schema }) => schema?.hide !== true); // A plugin's hook may hide one after ours.
    return documentationServer(listed, app.cluster.catalog, options, app.fieldForms, app.feed);
  };
  // Anybody may ask, and making a document takes tens of milliseconds. Few addresses have one.
  const documents = new Map<string, LightMyRequestResponse>();
  const answerTo = async (url: string): Promise<LightMyRequestResponse> => {
    const answer = documents.get(url) ?? (await (await (server ??= makeServer())).inject({ url }));
    if (answer.statusCode === 200) documents.set(url, answer);
    return answer;
  };
  for (const route of ["/docs", "/docs/*"]) {
    app.get(
      route,
      { config: { ...UNLIMITED, access: "public" }, schema: { hide: true } },
      async (request, reply) => {
        const url = documentUrlOf(request);
        const isYaml = url === "/docs/openapi.yaml";
        // JSON is YAML, and a YAML writer would hold the node's thread for a third of a second.
        const answer = await answerTo(isYaml ? "/docs/openapi.json" : url);
        if (answer.statusCode === 404) return reply.callNotFound();
        const origins = (await app.isInternal(request)) ? options.corsOrigins : [];
        const policy = `${DOCUMENTATION_POLICY}; connect-src ${["'self'", ...origins].join(" ")}`;
        reply.code(answer.statusCode).headers(answer.headers).header("content-security-policy", policy);
        if (isYaml) reply.type("application/yaml").removeHeader("content-disposition");
        reply.removeHeader("connection").removeHeader("date");
        if (url !== "/docs/page.json") return reply.send(answer.rawPayload);
        const origin =
          app.publicUrl ?? `${request.protocol}://${request.host.replaceAll(/[^\w.:[\]-]/g, "")}`;
        return reply.removeHeader("content-length").send(answer.payload.replaceAll(ORIGIN_MARK, origin));
      },
    );
  }
});

/** Returns the one spelling of a request's address, without parameters that select nothing. */
function documentUrlOf({ params, query }: FastifyRequest): string {
  const { "*": file } = params as { "*"?: string };
  const { service } = query as { service?: unknown };
  if (file === undefined) return "/docs";
  const isOfService = file === "asyncapi.json" && typeof service === "string";
  const path = file.split("/").map(encodeURIComponent).join("/");
  return `/docs/${path}${isOfService ? `?service=${encodeURIComponent(service)}` : ""}`;
}

export function commandSchema(catalog: Catalog, entry: RequestEntry): FastifySchema {
  return {
    ...operation(entry),
    body: entry.schema,
    querystring: {
      type: "object",
      properties: {
        forward: {
          type: "boolean",
          description: "Have this node forward the command to the leader instead of redirecting.",
        },
      },
    },
    headers: {
      type: "object",
      properties: {
        "idempotency-key": {
          type: "string",
          description: "A retry with the same key is applied only once and gets the first response.",
          maxLength: 255,
        },
      },
    },
    response: responses(catalog, entry),
  };
}

export function querySchema(catalog: Catalog, entry: RequestEntry): FastifySchema {
  const { properties = {}, required = [] } = entry.schema as {
    properties?: object;
    required?: readonly string[];
  };
  return {
    ...operation(entry),
    querystring: {
      type: "object",
      properties: {
        ...properties,
        consistency: {
          type: "string",
          enum: ["linearizable", "local"],
          description: "local responds immediately from this node's state, which may be stale.",
        },
        ...(isTable(entry) && { format: FORMAT_SCHEMA }),
        minPosition: {
          type: "integer",
          minimum: 0,
          description:
            "Respond from a state that has applied at least this position: read your own writes on any node.",
        },
      },
      required: [...required],
    },
    response: responses(catalog, entry),
  };
}

/** True if the request takes `format=csv`. */
export const isTable = (entry: RequestEntry): boolean =>
  entry.kind === "query" && !("format" in entry.fields) && columnsOf(entry) !== undefined;

const FORMAT_SCHEMA = {
  type: "string",
  enum: ["json", "csv"],
  description:
    "csv: the rows of the response as text/csv; the X-Next-Page header has the parameters of the next page.",
};

/** Puts an example into a route's body, or else into its parameters, which are tried one by one. */
export function withExample(
  route: FastifySchema,
  example: Readonly<Record<string, unknown>> | undefined,
): FastifySchema {
  if (example === undefined) return route;
  // Twice: the page uses one for the request that it sends, the other for the one that it shows.
  if (route.body !== undefined) return { ...route, body: { ...route.body, example, examples: [example] } };
  const query = route.querystring as { readonly properties?: object } | undefined;
  if (query?.properties === undefined) return route;
  const properties = Object.entries(query.properties).map(([name, schema]: [string, object]) => [
    name,
    name in example ? { ...schema, example: example[name] } : schema,
  ]);
  return { ...route, querystring: { ...query, properties: Object.fromEntries(properties) } };
}

function operation({ service, name, doc }: RequestEntry): FastifySchema {
  return {
    tags: [service],
    summary: name[0]!.toUpperCase() + name.slice(1).replaceAll("-", " "),
    description: doc,
    operationId: `${service}-${name}`,
  };
}

function responses(catalog: Catalog, entry: RequestEntry): object {
  return {
    200: {
      description: entry.kind === "command" ? "Applied." : "The answer.",
      headers: POSITION_HEADERS,
      ...catalog.replySchema(entry),
    },
    default: {
      // Handlers do not declare their rejections, so a list for each operation could only be a guess.
      description: `An error, or one of the rejections that are listed under the service ${entry.service}.`,
      content: PROBLEM_CONTENT,
    },
  };
}

const POSITION_HEADERS = {
  "X-Log-Position": { type: "integer", description: "Log position that the response reflects." },
  "X-Log-Id": { type: "string", description: "Identifies the log; changes after a restore from a backup." },
  "X-Cluster-Node": { type: "integer", description: "The node that answered." },
  "X-Cluster-Leader": { type: "integer", description: "The leader; 0 when there is none." },
};

export const PROBLEM_SCHEMA: object = {
  type: "object",
  description: "RFC 9457",
  properties: {
    type: { type: "string" },
    title: { type: "string" },
    status: { type: "integer" },
    code: { type: "string", description: "Stable, machine-readable error code." },
    detail: { type: "string" },
    field: { type: "string", description: "The invalid field, such as PlaceOrder.quantityLots." },
    expected: { type: "string", description: "What the field accepts." },
    value: { description: "The value received; for a rejection, the number that explains it." },
  },
  required: ["type", "title", "status", "code", "detail"],
};

export const PROBLEM_CONTENT: object = { "application/problem+json": { schema: PROBLEM_SCHEMA } };

/**
 * Policy of the documentation page. Scalar's page builds styles and code at run time; all its files must come from the
 * members' hosts.
 */
const DOCUMENTATION_POLICY =
  "default-src 'self'; script-src 'self' 'unsafe-inline' 'unsafe-eval'; style-src 'self' 'unsafe-inline'; " +
  "img-src 'self' data: blob:; font-src 'self' data:; frame-ancestors 'self'";
