import { createHmac } from "node:crypto";
import { once } from "node:events";
import { isDeepStrictEqual } from "node:util";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { application } from "@lockstep/exchange/application";
import type { VenueOperator } from "@lockstep/exchange/testing/large-venue";
import { sampleRequests } from "@lockstep/exchange/testing/request-sweep";
import { Catalog } from "@lockstep/gateway/catalog";
import { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { listsOf } from "@lockstep/gateway/requests/reply-lists";
import { allProtocolsOf } from "@lockstep/host/application";
import { command } from "@lockstep/test-kit/processes/node-request";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import { WebSocket } from "ws";
import { isFailure, pathOf, type Surface } from "./surface.ts";
import type { Steps } from "./trial.ts";

/** An account and a market that requests are about. */
export interface Subject {
  /** Values for the fields and parameters with these names. */
  readonly ids: Readonly<Record<string, number>>;
  readonly symbol: string;
  /** An API key of the account's owner. */
  readonly key: ApiKey;
  /** Leaves out the requests without any of these fields, which would be the same as for another subject. */
  readonly onlyWith?: readonly string[];
  /** True to leave out the queries that the history answers. */
  readonly skipsHistory?: boolean;
}

export interface ApiKey {
  readonly keyId: string;
  readonly secret: string;
}

export const OPERATOR: Readonly<Record<string, string>> = { "x-lockstep-key": "dev" };
export const ANSWER_MS_MAX = 60_000;

const PROTOCOLS = allProtocolsOf(application);

export async function createKey(url: string, principalId: number): Promise<ApiKey> {
  return (await command(url, "keys", { principalId })).body as unknown as ApiKey;
}

/** Sends each command or query of the services and of the history, with and without its optional fields. */
export async function sendRequests(
  steps: Steps,
  operator: VenueOperator,
  kind: "commands" | "queries",
  subject: Subject,
): Promise<void> {
  for (const { path, bare, full } of samplesOf(kind, subject)) {
    const send = (name: string, fields: object): Promise<void> =>
      steps.request(name, () =>
        kind === "commands" ? operator.command(path, fields) : operator.query(path, fields),
      );
    await send(path, bare);
    const further = Object.keys(full).filter((name) => !isDeepStrictEqual(full[name], bare[name]));
    // A filter alone, such as a market, may make a query read much and answer little.
    const alone = kind === "queries" || further.length === 1 ? further : [];
    for (const name of alone) await send(`${path} with ${name}`, { ...bare, [name]: full[name] });
    if (further.length > 1) await send(`${path} with all fields`, full);
  }
}

/** Exports each list as CSV, with all of its pages. */
export async function exportLists(steps: Steps, url: string, subject: Subject): Promise<void> {
  const client = new HttpClient<AnyApi>({ urls: [url], key: "dev", timeoutMs: ANSWER_MS_MAX });
  const { requests } = new Catalog(PROTOCOLS);
  const lists = new Set(
    requests.filter((entry) => listsOf(entry).length > 0).map(({ service, name }) => `${service}.${name}`),
  );
  for (const { path, bare } of samplesOf("queries", subject).filter((each) => lists.has(each.path))) {
    await steps.request(`export ${path}`, async () => {
      let size = 0;
      for await (const page of client.csvTable(path, bare)) size += page.length;
      return size;
    });
  }
}

type Fields = Readonly<Record<string, unknown>>;

function samplesOf(
  kind: "commands" | "queries",
  { ids, onlyWith, skipsHistory = false }: Subject,
): { path: string; bare: Fields; full: Fields }[] {
  const today = new Date().toISOString().slice(0, 10);
  // With the samples' own values, these would select nothing or be refused.
  const wide: Fields = {
    toUs: Date.now() * 1_000 + DAY_US,
    pageSize: 100,
    day: today,
    fromDay: today,
    toDay: today,
  };
  const byPath = Map.groupBy(
    sampleRequests(skipsHistory ? application.protocols : PROTOCOLS, kind, ids),
    ({ path }) => path,
  );
  return Array.from(byPath, ([path, samples]) => {
    const [bare, full] = samples.map(({ message, bytes }) => {
      const fields = Object.entries(message.toJson(viewOf(bytes), 0));
      return Object.fromEntries(fields.map(([name, value]) => [name, wide[name] ?? value]));
    });
    return { path, bare: bare!, full: full! };
  }).filter(({ full }) => onlyWith?.some((name) => name in full) ?? true);
}

/** Gets each page, and each route that no contract has. Those of the Binance API are signed with the subject's key. */
export async function getRoutes(
  steps: Steps,
  url: string,
  { routes }: Surface,
  subject: Subject,
): Promise<void> {
  const { ids, symbol, key } = subject;
  const ofContract = new RegExp(
    `^/v1/(${application.protocols.map(({ contract }) => contract.name).join("|")})/`,
  );
  const asOperator = { query: `accountId=${ids["accountId"]}`, headers: OPERATOR };
  const asTrader = (): typeof asOperator => {
    const query = `symbol=${symbol.replace("-", "")}&timestamp=${Date.now()}`;
    const signature = createHmac("sha256", key.secret).update(query).digest("hex");
    return { query: `${query}&signature=${signature}`, headers: { "x-mbx-apikey": key.keyId } };
  };
  for (const route of routes.filter((each) => each.method === "GET" && !ofContract.test(each.url))) {
    await steps.request(`GET ${route.url}`, async () => {
      const signal = AbortSignal.timeout(ANSWER_MS_MAX);
      const get = (): Promise<Response> => {
        const { query, headers } = /^\/s?api\//.test(route.url) ? asTrader() : asOperator;
        return fetch(`${url}${pathOf(route, ids)}?${query}`, { headers, redirect: "manual", signal });
      };
      let answer = await get();
      // The history's thread gives way to all others, so it lags on a busy machine. Clients retry that.
      while (answer.status === 503 && (await answer.clone().text()).includes("HISTORY_BEHIND")) {
        answer = await get();
      }
      const isEndless = answer.headers.get("content-type")?.includes("event-stream") === true;
      const text = isEndless ? await answer.body!.cancel() : await answer.text();
      if (isFailure(route.url, answer.status)) {
        throw new Error(`status ${answer.status}: ${text?.slice(0, 200)}`);
      }
      if (!answer.ok) throw new LockstepError(`STATUS_${answer.status}`, route.url, { status: 400 });
      return text?.length;
    });
  }
}

/** Subscribes to each channel of the contracts and of the feed, and waits for what it sends first. */
export async function subscribe(
  steps: Steps,
  url: string,
  { feed }: Surface,
  { ids, symbol }: Subject,
): Promise<void> {
  const ofContracts = application.protocols.flatMap(({ contract }) =>
    Object.entries(contract.channels ?? {}).map(([name, { key, image }]) => ({
      subscription: {
        channel: `${contract.name}.${kebab(name)}`,
        ...(key !== undefined && { key: ids[key] ?? 1 }),
      },
      first: image === undefined ? "subscribed" : "image",
    })),
  );
  const ofFeed = feed.map(({ name, subject }) => ({
    subscription: { channel: name, [subject]: subject === "symbols" ? [symbol] : ids[subject] },
    first: "snapshot",
  }));
  for (const { subscription, first } of [...ofContracts, ...ofFeed]) {
    await steps.request(`subscribe ${subscription.channel}`, async () => {
      const socket = new WebSocket(`${url.replace("http", "ws")}/v1/ws`, { headers: OPERATOR });
      try {
        await once(socket, "open");
        socket.send(JSON.stringify({ id: 1, subscribe: subscription }));
        return await messageOf(socket, first);
      } finally {
        socket.terminate();
      }
    });
  }
}

function messageOf(socket: WebSocket, wanted: string): Promise<unknown> {
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`no ${wanted} in time`)), ANSWER_MS_MAX).unref();
    socket.on("close", (code) => reject(new Error(`the socket has closed with ${code}`)));
    socket.on("message", (data: Buffer) => {
      for (const message of [JSON.parse(data.toString()) as Record<string, unknown>].flat()) {
        if (message["type"] === wanted) resolve(message);
        if (message["type"] === "error") {
          reject(LockstepError.from(message["error"] as Record<string, unknown>));
        }
      }
    });
  });
}
