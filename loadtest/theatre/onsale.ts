import type { ClusterClient } from "@lockstep/cluster/client/cluster-client";
import type { ClientChannel } from "@lockstep/domain/contract/service";
import { drawnPlace } from "@lockstep/domain/ticketing/fairness/draw";
import { type Message, TicketingClient } from "@lockstep/domain/ticketing/ticketing-messages";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";
import { startCluster } from "../bench/cluster-processes.ts";
import { done, PortChannel } from "../bench/port-channel.ts";
import type { LatencySummary } from "../bench/latency.ts";
import type { Bench, FiguresOf, Report } from "../bench/bench.ts";
import { xorshift } from "../bench/xorshift.ts";
import { readProcessUsage } from "../bench/process-usage.ts";
import { accountOf, type ArenaSize, arenaOf, HOLD_US, openArena, openQueue, SHOW_ID } from "./arena.ts";
import { Crowd, type CrowdTally } from "./crowd.ts";
import { compareNodes, createdMoney, queryChannel } from "./office-checks.ts";

const NODES = 3;
const LOOK_SECONDS = 0.05;
/** Most events that a history may lack when the sale begins. */
const LAG_MAX = 10_000;
/** Time for the last holds to end; a busy machine may be late. */
const ENDING_SECONDS = HOLD_US / 1_000_000 + 60;

export interface OnsaleOptions {
  /** Size in percent of the whole arena. */
  readonly size: number;
  /** Time in which customers are admitted. */
  readonly seconds: number;
  /** True to sell products in place of the arena. */
  readonly conference?: boolean;
  readonly nodeFlags: readonly string[];
}

export interface OnsaleReport extends Report<OnsaleOptions> {
  readonly arena: ArenaSize;
  readonly admitted: number;
  readonly tally: CrowdTally;
  readonly decisionsPerSecond: number;
  readonly decidedUs: LatencySummary;
  /** Latency without the commands that were due while there was no leader. */
  readonly calmUs: LatencySummary;
  readonly purchasesUs: LatencySummary;
  /** Time without an answer after the leader was killed. */
  readonly gapMs: number;
  /** Processor time for each decision in all nodes together, purchases and admissions included. */
  readonly nodesUsPerDecision: number;
  readonly sold: number;
  /** Seats sold beyond the number of seats, or twice. */
  readonly oversold: number;
  /** Seats that are held although all deadlines have passed. */
  readonly orphaned: number;
  /** Tickets that no customer got a reply for, and money that was not there before, in minor units. */
  readonly created: number;
}

/** Measures a large sale to a crowd, and kills its leader in the middle. */
export async function measureOnsale(
  options: OnsaleOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<OnsaleReport>> {
  const arena = arenaOf(options.size);
  tell(`${NODES} nodes, an arena of ${arena.seats} seats, ${arena.customers} customers`);
  const cluster = await startCluster(workplace, NODES, options.nodeFlags);
  const client = cluster.client();
  await openArena(client, arena, tell);
  tell("the histories catch up with the setup");
  await whenHistoriesRest(cluster);
  const random = xorshift(0x9e3779b9);
  const crowd = new Crowd(client, arena.sections, (below) => random() % below);
  const sale = new Sale(cluster, client, crowd, arena);
  const { gapMs, cpuSeconds } = await sale.run(options.seconds, tell);
  tell("the last holds end");
  const show = await sale.whenAllHoldsEnded();
  const { tally } = crowd;
  const created =
    show.soldCount - tally.boughtSeats + (await createdMoney(queryChannel(client), show.soldCount));
  const { oversoldCount, orphanedCount } = await compareNodes(cluster);
  return {
    arena,
    admitted: sale.admitted,
    tally,
    decisionsPerSecond: tally.decisions / options.seconds,
    decidedUs: crowd.decided.summary(),
    calmUs: crowd.calm.summary(),
    purchasesUs: crowd.purchases.summary(),
    gapMs,
    nodesUsPerDecision: (cpuSeconds * 1e6) / tally.decisions,
    sold: show.soldCount,
    oversold: tally.soldTwice + oversoldCount,
    orphaned: show.heldCount + orphanedCount,
    created,
  };
}

class Sale {
  admitted = 0;
  private readonly commands: PortChannel;
  private readonly queries: ClientChannel;
  private order: Uint32Array | undefined;

  constructor(
    private readonly cluster: ClusterProcesses,
    client: ClusterClient,
    private readonly crowd: Crowd,
    private readonly arena: ArenaSize,
  ) {
    this.commands = new PortChannel(client);
    this.queries = queryChannel(client);
  }

  async run(seconds: number, tell: (what: string) => void): Promise<{ gapMs: number; cpuSeconds: number }> {
    const { cluster, arena, crowd } = this;
    const before = cluster.nodeIds.map((nodeId) => this.cpuOf(nodeId));
    await openQueue(this.commands, Date.now() * 1_000, arena.admissionsPerSecond);
    tell("on sale");
    const endsAtMs = performance.now() + seconds * 1_000;
    let killed: Promise<{ gapMs: number; cpuSeconds: number }> | undefined;
    // The gap after the kill ends only with a customer's answer, so admissions go on until then.
    while (performance.now() < endsAtMs || crowd.calmSinceMs === Infinity) {
      await this.admitNext();
      const isMiddle = performance.now() > endsAtMs - seconds * 500;
      if (isMiddle) killed ??= this.killLeader(tell);
      await pause(LOOK_SECONDS);
    }
    await openQueue(this.commands, 0, 0);
    while (crowd.insideCount > 0) await pause(LOOK_SECONDS);
    const { gapMs, cpuSeconds } = await killed!;
    const after = cluster.runningIds.map((nodeId) => this.cpuOf(nodeId));
    // Only now, because the catch-up would take a processor from the other nodes.
    await cluster.startNodes(...cluster.nodeIds.filter((nodeId) => !cluster.runningIds.includes(nodeId)));
    const sum = (all: readonly number[]): number => all.reduce((total, one) => total + one, 0);
    return { gapMs, cpuSeconds: sum(after) - sum(before) + cpuSeconds };
  }

  async whenAllHoldsEnded(): Promise<Message<"ShowDetails">> {
    const endsAtMs = performance.now() + ENDING_SECONDS * 1_000;
    for (;;) {
      const show = done(await new TicketingClient(this.queries).show({ showId: SHOW_ID }));
      if (show.heldCount === 0 || performance.now() > endsAtMs) return show;
      await pause(1);
    }
  }

  /** Admits the next customers. Their order follows from the seed of the draw, as an auditor would compute it. */
  private async admitNext(): Promise<void> {
    const asked = new TicketingClient(this.queries).queue({ showId: SHOW_ID });
    const answer = await asked.catch(() => undefined); // The node that got the query may be the one that is killed.
    if (answer === undefined) return;
    const { admittedCount, seed } = done(answer);
    if (seed === undefined) return;
    const order = (this.order ??= drawnOrder(this.arena.customers, seed));
    while (this.admitted < admittedCount) this.crowd.admit(accountOf(order[this.admitted++]));
  }

  private async killLeader(tell: (what: string) => void): Promise<{ gapMs: number; cpuSeconds: number }> {
    const { cluster, crowd } = this;
    const leaderId = await cluster.leader();
    const cpuSeconds = this.cpuOf(leaderId);
    const killedAtMs = performance.now();
    crowd.calmSinceMs = Infinity;
    const killed = cluster.kill(leaderId);
    await pause(0.005); // The last answers of the killed node are still on their way.
    const silentSinceMs = Math.max(killedAtMs, crowd.answeredAtMs);
    while (crowd.answeredAtMs <= silentSinceMs) await pause(0.001);
    const gapMs = crowd.answeredAtMs - silentSinceMs;
    crowd.calmSinceMs = performance.now();
    tell(`node ${leaderId} was killed: no answer for ${gapMs.toFixed(0)} ms`);
    await killed;
    return { gapMs, cpuSeconds };
  }

  private cpuOf(nodeId: number): number {
    return readProcessUsage(this.cluster.programOf(nodeId).pid)?.cpuSeconds ?? 0;
  }
}

/** Waits until the histories have caught up: until then they take a processor from the sale. */
async function whenHistoriesRest(cluster: ClusterProcesses): Promise<void> {
  const lagOf = async (nodeId: number): Promise<number> => (await cluster.status(nodeId))?.history?.lag ?? 0;
  for (const nodeId of cluster.nodeIds) while ((await lagOf(nodeId)) > LAG_MAX) await pause(0.5);
}

/** @returns the customer in each place of the queue */
function drawnOrder(customers: number, seed: number): Uint32Array {
  const order = new Uint32Array(customers);
  for (let nth = 0; nth < customers; nth++) order[drawnPlace(nth, customers, seed)] = nth;
  return order;
}
