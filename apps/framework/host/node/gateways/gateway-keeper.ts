import cluster, { type Worker } from "node:cluster";
import { parentPort, workerData } from "node:worker_threads";
import { compiledBeside } from "@lockstep/cluster/compiled-beside";
import { OwnGuard } from "@lockstep/gateway/access/port-guard";
import { defaultLimits } from "@lockstep/gateway/limits";
import type { GatewayCounts } from "@lockstep/gateway/metrics/metrics";
import type {
  FromGateway,
  FromKeeper,
  GuardAnswers,
  GuardQuestions,
  KeeperData,
  ToGateways,
  ToKeeper,
} from "./messages.ts";
import { Watchdog } from "./watchdog.ts";

/**
 * Thread of a node that keeps its gateway processes. It accepts the connections of their port and deals them out in
 * turn, owns the port's guard, and starts a process again that ends or hangs.
 */
const { count, application } = workerData as KeeperData;
const guard = new OwnGuard(defaultLimits, () => performance.now());
/** Processes that take messages. */
const loaded = new Set<Worker>();
/** Counts of each process. */
const counts = new Map<Worker, GatewayCounts>();
/** Counts of processes that ended: the port's counters never go back. */
const endedCounts: GatewayCounts[] = [];
let opening: Extract<ToGateways, { readonly kind: "open" }> | undefined;
let isStopping = false;
let isAccepting = true;
let running = 0;
const RESTART_MS = 1_000;
const watchdog = new Watchdog<Worker>((worker, seconds) => {
  report({ kind: "hung", pid: worker.process.pid, seconds });
  worker.process.kill("SIGKILL");
});
setInterval(() => watchdog.tick(), 1_000);
/** Longest silence of a process: while it loads its code on a busy machine, and while it serves. */
const STARTING_SECONDS_MAX = 120;
const SERVING_SECONDS_MAX = 15;
/** Longest time for its stop; more than a gateway's close takes. */
const STOPPING_SECONDS_MAX = 8;

function report(message: FromKeeper): void {
  parentPort!.postMessage(message);
}

function start(): void {
  const worker = cluster.fork();
  const startedMs = performance.now();
  running++;
  watchdog.expect(worker, STARTING_SECONDS_MAX);
  worker.on("error", () => {}); // The process ended while a message was on its way.
  worker.on("message", (message: FromGateway) => onMessage(worker, message));
  worker.once("exit", (code, signal) => {
    running--;
    watchdog.forget(worker);
    const last = counts.get(worker)?.filter(({ type }) => type !== "gauge");
    if (last !== undefined) endedCounts.push(last);
    counts.delete(worker);
    loaded.delete(worker);
    if (isStopping) return endWithLast();
    report({ kind: "ended", pid: worker.process.pid, how: signal ?? `code ${code}` });
    setTimeout(startAgain, performance.now() - startedMs < RESTART_MS ? RESTART_MS : 0);
  });
}

function startAgain(): void {
  if (isAccepting && !isStopping) start();
}

function onMessage(worker: Worker, message: FromGateway): void {
  switch (message.kind) {
    case "loaded":
      loaded.add(worker);
      // Until the node opens the port, which a repair may delay for long, the process has nothing to say.
      if (opening === undefined) watchdog.forget(worker);
      else if (isAccepting) worker.send(opening);
      return;
    case "ask":
      worker.send(answersTo(message));
      return;
    case "counts":
      counts.set(worker, message.counts);
      if (!isStopping) watchdog.expect(worker, SERVING_SECONDS_MAX);
      return;
    case "listening":
      if (!isStopping) watchdog.expect(worker, SERVING_SECONDS_MAX);
      // With port 0 the system has chosen a port; a process that starts again takes the same.
      opening = {
        ...opening!,
        settings: { ...opening!.settings, port: Number(new URL(message.url).port || 80) },
      };
  }
  report(message);
}

function answersTo({ questions }: GuardQuestions): GuardAnswers {
  const answers = questions.map(({ id, kind, text, principalId }) => ({
    id,
    answer: kind === "request" ? guard.countRequest(text) : guard.admitSignature(text, principalId),
  }));
  return { kind: "answers", answers };
}

function endWithLast(): void {
  if (running === 0) process.exit(0); // Of this thread.
}

parentPort!.on("message", (message: ToKeeper) => {
  if (message.kind === "ask") return report(answersTo(message));
  if (message.kind === "count") {
    return report({ kind: "counts", id: message.id, counts: [...counts.values(), ...endedCounts] });
  }
  if (message.kind === "open") {
    opening = message;
    for (const worker of loaded) watchdog.expect(worker, STARTING_SECONDS_MAX);
  }
  if (message.kind === "stop accepting") isAccepting = false;
  if (message.kind === "status") opening = { ...opening!, status: message.status };
  for (const worker of loaded) if (worker.isConnected()) worker.send(message);
  if (message.kind !== "stop") return;
  isStopping = true;
  for (const worker of Object.values(cluster.workers ?? {})) {
    if (loaded.has(worker!)) watchdog.expect(worker!, STOPPING_SECONDS_MAX);
    else worker!.kill("SIGKILL");
  }
  endWithLast();
});

cluster.schedulingPolicy = cluster.SCHED_RR;
cluster.setupPrimary({ exec: compiledBeside(import.meta.url, "gateway-process.js"), args: [application] });
for (let number = 1; number <= count; number++) start();
