import { loadavg } from "node:os";
import type { StateDigest } from "@lockstep/cluster/client/admin-messages";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";
import { exchangeNode, sharedLogNode, startCluster } from "../../bench/cluster-processes.ts";
import { DepositLedger, type LedgerCount } from "@lockstep/test-kit/processes/deposit-ledger";
import { LedgerReads, type ReadCount } from "./ledger-reads.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { once } from "node:events";
import { connect } from "node:net";

const TICK_MS = 2;
const STEADY_SECONDS = 1;
/** Length of a pause: three times the longest election time-out. */
const PAUSE_SECONDS = 3;
/** Longest gap after a kill; a longer one is a failure of the test itself. */
const RECOVERY_MS_MAX = 30_000;

export interface FailoverOptions {
  readonly kills: number;
  readonly nodes: number;
  /** Commands offered a second, whether or not answers arrive. */
  readonly rate: number;
  /** True to pause leaders for three election time-outs instead of killing them: their sockets stay open. */
  readonly pause?: boolean;
  /** NATS servers that keep the log; `undefined` if the nodes keep it. */
  readonly log?: string;
  readonly nodeFlags: readonly string[];
}

export interface Kill {
  readonly leaderId: number;
  /** Longest time without an answer around the kill. */
  readonly gapMs: number;
  /** Baseline of the gap: the time until the system closed the leader's sockets; `undefined` for a pause. */
  readonly closeMs: number | undefined;
  /** Latency of the command that waited longest. */
  readonly latencyMsMax: number;
  /** Time from the restart, or the end of the pause, until the node had applied all committed commands. */
  readonly rejoinSeconds: number;
}

export interface FailoverReport extends Report<FailoverOptions> {
  readonly kills: readonly Kill[];
  readonly gapsMs: {
    readonly min: number;
    readonly median: number;
    readonly p99: number;
    readonly max: number;
  };
  /** Deposits by node; each was counted from the node's own events. */
  readonly counts: readonly (LedgerCount & { readonly nodeId: number })[];
  readonly digests: readonly StateDigest[];
  readonly reads: ReadCount;
  readonly loadBefore: number;
  readonly loadAfter: number;
}

/**
 * Kills the leader repeatedly with SIGKILL while a client offers commands at a steady rate, and starts it again. Every
 * acknowledged deposit must be in every node's books once.
 */
export async function measureFailover(
  options: FailoverOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<FailoverReport>> {
  const loadBefore = loadavg()[0];
  const program = options.log === undefined ? exchangeNode : sharedLogNode(options.log);
  const cluster = await startCluster(workplace, options.nodes, options.nodeFlags, program);
  const client = cluster.client();
  const ledger = await DepositLedger.open(client);
  const stopLoad = startLoad(ledger, options.rate);
  const reads = new LedgerReads(
    ledger,
    cluster.nodeIds.map((nodeId) => cluster.clientOf(nodeId)),
  );
  const kills: Kill[] = [];
  for (let nth = 1; nth <= options.kills; nth++) {
    kills.push(await takeLeader(cluster, ledger, options.pause ?? false));
    const { leaderId, gapMs, rejoinSeconds } = kills.at(-1)!;
    tell(
      `${options.pause === true ? "pause" : "kill"} ${nth}: node ${leaderId}, gap ${gapMs.toFixed(0)} ms, back in ${rejoinSeconds.toFixed(1)} s`,
    );
  }
  stopLoad();
  while (ledger.unanswered > 0) await pause(0.01);
  const readCount = reads.stop();
  const counts = [];
  for (const nodeId of cluster.nodeIds) {
    await cluster.caughtUp(nodeId);
    const reader = cluster.clientOf(nodeId);
    counts.push({ nodeId, ...ledger.count(await ledger.recount(reader)) });
    reader.stop();
  }
  client.stop();
  const digests = await cluster.equalDigests();
  return {
    kills,
    gapsMs: summary(kills.map(({ gapMs }) => gapMs)),
    counts,
    digests,
    reads: readCount,
    loadBefore,
    loadAfter: loadavg()[0],
  };
}

async function takeLeader(cluster: ClusterProcesses, ledger: DepositLedger, isPause: boolean): Promise<Kill> {
  const leaderId = await cluster.leader();
  await pause(STEADY_SECONDS);
  const socket = isPause ? undefined : await watchSocket(cluster.addressOf(leaderId));
  await pause(Math.random() / 10); // At a random moment of a heartbeat's interval.
  ledger.gapMsMax = ledger.latencyMsMax = 0;
  ledger.acknowledgedMs = performance.now();
  const sentBefore = ledger.sent;
  cluster.signal(leaderId, isPause ? "SIGSTOP" : "SIGKILL");
  const killedAtMs = performance.now();
  while (ledger.acknowledged < sentBefore + 1) {
    if (performance.now() - killedAtMs > RECOVERY_MS_MAX) {
      throw new Error(`no answer for ${RECOVERY_MS_MAX} ms after node ${leaderId} was killed`);
    }
    await pause(0.005);
  }
  await pause(isPause ? PAUSE_SECONDS - (performance.now() - killedAtMs) / 1_000 : STEADY_SECONDS);
  const startedAtMs = performance.now();
  if (isPause) {
    cluster.signal(leaderId, "SIGCONT");
    await pause(STEADY_SECONDS); // Gives the old leader time to answer with outdated state, which it must not do.
  }
  const { gapMsMax: gapMs, latencyMsMax } = ledger;
  if (!isPause) await cluster.startNodes(leaderId);
  await cluster.caughtUp(leaderId);
  const rejoinSeconds = (performance.now() - startedAtMs) / 1_000;
  const closeMs = socket && (await socket.closedAtMs) - killedAtMs;
  return { leaderId, gapMs, closeMs, latencyMsMax, rejoinSeconds };
}

/** Offers commands at a rate. @returns a function that stops it */
function startLoad(ledger: DepositLedger, rate: number): () => void {
  const startMs = performance.now();
  const sentBefore = ledger.sent;
  const timer = setInterval(() => {
    const due = Math.floor(((performance.now() - startMs) / 1_000) * rate);
    while (ledger.sent - sentBefore < due) ledger.send();
  }, TICK_MS);
  return () => clearInterval(timer);
}

export function summary(values: readonly number[]): FailoverReport["gapsMs"] {
  const sorted = [...values].sort((a, b) => a - b);
  const at = (share: number): number =>
    sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * share))];
  return { min: at(0), median: at(0.5), p99: at(0.99), max: at(1) };
}

/**
 * Connects to a process that is about to be killed. The system closes the sockets of a process only after it has freed the
 * memory, and no other process can know of the death before.
 *
 * @param address `host:port`
 * @returns the time at which the connection closes, on the clock of `performance.now`
 */
async function watchSocket(address: string): Promise<{ readonly closedAtMs: Promise<number> }> {
  const { hostname, port } = new URL(`tcp://${address}`);
  const socket = connect(Number(port), hostname).resume();
  await once(socket, "connect");
  socket.on("error", () => {}); // `close` follows.
  return { closedAtMs: new Promise((resolve) => socket.once("close", () => resolve(performance.now()))) };
}
