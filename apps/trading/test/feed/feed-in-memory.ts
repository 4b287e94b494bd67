import { once } from "node:events";
import { createHmac } from "node:crypto";
import { createGateway, type Gateway, type GatewayOptions } from "@lockstep/gateway/gateway";
import { feedOf, versionOf } from "@lockstep/host/application";
import { notationOf } from "@lockstep/host/node/notation/notation";
import { WebSocket } from "ws";
import { type Message, TestClient } from "../../../../gateway/test/websocket-client.ts";
import { application } from "../../application.ts";
import { marketUnit } from "../../markets/market-unit.ts";
import { type ALICE, type ExchangeInMemory, OPERATOR, startExchangeInMemory } from "../exchange-in-memory.ts";

export const MARKET_DATA: readonly string[] = ["book", "trades", "ticker", "candles", "markets"];

/** The exchange in memory with its feed, on a port. BTC-USD moves in steps of 1.00 and 0.01; Alice and Bob have accounts 2 and 3. */
export class FeedInMemory {
  readonly #clients: TestClient[] = [];

  private constructor(
    readonly exchange: ExchangeInMemory,
    readonly gateway: Gateway,
    readonly url: string,
  ) {}

  static async start(
    options: Partial<GatewayOptions> = {},
    version: number = versionOf(application),
  ): Promise<FeedInMemory> {
    const exchange = await startExchangeInMemory(version);
    const feed = { ...feedOf(application), publicChannels: MARKET_DATA };
    const gateway = await createGateway({
      ...exchange.options,
      forms: notationOf([marketUnit]),
      feed,
      ...options,
    });
    return new FeedInMemory(exchange, gateway, await gateway.listen({ host: "127.0.0.1", port: 0 }));
  }

  /** Connects with a trader's key, or without any. */
  async connect(who?: typeof ALICE): Promise<TestClient> {
    const webSocket = new WebSocket(`${this.url.replace("http", "ws")}/v1/ws`);
    const client = new TestClient(webSocket);
    this.#clients.push(client);
    await once(webSocket, "open");
    if (who === undefined) return client;
    const timestamp = String(Math.floor(this.exchange.run.nowUs / 1_000) + this.#clients.length);
    const signature = createHmac("sha256", who.secret).update(`${timestamp}\nGET\n/v1/ws\n\n`).digest("hex");
    await client.ask({ id: 0, login: { key: who.keyId, timestamp, signature } });
    return client;
  }

  /** Subscribes on a new connection. @returns the client, with the first message after `subscribed` still to be read */
  async subscribe(subscribe: object, who?: typeof ALICE): Promise<TestClient> {
    const client = await this.connect(who);
    const answer = await client.ask({ id: 1, subscribe });
    if (answer.type !== "subscribed") throw new Error(JSON.stringify(answer));
    return client;
  }

  /** Sends a command of the operator, in decimals. */
  async send(path: string, body: object): Promise<Message> {
    const headers = { "x-lockstep-key": this.exchange.options.developmentKeys![0].key };
    const answer = await this.gateway.app.inject({ method: "POST", url: `/v1/${path}`, headers, body });
    if (answer.statusCode !== 200) throw new Error(answer.body);
    return answer.json();
  }

  order(
    accountId: number,
    side: string,
    price: string,
    quantity: string,
    more: object = {},
  ): Promise<Message> {
    return this.send("exchange/place-order", {
      accountId,
      market: "BTC-USD",
      side,
      price,
      quantity,
      ...more,
    });
  }

  /** Bob buys from Alice. */
  async trade(price: string, quantity = "1"): Promise<void> {
    await this.order(2, "sell", price, quantity);
    await this.order(3, "buy", price, quantity);
  }

  /** Lists a symbol with the rules that BTC-USD began with. */
  async list(changes: object): Promise<void> {
    const rules = { baseAssetId: 2, quoteAssetId: 1, feeAccountId: 1, lotSize: 1_000_000, tickSize: 1 };
    const limits = {
      minimumQuantityLots: 1,
      maximumQuantityLots: 100_000,
      minimumNotional: 0,
      maximumNotional: 1e10,
      openOrdersMax: 100,
    };
    const free = { referencePriceTicks: 0, priceBandPpm: 0, makerFeePpm: 0, takerFeePpm: 0 };
    await this.gateway.app.cluster.send(OPERATOR, "exchange.create-market", {
      symbol: "BTC-USD",
      ...rules,
      ...limits,
      ...free,
      ...changes,
    });
  }

  async stop(): Promise<void> {
    for (const { webSocket } of this.#clients) webSocket.terminate();
    await Promise.all([this.gateway.close(), this.exchange.gateway.close()]);
  }
}

export async function nextOf(client: TestClient, count: number): Promise<Message[]> {
  const messages: Message[] = [];
  while (messages.length < count) messages.push(await client.next());
  return messages;
}
