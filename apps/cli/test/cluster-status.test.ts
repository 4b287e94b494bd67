import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";
import { application } from "@lockstep/test-kit/application";
import { fingerprintsOf } from "@lockstep/host/application";
import { expect, test } from "vitest";
import { editionWarnings, healthOf, type NodeReport, statusText } from "../connection/cluster-status.ts";

const contracts = fingerprintsOf(application);

function report(nodeId: number, editions: typeof contracts): NodeReport {
  const facts = {
    nodeId,
    role: "follower",
    leaderId: 1,
    clusterTimeUs: 0,
    members: [],
    links: [],
    health: "good",
    lag: 0,
  };
  return { ...facts, contracts: editions } as unknown as NodeReport;
}

test("every contract has an edition of its own", () => {
  expect(new Set(contracts.map(({ fingerprint }) => fingerprint)).size).toBe(application.protocols.length);
  for (const { fingerprint } of contracts) expect(fingerprint).toMatch(/^[0-9a-f]{16}$/);
});

test("status shows no editions when all are the same, and none for a node that is down", () => {
  const down = { nodeId: 3, role: "unreachable", leaderId: 0, health: "unreachable" } as NodeReport;
  expect(editionWarnings(application, [report(1, contracts), report(2, contracts), down])).toEqual([]);
});

test("status warns of each contract of which nodes run different editions, or one of them none", () => {
  const [first, second, ...rest] = contracts;
  const other = [{ ...first!, fingerprint: "0123456789abcdef" }, ...rest];
  const text = statusText(application, [report(1, contracts), report(2, other)]);
  expect(text.match(/WARNING/g)).toHaveLength(2);
  expect(text).toContain(`contract ${first!.schemaId} (accounts)`);
  expect(text).toContain(`node 1 ${first!.fingerprint}, node 2 0123456789abcdef`);
  expect(text).toContain(`node 1 ${second!.fingerprint}, node 2 none`);
});

test("status gives the cause when a node's backup is only far behind", () => {
  const failingTasks = [{ task: "backup", problem: "it is 45 s behind" }];
  const node = { ...report(3, contracts), backup: { lagSeconds: 45, position: 1 }, failingTasks };
  expect(statusText(application, [node])).toContain("the backup fails on node 3: it is 45 s behind");
});

test("status warns of a certificate that has expired or soon will", () => {
  const day = 86_400_000;
  const expiring = (nodeId: number, days: number): NodeReport =>
    ({ ...report(nodeId, contracts), certificateExpiresMs: Date.now() + days * day }) as NodeReport;
  const text = statusText(application, [expiring(1, 300), expiring(2, 3), expiring(3, -1)]);
  expect(text.match(/WARNING: .* node \d (expires at|has expired)/g)).toEqual([
    "WARNING: the certificate of node 2 expires at",
    "WARNING: the certificate of node 3 has expired",
  ]);
});

test("status has advice for a node that started without the cluster's secret", () => {
  const other = { nodeId: 3, role: "unreachable", leaderId: 0, health: "another secret" } as NodeReport;
  expect(statusText(application, [report(1, contracts), other])).toContain(
    "WARNING: node 3 has another client-secret: copy that file from another node",
  );
});

test("status has advice for a cluster without a leader", () => {
  const lost = [1, 2, 3].map((nodeId) => ({ ...report(nodeId, contracts), leaderId: 0 }) as NodeReport);
  expect(statusText(application, lost)).toMatch(/no node leads.*3 of 3 members answer/);
  const silent = { nodeId: 3, role: "unreachable", leaderId: 0, health: "no answer within 5 seconds" };
  const text = statusText(application, [...lost.slice(0, 2), silent as NodeReport]);
  expect(text).toMatch(/2 of 3 members answer.*start node 3/);
  // A slow machine and a first start look the same, so the tool must not advise to give data up.
  expect(text).not.toContain("recover");
  expect(statusText(application, [report(1, contracts), ...lost.slice(1)])).not.toContain("no node leads");
});

test.for([
  { task: "jetstream", problem: "NATS refuses the login: Authorization Violation" },
  { task: "peers", problem: "PEER_OTHER_LOG: node 1 was started with --log, and node 2 without it" },
])(
  "without a leader, status names the failing task $task instead of an election or a lost majority",
  (failure) => {
    const node = { ...report(1, contracts), leaderId: 0, failingTasks: [failure] } as NodeReport;
    const text = statusText(application, [node]);
    expect(text).toContain(`Correct this first: ${failure.problem}`);
    expect(text).not.toContain("An election");
    expect(healthOf({ ...(node as NodeStatus), majorityLoss: "NO MAJORITY" })).toBe(failure.problem);
  },
);

test("status advises a restore if no member has data", () => {
  const empty = { ...report(1, contracts), term: 0, lastPosition: 0, leaderId: 0 } as NodeReport;
  expect(statusText(application, [empty])).toMatch(/no member has any data.*lockstep restore/);
});

test("status names quarantined nodes with their position, and repaired nodes", () => {
  const text = "QUARANTINED: position 12 (index 4) is the first that it did not answer as node 1 did";
  const quarantine = { index: 4, position: 12, text };
  const health = healthOf({ quarantine, halted: text, leaderId: 1 } as Parameters<typeof healthOf>[0]);
  expect(health).toBe("quarantined at position 12");
  const tooOld = { quarantine: { ...quarantine, isOldBuild: true }, leaderId: 1 };
  expect(healthOf(tooOld as Parameters<typeof healthOf>[0])).toBe("old build");
  const wrong = { ...report(2, contracts), quarantine, health } as NodeReport;
  const repaired = { ...report(3, contracts), repairedBatches: 7 } as NodeReport;
  const lines = statusText(application, [report(1, contracts), wrong, repaired]).split("\n");
  expect(lines).toContainEqual(expect.stringMatching(/^2 .*quarantined at position 12\s*$/));
  expect(lines).toContain(`node 2: ${text}`);
  expect(lines).toContain("node 3 was repaired at startup: 7 batches came from other nodes");
});

test("status names the release, and during an upgrade that of each node", () => {
  const textOf = (...releases: (string | undefined)[]): string =>
    statusText(
      application,
      releases.map((release, at) => ({ ...report(at + 1, contracts), release })),
    );
  expect(textOf("0.6.0", "0.6.0")).toMatch(/^release 0\.6\.0$/m);
  expect(textOf("0.6.0", undefined, undefined)).toContain(
    "release 0.6.0 on node 1; before 0.6.0 on node 2, 3",
  );
});

test("status names the build, and warns of another commit, other compiled services, or an earlier release", () => {
  const textOf = (...builds: (readonly [commit: string, code: string] | undefined)[]): string =>
    statusText(
      application,
      builds.map((build, at) => ({
        ...report(at + 1, contracts),
        build: build && { commit: build[0], code: build[1] },
      })),
    );
  expect(textOf(["a", "1"], ["a", "1"])).toMatch(/^build a$/m);
  expect(textOf(["a", "1"], ["a", "1"], ["b", "1"])).toContain(
    "different builds: a on node 1, 2; b on node 3",
  );
  expect(textOf(["a", "1"], ["a", "2"])).toContain("a (services 1) on node 1; a (services 2) on node 2");
  expect(textOf(undefined, ["a", "1"])).toContain("an earlier release on node 1; a on node 2");
});

test("status warns of an option in which the nodes differ", () => {
  const nodes = ["a", "b", "a"].map((fingerprint, at) => ({
    ...report(at + 1, contracts),
    settings: [{ name: "--payments", fingerprint, isRequired: false }],
  }));
  expect(statusText(application, nodes)).toContain("differ in --payments (node 1, 3 against node 2)");
});
