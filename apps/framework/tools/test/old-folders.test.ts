import { execFileSync } from "node:child_process";
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

/** Runs the build's step in a clone with a service that names the host's project and script by these paths. */
function cloneWith(project: string, script: string): string {
  const root = makeDirectory();
  const files = {
    "apps/shop/tsconfig.json": JSON.stringify({ references: [{ path: project }] }),
    "apps/shop/package.json": JSON.stringify({ scripts: { start: `exec ${script} apps/shop/dist/main.js` } }),
    "apps/framework/tools/run.sh": '#!/bin/sh\necho "runs $2"\n',
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text, { mode: 0o755 });
  }
  execFileSync(process.execPath, [join(import.meta.dirname, "../old-paths/forward-old-folders.mjs")], {
    cwd: root,
  });
  return root;
}

test("a service that names apps/host reaches the host's project and the script that starts it", () => {
  const root = cloneWith("../host", "apps/host/run.sh");
  const project: unknown = JSON.parse(readFileSync(join(root, "apps/host/tsconfig.json"), "utf8"));
  expect(project).toMatchObject({ references: [{ path: "../framework/host" }] });
  expect(execFileSync("apps/host/run.sh", ["one", "two words"], { cwd: root, encoding: "utf8" })).toBe(
    "runs two words\n",
  );
});

test("a clone whose services name today's folders gets no old one", () => {
  const root = cloneWith("../framework/host", "apps/framework/tools/run.sh");
  expect(readdirSync(join(root, "apps")).toSorted()).toEqual(["framework", "shop"]);
});
