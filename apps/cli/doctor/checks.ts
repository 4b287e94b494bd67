import { NoMailServerError } from "@lockstep/host/ports/mailer";
import {
  EMPTY_CLUSTER_ADVICE,
  FAILING,
  isEmptyNode,
  otherFailingTasks,
  publishingOf,
} from "../connection/cluster-status.ts";
import {
  CLOCKS_FAR_APART,
  type Examination,
  type ExaminedNode,
  type TimedDeployment,
} from "./examination.ts";

export interface Finding {
  /** An error endangers data, security or availability. A warning may be a deliberate choice. */
  readonly level: "error" | "warning";
  /** Empty for a finding about the whole cluster. */
  readonly nodeIds: readonly number[];
  readonly problem: string;
  readonly fix: string;
}

export interface CheckResult {
  readonly check: string;
  /** `unknown` if nothing was found, but a member has not answered. */
  readonly status: "ok" | "unknown" | Finding["level"];
  readonly findings: readonly Finding[];
}

/** Holds a cluster against the advice in docs/reference/operations-reference.md. */
export function runChecks(examination: Examination): CheckResult[] {
  const { nodes, unreachable } = examination;
  const isComplete =
    unreachable.length === 0 && nodes.every(({ deployment }) => typeof deployment !== "string");
  return Object.entries(CHECKS).map(([check, rules]) => {
    const findings = merged(rules.flatMap((rule) => rule(examination)));
    const worst = findings.find(({ level }) => level === "error") ?? findings[0];
    return { check, status: worst?.level ?? (isComplete ? "ok" : "unknown"), findings };
  });
}

const CLOCK_OFFSET_MS_MAX = 1_000;
/** Below this, the file limit lowers the number of HTTP connections (gateway/limits.ts). */
const OPEN_FILES_MIN = 32_768;
const SYNC_MS_MAX = 10;
const PUBLISH_LAG_SECONDS_MAX = 60;
const BACKUP_LAG_SECONDS_MAX = 30;
const VERIFIED_DAYS_MAX = 2;
const DAY_MS = 86_400_000;
const EXPIRY_NOTICE_MS = 14 * DAY_MS;
/** Health in `lockstep status` of a node that refuses the CLI's secret. */
const OTHER_SECRET = "another secret";
/** Problem of the task `effects` that the check `mail` reports. */
const WAITING_EMAILS = new NoMailServerError().message;

type Rule = (examination: Examination) => Finding[];

const error = (problem: string, fix: string): Finding => ({ level: "error", nodeIds: [], problem, fix });
const warning = (problem: string, fix: string): Finding => ({ ...error(problem, fix), level: "warning" });

const CHECKS: Readonly<Record<string, readonly Rule[]>> = {
  members: [silentMembers, healthOfAll, eachNode(unexamined), eachNode(bootstrap)],
  production: [eachDeployment(production)],
  tls: [eachNode(peerAccess), eachNode(peerCertificate), eachDeployment(publicTls)],
  "public-url": [eachDeployment(publicAddress)],
  mail: [eachDeployment(mailServer)],
  clocks: [eachNode(clusterTime), eachNode(clock)],
  "file-limit": [eachDeployment(fileLimit)],
  "disk-space": [eachDeployment(diskSpace)],
  "disk-sync": [eachDeployment(diskSync)],
  secrets: [refusedSecret, ({ nodes }) => differingSettings(nodes, "secrets")],
  options: [({ nodes }) => differingSettings(nodes, "options")],
  builds: [builds],
  keyring: [eachNode(keyring)],
  versions: [inactiveVersions],
  backup: [eachNode(backupLag), backupVerification],
  tasks: [failingTasks, publishLag],
};

function eachNode(judge: (node: ExaminedNode, nowMs: number) => Finding | undefined): Rule {
  return ({ nodes, nowMs }) =>
    nodes.flatMap((node) => {
      const finding = judge(node, nowMs);
      return finding === undefined ? [] : { ...finding, nodeIds: [node.nodeId] };
    });
}

function eachDeployment(judge: (deployment: TimedDeployment) => Finding | undefined): Rule {
  return eachNode(({ deployment }) => (typeof deployment === "string" ? undefined : judge(deployment)));
}

/** Joins the equal findings of several nodes. */
function merged(findings: readonly Finding[]): Finding[] {
  const byProblem = new Map<string, Finding>();
  for (const finding of findings) {
    const before = byProblem.get(finding.problem)?.nodeIds ?? [];
    byProblem.set(finding.problem, { ...finding, nodeIds: [...before, ...finding.nodeIds] });
  }
  return [...byProblem.values()];
}

function silentMembers({ unreachable }: Examination): Finding[] {
  return unreachable
    .filter((node) => node.health !== OTHER_SECRET)
    .map((node) => ({ ...error(node.health, "start the node, or replace it"), nodeIds: [node.nodeId] }));
}

function isEmptyCluster({ nodes, unreachable }: Examination): boolean {
  return unreachable.length === 0 && nodes.every(isEmptyNode);
}

function healthOfAll(examination: Examination): Finding[] {
  if (!isEmptyCluster(examination)) return eachNode(health)(examination);
  const nodeIds = examination.nodes.map(({ nodeId }) => nodeId);
  return [{ ...error("no member has any data", EMPTY_CLUSTER_ADVICE), nodeIds }];
}

function health(node: ExaminedNode): Finding | undefined {
  if (node.health !== "good" && !node.health.startsWith(FAILING)) {
    return error(node.health, "run lockstep status, and see docs/operating/troubleshooting.md");
  }
  if (node.isPaused !== true) return undefined;
  return warning(
    "effects are paused since a restore",
    "if this cluster replaces the original, run lockstep effects resume",
  );
}

function failingTasks({ nodes }: Examination): Finding[] {
  const fix = "see docs/operating/monitoring.md#background-tasks";
  return nodes.flatMap((node) =>
    otherFailingTasks(node)
      .filter(({ task, problem }) => task !== "clock" && !problem.endsWith(WAITING_EMAILS))
      .map(({ task, problem }) => ({
        ...error(`the task "${task}" fails: ${problem}`, fix),
        nodeIds: [node.nodeId],
      })),
  );
}

function publishLag({ nodes }: Examination): Finding[] {
  const { lag = 0, lagSeconds = 0 } = publishingOf(nodes) ?? {};
  if (lagSeconds <= PUBLISH_LAG_SECONDS_MAX) return [];
  const problem = `--publish is ${lag} commands and ${Math.round(lagSeconds)} s behind`;
  return [warning(problem, "unless it is catching up, check the load of its database or NATS servers")];
}

function unexamined({ deployment }: ExaminedNode): Finding | undefined {
  if (typeof deployment !== "string") return undefined;
  return error(
    `its options and machine were not checked: ${deployment}`,
    "run this command on the node's machine, with the node's build",
  );
}

function bootstrap({ nodeId, deployment }: ExaminedNode): Finding | undefined {
  if (typeof deployment === "string" || !deployment.bootstrapsAlone) return undefined;
  return warning(
    "after losing its disk, it would bootstrap an empty cluster",
    deployment.hasMembers === false
      ? `restart with --node ${nodeId} --members ${nodeId}=HOST, in place of --nodes and the port options`
      : "remove --init, or let --init-until pass",
  );
}

function production({ isProduction }: TimedDeployment): Finding | undefined {
  if (isProduction) return undefined;
  return error(
    "the development key is accepted, and may do everything",
    "run lockstep create-key 1, and restart with --production",
  );
}

function peerAccess({ members, certificateExpiresMs, deployment }: ExaminedNode): Finding | undefined {
  if (members.length === 1 || certificateExpiresMs !== undefined || typeof deployment === "string") {
    return undefined;
  }
  if (deployment.peers === "secret") return undefined;
  if (deployment.peers === "rotation") {
    return warning(
      "the peer port still admits the former client-secret",
      "start all members with the new file, or remove those that are gone",
    );
  }
  return warning(
    "the peer port admits members that speak in clear",
    "start all members with release 9 or later, or remove those that are gone",
  );
}

function peerCertificate({ certificateExpiresMs }: ExaminedNode, nowMs: number): Finding | undefined {
  if (certificateExpiresMs === undefined) return undefined;
  const when = new Date(certificateExpiresMs).toISOString();
  const fix = "replace the files in --peer-tls; no restart is needed";
  if (certificateExpiresMs <= nowMs) return error(`the peer certificate expired at ${when}`, fix);
  return certificateExpiresMs - nowMs > EXPIRY_NOTICE_MS
    ? undefined
    : warning(`the peer certificate expires at ${when}`, fix);
}

function publicTls({ publicUrl }: TimedDeployment): Finding | undefined {
  if (publicUrl === undefined || publicUrl.startsWith("https:")) return undefined;
  return error(
    `${publicUrl} sends cookies and links unencrypted`,
    "terminate TLS in a load balancer, and set --public-url https://…",
  );
}

function publicAddress({ publicUrl, trustsProxy }: TimedDeployment): Finding | undefined {
  if (publicUrl === undefined) {
    return warning(
      "there is no public URL for email links, cookies and sign-in",
      "restart with --public-url https://…",
    );
  }
  if (trustsProxy) return undefined;
  return warning(
    "no proxy is trusted, so anonymous clients behind one share a rate limit",
    "restart with --trust-proxy and the load balancer's address",
  );
}

function mailServer({ lacksMailServer }: TimedDeployment): Finding | undefined {
  if (lacksMailServer !== true) return undefined;
  return warning("there is no mail server, so emails wait", "restart with --mail smtp://…");
}

function clusterTime({ failingTasks: failures = [] }: ExaminedNode): Finding | undefined {
  const failure = failures.find(({ task }) => task === "clock");
  return failure && error(failure.problem, "see docs/operating/troubleshooting.md#cluster-time-is-wrong");
}

function clock({ clockOffsetMs = 0, deployment }: ExaminedNode): Finding | undefined {
  const off = (ms: number): string =>
    `its clock is ${(Math.abs(ms) / 1_000).toFixed(1)} s ${ms > 0 ? "ahead of" : "behind"}`;
  const fix = "turn on time synchronisation: timedatectl set-ntp true";
  if (Math.abs(clockOffsetMs) > CLOCK_OFFSET_MS_MAX) {
    return error(`${off(clockOffsetMs)} the majority's`, fix);
  }
  // A single node has no other clock to compare with. This machine's may be the wrong one.
  if (deployment === CLOCKS_FAR_APART) return warning(deployment, fix);
  if (typeof deployment === "string" || Math.abs(deployment.aheadMs) <= CLOCK_OFFSET_MS_MAX) return undefined;
  return warning(`${off(deployment.aheadMs)} this machine's`, fix);
}

function fileLimit({ openFilesMax = Infinity }: TimedDeployment): Finding | undefined {
  if (openFilesMax >= OPEN_FILES_MIN) return undefined;
  return warning(
    `a limit of ${openFilesMax} open files allows only ${Math.floor(openFilesMax / 2)} HTTP connections`,
    "set LimitNOFILE=65536 in systemd, or --ulimit nofile=65536 in Docker",
  );
}

function diskSpace({ diskFreeBytes, diskReserveBytes }: TimedDeployment): Finding | undefined {
  if (diskFreeBytes >= 2 * diskReserveBytes) return undefined;
  const [free, reserve] = [diskFreeBytes, diskReserveBytes].map((bytes) => Math.round(bytes / 2 ** 20));
  return (diskFreeBytes < diskReserveBytes ? error : warning)(
    `${free} MiB are free, and commands are rejected below ${reserve} MiB`,
    "enlarge the disk, or set --archive-gib and --history-size",
  );
}

function diskSync({ sync }: TimedDeployment): Finding | undefined {
  if ("error" in sync) {
    return error(`a synced write failed: ${sync.error}`, "free, repair or replace the disk");
  }
  if (sync.ms <= SYNC_MS_MAX) return undefined;
  return warning(
    `a synced write takes ${Math.ceil(sync.ms)} ms, and every command waits for one`,
    "move the data to an SSD that nothing else keeps busy",
  );
}

const COPY_SECRET =
  "copy the cluster's file into the data directory of the node that differs, and restart it";

function refusedSecret({ unreachable }: Examination): Finding[] {
  return unreachable
    .filter((node) => node.health === OTHER_SECRET)
    .map(({ nodeId }) => ({ ...error("it has another client-secret", COPY_SECRET), nodeIds: [nodeId] }));
}

function differingSettings(nodes: readonly ExaminedNode[], kind: "secrets" | "options"): Finding[] {
  const isSecret = kind === "secrets";
  const all = nodes.flatMap(({ settings = [] }) =>
    settings.filter(({ isRequired }) => isRequired === isSecret),
  );
  return [...new Set(all.map(({ name }) => name))].flatMap((name) => {
    const split = splitBy(nodes, ({ settings }) => settings?.find((each) => each.name === name)?.fingerprint);
    if (split === undefined) return [];
    const problem = `the nodes differ in ${name} (${split})`;
    return isSecret ? error(problem, COPY_SECRET) : warning(problem, "start all nodes with the same value");
  });
}

function builds({ nodes }: Examination): Finding[] {
  const split = splitBy(nodes, ({ build }) => `${build?.commit} ${build?.code}`);
  if (split === undefined) return [];
  return [
    warning(
      `the nodes run different builds (${split})`,
      "finish the upgrade, or roll it back: docs/operating/upgrade.md",
    ),
  ];
}

/** @returns `node 1, 3 against node 2`; undefined if all nodes that have the value agree */
function splitBy(
  nodes: readonly ExaminedNode[],
  valueOf: (node: ExaminedNode) => string | undefined,
): string | undefined {
  const sides = [...new Set(nodes.flatMap((node) => valueOf(node) ?? []))].map((value) =>
    nodes.flatMap((node) => (valueOf(node) === value ? node.nodeId : [])),
  );
  return sides.length < 2 ? undefined : sides.map((side) => `node ${side.join(", ")}`).join(" against ");
}

function keyring(node: ExaminedNode): Finding | undefined {
  const { lostKeys = 0, repairs = 0, problem } = node.keyring ?? {};
  if (lostKeys > 0 || problem !== undefined) {
    return error(
      problem ?? `its keyring lacks ${lostKeys} keys`,
      "repair the keyring: docs/building/personal-data.md",
    );
  }
  return repairs === 0
    ? undefined
    : warning("it has repaired its keyring since its start", "unless its disk is new, check the disk");
}

function inactiveVersions(examination: Examination): Finding[] {
  const { versions } = examination;
  if (isEmptyCluster(examination)) return [];
  if (typeof versions === "string") {
    return [
      warning(
        `the versions were not checked: ${versions}`,
        "start a majority of the nodes, and run this command again",
      ),
    ];
  }
  return (versions.services ?? [{ ...versions, name: undefined }])
    .filter(({ active, possible }) => possible > active)
    .map(({ name, possible }) =>
      warning(
        `version ${possible} of ${name ?? "the services"} is installed, but not active`,
        `when you no longer need a rollback, run lockstep upgrade activate ${name === undefined ? "" : `${name} `}${possible}`,
      ),
    );
}

/** Fixes for the failures of a backup that are not the store's, by error code. */
const BACKUP_FIXES: Readonly<Partial<Record<string, string>>> = {
  BACKUP_TAKEN:
    "if this cluster has lost its data, stop it and run lockstep restore URL; otherwise restart with a new prefix in --backup",
  BACKUP_KEY: "restart with the backup's key, or with a new prefix in --backup",
  BACKUP_DAMAGED: "the leader repairs it; if this persists, restart with a new prefix in --backup",
  BACKUP_AHEAD: "stop the cluster and run lockstep restore URL",
  BACKUP_UNMOUNTED: "mount the backup's volume",
  BACKUP_KEYRING: "repair the keyring: docs/building/personal-data.md",
};

function backupLag({ backup }: ExaminedNode): Finding | undefined {
  if (backup === undefined) {
    return error("there is no continuous backup", "restart with --backup URL --backup-key-file FILE");
  }
  const { lagSeconds, problem, problemCode = "" } = backup;
  const fix = BACKUP_FIXES[problemCode] ?? "check the store and its credentials";
  if (problem !== undefined) return error(`the backup fails: ${problem}`, fix);
  return lagSeconds <= BACKUP_LAG_SECONDS_MAX
    ? undefined
    : error(`the backup is ${Math.round(lagSeconds)} s behind`, fix);
}

function backupVerification({ nodes, nowMs }: Examination): Finding[] {
  if (nodes.every(({ backup }) => backup === undefined)) return [];
  // To verify another cluster's backup would prove nothing.
  if (nodes.some(({ backup }) => backup?.problemCode === "BACKUP_TAKEN")) return [];
  const failedAt = nodes.map(({ backup }) => backup?.verificationFailedAt).find((each) => each !== undefined);
  if (failedAt !== undefined) {
    const fix = "run lockstep backup verify again when lockstep status has no warning";
    return [error(`the backup's verification failed at ${failedAt}`, fix)];
  }
  const verifiedMs = Math.max(
    ...nodes.map(({ backup }) => (backup?.verifiedAt === undefined ? 0 : Date.parse(backup.verifiedAt))),
  );
  const days = (nowMs - verifiedMs) / DAY_MS;
  if (days <= VERIFIED_DAYS_MAX) return [];
  const problem =
    verifiedMs === 0
      ? "the backup was never verified"
      : `the backup was last verified ${Math.floor(days)} days ago`;
  return [error(problem, "run lockstep backup verify URL --backup-key-file FILE every day")];
}
