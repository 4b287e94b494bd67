import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { relative, resolve } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { expect, test } from "vitest";

test.for(["cd98dec", "0731baa", "dccc272", "067cce7", "ec17525"])(
  "data that release %s stored open whole: logs, snapshots, captures, backups, and a cluster's directories",
  { timeout: 900_000 },
  (release, context) => {
    // The data lie beside the checkout, with a script that tests a build on them.
    const script = resolve(repositoryRoot, `../shared/released/${release}/data/check.sh`);
    if (!existsSync(script)) context.skip(`no test data in ${relative(repositoryRoot, script)}`);
    const { status, stdout, stderr } = spawnSync("bash", [script], {
      cwd: repositoryRoot,
      encoding: "utf8",
    });
    expect(stdout.split("\n").filter((line) => line.startsWith("BAD"))).toEqual([]);
    expect(stdout).toContain("ok    three nodes start");
    expect([status, stderr]).toEqual([0, expect.any(String)]);
  },
);
