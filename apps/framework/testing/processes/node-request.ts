import { until } from "../until.ts";

/** Development key, which gives all roles on the loopback address. */
export const DEVELOPMENT_KEY = "dev";

export interface NodeAnswer {
  readonly status: number;
  readonly position: number;
  readonly body: Record<string, unknown>;
}

export async function request(url: string, init: RequestInit): Promise<NodeAnswer> {
  const response = await fetch(url, init);
  return {
    status: response.status,
    position: Number(response.headers.get("x-log-position")),
    body: (await response.json()) as Record<string, unknown>,
  };
}

/** @param url of a node's gateway @param path such as "accounts/deposit" */
export function command(
  url: string,
  path: string,
  body: object,
  headers: Readonly<Record<string, string>> = {},
): Promise<NodeAnswer> {
  return request(`${url}/v1/${path}`, {
    method: "POST",
    headers: { ...headers, "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" },
    body: JSON.stringify(body),
  });
}

export function query(url: string, path: string): Promise<NodeAnswer> {
  return request(`${url}/v1/${path}`, { headers: { "x-lockstep-key": DEVELOPMENT_KEY } });
}

/**
 * Waits until a node's history, if it has one, has the rows of all applied commands. A node is ready before its history's
 * thread has started, and on a busy machine a query times out meanwhile.
 */
export async function historyCaughtUp(url: string): Promise<void> {
  const isCaughtUp = async (): Promise<boolean> => {
    const metrics = await (await fetch(`${url}/metrics`)).text();
    return !/^lockstep_history_lag_commands\S* [1-9]/m.test(metrics);
  };
  await until(isCaughtUp, `the history of ${url} has caught up`);
}
