// The thread's end of a `StatementThread`.
import { setImmediate as nextTurn } from "node:timers/promises";
import type { Ask } from "../../node/workers/worker-pool.ts";

export interface RelayedRequest {
  readonly kind: "send" | "query";
  readonly path: string;
  readonly fields: object;
}
export type RelayedAnswer = { readonly reply: unknown } | { readonly code: string; readonly message: string };

type Paths = Readonly<Record<string, { readonly fields: object; readonly reply: unknown }>>;
type Request<All> = <Path extends keyof All & string>(
  path: Path,
  fields: Extract<All[Path], Paths[string]>["fields"],
) => Promise<Extract<All[Path], Paths[string]>["reply"]>;

/** Commands have no idempotency key, so they must be safe to repeat. An error has only its `code` and message. */
export interface RelayedRequests<Api extends { readonly commands: unknown; readonly queries: unknown }> {
  readonly command: Request<Api["commands"]>;
  readonly query: Request<Api["queries"]>;
}

export function relayedRequests<Api extends { readonly commands: unknown; readonly queries: unknown }>(
  ask: Ask,
): RelayedRequests<Api> {
  const relay =
    (kind: RelayedRequest["kind"]) =>
    async (path: string, fields: object): Promise<never> => {
      const answer = (await ask({ kind, path, fields })) as RelayedAnswer;
      if ("reply" in answer) return answer.reply as never;
      throw Object.assign(new Error(answer.message), { code: answer.code });
    };
  return { command: relay("send"), query: relay("query") };
}

/** Calls a task's function. Its requests of one turn cross to the main thread together, and so share a batch of the log. */
export async function runInBatches(
  { url, name, task }: { readonly url: string; readonly name: string; readonly task: unknown },
  ask: Ask,
): Promise<unknown> {
  let batch: { readonly requests: unknown[]; readonly answers: Promise<unknown> } | undefined;
  const send = (): Promise<unknown> => {
    const { requests } = batch!;
    batch = undefined;
    return ask(requests);
  };
  const askOne: Ask = async (request) => {
    const { requests, answers } = (batch ??= { requests: [], answers: nextTurn().then(send) });
    const at = requests.push(request) - 1;
    return ((await answers) as unknown[])[at];
  };
  const exported = (await import(url)) as Record<string, (given: unknown, own: Ask) => unknown>;
  return exported[name]!(task, askOne);
}
