import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";

const LIST_MODULES = `data:text/javascript,import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (process.stderr.write(url + " "), next(url, context)) });`;

function modulesOf(args: readonly string[]): string[] {
  const call = ["--import", LIST_MODULES, "apps/cli/dist/main.js", ...args, "--help"];
  const { status, stderr } = spawnSync(process.execPath, call, { encoding: "utf8" });
  expect(status).toBe(0);
  return stderr.split(" ").filter((url) => url.startsWith("file:"));
}

test.each([
  "balances",
  "fills",
  "calendar",
  "shows",
  "takings",
  "announce",
  "status",
  "effects",
  "ask",
  "help send",
  "--app counter ask",
])("lockstep %s loads neither the application nor the log's library after its first call", (line) => {
  modulesOf(line.split(" "));
  const modules = modulesOf(line.split(" "));
  expect(modules.filter((url) => /\/application\.js$|-contract\.js$|\/lmdb\//.test(url))).toEqual([]);
  expect(modules.length).toBeLessThan(160);
});
