import { NODE_MUTANTS } from "../simulator/faults/node-mutants.ts";
import { simulateCluster } from "../simulator/cluster-simulation.ts";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseOptions } from "../simulator/options.ts";
import { brokenWorkload, SERVICE_MUTANTS } from "../simulator/faults/service-mutants.ts";
import { readScript } from "../simulator/script-file.ts";
import { checkFile, simulate, Verdict } from "../simulator/simulate.ts";
import { WORKLOADS } from "../simulator/workloads/workloads.ts";

const SECONDS = 2;

function run(seed: number, service: string, options: object = {}) {
  return simulateCluster(seed, { workload: WORKLOADS[service]!(), seconds: SECONDS, ...options });
}

test.each([
  [3, "register", 5],
  [4, "register", 1],
])("all invariants hold, whatever happens to real nodes (seed %i, %s, %i nodes)", (seed, service, nodes) => {
  const result = run(seed, service, { nodes });
  expect(result.violation?.message).toBeUndefined();
  expect(result.acknowledged).toBeGreaterThan(5);
  expect(result.judged).toBeGreaterThan(0);
});

test.each([5, 41])(
  "a member cut off while the cluster bootstraps is taken in later and bootstraps no other (seed %i)",
  (seed) => {
    const conditions = {
      partitionEveryMeanMs: 300,
      partitionMeanMs: 1_000,
      crashEveryMeanMs: 0,
      pauseEveryMeanMs: 0,
      clients: 1,
      burstMax: 3,
    };
    const result = run(seed, "register", { nodes: 5, conditions });
    expect(result.violation?.message).toBeUndefined();
  },
);

test("the same seed is the same run, and another seed another one", () => {
  const hashes = [7, 7, 8].map((seed) => run(seed, "register", { seconds: 0.5 }).traceHash);
  expect(hashes[1]).toBe(hashes[0]);
  expect(hashes[2]).not.toBe(hashes[0]);
});

// Tests one of them; `npm run simulate -- --mutants` runs all bugs of the node, for every commit.
test.each(NODE_MUTANTS.slice(0, 1))("a node that $name is found", (mutant) => {
  const conditions = {
    clients: 4,
    thinkMeanMs: 20,
    burstMax: 3,
    resetEveryMeanMs: 500,
    crashEveryMeanMs: 1_500,
    ...mutant.conditions,
  };
  const { snapshots = {} } = mutant;
  // A seed that only breaks an assertion of the node is not enough: the simulation itself must detect the bug.
  let found = "no assertion breaks";
  for (let seed = 1; seed <= 20 && found === "no assertion breaks"; seed++) {
    found = run(seed, "register", { nodes: 3, mutant, conditions, snapshots }).violation?.invariant ?? found;
  }
  expect(found).not.toBe("no assertion breaks");
});

test.each(SERVICE_MUTANTS.slice(0, 1))(
  "a $service service that $name, on all replicas alike, is found",
  (mutant) => {
    let found: string | undefined;
    for (let seed = 1; seed <= 20 && found === undefined; seed++) {
      found = simulateCluster(seed, { workload: brokenWorkload(mutant), seconds: SECONDS }).violation
        ?.invariant;
    }
    expect(found).toBe("every object is linearizable");
  },
);

const HEADER = {
  format: "lockstep history 1",
  isLogKnown: false,
  objects: { key: { model: "register" }, "account 1": { model: "account" } },
};
const WRITE = { object: "key", client: 1, id: "1-1", kind: "command", input: { kind: "write", value: 5 } };
const READ = { object: "key", client: 2, id: "2-1", kind: "query", input: { kind: "read" } };

test.each([
  { seen: 5, verdict: Verdict.Clean, says: /^key {2}linearizable: 2 operations, 0 of unknown outcome$/m },
  { seen: 6, verdict: Verdict.Correctness, says: /replies are those of a replay[^]*2-1 at 1 .* which is 5:/ },
])("a recorded history in which $seen is read after 5 was written is judged", ({ seen, verdict, says }) => {
  const { result, text } = checkLines(
    HEADER,
    { ...WRITE, calledAt: 1, returnedAt: 2, output: null, position: 1 },
    { ...READ, calledAt: 3, returnedAt: 4, output: seen, position: 1 },
  );
  expect(result).toBe(verdict);
  expect(text).toMatch(says);
});

test.each([
  [{ model: "register" }, WRITE, ":2: calledAt is a number"],
  [{ model: "queue" }, { ...WRITE, calledAt: 1 }, "key: there is no model queue"],
])("a file that is no history is refused (%#)", (choice, operation, says) => {
  const { result, text } = checkLines({ ...HEADER, objects: { key: choice } }, operation);
  expect(result).toBe(Verdict.BadFile);
  expect(text).toContain(says);
});

function checkLines(...lines: object[]): { result: Verdict; text: string } {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-check-"));
  const path = join(folder, "history.jsonl");
  const said: string[] = [];
  try {
    writeFileSync(path, lines.map((line) => `${JSON.stringify(line)}\n`).join(""));
    const result = checkFile(path, (line) => said.push(line));
    return { result, text: said.join("\n") };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test("the command prints what the seeds came to", async () => {
  const lines: string[] = [];
  const options = parseOptions(["--seeds", "1", "--service", "register", "--hours", "0.001"]);
  expect(await simulate(options, (line) => lines.push(line))).toBe(Verdict.Clean);
  expect(lines.join("\n")).toMatch(/crashes[^]*commands acknowledged[^]*times real time/);
});

test("a failure is recorded with as few actions as it takes, and happens again from the file", async () => {
  const folder = mkdtempSync(join(tmpdir(), "lockstep-script-"));
  const path = join(folder, "script.json");
  const run = (...argv: string[]): Promise<Verdict> => simulate(parseOptions(argv), () => {});
  try {
    expect(await run("--seed", "12", "--service", "register", "--hours", "0.0005", "--record", path)).toBe(
      Verdict.Clean,
    );
    expect(readScript(path).actions.length).toBeGreaterThan(0);
    expect(await run("--script", path)).toBe(Verdict.Clean);
    writeFileSync(path, "{}");
    expect(await run("--script", path)).toBe(Verdict.BadFile);
  } finally {
    rmSync(folder, { recursive: true });
  }
});
