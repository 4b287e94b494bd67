import { spawnSync } from "node:child_process";
import { existsSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

test.for(["cd98dec", "0731baa", "dccc272", "067cce7", "ec17525", "bd98589", "fb84e06", "5d9f92d"])(
  "data that release %s stored open whole: logs, snapshots, captures, backups, and a cluster's directories",
  (release, context) => {
    // The data lie beside the checkout, with a script that tests a build on them.
    const script = externalData(`released/${release}/data/check.sh`);
    if (!existsSync(script)) context.skip(missingData(script));
    const { status, stdout, stderr } = spawnSync("bash", [script], {
      cwd: repositoryRoot,
      env: { ...process.env, CURL_HOME: retryingCurlHome() },
      encoding: "utf8",
    });
    expect(stdout.match(/^BAD.*(\n .*)*/gm) ?? []).toEqual([]); // The indented lines say what there was instead.
    expect(stdout).toContain("ok    three nodes start");
    expect(status, stderr).toBe(0);
  },
);

/**
 * Makes curl retry after a 503, as the scripts of later releases do. A node is ready before it has rebuilt an old history, and
 * on a busy machine it still answers HISTORY_BEHIND after a script's fixed sleep.
 */
function retryingCurlHome(): string {
  const directory = makeDirectory();
  writeFileSync(resolve(directory, ".curlrc"), "retry = 30\nretry-delay = 1\n");
  return directory;
}
