import { chmodSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makePrivate } from "@lockstep/cluster/log/disk/private-files";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { DirectorySize } from "../node/files/directory-size.ts";
import { takeSecrets } from "../node/files/key-file.ts";

afterEach(stopProcesses);

const modeOf = (path: string): number => statSync(path).mode & 0o777;

test("a node never enters the lost+found of a volume", async () => {
  const directory = makeDirectory();
  const orphan = join(directory, "archive/lost+found/#12");
  mkdirSync(join(orphan, ".."), { recursive: true });
  writeFileSync(orphan, "recovered");
  chmodSync(orphan, 0o644);
  makePrivate(directory);
  expect(modeOf(orphan)).toBe(0o644);
  expect(await new DirectorySize(directory).bytes()).toBe(0);
});

test("a mounted secret that is read-only and readable by its group becomes a private file, at every start", () => {
  const [mount, data] = [makeDirectory(), makeDirectory()];
  writeFileSync(join(mount, "api-keys.secret"), "ab".repeat(32));
  chmodSync(join(mount, "api-keys.secret"), 0o440);
  takeSecrets(mount, data);
  takeSecrets(mount, data);
  expect(modeOf(join(data, "api-keys.secret"))).toBe(0o600);
});
