import { once } from "node:events";
import { existsSync, renameSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

vi.setConfig({ testTimeout: 60_000 });

/** Both nodes start at once: two tests use the first one, and the second of them ends it. */
let node: NodeProcess;
let other: NodeProcess;
let logPath: string;
beforeAll(async () => {
  logPath = join(makeDirectory(), "node.log");
  [node, other] = await Promise.all([
    NodeProcess.start({ args: ["--no-demo", "--log-file", logPath] }),
    NodeProcess.start({ args: ["--no-demo"] }),
  ]);
});
afterAll(stopProcesses);

test("log rotation renames the file and sends a signal: a new file is written", async () => {
  for (const signal of ["SIGHUP", "SIGUSR1"] as const) {
    renameSync(logPath, `${logPath}.1`);
    process.kill(node.pid, signal);
    await until(() => existsSync(logPath), "the log file is there again");
  }
  expect((await node.readiness()).status).toBe(200);
});

test("a node stops while a browser holds a connection open, and prints no word of a debugger", async () => {
  const { hostname, port } = new URL(node.url);
  await once(connect(Number(port), hostname), "connect");
  expect(await node.terminate()).toMatchObject({ code: 0, stderr: "" });
});

test("a node that waits for an answer stops at once when it is told twice", async () => {
  // The query waits for a position that never comes.
  other.query("accounts/assets?minPosition=1000000").catch(() => {});
  await other.readiness();
  const ended = other.terminate();
  // If it came sooner, npm might still pass on the first signal.
  const again = setInterval(() => process.kill(other.pid, "SIGTERM"), 600);
  void ended.then(() => clearInterval(again));
  expect(await ended).toMatchObject({ code: 1, stderr: "Forced exit on the second signal.\n" });
});

test("a program that npx started ends when npx is told to end, and so do its nodes", async () => {
  const args = ["--nodes", "1", "--port", "0", "--no-demo", "--data", makeDirectory()];
  const program = new Program("apps/framework/testing/dist/main.js", args, {
    at: ({ command, args: given }) => ({
      command: "/bin/sh",
      args: ["-c", '"$0" "$@"; exit', command, ...given],
    }),
    environment: { npm_command: "exec" },
  });
  await program.prints(/Ctrl-C/);
  program.signal("SIGTERM"); // Ends only the shell.
  expect((await program.ended).stderr).toBe(""); // All processes that could write to it have ended.
});
