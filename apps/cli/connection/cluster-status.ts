import type {
  NodeAddress,
  NodeStatus,
  PublishFigures,
  StateDigest,
  TaskFailure,
} from "@lockstep/cluster/client/admin-messages";
import { NoAnswerError } from "@lockstep/cluster/client/cluster-client";
import type { LinkFigures } from "@lockstep/cluster/remote-services/courier";
import type { ApplicationBasics } from "../application-outline.ts";
import type { ServingCluster } from "./named-cluster.ts";
import { WrongSecretError, connectNatively } from "./native-client.ts";
import { effectKindsText, pausedText } from "../output/effects-text.ts";
import { type Cell, textTable } from "../output/text-table.ts";

/** Longest wait for a node; even on a busy machine it answers sooner. */
const ANSWER_SECONDS_MAX = 5;
const EXPIRY_NOTICE_MS = 14 * 86_400_000;
/** Backlog above which status mentions the history: the commands of about one second on a busy cluster. */
const HISTORY_LAG_NOTICE = 50_000;
const CLOCK_OFFSET_NOTICE_MS = 2_000;
/** Size of a state with 40,000 live orders: its hash takes some 50 ms, during which each node pauses. */
const HASHED_BYTES_MAX = 2 ** 23;

/** Health of a node that refuses this cluster's secret. */
const OTHER_SECRET = "another secret";

/** Begins the health of a node that serves clients, but has background tasks that fail. */
export const FAILING = "failing: ";

/** Tasks whose failure explains why a node knows no leader. */
const LOG_TASKS = new Set(["jetstream", "peers"]);

/** A node's report; for a node without one, the role is `unreachable` and `health` gives the reason. */
export type NodeReport =
  | (NodeStatus & Partial<StateDigest> & { readonly health: string; readonly lag: number })
  | (NodeAddress & { readonly health: string; readonly role: "unreachable"; readonly leaderId: 0 });

/** For members that all wait with empty directories. Waiting longer does not help them. */
export const EMPTY_CLUSTER_ADVICE: string =
  "if the disks were lost, run lockstep restore (docs/operating/restore.md); for a new cluster, start all members with the same --init";

/** True for a node that has never been part of a cluster. */
export function isEmptyNode({ term, lastPosition, leaderId }: NodeStatus): boolean {
  return term === 0 && lastPosition === 0 && leaderId === 0;
}

/** Asks all members of the first node's cluster, ordered by node number. */
export async function statusOfAll(cluster: ServingCluster): Promise<NodeReport[]> {
  const { client, status } = await cluster.connect();
  client.stop();
  const { members } = status;
  const secret = cluster.secret();
  const answers = await Promise.all(members.map((member) => askNode(member, secret)));
  const committed = Math.max(
    ...answers.map((answer) => (typeof answer === "string" ? 0 : answer.commitPosition)),
  );
  return members
    .map((member, at): NodeReport => {
      const answer = answers[at]!;
      if (typeof answer === "string") return { ...member, health: answer, role: "unreachable", leaderId: 0 };
      const lag = Math.max(0, committed - answer.appliedPosition);
      return { ...answer, health: healthOf(answer), lag };
    })
    .sort((one, other) => one.nodeId - other.nodeId);
}

/** Formats the reports for the terminal. @param options name the cluster in suggested commands */
export function statusText(
  application: ApplicationBasics,
  nodes: readonly NodeReport[],
  options = "",
): string {
  const head = [
    "node",
    "role",
    "term",
    "last",
    "commit",
    "applied",
    "lag",
    "leader",
    "native",
    "snapshot",
    "history",
    "health",
  ];
  const rows: Cell[][] = [];
  const lines: string[] = [];
  for (const node of nodes) {
    const { nodeId, role, health } = node;
    if (node.role === "unreachable") {
      rows.push([nodeId, role, "", "", "", "", "", "", node.clientAddress, "", "", health]);
      continue;
    }
    const { term, lastPosition, commitPosition, appliedPosition, lag, leaderId, members } = node;
    const address = members.find((member) => member.nodeId === nodeId)?.clientAddress ?? "";
    rows.push([
      nodeId,
      role,
      term,
      lastPosition,
      commitPosition,
      appliedPosition,
      lag,
      leaderId === 0 ? "none" : leaderId,
      address,
      node.snapshot?.position ?? "none",
      node.history?.position ?? "none",
      health,
    ]);
    if (lines.length === 0) {
      const time = new Date(node.clusterTimeUs / 1_000).toISOString();
      lines.push(`cluster ${node.clusterId}, ${versionsText(node)}, time ${time}`);
      if (node.isPaused === true) lines.push(pausedText(application, options));
      lines.push(...effectKindsText(node.effects ?? []));
    }
    if (node.quarantine !== undefined) lines.push(`node ${nodeId}: ${node.quarantine.text}`);
    lines.push(...historyNotes(node), ...taskWarnings(node));
    if (node.keyring?.problem !== undefined) lines.push(`WARNING: ${node.keyring.problem}`);
    const expiry = expiryWarning(node);
    if (expiry !== undefined) lines.push(expiry);
    for (const link of node.links) lines.push(linkLine(link));
    if (node.repairedBatches > 0) {
      lines.push(
        `node ${nodeId} was repaired at startup: ${node.repairedBatches} batches came from other nodes`,
      );
    }
    if (node.stateHash === undefined) continue;
    lines.push(
      `node ${nodeId} at position ${node.position}: state hash ${node.stateHash}, output digest ${node.outputDigest}`,
    );
  }
  const up = nodes.filter((node) => node.role !== "unreachable");
  return [
    textTable(head, rows),
    ...lines,
    ...backupLines(up),
    ...publishLines(up),
    ...releaseLines(up),
    ...buildLines(up),
    ...optionWarnings(up),
    ...secretWarnings(nodes),
    ...leaderWarnings(nodes),
    ...editionWarnings(application, nodes),
  ].join("\n");
}

/** Describes the continuous backup as the leader sees it, and each node's trouble with it. */
function backupLines(nodes: readonly NodeStatus[]): string[] {
  const backing = nodes.filter(({ backup }) => backup !== undefined);
  const { backup } = backing.find(({ role }) => role === "leader") ?? backing.at(0) ?? {};
  if (backup === undefined) return [];
  const reach = backup.position === 0 ? "nothing confirmed yet" : `up to position ${backup.position}`;
  const { verificationFailedAt: failedAt } = backup;
  const unverified = failedAt === undefined ? "never verified" : `verification failed ${failedAt}`;
  const verified = backup.verifiedAt === undefined ? unverified : `verified ${backup.verifiedAt}`;
  const warnings = backing.flatMap(({ nodeId, backup: own, failingTasks }) => {
    // The task also fails when it is far behind; nodes of earlier builds list no tasks.
    const problem = failingTasks?.find(({ task }) => task === "backup")?.problem ?? own?.problem;
    return problem === undefined ? [] : `WARNING: the backup fails on node ${nodeId}: ${problem}`;
  });
  return [`backup: ${reach}, lag ${backup.lagSeconds} s, ${verified}`, ...warnings];
}

/** Any node may be the one that publishes, so the one that is furthest counts. */
export function publishingOf(nodes: readonly NodeStatus[]): PublishFigures | undefined {
  return nodes
    .flatMap(({ publishing }) => publishing ?? [])
    .toSorted((one, other) => other.position - one.position)
    .at(0);
}

function publishLines(nodes: readonly NodeStatus[]): string[] {
  const figures = publishingOf(nodes);
  if (figures === undefined) return [];
  const { position, lag, lagSeconds } = figures;
  return [`published: up to position ${position}, lag ${lag} commands, ${Math.round(lagSeconds)} s`];
}

/** Leaves out the backup and the keyring, which have lines of their own, also for nodes of earlier builds. */
export function otherFailingTasks({ failingTasks = [] }: NodeStatus): TaskFailure[] {
  return failingTasks.filter(({ task }) => task !== "backup" && task !== "keyring");
}

function taskWarnings(node: NodeStatus): string[] {
  return otherFailingTasks(node).map(
    ({ task, problem }) => `WARNING: the task "${task}" fails on node ${node.nodeId}: ${problem}`,
  );
}

function secretWarnings(nodes: readonly NodeReport[]): string[] {
  const advice = "copy that file from another node into its data directory, and restart it";
  return nodes
    .filter(({ health }) => health === OTHER_SECRET)
    .map(({ nodeId }) => `WARNING: node ${nodeId} has another client-secret: ${advice}`);
}

/** Gives advice when no node leads. Only a node knows of lost disks, and reports them in its own health. */
function leaderWarnings(nodes: readonly NodeReport[]): string[] {
  if (nodes.some(({ leaderId }) => leaderId !== 0)) return [];
  if (nodes.every((node) => node.role !== "unreachable" && isEmptyNode(node))) {
    return [`WARNING: no member has any data, so commands are refused: ${EMPTY_CLUSTER_ADVICE}`];
  }
  const silent = nodes.filter(({ role }) => role === "unreachable").map(({ nodeId }) => nodeId);
  const up = nodes.length - silent.length;
  const facts = `WARNING: no node leads, so commands are refused; ${up} of ${nodes.length} members answer.`;
  const [cause] = nodes.flatMap((node) => (node.role === "unreachable" ? [] : (logFailureOf(node) ?? [])));
  if (cause !== undefined) return [`${facts} Correct this first: ${cause.problem}`];
  const advice =
    silent.length === 0
      ? "if this persists, check each node's log for what it is waiting for"
      : `if this persists, start node ${silent.join(" and node ")}`;
  return [`${facts} An election takes some seconds, and longer on a busy machine; ${advice}`];
}

function logFailureOf({ failingTasks = [] }: Pick<NodeStatus, "failingTasks">): TaskFailure | undefined {
  return failingTasks.find(({ task }) => LOG_TASKS.has(task));
}

/** Describes a history that is behind, incomplete or being rebuilt. */
function historyNotes({ nodeId, history, clusterTimeUs }: NodeStatus): string[] {
  const notes: string[] = [];
  const { lag = 0, timeUs, completeSince = 0, remadePosition } = history ?? {};
  const seconds = timeUs === undefined ? "" : ` (${Math.ceil((clusterTimeUs - timeUs) / 1_000_000)} s)`;
  if (lag > HISTORY_LAG_NOTICE) notes.push(`is ${lag} commands${seconds} behind`);
  if (completeSince > 0) notes.push(`has nothing from before position ${completeSince}`);
  if (remadePosition !== undefined) {
    notes.push(`is being rebuilt, up to position ${remadePosition} so far; the old rows answer queries`);
  }
  return notes.map((note) => `the history of node ${nodeId} ${note}`);
}

/** Warns from two weeks before a node's certificate expires: the other members refuse an expired one. */
function expiryWarning({ nodeId, certificateExpiresMs = Infinity }: NodeStatus): string | undefined {
  if (certificateExpiresMs - Date.now() > EXPIRY_NOTICE_MS) return undefined;
  const when = new Date(certificateExpiresMs).toISOString();
  const state = certificateExpiresMs < Date.now() ? "has expired since" : "expires at";
  return `WARNING: the certificate of node ${nodeId} ${state} ${when}: replace the file; the node reads it without a restart`;
}

/** Describes the leader's connection to the cluster of a service that its own services call. */
function linkLine({ name, waiting, isConnected, problem }: LinkFigures): string {
  if (!isConnected && waiting === 0 && problem === "") return `link to ${name}: connects at the first call`;
  const state = isConnected ? "connected" : "not connected";
  return `link to ${name}: ${state}, ${waiting} requests awaiting a reply${problem === "" ? "" : ` (${problem})`}`;
}

/** Describes a node's health in a few words; the table's footer has the full text of a quarantine. */
export function healthOf(
  status: Pick<
    NodeStatus,
    | "quarantine"
    | "halted"
    | "shortage"
    | "majorityLoss"
    | "clockOffsetMs"
    | "leaderId"
    | "history"
    | "keyring"
    | "failingTasks"
  >,
): string {
  const { quarantine, halted, shortage, majorityLoss, clockOffsetMs = 0, leaderId } = status;
  if (quarantine === undefined) {
    const cause = leaderId === 0 ? logFailureOf(status)?.problem : undefined;
    const trouble = halted ?? shortage ?? cause ?? majorityLoss;
    if (trouble !== undefined) return trouble;
    if (leaderId === 0) return "knows no leader";
    const { lostKeys = 0, problem } = status.keyring ?? {};
    if (lostKeys > 0) return `its keyring lacks ${lostKeys} keys`;
    if (problem !== undefined) return "its keyring needs attention";
    if (status.history?.isDamaged === true) return "its history is damaged";
    const { failingTasks = [] } = status;
    if (failingTasks.length > 0) return FAILING + failingTasks.map(({ task }) => task).join(", ");
    const isClockOff = Math.abs(clockOffsetMs) > CLOCK_OFFSET_NOTICE_MS;
    return isClockOff ? `its clock is ${Math.round(clockOffsetMs / 1_000)} s from the majority's` : "good";
  }
  const { index, position, isOldBuild, setting } = quarantine;
  if (setting !== undefined) return `another ${setting}`;
  if (isOldBuild === true) return "old build";
  return `quarantined at ${position === undefined ? `index ${index}` : `position ${position}`}`;
}

/** Warns of each contract of which the nodes run different editions. */
export function editionWarnings({ protocols }: ApplicationBasics, nodes: readonly NodeReport[]): string[] {
  const up = nodes.filter((node) => node.role !== "unreachable");
  const ids = new Set(up.flatMap(({ contracts }) => contracts.map(({ schemaId }) => schemaId)));
  return [...ids].flatMap((id) => {
    const editions = up.map((node) => ({
      nodeId: node.nodeId,
      edition: node.contracts.find(({ schemaId }) => schemaId === id)?.fingerprint ?? "none",
    }));
    if (new Set(editions.map(({ edition }) => edition)).size === 1) return [];
    const name = protocols.find(({ contract }) => contract.schemaId === id)?.contract.name ?? "unknown";
    const list = editions.map(({ nodeId, edition }) => `node ${nodeId} ${edition}`).join(", ");
    return [
      `WARNING: the nodes run different editions of contract ${id} (${name}): ${list}; start all on one build`,
    ];
  });
}

/** @returns the node's report, or the reason why there is none */
export async function askNode(
  { clientAddress }: Pick<NodeAddress, "clientAddress">,
  secret: Uint8Array,
): Promise<(NodeStatus & Partial<StateDigest>) | string> {
  const timeoutMs = ANSWER_SECONDS_MAX * 1_000;
  try {
    const { client, status } = await connectNatively([clientAddress], secret, timeoutMs);
    try {
      const digest = await client.ask({ ask: "stateHash", bytesMax: HASHED_BYTES_MAX }, "near", timeoutMs);
      // A halted node, or one with a large state, sends no hash.
      return { ...status, ...("stateHash" in digest ? digest : {}) };
    } finally {
      client.stop();
    }
  } catch (error) {
    if (error instanceof WrongSecretError) return OTHER_SECRET;
    const isRefused = error instanceof NoAnswerError && error.message.includes("ECONNREFUSED");
    return isRefused
      ? `nothing listens at ${clientAddress}`
      : `no answer within ${ANSWER_SECONDS_MAX} seconds`;
  }
}

/** Formats the versions; nodes of earlier builds have one version for all services. */
function versionsText({ version, services = [] }: Pick<NodeStatus, "version" | "services">): string {
  if (new Set(services.map(({ active }) => active)).size < 2) return `version ${version} of its services`;
  return services.map(({ name, active }) => `${name} version ${active}`).join(", ");
}

type Node = Pick<NodeStatus, "nodeId" | "release" | "build" | "settings">;

/** Names the release of the nodes, or during an upgrade that of each. */
function releaseLines(nodes: readonly Node[]): string[] {
  const groups = groupsOf(nodes, ({ release }) => release ?? "before 0.6.0");
  const list = groups.map(([release, names]) => (groups.length > 1 ? `${release} on ${names}` : release));
  return list.length === 0 ? [] : [`release ${list.join("; ")}`];
}

/** Names the build of the nodes, or warns that they run several. */
function buildLines(nodes: readonly Node[]): string[] {
  const commits = new Set(nodes.map(({ build }) => build?.commit));
  // A rebuild without a new commit shows only in the compiled services.
  const hasOtherCode = commits.size < new Set(nodes.map(({ build }) => JSON.stringify(build))).size;
  const groups = groupsOf(nodes, ({ build }) => {
    if (build === undefined) return "an earlier release";
    return hasOtherCode ? `${build.commit} (services ${build.code?.slice(0, 12)})` : build.commit;
  });
  if (groups.length < 2) return nodes[0]?.build === undefined ? [] : [`build ${nodes[0].build.commit}`];
  const list = groups.map(([build, names]) => `${build} on ${names}`).join("; ");
  return [`WARNING: the nodes run different builds: ${list}. Finish the upgrade, or roll it back`];
}

/** Warns of each option that should be equal on all nodes, and is not. */
function optionWarnings(nodes: readonly Node[]): string[] {
  const options = nodes.flatMap(({ settings = [] }) => settings.filter(({ isRequired }) => !isRequired));
  return [...new Set(options.map(({ name }) => name))].flatMap((name) => {
    const valueOf = ({ settings }: Node): string =>
      settings?.find((each) => each.name === name)?.fingerprint ?? "";
    const groups = groupsOf(
      nodes.filter((node) => valueOf(node) !== ""),
      valueOf,
    );
    if (groups.length < 2) return [];
    const list = groups.map(([, names]) => names).join(" against ");
    return [`WARNING: the nodes differ in ${name} (${list}): start all with the same`];
  });
}

function groupsOf(nodes: readonly Node[], valueOf: (node: Node) => string): [value: string, names: string][] {
  return [...new Set(nodes.map(valueOf))].map((value) => {
    const nodeIds = nodes.filter((node) => valueOf(node) === value).map(({ nodeId }) => nodeId);
    return [value, `node ${nodeIds.join(", ")}`];
  });
}
