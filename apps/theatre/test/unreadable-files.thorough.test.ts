import { mkdirSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { InProcessNode } from "@lockstep/test-kit/processes/in-process-node";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";

afterEach(stopProcesses);

/** Runs a node on the folders `data` and `site` of a directory, and stops it. @returns its error; empty if it started */
async function refusalIn(root: string): Promise<string> {
  const [gateway, client, peer] = await firstOfFreePorts(3, 3);
  const ports = [`--port=${gateway}`, `--client-port=${client}`, `--peer-port=${peer}`];
  const args = ["--nodes=1", "--no-demo", "--no-history", `--data=${root}/data`, `--site=${root}/site`];
  const node = new InProcessNode("apps/theatre/dist/main.js", [...args, ...ports]);
  await node.prints(/Ctrl-C|FILE_UNREADABLE|SITE_FOLDER|ENOENT/);
  await node.stop();
  return node.stderr;
}

async function afterFirstRun(): Promise<string> {
  const root = makeDirectory();
  mkdirSync(join(root, "site"));
  writeFileSync(join(root, "site/site.json"), '{"returns": false}');
  expect(await refusalIn(root)).toBe("");
  return root;
}

test.each([
  "site",
  ...["application", "api-keys.secret", "client-secret", "contracts.jsonl"].map((name) => `data/${name}`),
  ...["state", "log", "confirmed-settings.json", "quarantine.json"].map((name) => `data/node-1/${name}`),
])("a node does not start while %s links to a volume that is not mounted", async (name) => {
  const root = await afterFirstRun();
  rmSync(join(root, name), { recursive: true, force: true });
  symlinkSync(join(root, "volume/target"), join(root, name));
  expect(await refusalIn(root)).toContain(join(root, name));
});

test("an empty mount point is not taken for the site's folder, but a folder that was emptied is", async () => {
  const root = await afterFirstRun();
  const [site, volume] = [join(root, "site"), join(root, "volume")];
  renameSync(site, volume);
  mkdirSync(site);
  expect(await refusalIn(root)).toContain("mount its volume");
  renameSync(volume, site);
  rmSync(join(site, "site.json"));
  expect(await refusalIn(root)).toBe("");
});
