import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { readKeyFile } from "@lockstep/cli/connection/credentials";
import { openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import type { Api } from "@lockstep/gateway/client/api";
import { LockstepClient, type LockstepClientOptions } from "@lockstep/gateway/client/client";
import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { Signer } from "@lockstep/gateway/client/requests/credentials";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { openSecretBox } from "@lockstep/host/node/files/key-file";
import { type Deployment, SystemNode } from "./system-node.ts";
import { lockstep } from "./tools.ts";
import type { World } from "./world.ts";

const READY_MS_MAX = 30_000;
const CLIENT_TIMEOUT_MS = 120_000;

/** Any path with any fields, for scenarios that send the requests of several services. */
export interface AnyApi extends Api {
  // oxlint-disable-next-line typescript/no-explicit-any
  readonly commands: Record<string, { fields: object; reply: any }>;
  readonly queries: AnyApi["commands"];
}

/** In production there is no development key; the demo begins with its data and simulates providers. */
export type Mode = keyof typeof MODE_OPTIONS;
const MODE_OPTIONS = {
  development: "--no-demo",
  demo: "",
  production: "--public-url https://venue.example",
} as const;

export interface ClusterOptions extends Deployment {
  /** Commands between two snapshots. The seed draws one of these, or takes no snapshots. */
  readonly snapshotIntervals?: readonly number[];
  /** Default: development. */
  readonly mode?: Mode;
  /** Drawn from the seed unless given: mostly 3, else 1. */
  readonly nodes?: number;
  /** Number of the cluster, from 1, if a scenario has several. */
  readonly number?: number;
}

export interface Key {
  readonly key: string;
  readonly secret?: string;
}

export interface Account {
  readonly principalId: number;
  readonly key: Required<Key>;
  readonly accountId: number;
}

/** The nodes of one cluster, and what its operator does with them. */
export class SystemCluster {
  /** The present members. */
  readonly nodes: SystemNode[];
  /** Addresses that users know. They stay when a member is replaced. */
  readonly urls: readonly string[];
  /** Directory with the secrets, which all clusters of a run share. */
  readonly secrets: string;
  /** An operator's key: the development key, except in production. */
  key: Key = { key: "dev" };
  /** Has that key, and outlasts any trouble. */
  operator: HttpClient<AnyApi>;
  readonly #args: string;
  readonly #clients: { close(): void }[] = [];
  /** The demo has the principals up to here. */
  #lastPrincipalId = 100;

  /** @param deployment the one with which the cluster begins */
  private constructor(
    readonly world: World,
    readonly deployment: ClusterOptions,
  ) {
    const { random } = world;
    const {
      nodes: count = random.pick([1, 3, 3, 3]),
      mode = "development",
      snapshotIntervals = [100, 300],
    } = deployment;
    this.secrets = join(world.directory, "secrets");
    mkdirSync(this.secrets, { recursive: true });
    openClientSecret(this.secrets);
    openSecretBox(this.secrets);
    const snapshotCommands = random.pick([...snapshotIntervals, 100_000]);
    this.#args = `--gateways 0 --log-level warn --disk-reserve 1M --snapshot-commands ${snapshotCommands} ${MODE_OPTIONS[mode]}`;
    // Without an archive, the histories are the only copy of the past.
    if (deployment.hasFiles && count > 1 && random.chance(0.3)) this.#args += " --archive none";
    this.nodes = Array.from({ length: count }, (_, at) => this.newNode(at + 1, "--init 4711"));
    this.urls = this.nodes.map(({ url }) => url);
    this.operator = this.clientOf(this.urls);
  }

  /** Starts a cluster, and waits until all its nodes are ready. */
  static async start(world: World, options: ClusterOptions): Promise<SystemCluster> {
    const cluster = new SystemCluster(world, options);
    await cluster.heal();
    if (options.mode === "production") await cluster.#createFirstKey();
    if (options.mode === "demo") {
      for (const { process, running } of cluster.nodes) await world.runIn(process!, () => running!.filled);
    }
    return cluster;
  }

  /** Makes a machine with the cluster's secrets and options. It is neither started nor a member. */
  newNode(nodeId: number, ownArgs = ""): SystemNode {
    const { world, deployment, secrets } = this;
    const { number } = deployment;
    const name = number === undefined ? `node ${nodeId}` : `node ${nodeId} of cluster ${number}`;
    const args = (): string[] => {
      const members = [...new Set([...this.nodes, node])].map(
        (each) => `${each.nodeId}=${each.host}:8080:9001:9101`,
      );
      return `--node ${nodeId} --members ${members.join()} ${ownArgs} ${this.#args}`.trim().split(/ +/);
    };
    const node = new SystemNode(
      world,
      { name, nodeId, host: `127.0.${number ?? 1}.${nodeId}`, args, secrets },
      deployment,
    );
    return node;
  }

  /** Makes the only node of another cluster, with this one's options. It is not started. */
  newSingleNode(name: string, host: string, ownArgs: string, secrets: string = this.secrets): SystemNode {
    const args = (): string[] =>
      `--node 1 --members 1=${host}:8080:9001:9101 ${ownArgs} ${this.#args}`.trim().split(/ +/);
    return new SystemNode(this.world, { name, nodeId: 1, host, args, secrets }, this.deployment);
  }

  /** Makes an HTTP client with the operator's key. */
  clientOf(urls: readonly string[], timeoutMs: number = CLIENT_TIMEOUT_MS): HttpClient<AnyApi> {
    return new HttpClient({ urls, timeoutMs, ...this.key });
  }

  /** Sends one request with the operator's key, and does not repeat it. @param fields makes it a POST */
  async fetch(url: string, timeoutMs: number, fields?: object): Promise<Response> {
    const { pathname, search } = new URL(url);
    const request =
      fields === undefined
        ? { method: "GET" as const }
        : { method: "POST" as const, body: JSON.stringify(fields) };
    const signed = {
      key: this.key.key,
      ...(await new Signer(this.key).sign({ ...request, path: pathname + search })),
    };
    const headers = Object.fromEntries(
      Object.entries(signed).map(([name, value]) => [`x-lockstep-${name}`, value]),
    );
    if (fields !== undefined) headers["content-type"] = "application/json";
    return fetch(url, { ...request, headers, signal: AbortSignal.timeout(timeoutMs) });
  }

  /** Returns an id that no other actor uses. */
  newPrincipalId(): number {
    return ++this.#lastPrincipalId;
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
    const client = new LockstepClient<A>({
      urls,
      followLeader,
      timeoutMs: CLIENT_TIMEOUT_MS,
      ...key,
      ...options,
    });
    this.#clients.push(client);
    return client;
  }

  /** Closes all clients from `connect`, and so their sessions. */
  closeClients(): void {
    for (const client of this.#clients.splice(0)) client.close();
  }

  /** Creates a principal with an API key. */
  async addUser(principalId: number, roles: readonly string[]): Promise<Required<Key>> {
    await this.operator.command("access.create-principal", {
      principalId,
      name: `user ${principalId}`,
      roles,
    });
    return this.addKey(principalId);
  }

  /** Creates a trader with an API key and an account. @param funds amounts by asset id */
  async addTrader(funds: Readonly<Record<number, number>> = {}): Promise<Account> {
    const principalId = this.newPrincipalId();
    const key = await this.addUser(principalId, ["trader"]);
    const { accountId } = await this.operator.command("accounts.open-account", {
      ownerPrincipalId: principalId,
    });
    for (const [assetId, amount] of Object.entries(funds)) {
      await this.operator.command("accounts.deposit", { accountId, assetId: Number(assetId), amount });
    }
    return { principalId, key, accountId };
  }

  /** Creates an API key. A key whose answer is lost stays unused. */
  async addKey(principalId: number): Promise<Required<Key>> {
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
      const hasHealed = await world.within(READY_MS_MAX, () => node.isRetired || isReady(node));
      world.check("a healed group makes progress", hasHealed, () => `${node.name} does not become ready`);
    }
  }

  /** Waits until each history has what its node has applied. A node is ready before that, as when a crashed thread restarts. */
  async awaitHistories(): Promise<void> {
    for (const node of this.nodes) {
      const { history, appliedPosition = 0 } = node.status ?? {};
      if (history === undefined) continue;
      await this.world.within(READY_MS_MAX, () => (node.status?.history?.position ?? 0) >= appliedPosition);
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

  async #createFirstKey(): Promise<void> {
    const path = join(this.world.directory, "operator.key");
    await lockstep(this, "create-key 1 --out", path);
    this.key = readKeyFile(path) as Key;
    this.operator = this.clientOf(this.urls);
  }
}

export async function isReady({ url, running }: SystemNode): Promise<boolean> {
  if (running === undefined) return false;
  try {
    return (await fetch(`${url}/readyz`, { signal: AbortSignal.timeout(1_000) })).ok;
  } catch {
    return false; // It has ended meanwhile, or is cut off.
  }
}
