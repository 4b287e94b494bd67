import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type Credentials } from "@lockstep/gateway/client/requests/credentials";
import { authenticationHeaders, isAlive } from "./requests.ts";
import type { SignedParts } from "@lockstep/gateway/access/request-signature";
import { GatewayError } from "./gateway-error.ts";
import {
  type ClusterIdentity,
  type FoundGateway,
  findGateway,
  reasonOf,
} from "@lockstep/cli/connection/gateway-probe";
import { type TraderUnits, rejectionText } from "@lockstep/cli/output/rejection-text";

export { GatewayError };

/** The gateways of a cluster, and the credentials for them. */
export interface GatewayAccess {
  /** `http://host:port` of the nodes' gateways: the first that answers is asked. */
  readonly origins: readonly string[];
  readonly credentials: Credentials;
  /** Told which cluster answers, before it is asked anything; throws when that is not the one that is meant. */
  readonly onFound?: (cluster: ClusterIdentity) => Promise<void>;
}

/** @typeParam Body the reply's JSON form, as the contract has it */
export interface GatewayAnswer<Body> {
  readonly body: Body;
  /** Of the command; for a query, what it saw. */
  readonly position: number;
}

/** What passes by itself, in an election or while a node stops; a retry has the same Idempotency-Key. */
const PASSING = new Set(["NO_LEADER", "SHUTTING_DOWN", "OVERLOADED", "OUTCOME_UNKNOWN", "TIMED_OUT"]);
/** Of one command or query, with all its retries: some elections long, and longer than a gateway waits for the cluster. */
const PATIENCE_MS = 15_000;
const RETRY_MS = 200;
/** A node that has not answered after this long is asked whether it is alive. */
const DOUBT_MS = 1_000;

/** Speaks JSON to a gateway of a cluster, and to another one when it hangs or is gone. */
export class GatewayClient {
  private readonly findAccess: () => Promise<GatewayAccess>;
  private readonly patienceMs: number;
  private access: Promise<GatewayAccess> | undefined;
  /** The one that answered last; several requests at once wait for one search. */
  private gateway: Promise<FoundGateway> | undefined;

  /** @param findAccess called once, before the first request */
  constructor(findAccess: () => Promise<GatewayAccess>, patienceMs: number = PATIENCE_MS) {
    this.findAccess = findAccess;
    this.patienceMs = patienceMs;
  }

  /** @param path such as "exchange/place-order" */
  command<Body>(path: string, body: Record<string, unknown>): Promise<GatewayAnswer<Body>> {
    // Passed on to the leader by the node that is asked: the leader may have no address that is reachable from here.
    const request = { method: "POST", path: `/v1/${path}?forward=true`, body: JSON.stringify(body) };
    return this.request(request, readJson<Body>);
  }

  query<Body>(path: string, parameters: Parameters = {}): Promise<GatewayAnswer<Body>> {
    return this.request({ method: "GET", path: `/v1/${path}${queryString(parameters)}` }, readJson<Body>);
  }

  /** A page of a query's rows as CSV, and where the next one begins. */
  table(path: string, parameters: Parameters): Promise<{ text: string; cursor: string | undefined }> {
    const request = { method: "GET", path: `/v1/${path}${queryString({ ...parameters, format: "csv" })}` };
    return this.request(request, (text, headers) => ({ text, cursor: headers.get("x-cursor") ?? undefined }));
  }

  /** @throws GatewayError */
  private async request<Answer>(request: GatewayRequest, read: Read<Answer>): Promise<Answer> {
    const { credentials } = await (this.access ??= this.findAccess());
    const signed = request.body === undefined ? request : { ...request, idempotencyKey: randomUUID() };
    for (const deadlineMs = performance.now() + this.patienceMs; ; await sleep(RETRY_MS)) {
      const { origin } = await (this.gateway ??= this.find());
      try {
        return await ask(origin, signed, credentials, deadlineMs, read);
      } catch (error) {
        const isPassing = !(error instanceof GatewayError) || PASSING.has(error.code);
        if (!isPassing) throw error;
        if (performance.now() > deadlineMs) throw asGatewayError(origin, error);
        this.gateway = undefined;
      }
    }
  }

  private async find(): Promise<FoundGateway> {
    const { origins, onFound } = await this.access!;
    const gateway = await findGateway(origins).catch(({ message }: Error) => {
      throw new GatewayError(0, "UNREACHABLE", message);
    });
    if (gateway.cluster !== undefined) await onFound?.(gateway.cluster);
    return gateway;
  }
}

type Parameters = Readonly<Record<string, string | number>>;

function queryString(parameters: Parameters): string {
  const search = new URLSearchParams();
  for (const [name, value] of Object.entries(parameters)) search.set(name, String(value));
  return search.size > 0 ? `?${search.toString()}` : "";
}

/** Makes an answer of what came with a 200. */
type Read<Answer> = (text: string, headers: Headers) => Answer;

function readJson<Body>(text: string, headers: Headers): GatewayAnswer<Body> {
  return { body: JSON.parse(text) as Body, position: Number(headers.get("x-log-position") ?? 0) };
}

interface GatewayRequest extends SignedParts {
  /** Of a command: its fields in JSON. */
  readonly body?: string;
}

/** @throws GatewayError for a refusal, and what `fetch` throws when the gateway is gone or hangs */
async function ask<Answer>(
  origin: string,
  request: GatewayRequest,
  credentials: Credentials,
  deadlineMs: number,
  read: Read<Answer>,
): Promise<Answer> {
  const { method, path, body, idempotencyKey } = request;
  const headers = authenticationHeaders(credentials, request);
  if (body !== undefined) headers["content-type"] = "application/json";
  if (idempotencyKey !== undefined) headers["idempotency-key"] = idempotencyKey;
  const hangUp = new AbortController();
  // A process that runs may still never answer: one that waits for other members, or a proxy in front of it.
  const giveUp = setTimeout(() => hangUp.abort(new Error("no answer")), deadlineMs - performance.now());
  const watch = setInterval(() => {
    void isAlive(origin).then((isThere) => isThere || hangUp.abort(new Error(`${origin} hangs`)));
  }, DOUBT_MS);
  try {
    const response = await fetch(origin + path, {
      method,
      headers,
      body: body ?? null,
      signal: hangUp.signal,
    });
    const text = await response.text();
    if (!response.ok) throw problem(response.status, JSON.parse(text) as Record<string, unknown>);
    return read(text, response.headers);
  } finally {
    clearInterval(watch);
    clearTimeout(giveUp);
  }
}

function asGatewayError(origin: string, error: unknown): GatewayError {
  if (error instanceof GatewayError) return error;
  return new GatewayError(0, "UNREACHABLE", `${origin} answers, but not this request: ${reasonOf(error)}`);
}

/** What a problem says, for the terminal; with units, in those of its market. */
export function problem(
  status: number,
  body: Readonly<Record<string, unknown>>,
  units?: TraderUnits,
): GatewayError {
  const code = typeof body["code"] === "string" ? body["code"] : `HTTP_${status}`;
  const detail = typeof body["detail"] === "string" ? body["detail"] : `the gateway answered ${status}`;
  // What is said of a field has the value in it.
  const value = body["field"] === undefined ? body["value"] : undefined;
  const text = ADVICE[code] ?? rejectionText(detail, value, units);
  return new GatewayError(status, code, `${code}: ${text}`, body);
}

/** Advice for the terminal, where headers are not written by hand. */
const ADVICE: Readonly<Record<string, string>> = {
  UNKNOWN_KEY:
    "the cluster does not know this key, or it was revoked. On a node's machine: lockstep create-key 1 --out operator.key, then --key-file operator.key",
  SIGNATURE_MISSING:
    "this key signs with its secret: give --key-file FILE, as lockstep create-key --out wrote it, or set LOCKSTEP_SECRET",
  SIGNATURE_MISMATCH: "the secret is not this key's",
};
