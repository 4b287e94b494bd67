import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Random } from "../drawing/random.ts";
import type { SystemCluster } from "./system-cluster.ts";
import type { SystemNode } from "./system-node.ts";
import { OUTSIDE_HOST } from "./world.ts";

/** Something that goes wrong, or that an operator does. It undoes itself before it returns. */
export type Fault = (cluster: SystemCluster, random: Random) => Promise<void> | void;

/** Long enough to outlast an election, a gateway's time-out, or a client's patience with a silent node. */
const durationMs = (random: Random): number => random.pick([300, 1_500, 4_000, 9_000]);

const victimOf = ({ nodes, leader }: SystemCluster, random: Random): SystemNode =>
  random.chance(0.6) ? (leader ?? random.pick(nodes)) : random.pick(nodes);

/** Faults of every scenario, by the name under which they are counted. */
export const FAULTS: Readonly<Record<string, Fault>> = {
  async "nodes killed"(cluster, random) {
    const victims = random.chance(0.15) ? cluster.nodes : [victimOf(cluster, random)];
    for (const node of victims) node.kill();
    await cluster.world.sleep(durationMs(random) / 2);
    for (const node of victims) node.start();
  },
  async "nodes restarted"(cluster, random) {
    const node = victimOf(cluster, random);
    await node.stop();
    node.start();
  },
  async "nodes paused"(cluster, random) {
    const one = victimOf(cluster, random);
    const others = cluster.nodes.filter((node) => node !== one);
    const victims = others.length > 0 && random.chance(0.5) ? others : [one];
    cluster.world.note(`${victims.map(({ name }) => name).join(", ")} paused`);
    for (const { process } of victims) process?.pause();
    await cluster.world.sleep(durationMs(random));
    for (const { process } of victims) process?.resume();
  },
  async "nodes cut off"(cluster, random) {
    const { world, nodes } = cluster;
    const { host, name } = victimOf(cluster, random);
    const hosts = nodes.map((node) => node.host).filter((other) => other !== host);
    const others = random.pick([hosts, hosts, [OUTSIDE_HOST], [...hosts, OUTSIDE_HOST]]);
    const ways = random.pick(["both ways", "both ways", "outbound", "inbound"]);
    world.note(`${name} is cut off from ${others.join(", ")}, ${ways}`);
    for (const other of others) {
      if (ways !== "inbound") world.network.block(host, other);
      if (ways !== "outbound") world.network.block(other, host);
    }
    await world.sleep(durationMs(random));
    world.network.heal();
  },
  "connections reset"({ world }, random) {
    for (const socket of world.network.sockets) if (random.chance(0.25)) socket.reset();
  },
  async "answers lost"({ world }, random) {
    const stalled = [...world.network.sockets].filter(
      ({ remoteAddress }) => remoteAddress === OUTSIDE_HOST && random.chance(0.7),
    );
    for (const socket of stalled) socket.isStalled = true;
    await world.sleep(durationMs(random) / 2);
    for (const socket of stalled) socket.reset();
  },
  async "files damaged"({ nodes, world }, random) {
    // One node of three: the others have everything that it may lose.
    if (nodes.length < 3) return;
    const node = nodes.find(({ isDamaged }) => isDamaged) ?? random.pick(nodes);
    if (!isDispensable(node, nodes)) return;
    const files = readdirSync(node.data, { recursive: true, encoding: "utf8" })
      .filter((name) => statSync(join(node.data, name)).isFile())
      .toSorted();
    const name = random.pick(files);
    node.isDamaged = true;
    world.note(`${node.name}: ${name} ${damageFile(join(node.data, name), random)}`);
    if (random.chance(0.3)) return;
    node.kill();
    await world.sleep(300);
    node.start();
  },
};

/** False while a node may have the only whole history: another one may have caught up from a snapshot. */
export function isDispensable(node: SystemNode, nodes: readonly SystemNode[]): boolean {
  const hasHistory = node.deployment.hasFiles && node.deployment.application.projections !== undefined;
  return (
    !hasHistory ||
    nodes.every((other) => {
      const { history, snapshot } = other.status ?? {};
      return (
        other === node || (history?.completeSince === 0 && history.position >= (snapshot?.position ?? 1))
      );
    })
  );
}

/** Damages a file as disks and people do. @returns what has happened to it */
export function damageFile(path: string, random: Random): string {
  const { kind, bytes } = damaged(readFileSync(path), random);
  if (bytes === undefined) rmSync(path);
  else writeFileSync(path, bytes);
  return kind;
}

/** Damages the content of a file or an object, in place. @returns no bytes if it is deleted */
export function damaged(bytes: Uint8Array, random: Random): { kind: string; bytes?: Uint8Array } {
  const at = random.below(bytes.length);
  const kind = random.pick(["is deleted", "is cut short", "has zeros", "has a flipped bit"]);
  if (kind === "is deleted") return { kind };
  if (kind === "is cut short") return { kind, bytes: bytes.subarray(0, at) };
  if (kind === "has zeros") {
    return { kind, bytes: bytes.fill(0, at & ~31, Math.min(bytes.length, (at & ~31) + 128)) };
  }
  return { kind, bytes: bytes.fill(bytes[at]! ^ (1 << random.below(8)), at, Math.min(bytes.length, at + 1)) };
}

export interface TroubleOptions {
  /** Default 20. */
  readonly seconds?: number | undefined;
  /** True to draw no faults. */
  readonly isCalm?: boolean | undefined;
  /** Faults of the scenario, beside the general ones. */
  readonly faults?: Readonly<Record<string, Fault>>;
  /** Users' steps. Each is called again and again until the trouble is over, and waits by itself. */
  readonly users?: readonly (() => Promise<void>)[];
  /** Work that is done once, from a drawn moment on. */
  readonly tasks?: readonly (() => Promise<void>)[];
}

/**
 * Lets users work while things go wrong, then heals the clusters and waits for the users' last steps. Each run uses only
 * some kinds of faults, so that rare combinations are frequent in some runs (swarm testing).
 */
export async function trouble(clusters: readonly SystemCluster[], options: TroubleOptions): Promise<void> {
  const { seconds = 20, faults = {}, users = [], tasks = [] } = options;
  const { world } = clusters[0]!;
  const endMs = world.nowMs + seconds * 1_000;
  const repeat = async (step: () => Promise<void>): Promise<void> => {
    while (world.nowMs < endMs) await step();
  };
  const strike = (kinds: Readonly<Record<string, Fault>>, share: number): Promise<void> => {
    const random = world.newRandom();
    const chosen = Object.entries(kinds).filter(() => !options.isCalm && random.chance(share));
    return repeat(async () => {
      await world.sleep(random.exponential(1_500));
      if (chosen.length === 0) return;
      const [name, fault] = random.pick(chosen);
      world.note(`fault: ${name}`);
      world.count(name);
      await fault(random.pick(clusters), random);
    });
  };
  const once = (task: () => Promise<void>): Promise<void> =>
    world.sleep(world.random.below(seconds * 800)).then(task);
  const working = Promise.all([...users.map(repeat), ...tasks.map(once)]);
  // The scenario's faults may wait for a cluster that works.
  const operating = strike(faults, 0.7);
  await Promise.race([strike(FAULTS, 0.5), failureOf(working), failureOf(operating)]);
  for (const cluster of clusters) await cluster.heal();
  await operating;
  world.note("the trouble is over");
  for (const cluster of clusters) await cluster.heal();
  await working;
  if (tasks.length > 0) for (const cluster of clusters) await cluster.heal(); // A task may have restarted a node.
  for (const cluster of clusters) await cluster.awaitHistories();
  for (const cluster of clusters) cluster.checkServices();
}

/** Settles only if the work fails. */
const failureOf = (work: Promise<unknown>): Promise<never> => work.then(() => new Promise<never>(() => {}));
