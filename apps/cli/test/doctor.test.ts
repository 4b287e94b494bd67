import { readFileSync } from "node:fs";
import { NoMailServerError } from "@lockstep/host/ports/mailer";
import { expect, test } from "vitest";
import { runChecks } from "../doctor/checks.ts";
import type { Examination, ExaminedNode, TimedDeployment } from "../doctor/examination.ts";

const NOW_MS = Date.UTC(2026, 0, 31);
const DAY_MS = 86_400_000;
const DEPLOYMENT: TimedDeployment = {
  isProduction: true,
  publicUrl: "https://tickets.example",
  trustsProxy: true,
  bootstrapsAlone: false,
  openFilesMax: 65_536,
  diskFreeBytes: 2 ** 34,
  diskReserveBytes: 2 ** 31,
  sync: { ms: 1 },
  nowMs: NOW_MS,
  aheadMs: 0,
};
const settings = (secret: string, option: string): Partial<ExaminedNode> => ({
  settings: [
    { name: "api-keys.secret", fingerprint: secret, isRequired: true },
    { name: "--mail", fingerprint: option, isRequired: false },
  ],
});
const deployed = (change: Partial<TimedDeployment>): Partial<ExaminedNode> => ({
  deployment: { ...DEPLOYMENT, ...change },
});
const backedUp = (lagSeconds: number, verifiedMs?: number): Partial<ExaminedNode> => ({
  backup: { lagSeconds, position: 1, ...(verifiedMs && { verifiedAt: new Date(verifiedMs).toISOString() }) },
});
const SOUND: Partial<ExaminedNode> = {
  health: "good",
  members: [1, 2, 3].map((nodeId) => ({ nodeId, clientAddress: "", gatewayUrl: "" })),
  certificateExpiresMs: NOW_MS + 90 * DAY_MS,
  build: { commit: "a", code: "a" },
  ...settings("a", "a"),
  ...deployed({}),
  ...backedUp(1, NOW_MS - DAY_MS),
};

/** A sound cluster of three, but for a change to some nodes. */
function cluster(change: Partial<ExaminedNode> = {}, changed = [2]): Examination {
  const nodes = [1, 2, 3].map(
    (nodeId) => ({ ...SOUND, nodeId, ...(changed.includes(nodeId) && change) }) as ExaminedNode,
  );
  return { nodes, unreachable: [], versions: { active: 5, possible: 5, members: [] }, nowMs: NOW_MS };
}

const found = (examination: Examination): string[] =>
  runChecks(examination).flatMap(({ check, findings }) =>
    findings.map(
      ({ level, nodeIds, problem, fix }) => `${level} ${check} [${nodeIds.join()}] ${problem}: ${fix}`,
    ),
  );

test("a sound cluster passes every check that the manual lists", () => {
  const page = readFileSync("docs/reference/operations-reference.md", "utf8");
  const section = page.split("\n## Doctor's checks\n")[1]!.split("\n## ")[0]!;
  const listed = [...section.matchAll(/^\| `([a-z-]+)` \|/gm)];
  expect(runChecks(cluster())).toEqual(listed.map(([, check]) => ({ check, status: "ok", findings: [] })));
});

test.each<[string, Partial<ExaminedNode>]>([
  ["error members [2] knows no leader", { health: "knows no leader" }],
  ["warning members [2] effects are paused", { isPaused: true }],
  ["warning members [2] after losing its disk", deployed({ bootstrapsAlone: true })],
  ["error production [2]", deployed({ isProduction: false })],
  ["warning tls [2] the peer port admits members that speak in clear", { certificateExpiresMs: undefined }],
  [
    "warning tls [2] the peer port admits members that speak in clear",
    { certificateExpiresMs: undefined, ...deployed({ peers: "upgrade" }) },
  ],
  [
    "warning tls [2] the peer port still admits the former",
    { certificateExpiresMs: undefined, ...deployed({ peers: "rotation" }) },
  ],
  ["warning tls [2] the peer certificate expires", { certificateExpiresMs: NOW_MS + DAY_MS }],
  ["error tls [2] the peer certificate expired", { certificateExpiresMs: NOW_MS - 1 }],
  ["error tls [2] http://tickets.example", deployed({ publicUrl: "http://tickets.example" })],
  ["warning public-url [2] there is no", deployed({ publicUrl: undefined })],
  ["warning public-url [2] no proxy", deployed({ trustsProxy: false })],
  ["error clocks [2] its clock is 1.5 s behind the majority's", { clockOffsetMs: -1_500 }],
  [
    "error clocks [2] cluster time is ahead",
    { failingTasks: [{ task: "clock", problem: "cluster time is ahead of the clocks" }] },
  ],
  ["warning clocks [2] its clock is 3.0 s ahead of this machine's", deployed({ aheadMs: 3_000 })],
  ["warning file-limit [2] a limit of 1024", deployed({ openFilesMax: 1_024 })],
  ["warning disk-space [2] 3072 MiB", deployed({ diskFreeBytes: 3 * 2 ** 30 })],
  ["error disk-space [2] 1024 MiB", deployed({ diskFreeBytes: 2 ** 30 })],
  ["warning disk-sync [2] a synced write takes 25 ms", deployed({ sync: { ms: 25 } })],
  ["error disk-sync [2] a synced write failed: EIO", deployed({ sync: { error: "EIO" } })],
  ["error secrets [] the nodes differ in api-keys.secret (node 1, 3 against node 2)", settings("b", "a")],
  ["warning options [] the nodes differ in --mail", settings("a", "b")],
  [
    "warning builds [] the nodes run different builds (node 1, 3 against node 2)",
    { build: { commit: "b", code: "b" } },
  ],
  ["error keyring [2] its keyring lacks 2 keys", { keyring: { keys: 5, lostKeys: 2, repairs: 0 } }],
  [
    "warning tasks [] --publish is 7 commands and 90 s behind",
    { publishing: { position: 1, lag: 7, lagSeconds: 90 } },
  ],
  ["error backup [2] the backup is 300 s behind", backedUp(300)],
  [
    "error backup [2] the backup fails: AccessDenied",
    { backup: { lagSeconds: 9, position: 1, problem: "AccessDenied" } },
  ],
])("it finds: %s", (finding, change) => {
  expect(found(cluster(change))).toEqual([expect.stringContaining(finding)]);
});

test("a backup that no node has seen verified for two days is an error", () => {
  expect(found(cluster(backedUp(0), [1, 2, 3]))).toEqual([expect.stringContaining("never verified")]);
  expect(found(cluster(backedUp(0, NOW_MS - 3 * DAY_MS), [1, 2, 3]))).toEqual([
    expect.stringContaining("3 days ago"),
  ]);
});

test.each([
  ["BACKUP_STORE", "check the store"],
  ["EACCES", "check the store"],
  ["BACKUP_KEY", "the backup's key"],
  ["BACKUP_DAMAGED", "a new prefix"],
  ["BACKUP_KEYRING", "repair the keyring"],
])("a backup that fails with %s has the fix: %s", (problemCode, fix) => {
  const backup = { lagSeconds: 9, position: 0, problem: "it fails", problemCode };
  expect(found(cluster({ backup }))).toEqual([expect.stringContaining(fix)]);
});

test("another cluster's prefix calls for a restore or a new prefix, and not for a verification", () => {
  const backup = { lagSeconds: 9, position: 0, problem: "it is taken", problemCode: "BACKUP_TAKEN" };
  expect(found(cluster({ backup }, [1, 2, 3]))).toEqual([
    expect.stringMatching(/lockstep restore.*new prefix/),
  ]);
});

test("a restore is advised if all members are empty, and only then", () => {
  const empty = { term: 0, lastPosition: 0, leaderId: 0, health: "knows no leader" };
  const all = { ...cluster(empty, [1, 2, 3]), versions: "no node leads" };
  const lone = { ...all, nodes: all.nodes.slice(0, 1) };
  for (const each of [all, lone]) expect(found(each)).toEqual([expect.stringContaining("lockstep restore")]);
  const unreachable = [{ nodeId: 2, health: "no answer within 5 seconds" }];
  for (const each of [cluster(empty), { ...lone, unreachable }]) {
    expect(found(each).join()).not.toContain("restore");
  }
});

test("a version that all voters support comes with the command that activates it", () => {
  const services = [{ name: "access", active: 4, possible: 5, supported: {} }];
  const versions = { active: 4, possible: 5, members: [], services };
  expect(found({ ...cluster(), versions })).toEqual([expect.stringMatching(/upgrade activate access 5$/)]);
});

test("a node that has no --members is not told to remove an --init", () => {
  const adviceFor = (hasMembers: boolean): string =>
    found(cluster(deployed({ bootstrapsAlone: true, hasMembers }))).join();
  expect(adviceFor(true)).toContain("remove --init");
  expect(adviceFor(false)).toContain("--node 2 --members 2=HOST");
  expect(adviceFor(false)).not.toContain("--init");
});

test("emails that wait for a mail server are one warning", () => {
  const failingTasks = [{ task: "effects", problem: `SendEmail: ${new NoMailServerError().message}` }];
  expect(found(cluster({ ...deployed({ lacksMailServer: true }), failingTasks }))).toEqual([
    expect.stringContaining("warning mail [2]"),
  ]);
});

test("a finding on several nodes is reported once", () => {
  expect(found(cluster(deployed({ isProduction: false }), [1, 3]))).toEqual([
    expect.stringContaining("[1,3]"),
  ]);
});

test.each<[string, Examination]>([
  ["members", { ...cluster(), unreachable: [{ nodeId: 4, health: "no answer within 5 seconds" }] }],
  ["secrets", { ...cluster(), unreachable: [{ nodeId: 4, health: "another secret" }] }],
  ["members", cluster({ deployment: "it runs an earlier release" })],
])("a member that was not examined is an error of %s, and lets no other check pass", (check, examination) => {
  expect(runChecks(examination).filter(({ status }) => status !== "unknown")).toMatchObject([
    { check, status: "error" },
  ]);
});
