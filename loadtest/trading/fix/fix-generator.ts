import { connect, type Socket } from "node:net";
import { FrameReader } from "@lockstep/fix/codec/frame-reader";
import { writeTime } from "@lockstep/fix/codec/fix-time";
import { type Field, frame, SEPARATOR, writeFields } from "@lockstep/fix/codec/message";
import { Tag } from "@lockstep/fix/dictionary/fields";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import type { LatencyRecorder } from "../../bench/latency.ts";
import { OrderKind } from "../orders/market-orders.ts";
import type { OrderFlow } from "../orders/order-flow.ts";

/** Options that the sessions of a load share. */
export interface FixLoad {
  readonly port: number;
  /** Most requests of a session without an answer. */
  readonly window: number;
  /** Requests a second of each session, whether they are answered or not; undefined for a closed loop. */
  readonly rate?: number | undefined;
  readonly latency: LatencyRecorder;
  readonly refused: Map<string, number>;
}

/** Flow of one session, with the account for which it trades. */
export interface SessionFlow {
  readonly flow: OrderFlow;
  readonly accountId: number;
  readonly symbolOf: (market: number) => string;
}

const ACCEPTED = "0";
const CANCELLED = "4";
const REJECTED = "8";

/** FIX session whose window is full until it is stopped, or that sends at a fixed rate. An order is answered by its first report. */
export class FixGenerator {
  answered = 0;
  readonly #load: FixLoad;
  readonly #session: SessionFlow;
  readonly #socket: Socket;
  readonly #reader = new FrameReader();
  /** Sending times in milliseconds, by ClOrdID. */
  readonly #sentAtMs = new Map<string, number>();
  #next = 1;
  #isRunning = false;
  /** Time at which the next request is due at a fixed rate, and from which its latency counts. */
  #dueMs = 0;
  #timer: NodeJS.Timeout | undefined;
  #onLogon: () => void = () => undefined;
  #onDrained: (() => void) | undefined;

  private constructor(load: FixLoad, session: SessionFlow, socket: Socket) {
    this.#load = load;
    this.#session = session;
    this.#socket = socket;
    socket.setNoDelay(true);
    socket.on("data", (bytes: Buffer) => this.#receive(bytes));
    socket.on("close", () => this.#onClose());
  }

  static async open(load: FixLoad, session: SessionFlow): Promise<FixGenerator> {
    const socket = connect(load.port, "127.0.0.1");
    const generator = new FixGenerator(load, session, socket);
    const logon: Field[] = [
      [Tag.EncryptMethod, "0"],
      [Tag.HeartBtInt, "30"],
      [Tag.Username, DEVELOPMENT_KEY],
    ];
    await new Promise<void>((resolve, reject) => {
      generator.#onLogon = resolve;
      socket.once("error", reject);
      socket.write(generator.#message("A", writeFields(logon)), "latin1");
    });
    return generator;
  }

  start(): void {
    this.#isRunning = true;
    const { rate } = this.#load;
    if (rate !== undefined) {
      this.#dueMs = performance.now() + (Math.random() * 1_000) / rate;
      this.#timer = setInterval(() => this.#fillWindow(), 1);
    }
    this.#fillWindow();
  }

  /** Sends nothing more, and waits for the answers; `start` continues. */
  async rest(): Promise<void> {
    this.#isRunning = false;
    clearInterval(this.#timer);
    if (this.#sentAtMs.size > 0) await new Promise<void>((resolve) => (this.#onDrained = resolve));
  }

  async stop(): Promise<void> {
    await this.rest();
    this.#socket.removeAllListeners("close");
    this.#socket.destroy();
  }

  #fillWindow(): void {
    let text = "";
    const { rate, window } = this.#load;
    const nowMs = performance.now();
    const time = writeTime(Date.now());
    while (this.#isRunning && (rate === undefined ? this.#sentAtMs.size < window : this.#dueMs <= nowMs)) {
      text += this.#nextRequest(rate === undefined ? nowMs : this.#dueMs, time);
      this.#dueMs += 1_000 / (rate ?? Infinity);
    }
    if (text !== "") this.#socket.write(text, "latin1");
  }

  #nextRequest(sentAtMs: number, time: string): string {
    const { flow, symbolOf } = this.#session;
    flow.next();
    const isCancel = flow.kind === OrderKind.Cancel;
    const orderId = String(flow.clientOrderId);
    const clientId = isCancel ? `cancel-${orderId}` : orderId;
    this.#sentAtMs.set(clientId, sentAtMs);
    const side = flow.side === 0 ? "1" : "2";
    const common = `11=${clientId}\x0155=${symbolOf(flow.market)}\x0154=${side}\x0160=${time}\x01`;
    if (isCancel) return this.#message("F", `41=${orderId}\x01${common}`, time);
    const price = (flow.priceTicks / 100).toFixed(2);
    const timeInForce = flow.kind === OrderKind.Add ? "1" : "3";
    // Without self-trade prevention (5001), as the flow's own book has none.
    const terms = `38=${flow.quantityLots}\x0140=2\x0144=${price}\x0159=${timeInForce}\x015001=0\x01`;
    return this.#message("D", common + terms, time);
  }

  /** @param body written fields */
  #message(type: string, body: string, time = writeTime(Date.now())): string {
    const names = `49=LOAD\x0150=${this.#session.accountId}\x0156=LOCKSTEP`;
    return frame(`35=${type}\x01${names}\x0134=${this.#next++}\x0152=${time}\x01${body}`);
  }

  #receive(bytes: Buffer): void {
    const nowMs = performance.now();
    for (const text of this.#reader.push(bytes)) {
      const type = valueIn(text, Tag.MsgType);
      if (type === "A") this.#onLogon();
      if (type === "5") this.#refuse(`Logout: ${valueIn(text, Tag.Text)}`);
      if (type === "1") {
        const echo: Field = [Tag.TestReqID, valueIn(text, Tag.TestReqID)!];
        this.#socket.write(this.#message("0", writeFields([echo])), "latin1");
      }
      if (type === "8" || type === "9") this.#onReport(text, nowMs);
    }
    this.#fillWindow();
    if (this.#sentAtMs.size === 0) this.#onDrained?.();
  }

  #onReport(report: string, nowMs: number): void {
    const type = valueIn(report, Tag.ExecType) ?? REJECTED;
    if (type !== ACCEPTED && type !== CANCELLED && type !== REJECTED) return;
    const clientId = valueIn(report, Tag.ClOrdID)!;
    const sentAtMs = this.#sentAtMs.get(clientId);
    if (sentAtMs === undefined) return; // The rest of an order that was reported before.
    this.#sentAtMs.delete(clientId);
    this.#load.latency.record((nowMs - sentAtMs) * 1_000, 1);
    if (type === REJECTED) this.#refuse(valueIn(report, Tag.Text) ?? "rejected");
    this.answered++;
  }

  #onClose(): void {
    this.#refuse("the session was closed");
    this.#isRunning = false;
    this.#onDrained?.();
    this.#sentAtMs.clear();
  }

  #refuse(text: string): void {
    const { refused } = this.#load;
    refused.set(text, (refused.get(text) ?? 0) + 1);
  }
}

/** Reads one field. The generator shares the cores with the node, so it parses no more than it needs. */
function valueIn(message: string, tag: number): string | undefined {
  const name = `${SEPARATOR}${tag}=`;
  const at = message.indexOf(name);
  return at < 0 ? undefined : message.slice(at + name.length, message.indexOf(SEPARATOR, at + 1));
}
