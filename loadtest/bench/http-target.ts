import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { until } from "@lockstep/test-kit/until";
import autocannon from "autocannon";
import { mainThreadSeconds } from "./watches/main-thread.ts";
import { LatencyRecorder, type LatencySummary } from "./latency.ts";
import { type ProcessUsage, usageDuring } from "./process-usage.ts";

/** Measurement of one server, all rounds together. */
export interface HttpMeasurement {
  readonly requests: number;
  readonly wallSeconds: number;
  readonly requestsPerSecond: number;
  /** Latency as the connections measured it. */
  readonly latencyUs: LatencySummary;
  /** Latency corrected for the requests that a connection could not send while it waited. */
  readonly correctedLatencyUs: LatencySummary;
  /** Number of answers by status. */
  readonly statuses: Readonly<Record<string, number>>;
  readonly non2xx: number;
  /** Connections that failed, and requests without an answer in 10 seconds. */
  readonly errors: number;
  readonly serverUsage: ProcessUsage;
  /** Processor time of the server's main thread, which is a node's core, for a request. */
  readonly mainThreadUs: number;
}

export const headers: Readonly<Record<string, string>> = {
  "content-type": "application/json",
  "x-lockstep-key": DEVELOPMENT_KEY,
};

/** Makes the requests that a connection repeats. Connections count from 0. */
export type Requests = (connection: number) => autocannon.Request[];

/** @param bodies for each connection; if there are fewer, connections share them */
export function posting(bodies: readonly (readonly string[])[], sent: typeof headers = headers): Requests {
  return (connection) =>
    bodies[connection % bodies.length].map((body) => ({ method: "POST", headers: sent, body }));
}

/** Server with its measurements so far. */
export class Target {
  private readonly latency = new LatencyRecorder();
  private readonly statuses = new Map<string, number>();
  private requests = 0;
  private wallSeconds = 0;
  private errors = 0;
  private cpuSeconds = 0;
  private diskBytes = 0;
  private threadSeconds = 0;

  constructor(
    readonly name: string,
    private readonly pid: number,
    private readonly url: string,
    private readonly requestsOf: Requests,
  ) {}

  async run(connections: number, seconds: number): Promise<void> {
    let next = 0;
    const options: autocannon.Options = {
      url: this.url,
      connections,
      duration: seconds,
      sampleInt: 100,
      setupClient: (client) => client.setRequests(this.requestsOf(next++)),
    };
    const before = mainThreadSeconds(this.pid);
    // A run in which the server stalled throughout has measured nothing.
    const isAnswered = async (): Promise<boolean> => {
      await this.send(options);
      return this.requests + this.errors > 0;
    };
    const { wallSeconds, usages } = await usageDuring([this.pid], () =>
      until(isAnswered, "an answer during the measurement", 60),
    );
    this.threadSeconds += mainThreadSeconds(this.pid) - before;
    this.wallSeconds += wallSeconds;
    this.cpuSeconds += usages[0]?.cpuSeconds ?? 0;
    this.diskBytes += usages[0]?.diskBytes ?? 0;
  }

  private send(options: autocannon.Options): Promise<void> {
    return new Promise((resolve, reject) => {
      const instance = autocannon(options, (error: unknown, result) => {
        if (error instanceof Error) return reject(error);
        this.errors += result.errors;
        resolve();
      });
      instance.on("response", (_client, status, _bytes, responseMs) => {
        this.requests++;
        this.latency.record(responseMs * 1_000, 1);
        this.statuses.set(String(status), (this.statuses.get(String(status)) ?? 0) + 1);
      });
    });
  }

  reset(): void {
    this.latency.reset();
    this.statuses.clear();
    this.requests = this.wallSeconds = this.errors = this.cpuSeconds = this.diskBytes = 0;
    this.threadSeconds = 0;
  }

  measurement(connections: number): HttpMeasurement {
    const { requests, wallSeconds, cpuSeconds, diskBytes } = this;
    const intervalUs = (wallSeconds * 1_000_000 * connections) / requests;
    const statuses = Object.fromEntries(this.statuses);
    const good = Object.entries(statuses).filter(([status]) => status.startsWith("2"));
    return {
      requests,
      wallSeconds,
      requestsPerSecond: requests / wallSeconds,
      latencyUs: this.latency.summary(),
      correctedLatencyUs: this.latency.corrected(intervalUs).summary(),
      statuses,
      non2xx: requests - good.reduce((sum, [, count]) => sum + count, 0),
      errors: this.errors,
      serverUsage: { cpuSeconds, diskBytes },
      mainThreadUs: (this.threadSeconds / requests) * 1e6,
    };
  }
}
