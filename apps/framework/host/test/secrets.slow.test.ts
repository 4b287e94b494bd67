import { cpSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { listBases } from "@lockstep/cluster/backup/bases";
import { DirectoryStore } from "@lockstep/cluster/backup/directory-store";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { request } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterEach, expect, test } from "vitest";
import { openSecretBox } from "../node/files/key-file.ts";
import { checkKeyFile } from "../node/files/key-file-check.ts";
import { readSecrets } from "../node/files/secret-files.ts";
import { SECRETS, startWithWrongSecret } from "./wrong-secret.ts";

const NOTE = "confirmed-settings.json";

afterEach(stopProcesses);

test.each(SECRETS)("a member with another %s serves nobody, and the others go on", async (wrong) => {
  const { data, thirdUrl } = await startWithWrongSecret("apps/framework/testing/dist/main.js", wrong);
  const third = await request(`${thirdUrl}/readyz`, {});
  expect(third.status).toBe(503);
  expect(third.body["detail"]).toContain(`another ${wrong} than node`);
  expect((await lockstep("status", "--data", data)).stdout).toContain(`another ${wrong}`);
});

test("however a node's directory was made, it starts only with the secret of its log, and no command overwrites another", async () => {
  const root = makeDirectory();
  const [store, copy, older, other, keyFile] = ["store", "copy", "older", "other", "key"].map((name) =>
    join(root, name),
  );
  writeFileSync(keyFile, "5a".repeat(32));
  const node = await NodeProcess.startInProcess({ args: ["--backup", store, "--backup-key-file", keyFile] });
  const hasBase = async (): Promise<boolean> => (await listBases(new DirectoryStore(store))).length > 0;
  await until(hasBase, "the backup can be restored");
  await node.terminate();
  await lockstep("init", "--data", other);
  const [right, wrong] = [readSecrets(node.data), readSecrets(other)];
  const backup = ["backup", "--data", node.directory];
  await lockstep(...backup, "--into", copy);
  cpSync(copy, older, { recursive: true, filter: (path) => !path.endsWith(NOTE) });

  const makers = [
    ["restore", store, "--backup-key-file", keyFile],
    ["restore", copy],
    ["restore", older],
    ["recover", "--force-single", "--accept-loss", "--data", node.directory],
  ];
  const run = (words: string[], into: string) => lockstep("--app", "testing", ...words, "--into", into);
  for (const words of [...makers, backup]) {
    expect((await run(words, other)).stderr, words.join(" ")).toContain("has another client-secret and");
    expect([readdirSync(other).length, readSecrets(other)]).toEqual([2, wrong]);
  }
  const starts = [{ data: node.data, args: [] as string[] }];
  for (const words of makers) {
    const data = makeDirectory();
    const { stdout, stderr } = await run(words, data);
    const args = /--cluster \d+/.exec(stdout)?.[0].split(" ") ?? [];
    expect(args, `${words.join(" ")}: ${stderr}`).toHaveLength(2);
    starts.push({ data, args });
  }
  for (const { data, args } of starts) {
    const { stderr } = await NodeProcess.startAndFail({ data, args: [...args, "--secrets", other] });
    expect([stderr, readSecrets(data)]).toEqual([expect.stringContaining("SECRET_DIFFERS"), right]);
    rmSync(join(data, "api-keys.secret"));
    expect(() => checkKeyFile(data)).toThrow("but no api-keys.secret");
    openSecretBox(data);
    expect(() => checkKeyFile(data)).toThrow("is not the file with which this data was made");
  }

  const { data, args } = starts[1];
  expect((await NodeProcess.startAndFail({ data, args })).stderr).toContain("SECRET_DIFFERS");
  const withRight = ["--secrets", copy];
  expect((await NodeProcess.startAndFail({ data, args: withRight })).stderr).toContain(
    `start it with ${args.join(" ")}`,
  );
  await NodeProcess.startInProcess({ data, args: [...args, ...withRight] });

  expect((await lockstep(...backup, "--into", join(root, "useless"))).stderr).toContain(
    "no node could start",
  );
  rmSync(join(node.directory, NOTE));
  expect((await (await node.startAgainInProcess([])).readiness()).status).toBe(200);
});
