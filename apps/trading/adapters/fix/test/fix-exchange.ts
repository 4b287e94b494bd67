import type { Application } from "@lockstep/host/application";
import { beforeAll } from "vitest";
import { type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { DEVELOPMENT_KEY } from "../../../../../gateway/test/test-gateway.ts";
import { Acceptor, type AcceptorOptions } from "../acceptor.ts";
import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { FixClient } from "./fix-client.ts";

/** Credentials of Alice and Bob, the owners of accounts 2 and 3. */
export const alice: readonly Field[] = [
  [Tag.Username, "alice"],
  [Tag.Password, "wonder"],
];
export const bob: readonly Field[] = [
  [Tag.Username, "bob"],
  [Tag.Password, "builder"],
];

/** The development key, which is an operator's. */
export const operator: readonly Field[] = [[Tag.Username, DEVELOPMENT_KEY]];

export interface FixExchange {
  /** Gateway in the node's process. */
  acceptor: Acceptor;
  /** Standalone gateway of the same cluster. */
  other: Acceptor;
  cluster: ExchangeInMemory["cluster"];
  run: ExchangeInMemory["run"];
  /** Sends a command as the operator, by another way than FIX. */
  send: (path: string, body: object) => Promise<unknown>;
  /** Sends a command as the operator by HTTP; without a body, a query. */
  http: (path: string, body?: object) => Promise<{ readonly isOk: boolean; readonly body: unknown }>;
  /** Clock that checks signatures. */
  nowMs: () => number;
  /** Opens a further gateway, which ends with the others. */
  open: (more?: Partial<AcceptorOptions>) => Promise<Acceptor>;
  /** Addresses for which the FIX gateways have connected to the cluster's. */
  readonly addresses: string[];
}

/** Starts the exchange in memory with two FIX gateways, for all tests of a file. */
export function fixExchange(version = 3, application?: Application): FixExchange {
  const exchange = { addresses: [] } as unknown as FixExchange;
  beforeAll(async () => {
    const { cluster, gateway, run } = await startExchangeInMemory(version, [], application);
    exchange.cluster = cluster;
    exchange.run = run;
    exchange.send = (path, body) => gateway.app.cluster.send(OPERATOR, path, body);
    exchange.http = async (path, body) => {
      const request = { url: `/v1/${path}`, headers: { "x-lockstep-key": DEVELOPMENT_KEY } };
      const answer = await gateway.app.inject(
        body === undefined ? request : { ...request, method: "POST", body },
      );
      return { isOk: answer.statusCode === 200, body: answer.json() };
    };
    gateway.app.server.on("upgrade", ({ headers }) => {
      exchange.addresses.push(String(headers["x-forwarded-for"]));
    });
    const acceptors: Acceptor[] = [];
    exchange.nowMs = () => Math.round(run.nowUs / 1_000);
    const url = await gateway.listen({ host: "127.0.0.1", port: 0 });
    const logger = { info: () => {}, warn: () => {} };
    exchange.open = async (more = {}) => {
      const acceptor = await Acceptor.open({ urls: [url], host: "127.0.0.1", port: 0, logger, ...more });
      acceptors.push(acceptor);
      return acceptor;
    };
    // Clients of version 3 read private tags without asking for them.
    exchange.acceptor = await exchange.open({
      privateTags: version < 4,
      openLocalLink: gateway.app.openLocalLink,
    });
    exchange.other = await exchange.open({ privateTags: version < 4 });
    return async () => {
      for (const acceptor of acceptors) await acceptor.close();
      await gateway.close();
    };
  });
  return exchange;
}

/** Connects a client and logs it on. */
export async function connected(
  { port }: Acceptor,
  compId: string,
  credentials: readonly Field[],
  next = 1,
): Promise<FixClient> {
  const client = new FixClient(port, compId);
  client.next = next;
  client.logOn(credentials);
  await client.expect("A");
  return client;
}

/** Fields of a limit order to buy half a bitcoin. */
export function order(id: string, changes: Readonly<Record<number, string>> = {}): Field[] {
  const fields: Record<number, string> = {
    [Tag.ClOrdID]: id,
    [Tag.Symbol]: "BTC-USD",
    [Tag.Side]: "1",
    [Tag.TransactTime]: writeTime(Date.now()),
    [Tag.OrderQty]: "0.5",
    [Tag.OrdType]: "2",
    [Tag.Price]: "100.00",
    ...changes,
  };
  return Object.entries(fields).flatMap(([tag, value]) =>
    value === "" ? [] : [[Number(tag), value] as const],
  );
}

/** Fields of a request to cancel or replace an order that buys bitcoins. */
export const change = (id: string, original: string, more: readonly Field[] = []): Field[] => [
  [Tag.OrigClOrdID, original],
  [Tag.ClOrdID, id],
  [Tag.Symbol, "BTC-USD"],
  [Tag.Side, "1"],
  [Tag.TransactTime, writeTime(Date.now())],
  ...more,
];

/** Fields of a request to replace a limit order. */
export const replacement = (id: string, original: string, price: string): Field[] =>
  change(id, original, [
    [Tag.OrdType, "2"],
    [Tag.OrderQty, "0.5"],
    [Tag.Price, price],
  ]);

/** Formats the values of a message's fields; `-` stands for a missing one. */
export const shown = (message: FixMessage, ...names: (keyof typeof Tag)[]): string =>
  names.map((name) => message.get(Tag[name]) ?? "-").join(" ");
