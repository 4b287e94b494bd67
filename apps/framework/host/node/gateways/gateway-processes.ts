import { randomBytes } from "node:crypto";
import { Worker } from "node:worker_threads";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import type { Logger } from "@lockstep/cluster/node/ports";
import type { ClusterStatus } from "@lockstep/domain/contract/cluster-port";
import type { Gateway } from "@lockstep/gateway/gateway";
import type { GatewayCounts } from "@lockstep/gateway/metrics/metrics";
import { type Application, servicesModuleOf } from "../../application.ts";
import type { FromKeeper, GatewaySettings, KeeperData, ToKeeper } from "./messages.ts";
import { trustPassedOnly } from "./passed-requests.ts";
import { SharedGuard } from "./shared-guard.ts";

/** Interval at which the processes learn of changes: of a new leader, and how far the node has applied. */
const STATUS_MS = 20;
/** Interval at which they learn the cluster's time, when nothing else changes. */
const TIME_US = 500_000;
/** Time without an exit after which the processes count as working again. */
const SETTLED_MS = 60_000;
const LOOPBACK = "127.0.0.1";

/** Gateway processes in front of a node, on the node's side. They load their code from the construction on. */
export class GatewayProcesses {
  /** Guard of their port, also for the node's own gateway behind it. */
  readonly guard: SharedGuard = new SharedGuard((questions) => this.#post(questions));
  readonly #keeper: Worker;
  readonly #ended: Promise<void>;
  readonly #status: () => ClusterStatus;
  readonly #counted = new Map<number, (counts: readonly GatewayCounts[]) => void>();
  readonly #listening: Promise<string>;
  #telling: NodeJS.Timeout | undefined;
  #lastId = 0;
  #lastEnd: { readonly how: string; readonly atMs: number } | undefined;

  constructor(application: Application, count: number, status: () => ClusterStatus, logger: Logger) {
    this.#status = status;
    const data: KeeperData = { count, application: servicesModuleOf(application).url };
    this.#keeper = new Worker(compiledBeside(import.meta.url, "gateway-keeper.js"), { workerData: data });
    this.#ended = new Promise((resolve) => this.#keeper.once("exit", () => resolve()));
    this.#listening = new Promise((resolve, reject) => {
      this.#keeper.on("message", (message: FromKeeper) => {
        switch (message.kind) {
          case "answers":
            return this.guard.settle(message.answers);
          case "counts":
            this.#counted.get(message.id)?.(message.counts);
            this.#counted.delete(message.id);
            return;
          case "listening":
            return resolve(message.url);
          case "failed": {
            const { code, message: text } = message.failure;
            logger.error({ code }, `a gateway process cannot start: ${text}`);
            return reject(Object.assign(new Error(text), { code }));
          }
          case "hung":
            return logger.error(
              { pid: message.pid },
              `a gateway process has not answered for ${message.seconds} s: killing it`,
            );
          case "ended":
            this.#lastEnd = { how: message.how, atMs: performance.now() };
            logger.warn(
              { pid: message.pid, how: message.how },
              "a gateway process exited; starting another one",
            );
        }
      });
    });
    this.#listening.catch(() => {}); // `open` reports it.
  }

  /**
   * Opens the port. The node's own gateway answers behind it, at a port of the loopback address.
   *
   * @returns the address of the port, such as `http://127.0.0.1:8080`
   */
  async open(gateway: Gateway, settings: Omit<GatewaySettings, "nodePort" | "passKey">): Promise<string> {
    const passKey = randomBytes(16).toString("hex");
    const { server, metrics, connections } = gateway.app;
    connections.onLogin = ({ remotePort: port = 0 }, principalId) =>
      this.#post({ kind: "login", port, principalId });
    trustPassedOnly(server, passKey);
    metrics.addCountsOf(() => this.#count());
    const nodePort = Number(new URL(await gateway.listen({ host: LOOPBACK, port: 0 })).port);
    let status = this.#status();
    this.#post({ kind: "open", settings: { ...settings, nodePort, passKey }, status });
    this.#telling = setInterval(() => {
      const now = this.#status();
      if (isSame(now, status)) return;
      status = now;
      this.#post({ kind: "status", status });
    }, STATUS_MS);
    return this.#listening;
  }

  get problem(): string | undefined {
    const { how, atMs = -Infinity } = this.#lastEnd ?? {};
    return performance.now() - atMs < SETTLED_MS ? `a gateway process has exited with ${how}` : undefined;
  }

  reopenLog(): void {
    this.#post({ kind: "reopen log" });
  }

  /** Closes the port for new connections. */
  stopAccepting(): void {
    this.#post({ kind: "stop accepting" });
  }

  /** Lets the processes answer the requests under way, and end. */
  async stop(): Promise<void> {
    clearInterval(this.#telling);
    this.#post({ kind: "stop" });
    await this.#ended;
  }

  #count(): Promise<readonly GatewayCounts[]> {
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      this.#counted.set(id, resolve);
      this.#post({ kind: "count", id });
    });
  }

  #post(message: ToKeeper): void {
    this.#keeper.postMessage(message);
  }
}

function isSame(now: ClusterStatus, before: ClusterStatus): boolean {
  const names = Object.keys(now) as (keyof ClusterStatus)[];
  const isOld = now.clusterTimeUs - before.clusterTimeUs > TIME_US;
  return !isOld && names.every((name) => name === "clusterTimeUs" || now[name] === before[name]);
}
