import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { noteBackup } from "@lockstep/host/node/files/backup-note";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";

let node: ApplicationNode;
let metrics: string;
const data = makeDirectory();
const readMetrics = async (): Promise<string> => (await fetch(`${node.url}/metrics`)).text();

beforeAll(async () => {
  node = await startNodeInProcess(application, { data });
  metrics = await readMetrics();
});
afterAll(() => node.stop());

test("a node has all metrics that the alert rules ask for", () => {
  const rules = readFileSync("docs/deploy/alerts.yml", "utf8");
  const asked = new Set(rules.match(/\blockstep_\w+/g)?.map((name) => name.replace(/_bucket$/, "")));
  expect(asked.size).toBeGreaterThan(15);
  expect([...asked].filter((name) => !metrics.includes(`# TYPE ${name} `))).toEqual([]);
});

test("metrics tell when the node was backed up last", async () => {
  expect(metrics).toMatch(/^lockstep_backup_timestamp_seconds 0$/m);
  const beforeS = Date.now() / 1_000;
  expect(noteBackup(join(data, "node-1"))).toBe(true);
  const [, later] = /^lockstep_backup_timestamp_seconds (\S+)$/m.exec(await readMetrics())!;
  expect(Number(later)).toBeGreaterThanOrEqual(beforeS - 0.001);
  expect(Number(later)).toBeLessThanOrEqual(Date.now() / 1_000);
  expect(noteBackup(join(data, "no-such-node"))).toBe(false);
});

test("metrics tell how much of each limit is used, by service", () => {
  const used = Object.fromEntries(
    [...metrics.matchAll(/^lockstep_bound_used_ratio\{service="(\w+)",bound="([\w ]+)"\} (\S+)$/gm)].map(
      ([, service, bound, ratio]) => [`${service} ${bound}`, Number(ratio)],
    ),
  );
  expect(used["accounts assets"]).toBeGreaterThan(0);
  expect(used["exchange markets"]).toBeGreaterThan(0);
  expect(used["ticketing shows"]).toBeGreaterThan(0);
  expect(used["cluster sessions"]).toBeGreaterThan(0);
  expect(Object.values(used).every((ratio) => ratio >= 0 && ratio < 1)).toBe(true);
});

test("metrics tell the free space, the size of the log and the members that are connected", () => {
  const valueOf = (name: string): number => Number(new RegExp(`^${name} (\\S+)$`, "m").exec(metrics)?.[1]);
  expect(valueOf("lockstep_disk_free_bytes")).toBeGreaterThan(0);
  expect(valueOf("lockstep_disk_free_bytes")).toBeLessThanOrEqual(valueOf("lockstep_disk_size_bytes"));
  expect(valueOf("lockstep_log_bytes")).toBeGreaterThan(0);
  expect([valueOf("lockstep_cluster_voters"), valueOf("lockstep_cluster_connected_voters")]).toEqual([1, 1]);
  expect(valueOf("lockstep_cluster_knows_leader")).toBe(1);
});
