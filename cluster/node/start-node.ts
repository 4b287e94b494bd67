import { writeSync } from "node:fs";
import type { NodeStatus } from "../client/admin-messages.ts";
import { ClusterClient, type ClusterClientOptions } from "../client/cluster-client.ts";
import { nodeWorld } from "../client/node-world.ts";
import { SecretGatekeeper } from "../client/proof.ts";
import {
  clientSecretPath,
  openClientSecret,
  SECRET_SETTING,
  secretFingerprintOf,
} from "../client-protocol/client-secret.ts";
import { restoredPositionOf } from "../maintenance/restore-note.ts";
import { FileConfirmedSettings } from "../consistency/confirmed-settings.ts";
import { FileQuarantineMark } from "../consistency/quarantine.ts";
import { effectFigures } from "../effects/effect-listing.ts";
import { HistoryFeed } from "../history/history-feed.ts";
import { growHeapWhenBusy } from "../heap-growth.ts";
import type { DamagedLog } from "../log/recovery/damaged-log.ts";
import { DiskSpace, watchDiskSpace } from "../log/disk/disk-space.ts";
import { openLmdbLog } from "../log/recovery/lmdb-log-opening.ts";
import { LmdbLog } from "../log/lmdb-log.ts";
import type { LogStore } from "../log/log-store.ts";
import { LogCompletions } from "../log/log-writer.ts";
import { repairFromMembers, RepairTrimmedError } from "../maintenance/member-repair.ts";
import { renewNode } from "../maintenance/node-renewal.ts";
import { PeerKeys, type PeerTransition } from "../transport/peers/peer-keys.ts";
import { PipeDialer } from "../transport/pipe.ts";
import { TcpDialer, TcpListener } from "../transport/tcp.ts";
import { ApplyWatch } from "./watches/apply-watch.ts";
import { StorageScrub } from "./watches/storage-scrub.ts";
import type { HandlerFailures } from "./watches/handler-failures.ts";
import { connectionsOf, peerAccessOf } from "./member-connections.ts";
import { Node, TICK_MS } from "./node.ts";
import { type Logger, type PeerTransport, SILENT_LOGGER } from "./ports.ts";
import { processClock, processScheduler } from "./process-ports.ts";
import { checkMembers, peerAddressOf, type StartNodeOptions } from "./start-options.ts";
import { openState } from "./state-opening.ts";
import type { NoteSource } from "../consistency/answer-notes.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { KeyringCourier } from "../personal/keyring-courier.ts";
import { PersonalMessages } from "../personal/personal-messages.ts";

export type { ClusterMember, StartNodeOptions } from "./start-options.ts";

const DRAIN_MS_MAX = 5_000;
/** A node without other members commits alone. */
const ALONE_TOKEN = 1;

export interface RunningNode {
  readonly node: Node;
  /** Address for clients, with the port that was taken. */
  readonly address: string;
  /** Path of the secret by which the node trusts a gateway in another process. */
  readonly secretPath: string;
  /** Free space on the disk of the data directory. */
  readonly disk: DiskSpace;
  readonly scrub: StorageScrub;
  readonly failures: HandlerFailures;
  /** Notes of the batches that it has applied, for whoever takes the log elsewhere. */
  readonly notes: NoteSource;
  status(): NodeStatus;
  /** Says why the node admits members that do not prove its present secret; `undefined` if it admits none. */
  peerTransition(): PeerTransition | undefined;
  /** Opens a feed for a thread of this process that takes all events: a history, or a stream to other programs. */
  openFeed(hasRejected?: boolean): HistoryFeed;
  /** Connects a client inside this process: no socket, no secret. */
  connect(options: Pick<ClusterClientOptions, "owner"> & Partial<ClusterClientOptions>): ClusterClient;
  /**
   * Transfers the leadership, answers sequenced requests, closes connections and log; once, however often it is called.
   */
  stop(): Promise<void>;
}

/**
 * Starts a node on this machine's disk, clock and network. Lets V8 inline more in this whole process.
 *
 * @throws LogCorruptError, DirectoryInUseError, WrongDirectoryError, NoSnapshotError (alone), OtherBuildError,
 *   SecretFileError, PeerCertificateError, MembersMissingError, LinkMissingError, RangeError for members that do not
 *   fit, and the system's errors (EADDRINUSE, EACCES)
 */
export async function startNode(options: StartNodeOptions): Promise<RunningNode> {
  if (options.members !== undefined) checkMembers(options.nodeId, options.members);
  const logger = options.logger ?? SILENT_LOGGER;
  const completions = new LogCompletions();
  completions.fatal = options.onFatal ?? endProcess;
  const log = options.openLog?.(completions) ?? (await openLog(options, completions, logger));
  try {
    const repairedBatches = log instanceof LmdbLog ? log.repairedBatches : 0;
    return await startOn(log, completions, options, logger, repairedBatches);
  } catch (error) {
    await log.close();
    throw error;
  }
}

async function openLog(
  options: StartNodeOptions,
  completions: LogCompletions,
  logger: Logger,
): Promise<LmdbLog> {
  const { nodeId, clusterId, dataDirectory: directory, members = [] } = options;
  const { segmentBytesMax, archive } = options;
  const open = {
    directory,
    clusterId,
    nodeId,
    listener: completions,
    notice: (message: string): void => logger.warn({}, message),
    segmentBytesMax,
    archive,
  };
  if (members.length < 2) return openLmdbLog(open);
  const listen = peerAddressOf(options);
  const repair = (damaged: DamagedLog): Promise<void> =>
    repairFromMembers(damaged, { ...options, members, listen, logger, access: peerAccessOf(options) });
  try {
    return await openLmdbLog({ ...open, repair });
  } catch (error) {
    if (!(error instanceof RepairTrimmedError)) throw error;
    const aside = await renewNode(directory);
    logger.error({ aside }, `${error.message}; this node rejoins, and its old data is in ${aside}`);
    return openLmdbLog(open);
  }
}

async function startOn(
  log: LogStore,
  completions: LogCompletions,
  options: StartNodeOptions,
  logger: Logger,
  repairedBatches: number,
): Promise<RunningNode> {
  const { nodeId, clusterId } = options;
  const secretDirectory = options.secretDirectory ?? options.dataDirectory;
  const secret = openClientSecret(secretDirectory);
  const access = options.members && peerAccessOf(options);
  const keys = access instanceof PeerKeys ? access : undefined;
  keys?.save();
  const watch = options.openLog === undefined ? new ApplyWatch(log, options, logger) : undefined;
  const opening = openState(log, watch?.options ?? options, logger);
  // A refused build has not ended the process.
  const opened = await opening.finally(() => watch?.mark.end());
  const { machine, makeMachine, events, answers, failures, running, snapshots } = opened;
  for (const { schemaId } of machine.links) {
    const isKnown = options.links?.some((target) => target.schemaId === schemaId) === true;
    if (!isKnown) throw new LinkMissingError(schemaId);
  }
  snapshots?.store.prepare(machine);

  const { peers, agreement } = connectionsOf(options, access, log, logger, () => node);
  const listener = await TcpListener.open(options.listen, {
    accept: (connection, trusted) => node.ingress.accept(connection, trusted),
  });
  // From here until the node exists, this function awaits nothing: no connection can come in between.
  const { address } = listener;
  const members = options.members ?? [{ nodeId, clientAddress: address, gatewayUrl: options.gatewayUrl }];
  const initToken = options.initToken ?? (options.members === undefined ? ALONE_TOKEN : undefined);
  const space = new DiskSpace(options.diskReserve);
  const messages = new PersonalMessages(options.personalContracts ?? []);
  const addressOf = (member: number): string =>
    node.members.membership.addressOf(member)?.clientAddress ?? "";
  const courier = new KeyringCourier({ clusterId, secret, addressOf });
  const node: Node = new Node({
    nodeId,
    clusterId,
    members,
    log,
    completions,
    machine,
    events,
    makeMachine,
    answers,
    running,
    initToken,
    electionTimeoutTicks: options.electionTimeoutMs && Math.ceil(options.electionTimeoutMs / TICK_MS),
    space,
    snapshots,
    peers: agreement ?? peers ?? NO_PEERS,
    links: options.links && { targets: options.links, dialer: new TcpDialer() },
    contracts: options.contracts ?? [],
    activate: options.activate ?? "asked",
    restoredPosition: restoredPositionOf(options.dataDirectory),
    settings: [
      { name: SECRET_SETTING, fingerprint: secretFingerprintOf(secret), isRequired: true },
      ...(options.settings ?? []),
    ],
    confirmedSettings: new FileConfirmedSettings(options.dataDirectory, (message) =>
      logger.warn({}, message),
    ),
    build: options.build,
    quarantine: new FileQuarantineMark(options.dataDirectory, (message) => logger.error({}, message)),
    repairedBatches,
    personal: messages.schemas === 0 ? undefined : { messages, directory: options.dataDirectory, courier },
    gatekeeper: new SecretGatekeeper({ secret, nodeId, clusterId }),
    clock: processClock,
    scheduler: processScheduler,
    random: (bound) => Math.floor(Math.random() * bound),
    logger,
  });
  node.report.certificateExpiresMs = () => peers?.certificateExpiresMs;
  node.nodeState.required = options.requiredBatch;
  node.applyMark = watch?.mark;
  const otherIds = node.members.membership.members
    .map((member) => member.nodeId)
    .filter((id) => id !== nodeId);
  try {
    if (peers === undefined && otherIds.length > 0) {
      throw new CodedError(
        "MEMBERS_MISSING",
        `node ${nodeId} belongs to a cluster with node ${otherIds.join(" and ")}: start it with --members that names them all, ` +
          "or with an empty directory",
      );
    }
    await peers?.open();
  } catch (error) {
    node.halt();
    await listener.close();
    throw error;
  }
  node.start();
  if (node.report.isPaused) {
    const waiting = effectFigures(machine).filter((kind) => kind.waiting > 0);
    logger.warn(
      { waiting },
      "this cluster was restored, so effects such as emails and refunds are paused: if it replaces the original, run lockstep effects resume",
    );
  }
  agreement?.start();
  const stopWatching = watchDiskSpace(options.dataDirectory, space, logger, () => {
    // Otherwise only a snapshot trims the log that its readers no longer need, and a node that rejects commands takes none.
    if (node.nodeState.quarantine === undefined) node.snapshotTransfer?.trimLog();
  });
  const stopGrowing = growHeapWhenBusy(() => node.report.clusterStatus().appliedPosition, processScheduler);
  const stopSkipping = watch?.skipWhenWanted(node, processScheduler);
  const scrub = new StorageScrub(options.dataDirectory, node.snapshots, logger);
  const { tasks } = node.report;
  tasks.watch("effects", () => node.effects.problem);
  tasks.watch("hooks", () => failures.problem(Date.now()));
  tasks.watch("scrub", () => scrub.problem);
  tasks.watch("disk", () => space.problem ?? node.syncWatch.problem);
  tasks.watch("certificates", () => peers?.certificateProblem);
  tasks.watch("peers", () => peers?.mismatch);
  tasks.watch("reply-digests", () => answers.problem);
  if (log instanceof LmdbLog) tasks.watch("archive", () => log.archive.trouble);

  const ownAddress = addressOf(nodeId);
  const others = members.filter((member) => member.nodeId !== nodeId).map((member) => member.clientAddress);
  const pipes = new PipeDialer(() => node.ingress);
  const sockets = new TcpDialer();
  let stopped: Promise<void> | undefined;
  const stop = async (): Promise<void> => {
    stopWatching();
    scrub.stop();
    stopGrowing();
    stopSkipping?.();
    await node.stop(DRAIN_MS_MAX);
    courier.stop();
    watch?.mark.close();
    agreement?.stop();
    listener.stopAccepting();
    await peers?.close();
    await listener.close();
    await snapshots?.store.close();
    await answers.close();
    await log.close();
  };
  return {
    node,
    address,
    secretPath: clientSecretPath(secretDirectory),
    disk: space,
    scrub,
    failures,
    notes: answers,
    status: () => node.report.status(),
    peerTransition: () => keys?.transition,
    openFeed: (hasRejected) => new HistoryFeed(events, hasRejected),
    connect: (clientOptions) =>
      new ClusterClient({
        dialer: {
          dial: (endpoint, connectionListener, onOpen) =>
            (endpoint === ownAddress ? pipes : sockets).dial(endpoint, connectionListener, onOpen),
        },
        endpoints: [ownAddress, ...others],
        readEndpoints: [ownAddress, ...others], // The others serve when this node is in quarantine.
        clusterId,
        secret,
        world: nodeWorld,
        statusSource: () => node.report.clusterStatus(),
        reportSource: () => node.report.status(),
        stageSource: () => node.stages.summary(),
        ...clientOptions,
      }),
    stop: () => (stopped ??= stop()),
  };
}

/** Thrown when a service calls one that is not in this cluster, and whose address was not given. */
export class LinkMissingError extends CodedError {
  constructor(readonly schemaId: number) {
    super(
      "LINK_MISSING",
      `a service of this cluster calls the one with schema id ${schemaId}, which is in another cluster: ` +
        "say where that is (links)",
    );
  }
}

/**
 * Ends the process, without stdout or logger: they may be asynchronous, and the process must not acknowledge anything
 * more.
 */
function endProcess(error: Error): void {
  writeSync(2, `${error.stack ?? error.message}\n`);
  process.exit(1);
}

const NO_PEERS: PeerTransport = {
  send: (message) => {
    throw new Error(`a cluster of one has no member ${message.to}`);
  },
};
