import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { defineService, Role, table, u32 } from "../index.ts";
import { startNodeInProcess } from "./node-in-process.ts";

afterAll(stopProcesses);

const STAFF = { principalId: 1, roles: Role.Operator };
const WAIT = { timeout: 30_000 };

function hold(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_100); // Longer than the pause between two log lines.
}

function declare(folder: string) {
  const reply = { count: u32("number of rows") };
  return defineService({
    name: "notes",
    doc: "Counts rows.",
    module: pathToFileURL(join(folder, "notes.js")).href,
    state: { notes: table(u32("key"), { value: u32("value") }) },
    commands: {
      Fill: {
        fields: reply,
        reply,
        handle({ count }, { state }) {
          for (let key = 0; key < count; key++) state.notes.set(key, { value: 1 });
          return { count: [...state.notes.values()].length };
        },
      },
      Dawdle: { handle: hold },
    },
    queries: {
      Count: { reply, handle: (_, { state }) => ({ count: [...state.notes.values()].length }) },
      Ponder: { reply, handle: () => (hold(), { count: 0 }) },
    },
  });
}

async function start(isReleased: boolean) {
  const folder = makeDirectory();
  if (isReleased) {
    const { path, text } = declare(folder).numbers!;
    writeFileSync(path, JSON.stringify({ ...JSON.parse(text), queryRowsMax: undefined }));
  }
  const logFile = join(folder, "node.log");
  const node = await startNodeInProcess(declare(folder), {
    demo: false,
    history: false, // Its thread would import a module that does not exist.
    logFile,
    logLevel: "warn",
  });
  onTestFinished(() => node.stop());
  const { cluster } = node.gateway.app;
  return {
    node,
    log: (): string => readFileSync(logFile, "utf8"),
    send: async (name: string, fields: object = {}) =>
      (await cluster.send(STAFF, `notes.${name}`, fields)).body,
    ask: async (name: string) => (await cluster.query(STAFF, `notes.${name}`)).body,
  };
}

test("a new service's query fails beyond 10,000 rows, with its name and the remedy, and a command does not", async () => {
  const { send, ask, log } = await start(false);
  await send("fill", { count: 10_000 });
  expect(await ask("count")).toEqual({ count: 10_000 });
  await send("fill", { count: 10_001 });
  await expect(ask("count")).rejects.toThrow(/more than 10000 rows.*use an index/);
  await expect.poll(log, WAIT).toMatch(/notes\.Count reads more than 10000 rows.*use an index/);
  expect(await send("fill", { count: 10_002 })).toEqual({ count: 10_002 });
});

test("a released service's query reads them all, with a warning", async () => {
  const { send, ask, log } = await start(true);
  await send("fill", { count: 10_001 });
  expect(await ask("count")).toEqual({ count: 10_001 });
  await expect.poll(log, WAIT).toContain('"query":"notes.Count","rowCount":10001');
});

test("a slow turn is logged with its command or query, and counted", async () => {
  const { node, send, ask, log } = await start(false);
  await send("dawdle");
  await expect.poll(log, WAIT).toMatch(/"request":"[^"]*notes\.Dawdle/);
  await ask("ponder");
  await expect.poll(log, WAIT).toContain('"request":"notes.Ponder"');
  const { body } = await node.gateway.app.inject({ url: "/metrics" });
  expect(Number(/^lockstep_slow_turns_total\S* (\d+)/m.exec(body)![1])).toBeGreaterThanOrEqual(2);
});
