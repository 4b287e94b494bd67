import { once } from "node:events";
import { signRequest } from "@lockstep/gateway/access/request-signature";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import type {
  BalancedAnswer,
  BalancedRequest,
  LoadBalancer,
} from "@lockstep/test-kit/processes/load-balancer";
import { Program } from "@lockstep/test-kit/processes/program";
import { pause, until } from "@lockstep/test-kit/until";
import { WebSocket } from "ws";

export interface Key {
  readonly keyId: string;
  readonly secret: string;
}

/** Options of a node behind a load balancer, as the manual gives them. */
export const BALANCED: readonly string[] = ["--production", "--forward", "--trust-proxy", "127.0.0.1"];

const [SELLER, BUYER] = [2, 3];
const BUYERS = 3;
const THINK_SECONDS = 0.1;
const LIGHT_THINK_SECONDS = 1;

/** Creates a key of an operator. @param cli path of the CLI of the cluster's build */
export async function createKey(
  cluster: ClusterProcesses,
  args: readonly string[] = [],
  cli = "apps/cli/dist/main.js",
): Promise<Key> {
  const where = ["--client", cluster.addressOf(1), "--data", cluster.data];
  const { stdout, stderr } = await new Program(cli, ["create-key", "1", ...where, ...args]).ended;
  const [, keyId, secret] = /key\s+(key-\S+)\s+secret\s+(\S+)/.exec(stdout) ?? [];
  if (keyId === undefined || secret === undefined) throw new Error(`no key was created: ${stdout}${stderr}`);
  return { keyId, secret };
}

export function signedHeaders(
  { keyId, secret }: Key,
  path: string,
  { method = "GET", body = "", headers = {} }: BalancedRequest = {},
): Record<string, string> {
  const timestamp = `${Date.now()}`;
  const idempotencyKey = headers["idempotency-key"] ?? "";
  const signature = signRequest(Buffer.from(secret), timestamp, { method, path, idempotencyKey, body });
  return {
    ...headers,
    "x-lockstep-key": keyId,
    "x-lockstep-timestamp": timestamp,
    "x-lockstep-signature": signature,
  };
}

/**
 * Clients of one market behind load balancers: through each they buy, read the trades, load a page, and follow the trades over a
 * WebSocket. No HTTP request is ever sent again, so that each failure shows.
 */
export class BalancedTrading {
  requests = 0;
  /** Number of answered orders, each of which made one trade. */
  trades = 0;
  longestMs = 0;
  readonly failures: string[] = [];
  /** Ids of the trades that each balancer's subscriber has heard, in their order. */
  readonly heard: number[][] = [];
  private writes = 0;
  private thinkSeconds = THINK_SECONDS;
  private isTrading = true;
  private isListening = true;
  private readonly sockets = new Map<LoadBalancer, WebSocket>();
  private loops: Promise<void>[] = [];

  constructor(
    private readonly balancers: readonly LoadBalancer[],
    private readonly key: Key,
  ) {}

  /** Creates the market, and starts the clients. */
  async start(): Promise<void> {
    for (const code of ["GOLD", "EUR"]) await this.command("accounts/create-asset", { code, decimals: 0 });
    await this.addMarket("GOLD-EUR", [1, SELLER, BUYER]);
    await this.order(SELLER, "sell", 1e6);
    for (const balancer of this.balancers) {
      await new Promise<void>((resolve) => void this.listen(balancer, resolve));
    }
    this.resume();
  }

  /** Lets the clients go on after `finish`. */
  resume(): void {
    this.isTrading = true;
    const buy = async (balancer: LoadBalancer): Promise<void> => {
      if ((await this.order(BUYER, "buy", 1, balancer)).status === 200) this.trades++;
    };
    const read = (balancer: LoadBalancer): Promise<unknown> =>
      this.send(balancer, "/v1/exchange/trades?marketId=1&pageSize=1");
    const browse = (balancer: LoadBalancer): Promise<unknown> => this.count(balancer, "/");
    this.loops = [...Array.from({ length: BUYERS }, () => buy), read, browse].map(async (act, turn) => {
      for (; this.isTrading; await pause(this.thinkSeconds)) {
        await act(this.balancers[turn++ % this.balancers.length]!);
      }
    });
  }

  /** Trades lightly meanwhile. On a busy machine, the full load would take the CPU time that a node needs to start. */
  async lightlyDuring(work: Promise<unknown>): Promise<void> {
    this.thinkSeconds = LIGHT_THINK_SECONDS;
    await work;
    this.thinkSeconds = THINK_SECONDS;
  }

  /** Creates a market, and the next accounts, with enough of both assets. */
  async addMarket(symbol: string, accountIds: readonly number[]): Promise<void> {
    for (const accountId of accountIds) {
      await this.command("accounts/open-account", { ownerPrincipalId: 1 });
      for (const assetId of [1, 2]) {
        await this.command("accounts/deposit", { accountId, assetId, amount: 1e9 });
      }
    }
    await this.command("exchange/create-market", {
      symbol,
      baseAssetId: 1,
      quoteAssetId: 2,
      feeAccountId: 1,
      lotSize: 1,
      tickSize: 1,
      referencePriceTicks: 0,
      priceBandPpm: 0,
      minimumQuantityLots: 1,
      maximumQuantityLots: 1e6,
      minimumNotional: 0,
      maximumNotional: 1e9,
      openOrdersMax: 10_000,
      makerFeePpm: 100,
      takerFeePpm: 200,
    });
    if (this.failures.length > 0) throw new Error(`the market was not created: ${this.failures.join("\n")}`);
  }

  /** Waits for more trades, or for the first failure. */
  async goOn(trades: number): Promise<void> {
    const target = this.trades + trades;
    await until(() => this.trades >= target || this.failures.length > 0, `${trades} more trades`);
  }

  /** Waits for the last answer and, unless something has failed, for the last event. */
  async finish(): Promise<void> {
    this.isTrading = false;
    await Promise.all(this.loops);
    await until(
      () => this.heard.every(({ length }) => length >= this.trades) || this.failures.length > 0,
      "each subscriber has all trades",
      30,
    );
  }

  stop(): void {
    this.isTrading = this.isListening = false;
    for (const socket of this.sockets.values()) socket.terminate();
  }

  /** Asks a node directly for the ids of all trades, oldest first. */
  async listedBy(nodeUrl: string): Promise<number[]> {
    const ids: number[] = [];
    for (let next: string | undefined = ""; next !== undefined;) {
      const path = `/v1/exchange/trades?marketId=1&pageSize=1000${next}`;
      const response = await fetch(nodeUrl + path, { headers: signedHeaders(this.key, path) });
      if (!response.ok) throw new Error(`${nodeUrl} lists no trades: ${await response.text()}`);
      const { trades, cursor } = (await response.json()) as {
        trades: { tradeId: string }[];
        cursor?: string;
      };
      ids.push(...trades.map(({ tradeId }) => Number(tradeId)));
      next = cursor === undefined ? undefined : `&cursor=${cursor}`;
    }
    return ids.reverse();
  }

  /** Follows the trades, and resumes through the balancer when a node ends the connection. */
  private async listen(balancer: LoadBalancer, onSubscribed: () => void): Promise<void> {
    const heard: number[] = [];
    this.heard.push(heard);
    let from: string | undefined;
    for (; this.isListening; await pause(THINK_SECONDS)) {
      const { url, agent } = balancer;
      const socket = new WebSocket(`${url.replace("http", "ws")}/v1/ws`, {
        agent,
        headers: signedHeaders(this.key, "/v1/ws", { headers: this.nextKey() }),
      });
      this.sockets.set(balancer, socket);
      socket.on("open", () =>
        socket.send(JSON.stringify({ id: 1, subscribe: { channel: "exchange.trades", key: "1", from } })),
      );
      socket.on("message", (bytes: Buffer) => {
        const message = JSON.parse(bytes.toString()) as TradeEvent & { type: string; events?: TradeEvent[] };
        if (message.type === "subscribed") onSubscribed();
        for (const { place, body } of message.type === "event" ? [message] : (message.events ?? [])) {
          from = place;
          heard.push(Number(body.tradeId));
        }
      });
      await once(socket, "close").catch((error: Error) => {
        if (this.isListening) this.failures.push(`WebSocket: ${error.message}`);
      });
    }
  }

  private order(
    accountId: number,
    side: string,
    quantityLots: number,
    balancer?: LoadBalancer,
  ): Promise<BalancedAnswer> {
    const fields = { accountId, marketId: 1, side, priceTicks: 100, quantityLots };
    return this.command("exchange/place-order", fields, balancer);
  }

  private command(path: string, fields: object, balancer = this.balancers[0]!): Promise<BalancedAnswer> {
    const headers = { "content-type": "application/json", ...this.nextKey() };
    return this.send(balancer, `/v1/${path}`, { method: "POST", headers, body: JSON.stringify(fields) });
  }

  /** Makes the signature of a write or an upgrade differ: equal ones of one millisecond would count as a replay. */
  private nextKey(): Record<string, string> {
    return { "idempotency-key": `write-${++this.writes}` };
  }

  private send(balancer: LoadBalancer, path: string, request: BalancedRequest = {}): Promise<BalancedAnswer> {
    return this.count(balancer, path, { ...request, headers: signedHeaders(this.key, path, request) });
  }

  private async count(
    balancer: LoadBalancer,
    path: string,
    request?: BalancedRequest,
  ): Promise<BalancedAnswer> {
    const beganMs = performance.now();
    const answer = await balancer.send(path, request);
    this.requests++;
    this.longestMs = Math.max(this.longestMs, Math.round(performance.now() - beganMs));
    if (answer.status !== 200) {
      this.failures.push(`${balancer.url}${path}: ${answer.status} ${answer.text.slice(0, 300)}`);
    }
    return answer;
  }
}

interface TradeEvent {
  readonly place: string;
  readonly body: { readonly tradeId: string };
}
