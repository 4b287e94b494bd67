import { randomUUID } from "node:crypto";
import { isTransient, LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { until } from "../until.ts";

/** Development key, which gives all roles on the loopback address. */
export const DEVELOPMENT_KEY = "dev";

export interface NodeAnswer {
  readonly status: number;
  readonly position: number;
  readonly body: Record<string, unknown>;
}

type Headers = Readonly<Record<string, string>>;

/**
 * Sends a command, and repeats it under one idempotency key as the client library does.
 *
 * @param url of a node's gateway
 * @param path such as "accounts/deposit"
 * @throws LockstepError if it is rejected
 */
export function command(url: string, path: string, body: object, headers: Headers = {}): Promise<NodeAnswer> {
  const keyed = { "idempotency-key": randomUUID(), ...headers };
  return untilAnswered(path, () => rawCommand(url, path, body, keyed));
}

/** Sends a query, and repeats it as the client library does, and also while the history is behind. @throws LockstepError */
export function query(url: string, path: string): Promise<NodeAnswer> {
  return untilAnswered(path, () => rawQuery(url, path));
}

/** Sends a command once, and returns an error like any other answer: for tests of failures. */
export function rawCommand(
  url: string,
  path: string,
  body: object,
  headers: Headers = {},
): Promise<NodeAnswer> {
  return request(`${url}/v1/${path}`, {
    method: "POST",
    headers: { ...headers, "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" },
    body: JSON.stringify(body),
  });
}

/** Sends a query once, and returns an error like any other answer: for tests of failures. */
export function rawQuery(url: string, path: string): Promise<NodeAnswer> {
  return request(`${url}/v1/${path}`, { headers: { "x-lockstep-key": DEVELOPMENT_KEY } });
}

/** Sends any request once, without a key. */
export async function request(url: string, init: RequestInit): Promise<NodeAnswer> {
  const response = await fetch(url, init);
  return {
    status: response.status,
    position: Number(response.headers.get("x-log-position")),
    body: (await response.json()) as Record<string, unknown>,
  };
}

/**
 * Waits until a node's history, if it has one, has started and has the rows of the commands applied so far. A node is
 * ready before that, and on a busy machine a query times out meanwhile.
 */
export async function historyCaughtUp(url: string): Promise<void> {
  let target: number | undefined;
  let metrics = "";
  const gauge = (name: string): number =>
    Number(new RegExp(`^lockstep_history_${name}\\S* (\\S+)`, "m").exec(metrics)?.[1]);
  const isCaughtUp = async (): Promise<boolean> => {
    const response = await fetch(`${url}/metrics`);
    metrics = await response.text();
    if (!response.ok) return false;
    if (Number.isNaN(gauge("position"))) return true;
    // Under a steady load, the lag never falls to 0.
    target ??= gauge("position") + gauge("lag_commands");
    // The thread's first report has the size of its file.
    return gauge("bytes") > 0 && gauge("position") >= target;
  };
  const hint = (): string => (metrics.includes('task_failing{task="history"} 1') ? "; it is failing" : "");
  await until(isCaughtUp, () => `the history of ${url} has caught up${hint()}`);
}

async function untilAnswered(path: string, send: () => Promise<NodeAnswer>): Promise<NodeAnswer> {
  let answer: NodeAnswer | undefined;
  let failure = "";
  const isAnswered = async (): Promise<boolean> => {
    try {
      answer = await send();
    } catch (error) {
      // `fetch` reports a refused or broken connection so.
      if (!(error instanceof TypeError && error.cause instanceof Error)) throw error;
      failure = error.cause.message;
      return false;
    }
    if (answer.status < 300) return true;
    const code = String(answer.body["code"]);
    failure = JSON.stringify(answer.body);
    if (isTransient(code) || code === "HISTORY_BEHIND") return false;
    throw new LockstepError(code, `${path} is answered with ${failure}`, answer.body);
  };
  await until(isAnswered, () => `${path} succeeds; the last failure: ${failure}`);
  return answer!;
}
