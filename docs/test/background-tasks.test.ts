import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";

const sourcesIn = (folder: string): string[] =>
  readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (/^(dist|node_modules|test|testing|tools)$/.test(entry.name)) return [];
    const path = join(folder, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : path.endsWith(".ts") ? path : [];
  });

const sources = ["cluster", "apps/framework/host"]
  .flatMap(sourcesIn)
  .map((path) => ({ path, text: readFileSync(path, "utf8") }));
const tasks = sources.flatMap(({ text }) =>
  [...text.matchAll(/tasks\??\.(?:watch|report)\(\s*"([\w-]+)"/g)].map(([, name]) => name),
);

/** The files that start a thread, a process or a repeating timer, by the task that reports its failure. */
const REPORTED: Readonly<Record<string, string>> = {
  archive: "archive-bound",
  backup: "continuous-backup backup-hooks store-runners",
  certificates: "peer-certificates",
  disk: "disk-space",
  effects: "stray-errors",
  gateways: "gateway-keeper gateway-process gateway-processes",
  history: "event-thread thread-port",
  jetstream: "node-log note-keeper log-servers",
  snapshots: "file-snapshots",
};
/** The others, by why they need no task. */
const EXEMPT: Readonly<Record<string, string>> = {
  "a caller gets the error": "time-machine worker-pool",
  "the node ends, or loses its leader": "process-ports jetstream-log",
  "it is no part of a node": "demo-program signals local-cluster start-waits",
  "it logs its failure, and the stream keeps taking events": "jet-stream",
};

test("the manual lists every background task", () => {
  const page = readFileSync("docs/reference/operations-reference.md", "utf8");
  const manual = page.split("\n## Background tasks\n")[1]!.split("\n## ")[0]!;
  expect(tasks).toEqual(expect.arrayContaining(Object.keys(REPORTED)));
  expect(tasks.filter((task) => !manual.includes(`| \`${task}\` |`))).toEqual([]);
});

test("whatever runs in a node's background reports its failure", () => {
  const known = Object.values({ ...REPORTED, ...EXEMPT }).flatMap((names) => names.split(" "));
  const starters = sources.filter(({ text }) => /\b(setInterval|new Worker|fork)\(/.test(text));
  expect(
    starters.map(({ path }) => path).filter((path) => !known.some((name) => path.endsWith(`/${name}.ts`))),
  ).toEqual([]);
});
