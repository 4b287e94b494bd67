import { spawnSync } from "node:child_process";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, test } from "vitest";

test.runIf(process.platform === "linux").each([
  ["the history", ""],
  ["a segment of the log", "--no-history"],
])("a node whose address space has no room for %s says so", (what, option) => {
  const node = `apps/framework/testing/dist/main.js --node 1 --port 0 --client-port 0 --data ${makeDirectory()} ${option}`;
  const { status, stderr } = spawnSync("sh", ["-c", `ulimit -v 8000000; exec ${process.execPath} ${node}`], {
    encoding: "utf8",
    timeout: 60_000,
  });
  expect(stderr).toMatch(new RegExp(`ADDRESS_SPACE: .* but ${what} maps`));
  expect(status).toBe(1);
});
