import { WebSocket } from "ws";

type Levels = readonly (readonly [price: string, quantity: string])[];

interface DepthUpdate {
  readonly U: number;
  readonly u: number;
  readonly b: Levels;
  readonly a: Levels;
}

/** Keeps a symbol's book as Binance's manual says, and on another connection its trades and best prices. */
export class BinanceScreen {
  readonly bids: Map<string, string> = new Map();
  readonly asks: Map<string, string> = new Map();
  /** Id, price and quantity of each trade. */
  readonly tape: string[] = [];
  /** Last messages of `depth5` and `bookTicker`. */
  best: Readonly<Record<"bids" | "asks", Levels>> = { bids: [], asks: [] };
  top: readonly string[] = [];
  readonly #trades: WebSocket;
  #depth!: WebSocket;
  #isClosed = false;

  constructor(
    private readonly url: string,
    private readonly symbol: string,
  ) {
    this.#trades = this.#open().on("message", (data: Buffer) => {
      const message = JSON.parse(data.toString()) as Readonly<Record<string, string>>;
      const { t, p, q, b, B, a, A, lastUpdateId } = message;
      if (t !== undefined) this.tape.push(`${t} ${p} ${q}`);
      else if (B !== undefined) this.top = [b, B, a, A];
      else if (lastUpdateId !== undefined) this.best = message as never;
    });
    for (const stream of ["trade", "depth5@100ms", "bookTicker"]) this.#subscribe(this.#trades, stream);
    this.#followBook();
  }

  close(): void {
    this.#isClosed = true;
    this.#trades.terminate();
    this.#depth.terminate();
  }

  #open(): WebSocket {
    const socket = new WebSocket(`${this.url.replace("http", "ws")}/ws`);
    return socket.on("error", () => socket.terminate()); // `close` follows.
  }

  #subscribe(socket: WebSocket, stream: string): void {
    const params = [`${this.symbol.toLowerCase()}@${stream}`];
    socket.on("open", () => socket.send(JSON.stringify({ method: "SUBSCRIBE", params, id: 1 })));
  }

  /** Subscribes, loads the book, drops the updates that it includes, and begins again after a jump or a close. */
  #followBook(): void {
    const socket = (this.#depth = this.#open());
    const waiting: DepthUpdate[] = [];
    let lastId: number | undefined;
    const applyWaiting = (): void => {
      for (const { U, u, b, a } of lastId === undefined ? [] : waiting.splice(0)) {
        if (U > lastId! + 1) return socket.terminate();
        if (u <= lastId!) continue;
        this.#apply(b, a);
        lastId = u;
      }
    };
    const load = async (): Promise<void> => {
      const answer = await fetch(`${this.url}/api/v3/depth?symbol=${this.symbol}`);
      const book = (await answer.json()) as { lastUpdateId: number; bids: Levels; asks: Levels };
      if (!answer.ok || socket.readyState !== socket.OPEN) return socket.terminate();
      this.bids.clear();
      this.asks.clear();
      this.#apply(book.bids, book.asks);
      lastId = book.lastUpdateId;
      applyWaiting();
    };
    this.#subscribe(socket, "depth@100ms");
    socket.on("close", () => setTimeout(() => this.#isClosed || this.#followBook(), 300).unref());
    socket.on("message", (data: Buffer) => {
      const message = JSON.parse(data.toString()) as DepthUpdate & {
        readonly id?: number;
        readonly error?: object;
      };
      if (message.error !== undefined) return socket.terminate();
      if (message.id !== undefined) return void load();
      waiting.push(message);
      applyWaiting();
    });
  }

  #apply(bids: Levels, asks: Levels): void {
    for (const [side, levels] of [
      [this.bids, bids],
      [this.asks, asks],
    ] as const) {
      for (const [price, quantity] of levels) {
        if (Number(quantity) === 0) side.delete(price);
        else side.set(price, quantity);
      }
    }
  }
}
