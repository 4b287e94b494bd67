import { readFileSync } from "node:fs";
import type { VersionReport } from "@lockstep/cluster/client/admin-messages";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { lockstep, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { application } from "../application.ts";

/** The last version whose notes print no command. */
const FIRST_VERSION = 5;

afterEach(stopProcesses);

test("the activations in the changelog work as printed, oldest first, and leave nothing to activate", async () => {
  const releases = readFileSync("CHANGELOG.md", "utf8").split(/^## /m).toReversed();
  const printed = releases.flatMap(
    (notes) => notes.replaceAll(/\s+/g, " ").match(/(?<=lockstep )upgrade activate( [\w-]+)? \d+/g) ?? [],
  );
  const earlier = new URLSearchParams({ build: repositoryRoot, version: `${FIRST_VERSION}` }).toString();
  const flags = ["--import", new URL(`earlier-version.mjs?${earlier}`, import.meta.url).href];
  const cluster = await ClusterProcesses.start(1, { application, nodeFlags: new Map([[1, flags]]) });
  const run = async (line: string): Promise<string> => {
    const where = ["--client", cluster.addressOf(1), "--data", cluster.data];
    const { code, stdout, stderr } = await lockstep(...line.split(" "), ...where);
    expect(code, `lockstep ${line}: ${stderr}`).toBe(0);
    return stdout;
  };
  const inactive = async (): Promise<string[]> => {
    const { services = [] } = JSON.parse(await run("upgrade --json")) as VersionReport;
    return services.filter(({ active, supported }) => supported[1]! > active).map(({ name }) => name);
  };

  expect(await inactive()).not.toEqual([]);
  for (const line of printed) await run(line);
  expect(await inactive()).toEqual([]);
  await run(printed.at(-1)!);
});
