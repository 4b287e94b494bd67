import type { FastifyInstance, FastifyPluginAsync, FastifyReply, FastifyRequest } from "fastify";
import { HISTORY_HEADER, POSITION_HEADER } from "./answer-headers.ts";
import type { AnswerHandler } from "../requests/pending-answers.ts";
import type { Catalog, RequestEntry } from "../catalog.ts";
import { Outcome } from "../cluster-port.ts";
import { columnsOf, csvTable, hasNames } from "./csv.ts";
import { type Fields, hasOtherForms, readForms } from "./field-forms.ts";
import { andThen } from "../requests/awaitable.ts";
import { checkComplete } from "../requests/complete-rows.ts";
import { nextPageOf } from "../requests/next-page.ts";
import { listsOf, rowsIn } from "../requests/reply-lists.ts";
import { checkIdempotencyKey } from "../requests/idempotency.ts";
import { redirectToLeader } from "./leader-redirect.ts";
import { LOG_HEADER, parseLogId } from "../requests/log-id.ts";
import { Problem, type ProblemBody } from "../problem.ts";
import { sendProblem, sendProblemBody } from "./problem-answers.ts";
import { checkEscapes } from "./parameters.ts";
import { invalidParameter, parseReadOptions, READ_PARAMETERS } from "../requests/request-options.ts";
import { outcomeProblem, type ReadOptions } from "../requests/requests.ts";
import { expiringSignatureKey, SignedWriteAnswer } from "../access/signed-write.ts";

// One route for all contracts would shorten a start by an eighth at most. But plugins and instrumentation would no longer see
// a route for each request.

/**
 * Adds `POST /<service>/<command>` and `GET /<service>/<query>` for all contracts. The routes have no Fastify schemas: the
 * contract's JSON form checks a request while it encodes it, and its errors name field, value and what the field takes.
 */
export const contractRoutes: FastifyPluginAsync = async (app) => {
  for (const entry of app.cluster.catalog.requests) {
    if (entry.kind === "command") addCommand(app, entry);
    else addQuery(app, entry);
  }
};

function addCommand(app: FastifyInstance, entry: RequestEntry): void {
  const { catalog, requests } = app.cluster;
  app.route({
    method: "POST",
    url: `/${entry.service}/${entry.name}`,
    config: { access: "caller" },
    // Before the body is read and the key is checked: the leader does both.
    onRequest: redirectToLeader(requests, isForwarded),
    handler: withContractFields(app, entry, (request, reply) => {
      const principal = principalOf(request);
      const message = entry.encode(request.body ?? {});
      const key = idempotencyKeyOf(request);
      const answer = new HttpAnswer(catalog, entry, reply, key !== undefined);
      const signature = key === undefined ? expiringSignatureKey(request) : undefined;
      if (signature === undefined) {
        const content = key === undefined ? undefined : request.translation?.content?.();
        requests.submit(principal, message, key, answer, content);
        return;
      }
      const sendWithoutKey = (): void =>
        requests.submit(principal, entry.encode(request.body ?? {}), undefined, answer);
      requests.submit(principal, message, signature, new SignedWriteAnswer(answer, sendWithoutKey));
    }),
  });
}

function addQuery(app: FastifyInstance, entry: RequestEntry): void {
  const { catalog, requests } = app.cluster;
  // A field of the query itself takes precedence over the option of that name.
  const options: readonly string[] =
    "format" in entry.fields ? READ_PARAMETERS : [...READ_PARAMETERS, "format"];
  app.route({
    method: "GET",
    url: `/${entry.service}/${entry.name}`,
    config: { access: "caller" },
    handler: withContractFields(app, entry, (request, reply) => {
      checkEscapes(request.url);
      const parameters = { ...(request.query as Record<string, unknown>) };
      const read = readOptionsOf(request, parameters, app.cluster.hub.logId);
      const isTable = options.includes("format") && parseFormat(parameters["format"]) === "csv";
      for (const name of options) delete parameters[name];
      const message = entry.encodeParameters(parameters);
      requests.query(
        principalOf(request),
        message,
        read,
        new HttpAnswer(catalog, entry, reply, false, isTable),
      );
    }),
  });
}

type Handler = (request: FastifyRequest, reply: FastifyReply) => void;

/** Gives a handler the contract's fields, also if the request has symbols, decimals or dates. */
function withContractFields(
  { fieldForms: forms }: FastifyInstance,
  entry: RequestEntry,
  handle: Handler,
): Handler {
  if (forms === undefined) return handle;
  const member = entry.kind === "command" ? "body" : "query";
  return (request, reply) => {
    const given = request[member];
    if (!hasOtherForms(forms, entry, given)) return handle(request, reply);
    const consistency = member === "query" ? given["consistency"] : undefined;
    const handled = andThen(
      readForms(forms, entry, given, principalOf(request), consistency),
      (translation) => {
        request.translation = translation;
        request[member] = translation.fields;
        handle(request, reply);
      },
    );
    if (handled instanceof Promise) handled.catch((error: unknown) => void reply.send(error));
  };
}

/** Waits for the cluster's answer to one HTTP request and sends it. */
class HttpAnswer implements AnswerHandler {
  readonly #catalog: Catalog;
  readonly #entry: RequestEntry;
  readonly #reply: FastifyReply;
  readonly #hasIdempotencyKey: boolean;
  /** True if the client asked for the rows as CSV. */
  readonly #isTable: boolean;

  constructor(
    catalog: Catalog,
    entry: RequestEntry,
    reply: FastifyReply,
    hasIdempotencyKey: boolean,
    isTable = false,
  ) {
    this.#catalog = catalog;
    this.#entry = entry;
    this.#reply = reply;
    this.#hasIdempotencyKey = hasIdempotencyKey;
    this.#isTable = isTable;
  }

  onAnswer(outcome: Outcome, bytes: Uint8Array, position: number): void {
    const reply = this.#reply;
    if (outcome !== Outcome.Replied) {
      sendProblem(reply, outcomeProblem(outcome, bytes, this.#entry.kind, this.#hasIdempotencyKey));
      return;
    }
    reply.header(POSITION_HEADER, position);
    const { observation } = reply.request;
    if (observation !== undefined) {
      observation.position = position;
      observation.isCommand = this.#entry.kind === "command";
    }
    if (this.#entry.isOfHistory) reply.header(HISTORY_HEADER, position);
    try {
      if (this.#isTable) this.#sendTable(bytes);
      else this.#sendJson(bytes);
    } catch (error) {
      reply.send(error);
    }
  }

  #sendJson(bytes: Uint8Array): void {
    const answer = this.#catalog.answer(bytes);
    if (answer.kind === "rejection") return this.#sendRejection(answer.problem);
    const { name, body, problemMembers } = answer;
    if (problemMembers === undefined) return this.#sendReply(name, body);
    const { request, server } = this.#reply;
    server.cluster.rejectionTexts.explainWithin(
      answer,
      this.#entry,
      this.#fields,
      principalOf(request),
      (explained) => this.#sendReply(name, explained),
    );
  }

  #sendReply(name: string, body: Fields): void {
    // If there are several replies, the body names the one that it is.
    const fields = this.#entry.replies.length > 1 ? { reply: name, ...body } : body;
    const text = JSON.stringify(this.#reply.request.translation?.answer(fields) ?? fields);
    this.#reply.header("content-type", JSON_MEDIA_TYPE).send(text);
  }

  #sendRejection(problem: ProblemBody): void {
    const { request, server } = this.#reply;
    server.cluster.rejectionTexts.explain(
      problem,
      this.#entry,
      this.#fields,
      principalOf(request),
      (explained) => sendProblemBody(this.#reply, explained),
    );
  }

  get #fields(): Fields {
    const { body, query } = this.#reply.request;
    return ((this.#entry.kind === "command" ? body : query) ?? {}) as Fields;
  }

  #sendTable(bytes: Uint8Array): void {
    const answer = this.#catalog.answer(bytes);
    if (answer.kind === "rejection") this.#sendRejection(answer.problem);
    else sendTable(this.#reply, this.#entry, answer.body);
  }
}

/** Reads the options of a query. A position of another log is ignored: the cluster was restored from a backup since. */
function readOptionsOf(
  { headers }: FastifyRequest,
  parameters: Readonly<Record<string, unknown>>,
  logId: string | undefined,
): ReadOptions {
  const read = parseReadOptions(parameters);
  const named = parseLogId(headers[LOG_HEADER]);
  const isOther = named !== undefined && logId !== undefined && named !== logId;
  return isOther ? { consistency: read.consistency } : read;
}

function parseFormat(format: unknown = "json"): "json" | "csv" {
  if (format === "json" || format === "csv") return format;
  throw invalidParameter("format", format, "json or csv");
}

/** Sends the rows of an answer as CSV; a header has the parameters of the next page. */
function sendTable(reply: FastifyReply, entry: RequestEntry, body: Readonly<Record<string, unknown>>): void {
  const { request, server } = reply;
  const { translation } = request;
  const columns = columnsOf(
    entry,
    translation?.isPlain === true ? undefined : translation && server.fieldForms,
  );
  if (columns === undefined) {
    const detail = `${entry.name} does not return a list of rows: omit format=csv.`;
    return sendProblem(reply, new Problem("INVALID_PARAMETER", detail, { field: "format", value: "csv" }));
  }
  const rows = rowsIn(translation?.answer(body, true) ?? body, listsOf(entry)[0]);
  checkComplete(body, Number((request.query as Fields)["fromUs"] ?? 0));
  const next = nextPageOf(entry, request.query as Fields, body);
  if (next !== undefined) reply.header("x-next-page", new URLSearchParams(next).toString());
  if (next?.["cursor"] !== undefined) reply.header("x-cursor", next["cursor"]);
  reply.header("content-type", "text/csv; charset=utf-8; header=present");
  reply.send(csvTable(columns, rows, next !== undefined && hasNames(entry)));
}

const JSON_MEDIA_TYPE = "application/json; charset=utf-8";

function principalOf(request: FastifyRequest): NonNullable<FastifyRequest["principal"]> {
  if (request.principal === undefined) throw new Problem("UNAUTHENTICATED", "The request carries no key.");
  return request.principal;
}

/** @throws Problem when there are other parameters than `forward`, or it is neither true nor false */
function isForwarded(request: FastifyRequest): boolean {
  if (!request.url.includes("?")) return false;
  const query = request.query as Readonly<Record<string, unknown>>;
  const { forward = "false" } = query;
  const unknown = Object.keys(query).find((name) => name !== "forward");
  if (unknown !== undefined) {
    const field = unknown.slice(0, 60);
    const detail = `A command takes no parameter ${field} in its URL; its fields go into the body.`;
    throw new Problem("INVALID_PARAMETER", detail, { field });
  }
  if (forward !== "true" && forward !== "false") {
    throw invalidParameter("forward", forward, "true or false");
  }
  return forward === "true";
}

export function idempotencyKeyOf(request: FastifyRequest): string | undefined {
  const key = request.headers["idempotency-key"];
  if (key === undefined) return undefined;
  const text = String(key);
  checkIdempotencyKey(text);
  return text;
}
