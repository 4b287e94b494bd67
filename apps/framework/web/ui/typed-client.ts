import type { Api, ExtendedApi, FieldsOf, LockstepApi, LockstepClient } from "@lockstep/gateway/client";
import type { TypedExtension } from "@lockstep/gateway/client/extended-api";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { signal } from "@preact/signals";
import { useEffect, useState } from "preact/hooks";

/** Both members are undefined until the first answer. */
export interface QueryState<Reply> {
  readonly data?: Reply;
  readonly error?: Error;
}

/** The signed-in user's connection. Its functions can be destructured. */
export interface TypedClient<A extends Api> {
  readonly command: LockstepClient<A>["command"];
  readonly query: LockstepClient<A>["query"];
  readonly subscribe: LockstepClient<A>["subscribe"];
  /** Keeps a query's answer current: it asks again after each `command`, and every two seconds while the tab is visible. */
  readonly useQuery: <Path extends keyof A["queries"] & string>(
    path: Path,
    fields: FieldsOf<A["queries"][Path]>,
  ) => QueryState<A["queries"][Path]["reply"]>;
}

/** Returns the connection with the types of the products and of these extensions: `typedClient<[typeof loyalty]>()`. */
export function typedClient<
  Extensions extends readonly TypedExtension[] = [],
  Base extends Api = LockstepApi,
>(): TypedClient<Extract<ExtendedApi<Base, Extensions>, Api>> {
  const untyped: TypedClient<Api> = {
    command: (...request) =>
      current()
        .command(...request)
        .finally(refreshQueries),
    query: (...request) => current().query(...request),
    subscribe: (...request) => current().subscribe(...request),
    useQuery,
  };
  return untyped as never;
}

const REFRESH_MS = 2_000;
const commandCount = signal(0);

/** Makes each `useQuery` ask again, after a change that did not go through `command`. */
export function refreshQueries(): void {
  commandCount.value++;
}

/** Each sign-in makes a new client. Components are mounted only while there is one. */
const current = (): LockstepClient<Api> => client.peek() as unknown as LockstepClient<Api>;

function useQuery(path: string, fields: object): QueryState<never> {
  return useAnswer(JSON.stringify([path, fields]), () => current().query(path, fields) as Promise<never>);
}

/** Like `useQuery`, for an answer of several queries. @param request changes when `load` would ask for something else */
export function useAnswer<Answer>(request: string, load: () => Promise<Answer>): QueryState<Answer> {
  const [last, setLast] = useState<{ readonly request: string; readonly state: QueryState<Answer> }>();
  useEffect(() => {
    if (!isOnline.peek()) return undefined;
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout>;
    const ask = async (): Promise<void> => {
      if (!document.hidden) {
        const state = await load().then(
          (data) => ({ data }),
          (error: Error) => ({ error }),
        );
        if (!isWanted) return;
        setLast({ request, state });
      }
      timer = setTimeout(() => void ask(), REFRESH_MS);
    };
    void ask();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [request, commandCount.value, isOnline.value]);
  return last?.request === request ? last.state : {};
}
