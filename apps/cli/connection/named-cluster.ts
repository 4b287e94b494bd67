import { join } from "node:path";
import { type Api, type Credentials, HttpClient, type LockstepApi } from "@lockstep/gateway/client";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { AdminRequest } from "@lockstep/cluster/client/admin-messages";
import type { Application } from "@lockstep/host/application";
import { dataDirectoryOf } from "@lockstep/host/node/application-folder";
import { nodeDirectoriesIn } from "@lockstep/host/node/node-addresses";
import { shellWord } from "@lockstep/host/node/options/command-lines";
import type { ApplicationBasics } from "../application-outline.ts";
import {
  addressesIn,
  clusterDirectoryIn,
  isNodeDirectory,
  nodeDirectoryIn,
  secretOf,
} from "../node-data/node-directory.ts";
import { replyWith } from "../output/refusal.ts";
import { readKeyFile } from "./credentials.ts";
import {
  type ClusterIdentity,
  findGateway,
  type FoundGateway,
  gatewaysOf,
  isSameCluster,
  nativeAddressesOf,
  NoGatewayError,
} from "./gateway-probe.ts";
import type * as Native from "./native-client.ts";
import { isNodeRunning } from "./running-node.ts";

/** Options that name a cluster; one of the first three is enough. */
export interface ClusterNames {
  /** The cluster's data directory on this machine, or the directory of one of its nodes. */
  readonly data?: string;
  /** URLs of its gateways: `http://host:port`. */
  readonly url?: readonly string[];
  /** Native ports of its nodes: `host:port`. */
  readonly client?: readonly string[];
  readonly key?: string;
  readonly secret?: string;
  readonly keyFile?: string;
}

/** The cluster of a command that is only its client, and so need not load the application. */
export type ServingCluster = NamedCluster<ApplicationBasics>;

/** Two options name different clusters. */
class DifferentClustersError extends Error {
  override readonly name = "DifferentClustersError";
  readonly code = "DIFFERENT_CLUSTERS";

  constructor(name: string, found: ClusterIdentity) {
    const there = nativeAddressesOf(found).join(", ");
    super(
      `${name} does not belong to the cluster at ${there}, which you also specified: use only one of --data, --url and --client ` +
        "(or LOCKSTEP_DATA, LOCKSTEP_URL, LOCKSTEP_CLIENT)",
    );
  }
}

/** Default addresses of nodes on this machine, for clusters that left no addresses in their directory. */
const DEFAULT_GATEWAYS = [8080, 8081, 8082].map((port) => `http://127.0.0.1:${port}`);
const DEFAULT_ADDRESSES = [9001, 9002, 9003].map((port) => `127.0.0.1:${port}`);
const DEFAULT_DEVELOPMENT_KEY = "dev";

/**
 * The cluster that a command works on, and the ways to reach it. The command line names it, else the environment;
 * the default is the cluster in the application's default data directory.
 */
export class NamedCluster<Known extends ApplicationBasics = Application> {
  /** @param given returns the names from the command line, then those from the environment */
  constructor(
    readonly application: Known,
    private readonly given: () => readonly ClusterNames[],
  ) {}

  /** Path of `--data`: a node's directory, a cluster's, or for some commands a file. */
  get path(): string {
    return this.names.find(({ data }) => data !== undefined)?.data ?? dataDirectoryOf(this.application);
  }

  /** Options that name this cluster in a command that the CLI suggests, each behind a space; empty for the default one. */
  get options(): string {
    const { data, url, client } = this.given().find((names) => names.data ?? names.url ?? names.client) ?? {};
    return Object.entries({ data, url: url?.join(","), client: client?.join(",") })
      .map(([name, value]) => (value === undefined ? "" : ` --${name} ${shellWord(value)}`))
      .join("");
  }

  /** True if only a directory names the cluster; commands then leave out nodes on other machines. */
  get isNamedByDirectory(): boolean {
    const [{ url, client }] = this.names as readonly [ClusterNames];
    return (url ?? client) === undefined;
  }

  /**
   * Finds the data directory of a node on this machine. In a cluster's directory it selects a node whose log is up to
   * date.
   *
   * @throws DifferentClustersError
   */
  async nodeDirectory(): Promise<string> {
    await this.checkPath();
    return nodeDirectoryIn(this.path);
  }

  /**
   * Returns the data directory of the node with that number, if it is on this machine.
   *
   * @throws DifferentClustersError
   */
  async directoryOfNode(nodeId: number): Promise<string> {
    await this.checkPath();
    return join(clusterDirectoryIn(this.path), `node-${nodeId}`);
  }

  /**
   * A client for the gateways, which asks the one that answered first.
   *
   * @throws NoGatewayError, DifferentClustersError, KeyFileError
   */
  async gatewayClient<A extends Api = LockstepApi>(): Promise<HttpClient<A>> {
    const credentials = this.credentials();
    return new HttpClient<A>({ ...credentials, urls: await this.gatewayUrls() });
  }

  /**
   * Returns the URLs of the gateways, the one that answered first at the beginning.
   *
   * @throws NoGatewayError, DifferentClustersError
   */
  async gatewayUrls(): Promise<string[]> {
    const origins = await this.gateways();
    const { origin, cluster } = await findGateway(origins);
    if (cluster !== undefined) await this.check(cluster);
    return unique([origin, ...origins]);
  }

  /**
   * A client for the native ports. The secret in the data directory lets it in.
   *
   * @throws WrongSecretError, NoAnswerError, DifferentClustersError, NoNodeDirectoryError, NoGatewayError
   */
  async connect(): Promise<Native.NativeConnection> {
    const { connectNatively } = await nativeClient();
    const connection = await connectNatively(await this.addresses(), this.secret());
    try {
      await this.check(connection.status);
      return connection;
    } catch (error) {
      connection.client.stop();
      throw error;
    }
  }

  /** Connects for the duration of `use`. @throws the errors of `connect` and of `use` */
  async connected<Result>(use: (connection: Native.NativeConnection) => Promise<Result>): Promise<Result> {
    const connection = await this.connect();
    try {
      return await use(connection);
    } finally {
      connection.client.stop();
    }
  }

  /**
   * Sends the leader an administrative request.
   *
   * @param part member that the reply has, unless the cluster refuses
   */
  async askLeader<Part extends string>(
    request: AdminRequest,
    part: Part,
    timeoutMs?: number,
  ): Promise<ReturnType<typeof replyWith<Part>>> {
    const { askLeader } = await nativeClient();
    return this.connected(async ({ client }) => replyWith(part, await askLeader(client, request, timeoutMs)));
  }

  /** @throws NoNodeDirectoryError */
  secret(): Uint8Array {
    return secretOf(this.path);
  }

  /** Places with names, the most specific first. */
  private get names(): readonly ClusterNames[] {
    const named = this.given().filter(({ data, url, client }) => (data ?? url ?? client) !== undefined);
    return named.length > 0 ? named : [{ data: dataDirectoryOf(this.application) }];
  }

  private async gateways(): Promise<readonly string[]> {
    for (const { url, data, client } of this.names) {
      if (url !== undefined) return url;
      const left = addressesIn(data);
      if (left.length > 0) return unique(left.flatMap((each) => [each.url, ...gatewaysOf(each)]));
      if (client !== undefined) return gatewaysOf(await this.identityAt(client));
      // A mistyped directory must not select the cluster at the default addresses.
      if (data !== undefined && data !== dataDirectoryOf(this.application)) secretOf(data);
    }
    this.checkDefaultPorts();
    return DEFAULT_GATEWAYS;
  }

  private async addresses(): Promise<readonly string[]> {
    for (const { client, data, url } of this.names) {
      if (client !== undefined) return client;
      const left = addressesIn(data);
      if (left.length > 0) {
        return unique(left.flatMap((each) => [each.nativeAddress, ...nativeAddressesOf(each)]));
      }
      if (url === undefined) continue;
      const { origin, cluster } = await clusterBehind(url);
      // A node that listens on all addresses is reachable at its gateway's host.
      const { hostname } = new URL(origin);
      return nativeAddressesOf(cluster).map((each) => each.replace(/^(0\.0\.0\.0|\[::\]):/, `${hostname}:`));
    }
    this.checkDefaultPorts();
    return DEFAULT_ADDRESSES;
  }

  /**
   * Another cluster may listen on the default ports. They serve a named directory without addresses only if a node of an
   * old build runs in it, or if it has only a copy of the secret, as for a tunnel.
   *
   * @throws CodedError NO_LOCAL_NODE
   */
  private checkDefaultPorts(): void {
    const data = this.given().find((names) => names.data !== undefined)?.data;
    if (data === undefined) return;
    const directories = isNodeDirectory(data) ? [data] : nodeDirectoriesIn(data);
    if (directories.length === 0 || directories.some(isNodeRunning)) return;
    throw new CodedError(
      "NO_LOCAL_NODE",
      `no node of ${data} is running: start one, and read its output if the start fails; for nodes elsewhere, add --url or --client`,
    );
  }

  private async checkPath(): Promise<void> {
    const [left] = addressesIn(this.path);
    if (left !== undefined) await this.check(left);
  }

  /** @throws DifferentClustersError if another name from the same place belongs to another cluster */
  private async check(found: ClusterIdentity): Promise<void> {
    const [{ data, url, client }] = this.names as readonly [ClusterNames];
    const isFound = (other: ClusterIdentity): boolean => isSameCluster(other, found);
    const left = addressesIn(data);
    if (left.length > 0 && !left.some(isFound)) throw new DifferentClustersError(data!, found);
    // Most names are the members' own addresses. Behind a tunnel they differ, so the cluster has to be asked.
    if (
      url !== undefined &&
      !shares(url, gatewaysOf(found)) &&
      !isFound((await clusterBehind(url)).cluster)
    ) {
      throw new DifferentClustersError(url.join(","), found);
    }
    if (
      client !== undefined &&
      !shares(client, nativeAddressesOf(found)) &&
      !isFound(await this.identityAt(client))
    ) {
      throw new DifferentClustersError(client.join(","), found);
    }
  }

  private async identityAt(addresses: readonly string[]): Promise<ClusterIdentity> {
    const { connectNatively } = await nativeClient();
    const { client, status } = await connectNatively(addresses, this.secret());
    client.stop();
    return status;
  }

  private credentials(): Credentials {
    // Values from a settings file with Windows line ends have a carriage return at the end.
    const secret = this.given()
      .find((each) => each.secret !== undefined)
      ?.secret?.trim();
    for (const { key, keyFile } of this.given()) {
      if (key !== undefined) return { key: key.trim(), secret };
      if (keyFile !== undefined) return readKeyFile(keyFile);
    }
    const left = this.names.flatMap(({ data }) => addressesIn(data));
    return { key: left[0]?.developmentKey ?? DEFAULT_DEVELOPMENT_KEY };
  }
}

/** @throws NoGatewayError, also when the gateway does not know its cluster now */
async function clusterBehind(urls: readonly string[]): Promise<Required<FoundGateway>> {
  const { origin, cluster } = await findGateway(urls);
  if (cluster !== undefined) return { origin, cluster };
  const where = "specify the cluster with --data or --client";
  throw new NoGatewayError(
    `${origin} does not report its nodes' addresses, because it is a proxy or is not ready: ${where}`,
  );
}

/** Most commands use only the gateways. */
const nativeClient = (): Promise<typeof Native> => import("./native-client.ts");

const unique = (texts: readonly string[]): string[] => [...new Set(texts)];

const shares = (some: readonly string[], others: readonly string[]): boolean =>
  some.some((each) => others.includes(each));
