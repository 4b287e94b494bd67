import { isLoopback } from "@lockstep/gateway/http/loopback";
import { readerFindings } from "@lockstep/cluster/node/administration/retirement";
import { createHmac } from "node:crypto";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { AnswersDifferError } from "@lockstep/cluster/consistency/answer-comparison";
import { StateDiffersError } from "@lockstep/cluster/consistency/node-answers";
import type { SharedSetting } from "@lockstep/cluster/consistency/shared-settings";
import { checkAddressSpace, HISTORY_MAP_BYTES } from "@lockstep/cluster/log/disk/address-space";
import { parseDiskReserve } from "@lockstep/cluster/log/disk/disk-space";
import { readClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import {
  type ClusterMember,
  type RunningNode,
  startNode,
  type StartNodeOptions,
} from "@lockstep/cluster/node/start-node";
import type { PeerTlsFiles } from "@lockstep/cluster/transport/peers/peer-certificates";
import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import { Role } from "@lockstep/domain/contract/context";
import { accessKeySource } from "@lockstep/gateway/access/access-keys";
import type { ServedBrand } from "@lockstep/gateway/brand";
import type { Gateway, GatewayOptions } from "@lockstep/gateway/gateway";
import { createLogger, type LogFile, openLogFile } from "@lockstep/gateway/logger";
import { type KeySource } from "@lockstep/gateway/access/key-cache";
import { guardGlobalFetch } from "@lockstep/gateway/client/requests/outgoing";
import {
  allProtocolsOf,
  feedOf,
  type Application,
  fingerprintsOf,
  hasKeys,
  servicesModuleOf,
  versionOf,
} from "./application.ts";
import type { NodeHooks, NodeSetup } from "./feature.ts";
import { builtInFeaturesOf, featuresOf, withSignInMailer } from "./node-features.ts";
import { ChangedAnswersError } from "./node/versions/changed-answer.ts";
import { notationOf } from "./node/notation/notation.ts";
import { claimDirectory } from "./node/files/data-owner.ts";
import { developerOf } from "./node/application-roles.ts";
import { readBrand } from "./node/brand.ts";
import { buildOf } from "./node/build.ts";
import { codeFingerprintOf, hasOwnRules } from "./node/versions/code-fingerprint.ts";
import { drain } from "./node/gateways/drain.ts";
import { GatewayProcesses } from "./node/gateways/gateway-processes.ts";
import type { GatewaySettings } from "./node/gateways/messages.ts";
import { drainSecondsOf } from "./node/options/drain.ts";
import { checkFounders, checkNoOtherNode } from "./node/options/founders.ts";
import { historyFormatOf } from "./history/history-format.ts";
import { historyPlugin } from "./history/history-plugin.ts";
import { withHistory } from "./history/history-port.ts";
import { historySourceOf } from "./history/history-source.ts";
import { NodeHistory } from "./history/node-history.ts";
import { openSecretBox } from "./node/files/key-file.ts";
import { clusterIdIn } from "./node/files/import-note.ts";
import { undoOfNewSecrets } from "./node/files/secret-files.ts";
import { checkKeyFile } from "./node/files/key-file-check.ts";
import { sharedOptionsOf } from "./node/options/shared-options.ts";
import { linkTargets } from "./node/link-targets.ts";
import { oversizedMessagesOf } from "./node/message-sizes.ts";
import { isOfPackage } from "./node/versions/package-contracts.ts";
import { hostAndPort, reachable } from "./node/options/members.ts";
import { writeAddresses } from "./node/node-addresses.ts";
import { nodePlugin } from "./node/node-plugin.ts";
import type { NodeOptions } from "./node/options/options.ts";
import { originsOf } from "./node/options/origins.ts";
import { writeServiceNotes } from "./node/versions/declared-services.ts";
import { serviceVersionsOf } from "./node/versions/service-versions.ts";
import { answerWhileStarting, LONG_BALANCED_START_MS } from "./node/start-page.ts";
import { RELEASE } from "./node/release.ts";

const HISTORY_START_MS_MAX = 30_000;
const THREADS_STOP_MS_MAX = 2_000;
const EFFECTS_STOP_MS_MAX = 3_000;
const GATEWAY_OWNER = { principalId: 0, roles: Role.Gateway };

export interface ApplicationNode {
  readonly node: RunningNode;
  readonly gateway: Gateway;
  /** `http://host:port`. */
  readonly url: string;
  /** Address of the native protocol on this machine: `host:port`. */
  readonly nativeAddress: string;
  /** Undefined in production. */
  readonly developmentKey: string | undefined;
  /** Asks the features what a person should do first, where no development key opens the node. */
  firstSteps(): Promise<string[]>;
  /** Opens the log file again after it was renamed. */
  reopenLog(): void;
  /** Settled when every feature is ready: a new log then has its initial data. */
  readonly filled: Promise<void>;
  /** Drains, hands over leadership, answers the requests in progress and closes. Every wait in it has a time limit. */
  stop(): Promise<void>;
}

/** Parts of a node that the simulator supplies: they need threads, or take long. */
export interface NodeParts extends Pick<
  StartNodeOptions,
  "openLog" | "openSnapshots" | "machineLimits" | "build"
> {
  readonly logOutput?: { write(line: string): void };
  /** Longest wait of `stop` for the node's threads. The default is short, because the process's exit ends them. */
  readonly threadsStopMsMax?: number;
}

/**
 * Starts a node of the application's cluster and its gateway in this process.
 *
 * @throws NoKeysError in production without API keys, OtherApplicationError, OtherMembersError,
 *   NoLinkError, and the errors of startNode
 */
export async function startApplicationNode(
  defined: Application,
  given: NodeOptions,
  parts: NodeParts = {},
): Promise<ApplicationNode> {
  guardGlobalFetch();
  const removeNewSecrets = undoOfNewSecrets(given.data);
  const setup = await prepare(withSignInMailer(defined), given, parts);
  const features = await startFeatures(setup).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === "BACKUP_AHEAD") removeNewSecrets();
    throw error;
  });
  const { node, createGateway } = await startClusterNode(setup, features, parts);
  const started = attach(setup, features, node);
  const gateway = await createGateway(gatewayOptionsOf(started));
  await waitUntilUseful(started);
  const url = await openPort(started, gateway);
  announce(started, url);

  const { nativeAddress, developmentKey, filled, logFile, gateways } = started;
  const reopenLog = (): void => {
    logFile?.reopen();
    gateways?.reopenLog();
  };
  return {
    node,
    gateway,
    url,
    nativeAddress,
    developmentKey,
    filled,
    reopenLog,
    firstSteps: async () =>
      (await Promise.all(features.map(async (each) => (await each.firstStep?.(url)) ?? []))).flat(),
    stop: () => stop(started, gateway, parts.threadsStopMsMax ?? THREADS_STOP_MS_MAX),
  };
}

async function stop(started: Started, gateway: Gateway, threadsMsMax: number): Promise<void> {
  const { options, directory, logger, features, node, gateways, history } = started;
  for (const feature of features) feature.onStopping?.();
  const drainSeconds = drainSecondsOf(options);
  if (drainSeconds > 0) {
    logger.info({ drainSeconds }, "draining connections before shutdown");
    await drain(gateway, gateways, drainSeconds);
  }
  await finishEffects(node);
  await node.node.leadershipTransfer.handOver(); // First: another node takes writes while connections end here.
  await Promise.all([gateways?.stop(), gateway.close()]);
  started.ownPort.stop();
  // The threads continue from their saved progress. They have low priority, so on a busy machine they may end late.
  const threads = Promise.all([history, ...features].map(async (each) => each?.stop?.()));
  await Promise.race([threads, delay(threadsMsMax, undefined, { ref: false })]);
  await node.stop();
  for (const feature of features) await feature.close?.();
  rmSync(join(directory, "pid"), { force: true });
}

interface Setup extends NodeSetup {
  readonly logger: ReturnType<typeof createLogger>;
  readonly logFile: LogFile | undefined;
  readonly brand: ServedBrand | undefined;
  /** Settings in which the members must not differ. */
  readonly settings: readonly SharedSetting[];
}

/** A running node with everything that its gateway needs. */
interface Started
  extends Setup, Pick<ApplicationNode, "node" | "nativeAddress" | "developmentKey" | "filled"> {
  readonly features: readonly NodeHooks[];
  readonly gateways: GatewayProcesses | undefined;
  readonly history: NodeHistory | undefined;
  readonly ownPort: ReturnType<RunningNode["connect"]>;
  /** The own port, with the history's queries. */
  readonly port: ClusterPort;
}

/** Refuses a start that cannot work or would damage the data, and opens the node's directory and its logger. */
async function prepare(application: Application, given: NodeOptions, parts: NodeParts): Promise<Setup> {
  const options = {
    ...given,
    cluster: clusterIdIn(given.data, given.cluster),
    production: given.production || given.publicUrl !== undefined,
  };
  if (options.production && !hasKeys(application)) throw new NoKeysError(application);
  const brand = readBrand(application);
  await claimDirectory(options.data, application, options.node);
  if (options.members === undefined) {
    checkFounders(options.data, [options.node]);
    checkNoOtherNode(options.data, options.node, options.cluster);
  }
  checkAddressSpaceFor(application, options);
  const settings = [
    ...(hasKeys(application) ? [checkKeyFile(options.data)] : []),
    ...sharedOptionsOf(application, options),
  ];
  const directory = join(options.data, `node-${options.node}`);
  mkdirSync(directory, { recursive: true });
  const logFile = options.logFile === undefined ? undefined : openLogFile(options.logFile);
  const logger = createLogger(options.logLevel, parts.logOutput ?? logFile);
  warnOfOversizedMessages(application, logger);
  return { application, options, directory, logger, logFile, brand, settings };
}

/** A warning and no refusal, because such a service works until its lists are that long. Tests check the package's contracts. */
function warnOfOversizedMessages(application: Application, logger: Setup["logger"]): void {
  for (const { contract } of allProtocolsOf(application)) {
    for (const { message, ...sizes } of isOfPackage(contract) ? [] : oversizedMessagesOf(contract)) {
      logger.warn(
        sizes,
        `${message} may outgrow its limit, which fails the request: declare shorter lists or texts, and use pages`,
      );
    }
  }
}

async function startFeatures(setup: NodeSetup): Promise<NodeHooks[]> {
  const features: NodeHooks[] = [];
  for (const feature of featuresOf(setup.application)) features.push((await feature.start?.(setup)) ?? {});
  return features;
}

/**
 * Recovers the log and the state, and joins the cluster. While another process verifies the log, this one loads the
 * gateway, which is half of the code, and shows a page that says so.
 */
async function startClusterNode(
  setup: Setup,
  features: readonly NodeHooks[],
  parts: NodeParts,
): Promise<{ node: RunningNode; createGateway: (options: GatewayOptions) => Promise<Gateway> }> {
  const { application, options, directory } = setup;
  const starting = startNode(nodeOptionsOf(setup, features, parts)).catch((error: unknown) => {
    const isRefused = error instanceof AnswersDifferError || error instanceof StateDiffersError;
    throw isRefused
      ? new ChangedAnswersError(error, application, { nodeId: options.node, directory })
      : error;
  });
  const longStartMs = drainSecondsOf(options) > 0 ? LONG_BALANCED_START_MS : undefined;
  const closeStartPage =
    options.port === 0
      ? undefined
      : answerWhileStarting(options.host, options.port, longStartMs, setup.brand?.name);
  const loading = Promise.all([starting, import("@lockstep/gateway/gateway")]);
  await Promise.allSettled([loading]); // The start page closes before an error is thrown below.
  await closeStartPage?.();
  const [node, { createGateway }] = await loading;
  return { node, createGateway };
}

function nodeOptionsOf(
  { application, options, directory, logger, settings }: Setup,
  features: readonly NodeHooks[],
  { logOutput: _logOutput, threadsStopMsMax: _threadsStopMsMax, build, ...storage }: NodeParts,
): StartNodeOptions {
  const { members } = options;
  const services = application.services();
  /** The services that have named those that they call are the first that the node runs: making them takes a while. */
  const made = [services];
  return {
    ...storage,
    nodeId: options.node,
    clusterId: options.cluster,
    dataDirectory: directory,
    secretDirectory: options.data,
    listen: addressOf(options.host, options.clientPort),
    services: () => made.pop() ?? application.services(),
    version: versionOf(application),
    versions: serviceVersionsOf(application, options.data),
    servicesModule: servicesModuleOf(application),
    snapshotPolicy: {
      commands: options.snapshotCommands,
      bytes: options.snapshotBytes,
      minutes: options.snapshotMinutes,
      by: options.snapshotBy,
    },
    contracts: fingerprintsOf(application),
    personalContracts: allProtocolsOf(application).map(({ contract }) => contract),
    links: linkTargets(application, options.link ?? [], services),
    activate: options.activate,
    settings,
    build: build ?? { ...buildOf(application), code: codeFingerprintOf(application) },
    hasOwnRules: hasOwnRules(application),
    logger: {
      info: (facts, message) => logger.info(facts, message),
      warn: (facts, message) => logger.warn(facts, message),
      error: (facts, message) => logger.error(facts, message),
    },
    gatewayUrl: options.port === 0 ? undefined : `http://${addressOf(options.host, options.port)}`,
    diskReserve: options.diskReserve === undefined ? undefined : parseDiskReserve(options.diskReserve),
    segmentBytesMax: options.segmentMib && options.segmentMib * 2 ** 20,
    archive: options.archive,
    sharedLog: features.find(({ sharedLog }) => sharedLog !== undefined)?.sharedLog,
    requiredBatch: features.find(({ requiredBatch }) => requiredBatch !== undefined)?.requiredBatch,
    initToken: features.some(({ clusterExists }) => clusterExists) ? undefined : options.init,
    electionTimeoutMs: options.electionTimeoutMs,
    ...(options.peerTls === undefined ? {} : { peerTls: peerTlsFiles(options.peerTls) }),
    members,
    listenForPeers: members && listenForPeers(options, members),
  };
}

/** Attaches the gateway processes, the history and the features to a running node. */
function attach(setup: Setup, features: readonly NodeHooks[], node: RunningNode): Started {
  const { application, options, directory, logger } = setup;
  writeServiceNotes(directory, application);
  writeFileSync(join(directory, "pid"), `${process.pid}\n`);
  const gateways =
    (options.gateways ?? 0) === 0
      ? undefined
      : new GatewayProcesses(application, options.gateways!, () => node.node.report.clusterStatus(), logger);
  if (gateways !== undefined) node.node.report.tasks.watch("gateways", () => gateways.problem);
  const history = openHistory(setup, features, node);
  // A single node has a core to spare while it builds its routes. Members may share theirs, and join first.
  if (options.members === undefined && node.status().appliedPosition > 0) history?.start();
  const ownPort = node.connect({ owner: GATEWAY_OWNER });
  const port = history === undefined ? ownPort : withHistory(ownPort, application, history);
  const nativeAddress = reachableAddress(node.address);
  const developmentKey = options.production ? undefined : developmentKeyOf(options, node.secretPath);
  const rows = history && historySourceOf(history, application, node.disk);
  const filled = Promise.all(
    features.map((each) => Promise.resolve(each.onStarted?.(node, port, rows))),
  ).then(() => {});
  filled.catch(() => {}); // The error reaches those who await it.
  const own = { gateways, history, ownPort, port };
  return { ...setup, ...own, features, node, nativeAddress, developmentKey, filled };
}

function gatewayOptionsOf(started: Started): GatewayOptions {
  const { application, options, logger, features, node, gateways, history, port } = started;
  const forClients = clientOptionsOf(started);
  return {
    version: RELEASE,
    brand: started.brand,
    apiGroups: [application, ...builtInFeaturesOf(application)].flatMap(({ apiGroups = [] }) => apiGroups),
    ...forClients,
    protocols: history === undefined ? application.protocols : allProtocolsOf(application),
    port,
    leaderState: () => node.node.report.leaderState(),
    keySource: hasKeys(application) ? accessKeySource : () => NO_KEYS,
    secretBox: openSecretBox(options.data),
    logger,
    plugins: [
      nodePlugin(started, node, features),
      ...(history === undefined ? [] : [historyPlugin(history, node.secretPath)]),
    ],
    forms: notationOf(application.units),
    feed: feedOf(application),
    // Gateway processes name the client whose request they pass on.
    ...(gateways && { guard: gateways.guard, trustProxy: [...forClients.trustProxy, "127.0.0.1"] }),
    ...(options.rateLimit === undefined ? {} : { limits: { requestsPerSecondMax: options.rateLimit } }),
  };
}

/** Options that the node's own gateway shares with its gateway processes. */
type ClientOptions = Pick<GatewaySettings, "developmentKeys" | "production" | "publicUrl" | "corsOrigins"> & {
  readonly forward: boolean;
  readonly trustProxy: readonly string[];
};

function clientOptionsOf({ application, options, developmentKey }: Started): ClientOptions {
  return {
    developmentKeys:
      developmentKey === undefined ? [] : [{ key: developmentKey, ...developerOf(application) }],
    production: options.production,
    publicUrl: options.publicUrl,
    forward: options.forward ?? false,
    corsOrigins: [
      ...(options.members ?? []).flatMap(({ gatewayUrl }) => originsOf(gatewayUrl!)),
      ...(options.allowOrigin ?? []),
    ],
    trustProxy: options.trustProxy ?? [],
  };
}

async function waitUntilUseful({ options, logger, history, filled }: Started): Promise<void> {
  // A single node opens when its features are ready. A member opens at once: it may have to wait for the others.
  if (options.members === undefined) await filled;
  // A load balancer has other nodes for queries that this one's history could not answer yet.
  if (drainSecondsOf(options) > 0 && (await history?.catchUp(HISTORY_START_MS_MAX)) === false) {
    logger.warn({}, "opening the port although the history is still behind");
  }
}

/** Opens the HTTP port, in this process or in the gateway processes. @returns its URL */
function openPort(started: Started, gateway: Gateway): Promise<string> {
  const { options, node, gateways, history, nativeAddress } = started;
  const { host, port, data, rateLimit, logLevel, logFile } = options;
  if (gateways === undefined) return gateway.listen({ host, port });
  return gateways.open(gateway, {
    ...clientOptionsOf(started),
    host,
    port,
    data,
    rateLimit,
    logLevel,
    logFile,
    endpoints: [nativeAddress, ...otherAddresses(node)],
    secretPath: node.secretPath,
    hasHistory: history !== undefined,
  });
}

/** Writes the addresses for the CLI, and lets the history and the features begin their background work. */
function announce(started: Started, url: string): void {
  const { directory, features, node, history, nativeAddress, developmentKey, filled } = started;
  const begin = (): void => {
    history?.start();
    for (const feature of features) feature.onReady?.(node);
  };
  void filled.then(begin, begin);
  const { clusterId, members } = node.status();
  writeAddresses(directory, { clusterId, url, nativeAddress, developmentKey, members });
}

/** Lets running attempts end, so that the next leader need not repeat them. */
async function finishEffects({ node: { effects } }: RunningNode): Promise<void> {
  effects.drain();
  const giveUpMs = performance.now() + EFFECTS_STOP_MS_MAX;
  while (!effects.isIdle && performance.now() < giveUpMs) await delay(10);
}

/** Returns the addresses of the other members' native protocol, which serve when this node is in quarantine. */
function otherAddresses(node: RunningNode): string[] {
  const { members, nodeId } = node.status();
  return members.filter((member) => member.nodeId !== nodeId).map(({ clientAddress }) => clientAddress);
}

/** Refuses the start now, if the history's thread would fail later. @throws CodedError ADDRESS_SPACE */
function checkAddressSpaceFor({ projections }: Application, { history }: NodeOptions): void {
  if (projections !== undefined && history !== false) checkAddressSpace(HISTORY_MAP_BYTES, "the history");
}

function openHistory(
  { application, options, directory, logger }: Setup,
  features: readonly NodeHooks[],
  node: RunningNode,
): NodeHistory | undefined {
  if (application.projections === undefined || options.history === false) return undefined;
  const backup = features.find((feature) => "fetchHistory" in feature);
  const history = new NodeHistory({
    application,
    directory,
    secretPath: node.secretPath,
    size: options.historySize,
    diskReserve: options.diskReserve,
    feed: node.openFeed(true),
    personal: node.node.personal,
    logger,
    snapshotPosition: () => node.node.snapshots?.last?.position ?? 0,
    format: () => historyFormatOf(application, node.node.applier.machine),
    fetchBackup: backup?.fetchHistory?.bind(backup),
    members() {
      const { members, nodeId } = node.status();
      return members.flatMap((member) => (member.nodeId === nodeId ? [] : (member.gatewayUrl ?? [])));
    },
  });
  node.node.report.history = () => history.figures;
  node.node.report.tasks.watch("history", () => history.problem);
  node.node.report.retirementChecks.push(({ cut }) =>
    readerFindings("its history", history.savedPosition, history.problem, cut),
  );
  // The history replays from an archive that keeps everything.
  if ((options.archive ?? "keep") !== "keep") node.node.snapshots?.keepForReplay(() => history.replayAfter);
  return history;
}

/** Key source of an application without the access service: the development key is its only key. */
const NO_KEYS: KeySource = { find: () => Promise.resolve(undefined), onChange: () => {} };

/** No client could use the gateway: the development key is off, and no service issues API keys. */
class NoKeysError extends Error {
  override readonly name = "NoKeysError";
  readonly code = "NO_KEYS";

  constructor({ name }: Application) {
    super(
      `${name} has no API keys, and --production has no development key: add signIn: true and its access rules to defineService, ` +
        "the feature access to defineApplication, or accessService(new Access()) to its services and protocol(accessContract, accessCodecs) to its protocols",
    );
  }
}

function peerTlsFiles(directory: string): PeerTlsFiles {
  return {
    certificatePath: join(directory, "certificate.pem"),
    keyPath: join(directory, "key.pem"),
    authorityPath: join(directory, "authority.pem"),
  };
}

function listenForPeers(options: NodeOptions, members: readonly ClusterMember[]): string {
  const own = members.find(({ nodeId }) => nodeId === options.node);
  return addressOf(options.host, own === undefined ? 0 : hostAndPort(own.peerAddress).port);
}

function reachableAddress(address: string): string {
  const { host, port } = hostAndPort(address);
  return `${reachable(host)}:${port}`;
}

function addressOf(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/**
 * Returns the development key: a fixed word on a loopback address, where any program that reaches the node can read
 * this terminal anyway; elsewhere a secret that all nodes of the cluster share.
 */
function developmentKeyOf({ host }: NodeOptions, secretPath: string): string {
  if (isLoopback(host)) return "dev";
  const digest = createHmac("sha256", readClientSecret(secretPath)).update("development key").digest("hex");
  return `dev-${digest.slice(0, 32)}`;
}
