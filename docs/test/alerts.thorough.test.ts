import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";

/** Constant values of a metric: for each partition, those of its three nodes. */
type Partitions = readonly (readonly [number, number, number])[];

const rules = resolve("docs/deploy/alerts.yml");
const hasPromtool = spawnSync("promtool", ["--version"]).status === 0;

test.skipIf(!hasPromtool)("rules judge each partition by itself (needs promtool)", () => {
  const healthy = [1, 0, 0] as const;
  const isLeader = (second: readonly [number, number, number]): object => ({
    lockstep_gateway_is_leader: [healthy, second],
  });
  expect(firing("LockstepNoLeader", isLeader(healthy))).toEqual([]);
  expect(firing("LockstepNoLeader", isLeader([0, 0, 0]))).toEqual(["2"]);

  const positions: Partitions = [
    [9e6, 9e6, 9e6],
    [5e4, 5e4, 5e4],
  ];
  const lagging: Partitions = [
    [9e6, 9e6, 9e6],
    [5e5, 5e5, 5e4],
  ];
  const behind = (applied: Partitions, committed: Partitions): string[] =>
    firing("LockstepFallsBehind", {
      lockstep_gateway_commit_position: committed,
      lockstep_gateway_applied_position: applied,
    });
  expect(behind(positions, positions)).toEqual([]);
  expect(behind(lagging, lagging)).toEqual(["2"]);
});

test.skipIf(!hasPromtool)(
  "the last voter that can be spared is an alert when it is lost (needs promtool)",
  () => {
    const connected = (of3: number, of5: number): string[] =>
      firing("LockstepOneFailureLeft", {
        lockstep_cluster_voters: [
          [3, 3, 3],
          [5, 5, 5],
        ],
        lockstep_cluster_connected_voters: [
          [of3, of3, of3],
          [of5, of5, of5],
        ],
      });
    expect(connected(3, 5)).toEqual([]);
    expect(connected(2, 4)).toEqual(["1"]);
    expect(connected(3, 3)).toEqual(["2"]);
  },
);

test.skipIf(!hasPromtool)("a server that lacks some of the log is an alert (needs promtool)", () => {
  const replicas = (first: number, second: number): string[] =>
    firing("LockstepLogReplicaLost", {
      lockstep_jetstream_replicas: [
        [first, first, first],
        [second, second, second],
      ],
      lockstep_jetstream_replicas_wanted: [
        [3, 3, 3],
        [1, 1, 1],
      ],
    });
  expect(replicas(3, 1)).toEqual([]);
  expect(replicas(2, 1)).toEqual(["1"]);
  expect(replicas(3, 0)).toEqual(["2"]);
});

test.skipIf(!hasPromtool)("a backup that is a minute behind is an alert (needs promtool)", () => {
  const lags: Partitions = [
    [1, 0, 0],
    [60, 0, 0],
  ];
  expect(firing("LockstepBackupLags", { lockstep_backup_lag_seconds: lags })).toEqual(["2"]);
});

test.skipIf(!hasPromtool)("an archive that takes no segments is an alert (needs promtool)", () => {
  const waiting = (first: number): string[] =>
    firing("LockstepArchiveWaits", {
      lockstep_archive_waiting_segments: [
        [0, 0, first],
        [0, 0, 0],
      ],
    });
  expect(waiting(0)).toEqual([]);
  expect(waiting(2)).toEqual(["1"]);
});

test.skipIf(!hasPromtool)(
  "two days without a backup of any node are an alert, also when there was none yet (needs promtool)",
  () => {
    const dayS = 86_400;
    const backedUp = (days: number, newest: number): string[] =>
      firing(
        "LockstepBackupOld",
        {
          lockstep_backup_timestamp_seconds: [
            [0, 0, 0],
            [0, newest * dayS, 0],
          ],
        },
        { interval: "1h", intervals: days * 24 },
      );
    expect(backedUp(1, 0.5)).toEqual([]); // The cluster is new.
    expect(backedUp(3, 1.5)).toEqual(["1"]);
    expect(backedUp(4, 1.5)).toEqual(["1", "2"]);
  },
);

test.skipIf(!hasPromtool)(
  "a failing task, a failed verification and vanished targets are alerts (needs promtool)",
  () => {
    const inSecond = [[0], [1]];
    expect(firing("LockstepTaskFails", { lockstep_task_failing: inSecond })).toEqual(["2"]);
    expect(
      firing("LockstepBackupVerificationFailed", { lockstep_backup_verification_failed: inSecond }),
    ).toEqual(["2"]);
    expect(firing("LockstepTargetsMissing", { up: [[1], ["1 1 stale"]] })).toEqual(["2"]);
    expect(firing("LockstepTargetsMissing", { up: [["1 1 stale"]] })).toEqual(["1"]);
  },
);

/** @returns the partitions for which the alert fires after so many intervals */
function firing(
  alert: string,
  metrics: object,
  { interval = "1m", intervals = 30 }: { interval?: "1m" | "1h"; intervals?: number } = {},
): string[] {
  const series = Object.entries(metrics as Record<string, (number | string)[][]>).flatMap(
    ([name, partitions]) =>
      partitions.flatMap((nodes, partition) =>
        nodes.map((value, node) => ({
          series: `${name}{job="lockstep",instance="${partition + 1}-${node + 1}",partition="${partition + 1}"}`,
          values: typeof value === "string" ? value : `${value}+0x${intervals}`,
        })),
      ),
  );
  const file = join(mkdtempSync(join(tmpdir(), "alerts-")), "test.yml");
  const tests = [
    {
      interval,
      input_series: series,
      // No alert is expected, so that the tool lists all that fire.
      alert_rule_test: [{ eval_time: `${intervals}${interval.slice(-1)}`, alertname: alert, exp_alerts: [] }],
    },
  ];
  writeFileSync(file, JSON.stringify({ rule_files: [rules], evaluation_interval: interval, tests }));
  try {
    execFileSync("promtool", ["test", "rules", file], { stdio: "pipe", encoding: "utf8" });
    return [];
  } catch (error) {
    const { stdout, stderr } = error as { stdout: string; stderr: string };
    const found = (stdout + stderr).split("got:")[1] ?? "";
    return [...new Set([...found.matchAll(/partition="(\d)"/g)].map(([, partition]) => partition))].sort();
  }
}

test.skipIf(!hasPromtool)("publishing is an alert only if no node keeps up (needs promtool)", () => {
  const lags: Partitions = [
    [0, 300, 300],
    [90, 90, 300],
  ];
  expect(firing("LockstepPublishingLags", { lockstep_publish_lag_seconds: lags })).toEqual(["2"]);
});
