import { existsSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import type { Answers, ClosedLoop } from "../../bench/closed-loops.ts";
import type { OrderFlow, TradingVenue } from "../orders/order-flow.ts";
import { jsonCommandOf } from "./socket-frames.ts";

/** Members of `LockstepClient` that all releases have. */
export interface Client {
  command(path: string, fields: object): Promise<unknown>;
  ping(): Promise<number>;
  close(): void;
}

export interface Library {
  readonly LockstepClient: new (options: object) => Client;
  inDecimals(client: Client): Pick<Client, "command">;
}

/** Imports the client library of a build. @param build path of its compiled checkout */
export async function libraryOf(build: string): Promise<Library> {
  // A fork has only its product's client.
  const folder = existsSync(join(build, "apps/client")) ? "apps/client/dist" : "apps/trading/dist/client";
  return (await import(pathToFileURL(join(build, folder, "index.js")).href)) as Library;
}

export interface LibraryLoad extends Answers {
  /** Directory of the build whose client library is used. */
  readonly build: string;
  readonly url: string;
  readonly venue: TradingVenue;
  /** Commands under way at most. */
  readonly window: number;
}

/** A program that uses the client library as the manual shows: each of its tasks awaits one command after the other. */
export class LibraryGenerator implements ClosedLoop {
  answered = 0;
  private tasks: Promise<void>[] = [];
  private isRunning = false;

  private constructor(
    private readonly load: LibraryLoad,
    private readonly flow: OrderFlow,
    private readonly client: Client,
  ) {}

  static async open(load: LibraryLoad, flow: OrderFlow): Promise<LibraryGenerator> {
    const { LockstepClient } = await libraryOf(load.build);
    const client = new LockstepClient({ urls: load.url, key: DEVELOPMENT_KEY });
    await client.ping();
    return new LibraryGenerator(load, flow, client);
  }

  start(): void {
    this.isRunning = true;
    this.tasks = Array.from({ length: this.load.window }, () => this.run());
  }

  /** Waits for the commands under way; `start` continues. */
  async rest(): Promise<void> {
    this.isRunning = false;
    await Promise.all(this.tasks);
  }

  async stop(): Promise<void> {
    await this.rest();
    this.client.close();
  }

  private async run(): Promise<void> {
    const { latency, refused, venue } = this.load;
    while (this.isRunning) {
      this.flow.next();
      const { command, body } = jsonCommandOf(this.flow, venue, "integers");
      const sentMs = performance.now();
      try {
        await this.client.command(command, body);
      } catch (error) {
        const { code = String(error) } = error as { code?: string };
        if (!this.flow.expects(code)) refused.set(code, (refused.get(code) ?? 0) + 1);
      }
      latency.record((performance.now() - sentMs) * 1_000, 1);
      this.answered++;
    }
  }
}
