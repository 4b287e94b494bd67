import type { Api, CommandPath, FieldsOf, QueryPath } from "../api.ts";
import { type ClientOptions, nodeUrls, retryDelayMs, TIMEOUT_MS } from "../client-options.ts";
import { newIdempotencyKey, type SignedParts, Signer } from "./credentials.ts";
import type { LockstepApi } from "../lockstep-api.ts";
import { isFinal, isTransient, leavesDoubt, LockstepError, outcomeUnknown } from "../lockstep-error.ts";
import { whyNoAnswer } from "./no-answer.ts";
import type { CommandOptions, QueryOptions, Requester } from "./requester.ts";
import { outgoingFetch } from "./outgoing.ts";

/** Longest wait for an answer. A working node reports a time-out sooner; a paused one does not answer. */
const ANSWER_MS_MAX = 8_000;
const LOG_HEADER = "x-log-id";

interface HttpRequest extends SignedParts {
  /** Identifies the log of the position that a query waits for; a node with another log does not wait. */
  readonly logId?: string | null;
}

/** A page of a query's rows for a spreadsheet. */
export interface CsvPage {
  readonly text: string;
  /** Begins the next page; absent after the last one. */
  readonly cursor?: string | undefined;
  /** Fields that ask for the next page, also of a list without cursors; absent after the last one. */
  readonly next?: Readonly<Record<string, string>> | undefined;
}

/** Sends a cluster one HTTP request at a time, for scripts with few requests that keep no connection open. */
export class HttpClient<A extends Api = LockstepApi> implements Requester<A> {
  readonly #urls: readonly string[];
  readonly #signer: Signer;
  readonly #timeoutMs: number;
  /** Number of the node that answered last; it gets the next request first. */
  #turn = 0;
  #lastPosition = 0;
  #writtenPosition = 0;
  /** Identifies the log of that position; null before the first answer. */
  #logId: string | null = null;

  constructor(options: ClientOptions) {
    this.#urls = nodeUrls(options.urls);
    this.#signer = new Signer(options);
    this.#timeoutMs = options.timeoutMs ?? TIMEOUT_MS;
  }

  /** Log position of the last answer: of the command itself, or of the state that a query saw. */
  get lastPosition(): number {
    return this.#lastPosition;
  }

  async command<Path extends CommandPath<A>>(
    path: Path,
    fields: FieldsOf<A["commands"][Path]>,
    options: CommandOptions = {},
  ): Promise<A["commands"][Path]["reply"]> {
    if (options.sequence) throw new LockstepError("INVALID_PARAMETER", "sequence needs a LockstepClient");
    const { idempotencyKey = newIdempotencyKey() } = options;
    return this.#request({
      method: "POST",
      path: `${urlPath(path)}?forward=true`, // Browsers hide the target of a redirect.
      idempotencyKey,
      body: JSON.stringify(fields),
    });
  }

  async query<Path extends QueryPath<A>>(
    path: Path,
    fields: FieldsOf<A["queries"][Path]>,
    { consistency = "linearizable", minPosition = 0 }: QueryOptions = {},
  ): Promise<A["queries"][Path]["reply"]> {
    // A linearizable answer includes this client's writes in any case.
    const written = consistency === "local" ? this.#writtenPosition : 0;
    const position = Math.max(minPosition, written);
    const parameters = { ...fields, consistency, minPosition: position };
    const search = new URLSearchParams(
      Object.entries(parameters)
        .filter(([, value]) => value !== undefined && value !== null)
        .map(([name, value]) => [name, hasObjects(value) ? JSON.stringify(value) : String(value)]),
    );
    const logId = position === 0 ? null : this.#logId;
    return this.#request({ method: "GET", path: `${urlPath(path)}?${search.toString()}`, logId });
  }

  /** Asks for a list's rows as CSV. @throws LockstepError */
  async csv<Path extends QueryPath<A>>(path: Path, fields: FieldsOf<A["queries"][Path]>): Promise<CsvPage> {
    const page: object = await this.query(path, { ...fields, format: "csv" });
    return page as CsvPage;
  }

  /** Yields all rows of a list as one CSV table, a page at a time. @throws LockstepError */
  async *csvTable<Path extends QueryPath<A>>(
    path: Path,
    fields: FieldsOf<A["queries"][Path]>,
  ): AsyncGenerator<string, void> {
    let next: CsvPage["next"];
    do {
      const page = await this.csv(path, { ...fields, ...next });
      // Only the first page keeps its line of names.
      yield next === undefined ? page.text : page.text.slice(page.text.indexOf("\r\n") + 2);
      next = page.next ?? (page.cursor === undefined ? undefined : { cursor: page.cursor });
    } while (next !== undefined);
  }

  async #request<Reply>(parts: HttpRequest): Promise<Reply> {
    const deadlineMs = performance.now() + this.#timeoutMs;
    let reason: LockstepError | undefined;
    for (let tries = 1; ; tries++) {
      try {
        return await this.#ask(this.#urls[this.#turn % this.#urls.length]!, parts);
      } catch (failure) {
        if (!(failure instanceof LockstepError)) throw failure;
        if (reason === undefined || weightOf(failure) >= weightOf(reason)) reason = failure;
        const isInDoubt = parts.method === "POST" && leavesDoubt(reason.code);
        if (!isTransient(failure.code) && !this.#signer.canRetry(failure)) {
          throw isInDoubt && !isFinal(failure) ? outcomeUnknown(failure) : failure;
        }
        // All nodes are tried in turn; then the client waits and repeats the round.
        const delayMs = tries % this.#urls.length === 0 ? retryDelayMs(tries / this.#urls.length) : 0;
        if (performance.now() + delayMs > deadlineMs) {
          throw isInDoubt && reason.code !== "OUTCOME_UNKNOWN" ? outcomeUnknown(reason) : reason;
        }
        this.#turn++;
        await new Promise((resolve) => setTimeout(resolve, delayMs));
      }
    }
  }

  async #ask<Reply>(url: string, parts: HttpRequest): Promise<Reply> {
    const { timestamp, signature } = await this.#signer.sign(parts);
    const headers = {
      "x-lockstep-key": this.#signer.key,
      ...(timestamp === undefined ? {} : { "x-lockstep-timestamp": timestamp }),
      ...(signature === undefined ? {} : { "x-lockstep-signature": signature }),
      ...(parts.body === undefined ? {} : { "content-type": "application/json" }),
      ...(parts.idempotencyKey === undefined ? {} : { "idempotency-key": parts.idempotencyKey }),
      ...(parts.logId ? { [LOG_HEADER]: parts.logId } : {}),
    };
    const isCommand = parts.method === "POST";
    const content = parts.body === undefined ? {} : { body: parts.body };
    const signal = AbortSignal.timeout(Math.min(ANSWER_MS_MAX, this.#timeoutMs));
    let response: Response;
    let body: Record<string, unknown>;
    try {
      response = await outgoingFetch(url + parts.path, { method: parts.method, headers, signal, ...content });
      body = await bodyOf(url, response);
    } catch (error) {
      throw error instanceof LockstepError ? error : await whyNoAnswer(url, isCommand, error as Error);
    }
    this.#noteLog(response.headers.get(LOG_HEADER));
    if (!response.ok) throw LockstepError.from(body);
    this.#lastPosition = Number(response.headers.get("x-log-position"));
    if (isCommand) this.#writtenPosition = Math.max(this.#writtenPosition, this.#lastPosition);
    return body as Reply;
  }

  /** Forgets positions of another log: a cluster that was restored from a backup has a new one. */
  #noteLog(logId: string | null): void {
    if (logId === null || logId === this.#logId) return;
    if (this.#logId !== null) this.#writtenPosition = 0;
    this.#logId = logId;
  }
}

/** Ranks reasons of a failure: a command that may have been applied comes first, a node that did not answer last. */
function weightOf({ code }: LockstepError): number {
  return leavesDoubt(code) ? 2 : code === "UNREACHABLE" ? 0 : 1;
}

/**
 * @throws LockstepError BAD_URL for a server that is not a node, and an Error for a proxy that got no answer from a
 * node
 */
async function bodyOf(url: string, response: Response): Promise<Record<string, unknown>> {
  const { status, headers } = response;
  const type = headers.get("content-type") ?? "nothing";
  if (type.includes("json")) return (await response.json()) as Record<string, unknown>;
  if (type.startsWith("text/csv")) {
    const text = WITH_MARK.decode(await response.arrayBuffer());
    const next = headers.get("x-next-page");
    return {
      text,
      cursor: headers.get("x-cursor") ?? undefined,
      ...(next !== null && { next: Object.fromEntries(new URLSearchParams(next)) }),
    };
  }
  const answer = `it answers ${status} with ${type}`;
  if (status >= 500 || status === 429) throw new Error(answer);
  throw new LockstepError("BAD_URL", `${url} is not an address of a node: ${answer}`);
}

/** Keeps the byte-order mark by which spreadsheets know UTF-8; `text()` drops it. */
const WITH_MARK = new TextDecoder("utf-8", { ignoreBOM: true });

/** Converts `exchange.place-order` into `/v1/exchange/place-order`. */
const urlPath = (path: string): string => `/v1/${path.replace(".", "/")}`;

/** True for a list whose entries have fields: a URL takes it as JSON, and other lists with commas. */
function hasObjects(value: unknown): boolean {
  return typeof (Array.isArray(value) ? value[0] : value) === "object";
}
