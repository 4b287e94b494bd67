import { createHmac } from "node:crypto";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { AnswersDifferError } from "@lockstep/cluster/consistency/answer-comparison";
import { StateDiffersError } from "@lockstep/cluster/consistency/node-answers";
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
import { Role } from "@lockstep/domain/contract/context";
import { accessKeySource } from "@lockstep/gateway/access/access-keys";
import type { Gateway } from "@lockstep/gateway/gateway";
import { createLogger, openLogFile } from "@lockstep/gateway/logger";
import { type KeySource } from "@lockstep/gateway/access/key-cache";
import {
  allProtocolsOf,
  type Application,
  fingerprintsOf,
  hasKeys,
  servicesModuleOf,
  versionOf,
} from "./application.ts";
import { ChangedAnswersError } from "./node/versions/changed-answer.ts";
import { readableFormsOf } from "./node/forms/readable-forms.ts";
import { claimDirectory } from "./node/files/data-owner.ts";
import { DEVELOPER, developerOf } from "./node/developer.ts";
import { buildOf } from "./node/build.ts";
import { codeFingerprintOf } from "./node/versions/code-fingerprint.ts";
import { DemoFiller } from "./features/demo/demo-filler.ts";
import { drain } from "./node/gateways/drain.ts";
import { GatewayProcesses } from "./node/gateways/gateway-processes.ts";
import { drainSecondsOf } from "./node/options/drain.ts";
import { checkFounders, checkNoOtherNode } from "./node/options/founders.ts";
import { historyPlugin } from "./history/history-plugin.ts";
import { withHistory } from "./history/history-port.ts";
import { NodeHistory } from "./history/node-history.ts";
import { withImpliedFeatures } from "./features/implied-features.ts";
import { logNameOf } from "./features/jetstream/log-address.ts";
import { checkNoOtherLog } from "./features/jetstream/node-directory.ts";
import { openPublisher } from "./features/publish/node-publisher.ts";
import { openSecretBox } from "./node/files/key-file.ts";
import { checkKeyFile } from "./node/files/key-file-check.ts";
import { sharedOptionsOf } from "./node/options/shared-options.ts";
import { linkTargets } from "./node/options/links.ts";
import { hostAndPort, reachable } from "./node/options/members.ts";
import { writeAddresses } from "./node/node-addresses.ts";
import { nodePlugin } from "./node/node-plugin.ts";
import type { NodeOptions } from "./node/options/options.ts";
import { originsOf } from "./node/options/origins.ts";
import { watchFilledFields } from "./node/versions/filled-watch.ts";
import { checkLostData } from "./node/versions/lost-data.ts";
import { serviceVersionsOf } from "./node/versions/service-versions.ts";
import { answerWhileStarting, LONG_BALANCED_START_MS } from "./node/start-page.ts";

const HISTORY_START_MS_MAX = 30_000;
const HISTORY_STOP_MS_MAX = 2_000;
const PAUSE_CHECK_MS = 200;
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
  /** Opens the log file again after it was renamed. */
  reopenLog(): void;
  /** Settled when the demo data is complete, or when none is wanted. */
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
  { logOutput, build, ...storage }: NodeParts = {},
): Promise<ApplicationNode> {
  const application = await withImpliedFeatures(defined);
  const options = { ...given, production: given.production || given.publicUrl !== undefined };
  const { protocols } = application;
  const { members } = options;
  if (options.production && !hasKeys(application)) throw new NoKeysError(application);
  checkLostData(application, options.data, options.node);
  await claimDirectory(options.data, application);
  if (members === undefined) {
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
  const logger = createLogger(options.logLevel, logOutput ?? logFile);
  const { log: address } = options;
  if (address === undefined) checkNoOtherLog(directory);
  const log =
    address === undefined
      ? undefined
      : await (
          await import("./features/jetstream/node-log.ts")
        ).openNodeLog({
          address,
          name: logNameOf(application, options.cluster),
          directory,
          clusterId: options.cluster,
          nodeId: options.node,
          logger,
        });
  const services = application.services();
  /** The services that have named those that they call are the first that the node runs: making them takes a while. */
  const made = [services];
  const starting = startNode({
    ...storage,
    nodeId: options.node,
    clusterId: options.cluster,
    dataDirectory: directory,
    secretDirectory: options.data,
    listen: addressOf(options.host, options.clientPort),
    services: () => made.pop() ?? application.services(),
    hasCompiledPart: services.some((service) => service.compiled !== undefined),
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
    logger: {
      info: (facts, message) => logger.info(facts, message),
      warn: (facts, message) => logger.warn(facts, message),
      error: (facts, message) => logger.error(facts, message),
    },
    gatewayUrl: options.port === 0 ? undefined : `http://${addressOf(options.host, options.port)}`,
    diskReserve: options.diskReserve === undefined ? undefined : parseDiskReserve(options.diskReserve),
    segmentBytesMax: options.segmentMib && options.segmentMib * 2 ** 20,
    archive: options.archive,
    sharedLog: log?.shared,
    initToken: options.init,
    ...(options.peerTls === undefined ? {} : { peerTls: peerTlsFiles(options.peerTls) }),
    members,
    listenForPeers: members && listenForPeers(options, members),
  }).catch((error: unknown) => {
    const isRefused = error instanceof AnswersDifferError || error instanceof StateDiffersError;
    throw isRefused
      ? new ChangedAnswersError(error, application, { nodeId: options.node, directory })
      : error;
  });
  // The gateway is half of the code to load. Another process verifies the log meanwhile.
  const drainSeconds = drainSecondsOf(options);
  const longStartMs = drainSeconds > 0 ? LONG_BALANCED_START_MS : undefined;
  const closeStartPage =
    options.port === 0 ? undefined : answerWhileStarting(options.host, options.port, longStartMs);
  const loading = Promise.all([starting, import("@lockstep/gateway/gateway")]);
  await Promise.allSettled([loading]);
  await closeStartPage?.();
  const [node, { createGateway }] = await loading;
  log?.keepSnapshots(() => node.node.nodeState.isLeader);
  const endFilledWatch = watchFilledFields(application, directory, () => node.node.applier.machine, logger);
  const pidPath = join(directory, "pid");
  writeFileSync(pidPath, `${process.pid}\n`);

  const gateways =
    (options.gateways ?? 0) === 0
      ? undefined
      : new GatewayProcesses(application, options.gateways!, () => node.node.report.clusterStatus(), logger);
  const history = openHistory(application, options, node, directory, logger);
  const { publish } = options;
  const publisher =
    publish === undefined
      ? undefined
      : openPublisher({ application, address: publish, directory, node, logger });
  const ownPort = node.connect({ owner: GATEWAY_OWNER });
  const port = history === undefined ? ownPort : withHistory(ownPort, application, history);
  const caller = DEVELOPER;
  const developmentKey = options.production ? undefined : developmentKeyOf(options, node.secretPath);
  const secretBox = openSecretBox(options.data);
  // The demo is filled while the gateway is created.
  const demo =
    options.demo && !options.production && application.demo !== undefined
      ? new DemoFiller(application.demo, node, port, caller, protocols)
      : undefined;
  const forClients = {
    developmentKeys:
      developmentKey === undefined ? [] : [{ key: developmentKey, ...developerOf(application) }],
    production: options.production,
    publicUrl: options.publicUrl,
    forward: options.forward ?? false,
    corsOrigins: [
      ...(members ?? []).flatMap(({ gatewayUrl }) => originsOf(gatewayUrl!)),
      ...(options.allowOrigin ?? []),
    ],
    trustProxy: options.trustProxy ?? [],
  };
  const gateway = await createGateway({
    ...forClients,
    protocols: history === undefined ? protocols : allProtocolsOf(application),
    port,
    keySource: hasKeys(application) ? accessKeySource : () => NO_KEYS,
    secretBox,
    logger,
    plugins: [
      nodePlugin(application, node, options, log?.servers),
      ...(history === undefined ? [] : [historyPlugin(history, node.secretPath)]),
    ],
    forms: readableFormsOf(application.units),
    // Gateway processes name the client whose request they pass on.
    ...(gateways && { guard: gateways.guard, trustProxy: [...forClients.trustProxy, "127.0.0.1"] }),
    ...(options.rateLimit === undefined ? {} : { limits: { requestsPerSecondMax: options.rateLimit } }),
  });
  // A single node opens when the demo is complete. A member opens at once: it may have to wait for the others.
  if (members === undefined) await demo?.filled;
  // A load balancer has other nodes for queries that this one's history could not answer yet.
  if (drainSeconds > 0 && (await history?.catchUp(HISTORY_START_MS_MAX)) === false) {
    logger.warn({}, "opening the port although the history is still behind");
  }
  const nativeAddress = reachableAddress(node.address);
  const url = await (gateways === undefined
    ? gateway.listen({ host: options.host, port: options.port })
    : gateways.open(gateway, {
        ...forClients,
        host: options.host,
        port: options.port,
        data: options.data,
        rateLimit: options.rateLimit,
        logLevel: options.logLevel,
        logFile: options.logFile,
        endpoints: [nativeAddress, ...otherAddresses(node)],
        secretPath: node.secretPath,
        hasHistory: history !== undefined,
      }));
  const filled = demo?.filled ?? Promise.resolve();
  let pauseWatch: NodeJS.Timeout | undefined;
  const startPublisher = (): void => {
    if (!node.node.report.isPaused) publisher?.start();
    else if (publisher !== undefined) pauseWatch = setTimeout(startPublisher, PAUSE_CHECK_MS).unref();
  };
  const startThreads = (): void => {
    history?.start();
    startPublisher();
  };
  void filled.then(startThreads, startThreads);
  const { clusterId, members: known } = node.status();
  writeAddresses(directory, { clusterId, url, nativeAddress, developmentKey, members: known });
  return {
    node,
    gateway,
    url,
    nativeAddress,
    developmentKey,
    filled,
    reopenLog() {
      logFile?.reopen();
      gateways?.reopenLog();
    },
    async stop() {
      demo?.stop();
      clearTimeout(pauseWatch);
      if (drainSeconds > 0) {
        logger.info({ drainSeconds }, "draining connections before shutdown");
        await drain(gateway, gateways, drainSeconds);
      }
      await finishEffects(node);
      await node.node.leadershipTransfer.handOver(); // First: another node takes writes while connections end here.
      await Promise.all([gateways?.stop(), gateway.close()]);
      ownPort.stop();
      // The threads continue from their saved progress. They have low priority, so on a busy machine they may end late.
      const threads = Promise.all([history?.stop(), publisher?.stop()]);
      await Promise.race([threads, delay(HISTORY_STOP_MS_MAX, undefined, { ref: false })]);
      endFilledWatch();
      await node.stop();
      await log?.close();
      rmSync(pidPath, { force: true });
    },
  };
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
  application: Application,
  { history: isWanted, historySize, diskReserve }: NodeOptions,
  node: RunningNode,
  directory: string,
  logger: ReturnType<typeof createLogger>,
): NodeHistory | undefined {
  if (application.projections === undefined || isWanted === false) return undefined;
  const history = new NodeHistory({
    application,
    directory,
    secretPath: node.secretPath,
    size: historySize,
    diskReserve,
    feed: node.openFeed(),
    personal: node.node.personal,
    logger,
    snapshotPosition: () => node.node.snapshots?.last?.position ?? 0,
    members() {
      const { members, nodeId } = node.status();
      return members.flatMap((member) => (member.nodeId === nodeId ? [] : (member.gatewayUrl ?? [])));
    },
  });
  node.node.report.history = () => history.figures;
  return history;
}

/** Key source of an application without the access service: the development key is its only key. */
const NO_KEYS: KeySource = { find: () => Promise.resolve(undefined), onChange: () => {} };

/** No client could use the gateway: the development key is off, and no service issues API keys. */
export class NoKeysError extends Error {
  override readonly name = "NoKeysError";
  readonly code = "NO_KEYS";

  constructor({ name }: Application) {
    super(
      `${name} has no API keys, and --production has no development key: add signIn: true to defineService, ` +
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
  if (host === "localhost" || host === "::1" || host.startsWith("127.")) return "dev";
  const digest = createHmac("sha256", readClientSecret(secretPath)).update("development key").digest("hex");
  return `dev-${digest.slice(0, 32)}`;
}
