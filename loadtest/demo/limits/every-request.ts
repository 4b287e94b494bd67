import { createHmac } from "node:crypto";
import { once } from "node:events";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { application } from "@lockstep/exchange/application";
import type { VenueOperator } from "@lockstep/exchange/testing/large-venue";
import { sampleRequests } from "@lockstep/exchange/testing/request-sweep";
import { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { command } from "@lockstep/test-kit/processes/node-request";
import { WebSocket } from "ws";
import { pathOf, type Surface } from "./surface.ts";
import type { Trial } from "./trial.ts";

/** An account and a market that requests are about. */
export interface Subject {
  /** Values for the fields and parameters with these names. */
  readonly ids: Readonly<Record<string, number>>;
  readonly symbol: string;
  /** An API key of the account's owner. */
  readonly key: ApiKey;
}

export interface ApiKey {
  readonly keyId: string;
  readonly secret: string;
}

export const OPERATOR: Readonly<Record<string, string>> = { "x-lockstep-key": "dev" };
export const ANSWER_MS_MAX = 60_000;

export async function createKey(url: string, principalId: number): Promise<ApiKey> {
  return (await command(url, "keys", { principalId })).body as unknown as ApiKey;
}

/** Sends each command or query of the services and of the history, with and without its optional fields. */
export async function sendRequests(
  trial: Trial,
  operator: VenueOperator,
  kind: "commands" | "queries",
  { ids }: Subject,
): Promise<void> {
  const protocols = [
    ...application.protocols,
    ...(application.projections ?? []).map(({ protocol }) => protocol),
  ];
  for (const { path, message, bytes } of sampleRequests(protocols, kind, ids)) {
    const fields = message.toJson(viewOf(bytes), 0);
    await trial.request(path, () =>
      kind === "commands" ? operator.command(path, fields) : operator.query(path, fields),
    );
  }
}

/** Gets each page, and each route that no contract has. Those of the Binance API are signed with the subject's key. */
export async function getRoutes(
  trial: Trial,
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
    await trial.step(`GET ${route.url}`, async () => {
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
      if (answer.status >= 500) throw new Error(`status ${answer.status}: ${text?.slice(0, 200)}`);
    });
  }
}

/** Subscribes to each channel of the contracts and of the feed, and waits for what it sends first. */
export async function subscribe(
  trial: Trial,
  url: string,
  { feed }: Surface,
  { ids, symbol }: Subject,
): Promise<void> {
  const ofContracts = application.protocols.flatMap(({ contract }) =>
    Object.entries(contract.channels ?? {}).map(([name, { key, image }]) => ({
      subscription: { channel: `${contract.name}.${name}`, ...(key !== undefined && { key: ids[key] ?? 1 }) },
      first: image === undefined ? "subscribed" : "image",
    })),
  );
  const ofFeed = feed.map(({ name, subject }) => ({
    subscription: { channel: name, [subject]: subject === "symbols" ? [symbol] : ids[subject] },
    first: "snapshot",
  }));
  for (const { subscription, first } of [...ofContracts, ...ofFeed]) {
    await trial.request(`subscribe ${subscription.channel}`, async () => {
      const socket = new WebSocket(`${url.replace("http", "ws")}/v1/ws`, { headers: OPERATOR });
      try {
        await once(socket, "open");
        socket.send(JSON.stringify({ id: 1, subscribe: subscription }));
        await messageOf(socket, first);
      } finally {
        socket.terminate();
      }
    });
  }
}

function messageOf(socket: WebSocket, wanted: string): Promise<void> {
  return new Promise((resolve, reject) => {
    setTimeout(() => reject(new Error(`no ${wanted} in time`)), ANSWER_MS_MAX).unref();
    socket.on("close", (code) => reject(new Error(`the socket has closed with ${code}`)));
    socket.on("message", (data: Buffer) => {
      for (const message of [JSON.parse(data.toString()) as Record<string, unknown>].flat()) {
        if (message["type"] === wanted) resolve();
        if (message["type"] === "error") {
          reject(LockstepError.from(message["error"] as Record<string, unknown>));
        }
      }
    });
  });
}
