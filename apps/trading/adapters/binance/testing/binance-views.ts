import { createHmac } from "node:crypto";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { View } from "@lockstep/test-kit/system/checkers/views";
import type { SignedKey, WatchTools } from "@lockstep/test-kit/torture/load/watchers";
import { WebSocket } from "ws";

const RECONNECT_MS = 300;

/** Balances by asset and open orders by id, as texts. */
interface Account {
  readonly balances: Map<string, string>;
  readonly orders: Map<number, string>;
}

type UserEvent =
  | { readonly e: "outboundAccountPosition"; readonly B: readonly Record<"a" | "f" | "l", string>[] }
  | ({ readonly e: "executionReport"; readonly i: number } & Record<"X" | "q" | "z", string>)
  | { readonly e: "eventStreamTerminated" | "serverShutdown" | "balanceUpdate" | "listStatus" };

/** Follows an account until a torture run ends. */
export function binanceViews({ urls, random, undo }: WatchTools, key: SignedKey, whose: string): View[] {
  const view = followAccount(urls, random, key, whose);
  undo.add("Binance's user stream", () => view.close());
  return [view];
}

/** Keeps an account as Binance's manual says: subscribe, query, apply the events, and begin anew when the stream ends. */
export function followAccount(
  urls: readonly string[],
  random: Random,
  key: SignedKey,
  whose: string,
): View & { close(): void } {
  let account: Account | undefined;
  let connection: Connection;
  let isClosed = false;
  const follow = (): void => {
    const own = (connection = new Connection(random.pick(urls), key));
    const early: UserEvent[] = [];
    account = undefined;
    own.onEvent = (event) => {
      if (event.e === "eventStreamTerminated") own.close();
      else if (account === undefined) early.push(event);
      else apply(account, event);
    };
    const begin = async (): Promise<void> => {
      await own.ask("userDataStream.subscribe.signature");
      account = await own.readAccount();
      for (const event of early) apply(account, event);
    };
    begin().catch(() => own.close()); // The node is in trouble; the next connection begins anew.
    void own.closed.then(() => setTimeout(() => isClosed || follow(), RECONNECT_MS).unref());
  };
  follow();
  const close = (): void => {
    isClosed = true;
    connection.close();
  };
  // No event tells of an asset that is added or removed while the account has none of it.
  const shown = (of: Account | undefined): unknown =>
    of &&
    [...of.balances, ...of.orders]
      .map(String)
      .filter((line) => !/,[0.]+ [0.]+$/.test(line))
      .toSorted();
  const fresh = async (): Promise<unknown> => {
    const other = new Connection(random.pick(urls), key);
    return shown(await other.readAccount().finally(() => other.close()));
  };
  return { name: `Binance's user stream of ${whose}`, kept: () => shown(account), fresh, close };
}

function apply({ balances, orders }: Account, event: UserEvent): void {
  if (event.e === "outboundAccountPosition") {
    for (const { a, f, l } of event.B) balances.set(a, `${f} ${l}`);
  } else if (event.e === "executionReport") {
    const isOpen = ["NEW", "PENDING_NEW", "PARTIALLY_FILLED"].includes(event.X);
    if (isOpen) orders.set(event.i, `${event.z} of ${event.q}`);
    else orders.delete(event.i);
  }
}

interface Answer {
  readonly id?: number;
  readonly result?: unknown;
  readonly error?: unknown;
  readonly event?: UserEvent;
}

/** A connection to the WebSocket API. */
class Connection {
  onEvent: (event: UserEvent) => void = () => {};
  readonly closed: Promise<void>;
  readonly #opened: Promise<void>;
  readonly #socket: WebSocket;
  readonly #waiting: ((answer: Answer) => void)[] = [];

  constructor(
    url: string,
    private readonly key: SignedKey,
  ) {
    const socket = (this.#socket = new WebSocket(`${url.replace("http", "ws")}/ws-api/v3`));
    this.#opened = new Promise((resolve) => socket.once("open", resolve));
    this.closed = new Promise((resolve) => socket.once("close", () => resolve()));
    socket.on("error", () => socket.terminate()); // Nodes are killed on purpose, and `closed` follows.
    socket.on("message", (data: Buffer) => {
      const answer = JSON.parse(data.toString()) as Answer;
      if (answer.event !== undefined) this.onEvent(answer.event);
      else this.#waiting[answer.id!]!(answer);
    });
    // A node that was cut off for long has dropped the connection, and only a write finds that out.
    const ping = setInterval(() => socket.readyState === socket.OPEN && socket.ping(), 1_000).unref();
    void this.closed.then(() => clearInterval(ping));
  }

  async ask<Result>(method: string): Promise<Result> {
    const answered = this.#opened.then(
      () =>
        new Promise<Answer>((resolve) => {
          const id = this.#waiting.push(resolve) - 1;
          const params = { apiKey: this.key.key, recvWindow: 50_000 + id, timestamp: Date.now() };
          const text = Object.entries(params)
            .map((pair) => pair.join("="))
            .join("&");
          const signature = createHmac("sha256", this.key.secret).update(text).digest("hex");
          this.#socket.send(JSON.stringify({ id, method, params: { ...params, signature } }));
        }),
    );
    const { result, error } = await Promise.race([
      answered,
      this.closed.then((): Answer => ({ error: "closed" })),
    ]);
    if (error !== undefined) throw new Error(`Binance's ${method} failed: ${JSON.stringify(error)}`);
    return result as Result;
  }

  async readAccount(): Promise<Account> {
    const { balances } = await this.ask<{ balances: Record<"asset" | "free" | "locked", string>[] }>(
      "account.status",
    );
    const orders =
      await this.ask<{ orderId: number; origQty: string; executedQty: string }[]>("openOrders.status");
    return {
      balances: new Map(balances.map(({ asset, free, locked }) => [asset, `${free} ${locked}`])),
      orders: new Map(
        orders.map(({ orderId, origQty, executedQty }) => [orderId, `${executedQty} of ${origQty}`]),
      ),
    };
  }

  close(): void {
    this.#socket.terminate();
  }
}
