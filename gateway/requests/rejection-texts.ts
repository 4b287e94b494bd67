/**
 * Puts rejections into the caller's units, for every transport.
 *
 * Invariants: nothing here runs for a request that is accepted in full, and no look-up waits for the history.
 * A rejection is always delivered, at worst in the units of the wire.
 * Reference data is read with no rights or with the caller's own, and only the former is shared between callers.
 */
import { rejectionSentence } from "@lockstep/domain/contract/errors/rejection-sentence";
import type { Answer, RequestEntry } from "../catalog.ts";
import type { Caller } from "../cluster-port.ts";
import type { Fields } from "../http/field-forms.ts";
import { type ProblemBody, RejectedError } from "../problem.ts";

/** Writes a term of a sentence, such as `price` or `market`; undefined if it is another unit's, or unknown. */
export type Wording = (term: string, rejected: RejectedRequest) => string | undefined;

export interface RejectedRequest {
  readonly entry: RequestEntry;
  /** Fields in JSON; those from a URL are texts. */
  readonly fields: Fields;
  /** Member of the reply that has the rejection, if only a part of the request was rejected: `bidProblem`. */
  readonly member?: string | undefined;
  /** The rejection's value; 0 if it has none. */
  readonly value: number;
  /**
   * Returns the reply to a public query. While it is undefined, it is being loaded, and the wording is called again.
   *
   * @param wanted id of the thing that a list must have: a list that was loaded for another may be older than the thing
   */
  readonly lookUp: <Reply>(path: string, fields?: Fields, wanted?: number) => Reply | undefined;
  /** Does the same with the caller's rights, for its order or its hold. */
  readonly lookUpOwn: <Reply>(path: string, fields: Fields) => Reply | undefined;
}

/** A request as its transport has it: JSON, an SBE message, or a function that reads it. */
export type RequestSource = Fields | Uint8Array | (() => unknown);

/** Sends a query; without a caller, as nobody. */
type Query = (caller: Caller | undefined, path: string, fields: Fields) => Promise<Fields>;
type Replies = Map<string, { body?: Fields; loading?: Promise<void> }>;

const CACHE_AGE_MS_MAX = 10_000;
const CACHE_ENTRIES_MAX = 1_000;
const WAIT_MS_MAX = 1_000;

export class RejectionTexts {
  /** Set from the application's units. */
  wordings: readonly Wording[] = [];
  readonly #query: Query;
  readonly #warn: (error: unknown) => void;
  #shared: Replies = new Map();
  #sharedAtMs = 0;

  constructor(query: Query, logger?: { warn(details: object, message: string): void }) {
    this.#query = query;
    this.#warn = (err) => logger?.warn({ err }, "a rejection is shown without its reference data");
  }

  /** Calls `deliver` once with the problem in its full wording: at once, unless reference data must be loaded. */
  explain(
    problem: ProblemBody,
    entry: RequestEntry,
    source: RequestSource,
    caller: Caller,
    deliver: (problem: ProblemBody) => void,
    member?: string,
  ): void {
    const doc = entry.rejection(problem.code)?.doc;
    if (doc?.includes("{") !== true) return deliver(problem);
    const value = problem["value"] as number | undefined;
    const [shared, own] = [this.#sharedReplies(), new Map() as Replies];
    const loading: Promise<void>[] = [];
    const read = (
      replies: Replies,
      as: Caller | undefined,
      path: string,
      fields: Fields,
      wanted = 0,
    ): never => {
      const key = `${path} ${JSON.stringify(fields)} ${wanted}`;
      if (!replies.has(key)) this.#load(replies, key, this.#query(as, path, fields));
      const reply = replies.get(key)!;
      if (reply.loading !== undefined) loading.push(reply.loading);
      return reply.body as never;
    };
    const write = (): ProblemBody => {
      try {
        const fields = fieldsOf(entry, source);
        const rejected: RejectedRequest = {
          entry,
          fields,
          member,
          value: value ?? 0,
          lookUp: (path, asked = {}, wanted) => read(shared, undefined, path, asked, wanted),
          lookUpOwn: (path, asked) => read(own, caller, path, asked),
        };
        return { ...problem, detail: rejectionSentence(doc, value, (term) => this.#word(term, rejected)) };
      } catch (error) {
        this.#warn(error);
        return problem;
      }
    };
    let written = write();
    if (loading.length === 0) return deliver(written);
    let isLate = false;
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise((resolve) => (timer = setTimeout(() => resolve((isLate = true)), WAIT_MS_MAX)));
    const again = async (): Promise<void> => {
      await Promise.race([Promise.all(loading.splice(0)), late]);
      written = write();
      if (loading.length > 0 && !isLate) return again();
      clearTimeout(timer);
      deliver(written);
    };
    again().catch(this.#warn);
  }

  /** Like `explain`, for the rejections within a reply. */
  explainWithin(
    { body, problemMembers = [] }: Answer & { kind: "reply" },
    entry: RequestEntry,
    source: RequestSource,
    caller: Caller,
    deliver: (body: Fields) => void,
  ): void {
    if (problemMembers.length === 0) return deliver(body);
    const explained = { ...body };
    let missing = problemMembers.length;
    for (const member of problemMembers) {
      const take = (problem: ProblemBody): void => {
        explained[member] = problem;
        if (--missing === 0) deliver(explained);
      };
      this.explain(body[member] as ProblemBody, entry, source, caller, take, member);
    }
  }

  #word(term: string, rejected: RejectedRequest): string | undefined {
    if (term === "account") {
      return Number(rejected.fields["accountId"]) > 0
        ? String(Number(rejected.fields["accountId"]))
        : undefined;
    }
    return this.wordings.reduce<string | undefined>(
      (word, wording) => word ?? wording(term, rejected),
      undefined,
    );
  }

  #sharedReplies(): Replies {
    const nowMs = performance.now();
    if (nowMs - this.#sharedAtMs > CACHE_AGE_MS_MAX || this.#shared.size > CACHE_ENTRIES_MAX) {
      [this.#shared, this.#sharedAtMs] = [new Map(), nowMs];
    }
    return this.#shared;
  }

  #load(replies: Replies, key: string, query: Promise<Fields>): void {
    const loading = query.then(
      (body) => void replies.set(key, { body }),
      (error: unknown) => {
        replies.set(key, {});
        if (replies === this.#shared) this.#sharedAtMs = -Infinity; // The thing may exist by the next rejection.
        if (!(error instanceof RejectedError)) this.#warn(error);
      },
    );
    replies.set(key, { loading });
  }
}

function fieldsOf(entry: RequestEntry, source: RequestSource): Fields {
  if (source instanceof Uint8Array) return entry.decode(source);
  return ((typeof source === "function" ? source() : source) ?? {}) as Fields;
}
