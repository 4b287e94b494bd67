import { type FiledOrders, readOrderFile } from "./order-file.ts";

/** Applies commands from `begin` to before `end`, in order. */
export type Engine = (orders: FiledOrders, digest: EngineDigest) => (begin: number, end: number) => void;

/** Runs an engine in this language as a main module: it reads the given file, and prints the result. */
export function runEngine(name: string, engine: Engine): void {
  const orders = readOrderFile(process.argv[2] ?? "");
  const digest = new EngineDigest();
  const run = engine(orders, digest);
  run(0, orders.timedFrom);
  const before = process.cpuUsage();
  run(orders.timedFrom, orders.count);
  const { user, system } = process.cpuUsage(before);
  const nanoseconds = (user + system) * 1_000;
  console.log(JSON.stringify({ engine: name, digest: digest.text, fills: digest.fills, nanoseconds }));
}

const PRIME = 0x01000193;

/**
 * Digest by which engines with equal matching are recognised: a number over all fills and cancels, in order. FNV-1a, by
 * words.
 */
export class EngineDigest {
  fills = 0;
  private hash = 0x811c9dc5;

  /** @param command number of the command in the file, from 0 */
  fill(command: number, maker: number, price: number, lots: number): void {
    this.fills++;
    this.mix(command);
    this.mix(maker);
    this.mix(price);
    this.mix(lots);
  }

  /** @param lots lots that were left of the order */
  cancel(command: number, order: number, lots: number): void {
    this.mix(command);
    this.mix(order);
    this.mix(lots);
  }

  /** Digest as eight hexadecimal digits. */
  get text(): string {
    return (this.hash >>> 0).toString(16).padStart(8, "0");
  }

  private mix(word: number): void {
    this.hash = Math.imul(this.hash ^ word, PRIME);
  }
}
