import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { Api } from "@lockstep/gateway/client/api";
import { LockstepClient, type LockstepClientOptions } from "@lockstep/gateway/client/client";
import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { openSecretBox } from "@lockstep/host/node/files/key-file";
import { type Deployment, SystemNode } from "./system-node.ts";
import type { World } from "./world.ts";

const READY_MS_MAX = 30_000;
const PATIENT_MS = 120_000;

/** Any path with any fields, for scenarios that send the requests of several services. */
export interface AnyApi extends Api {
  // oxlint-disable-next-line typescript/no-explicit-any
  readonly commands: Record<string, { fields: object; reply: any }>;
  readonly queries: AnyApi["commands"];
}

export interface ClusterOptions extends Deployment {
  /** Drawn from the seed unless given: mostly 3, else 1. */
  readonly nodes?: number;
  /** Number of the cluster, from 1, if a scenario has several. */
  readonly number?: number;
}

export interface Key {
  readonly key: string;
  readonly secret?: string;
}

/** The nodes of one cluster, and what its operator does with them. */
export class SystemCluster {
  readonly nodes: readonly SystemNode[];
  readonly urls: readonly string[];
  /** Directory with the secrets, which all clusters of a run share. */
  readonly secrets: string;
  /** Has the development key, and outlasts any trouble. */
  readonly operator: HttpClient<AnyApi>;

  private constructor(
    readonly world: World,
    options: ClusterOptions,
  ) {
    const { random } = world;
    const { nodes: count = random.pick([1, 3, 3, 3]), number = 1 } = options;
    this.secrets = join(world.directory, "secrets");
    mkdirSync(this.secrets, { recursive: true });
    openClientSecret(this.secrets);
    openSecretBox(this.secrets);
    const hosts = Array.from({ length: count }, (_, at) => `127.0.${number}.${at + 1}`);
    const members = hosts.map((host, at) => `${at + 1}=${host}:8080:9001:9101`).join();
    const shared = [
      ...`--members ${members} --init 4711 --no-demo --no-history --gateways 0 --log-level warn`.split(" "),
      ...`--disk-reserve 1M --snapshot-commands ${random.pick([100, 300, 100_000])}`.split(" "),
    ];
    this.nodes = hosts.map((host, at) => {
      const nodeId = at + 1;
      const name = options.number === undefined ? `node ${nodeId}` : `node ${nodeId} of cluster ${number}`;
      const args = [...shared, "--node", String(nodeId)];
      return new SystemNode(world, { name, nodeId, host, args, secrets: this.secrets }, options);
    });
    this.urls = this.nodes.map(({ url }) => url);
    this.operator = new HttpClient({ urls: this.urls, key: "dev", timeoutMs: PATIENT_MS });
  }

  /** Starts a cluster, and waits until all its nodes are ready. */
  static async start(world: World, options: ClusterOptions): Promise<SystemCluster> {
    const cluster = new SystemCluster(world, options);
    await cluster.heal();
    return cluster;
  }

  /** The node that believes that it leads; faults aim at it. */
  get leader(): SystemNode | undefined {
    return this.nodes.find(({ running }) => running?.node.node.nodeState.isLeader);
  }

  /** Connects the client library: to one node or to all, following the leader or not, as the seed decides. */
  connect<A extends Api = AnyApi>(key: Key, options: Partial<LockstepClientOptions> = {}): LockstepClient<A> {
    const { random } = this.world;
    const first = random.below(this.urls.length);
    const all = [...this.urls.slice(first), ...this.urls.slice(0, first)];
    const urls = random.chance(0.4) ? all.slice(0, 1) : all;
    const followLeader = random.chance(0.3);
    return new LockstepClient<A>({ urls, followLeader, timeoutMs: PATIENT_MS, ...key, ...options });
  }

  /** Creates a principal with an API key. */
  async addUser(principalId: number, roles: readonly string[]): Promise<Key> {
    await this.operator.command("access.create-principal", {
      principalId,
      name: `user ${principalId}`,
      roles,
    });
    return this.addKey(principalId);
  }

  /** Creates an API key. A key whose answer is lost stays unused. */
  async addKey(principalId: number): Promise<Key> {
    for (;;) {
      try {
        const made = await this.operator.command("keys", { principalId });
        return { key: made.keyId as string, secret: made.secret as string };
      } catch (error) {
        this.world.note(`no key for principal ${principalId}: ${(error as LockstepError).code}`);
        await this.world.sleep(1_000);
      }
    }
  }

  /** Restarts the nodes one after the other with another build. A rollback deploys the earlier one. */
  async deploy(deployment: Deployment): Promise<void> {
    this.world.count("deployments");
    for (const node of this.nodes) {
      node.deployment = deployment;
      await node.stop();
      node.start();
      await this.world.within(5_000, () => isReady(node));
    }
  }

  /** Ends all faults, and waits until every node is ready. A node that reports its damage gets an empty disk. */
  async heal(): Promise<void> {
    const { world } = this;
    world.network.heal();
    for (const node of this.nodes) {
      node.process?.resume();
      node.start();
    }
    for (const node of this.nodes) {
      if (node.isDamaged) {
        await world.within(READY_MS_MAX / 2, async () => node.refusal !== undefined || isReady(node));
        if (!(await isReady(node))) node.replaceDisk();
        node.start();
      }
      const hasHealed = await world.within(READY_MS_MAX, () => isReady(node));
      world.check("a healed group makes progress", hasHealed, () => `${node.name} does not become ready`);
    }
  }

  /** Checks the invariants that the services state themselves. */
  checkServices(): void {
    for (const { running, name } of this.nodes) {
      const services = running?.node.node.applier.machine.services.inOrder ?? [];
      const broken = services.flatMap((service) => service.violations?.() ?? []);
      this.world.check("the services' own invariants", broken.length === 0, () => `${name}: ${broken[0]}`);
    }
  }
}

async function isReady({ url, running }: SystemNode): Promise<boolean> {
  if (running === undefined) return false;
  try {
    return (await fetch(`${url}/readyz`, { signal: AbortSignal.timeout(1_000) })).ok;
  } catch {
    return false; // It has ended meanwhile, or is cut off.
  }
}
