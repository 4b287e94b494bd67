import { chmodSync, mkdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makePrivate } from "@lockstep/cluster/log/disk/private-files";
import { FileConfirmedSettings } from "@lockstep/cluster/consistency/confirmed-settings";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test, vi } from "vitest";
import { DirectorySize } from "../node/files/directory-size.ts";
import { takeSecrets } from "../node/files/key-file.ts";
import { fingerprintIn } from "../node/files/key-fingerprint.ts";
import { readSecrets } from "../node/files/secret-files.ts";
import { writeSharedFiles } from "../node/files/shared-files.ts";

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

/** Makes a directory whose secrets repeat one hex digit each; "-" leaves one out. */
function directoryWith(keyDigit: string, clientDigit = keyDigit): string {
  const directory = makeDirectory();
  for (const [name, digit] of [
    ["api-keys.secret", keyDigit],
    ["client-secret", clientDigit],
  ]) {
    if (digit !== "-") writeFileSync(join(directory, name), `${digit.repeat(64)}\n`, { mode: 0o600 });
  }
  return directory;
}

const starts = ["none", "unnoted", "a"].flatMap((node) =>
  ["-", "a", "b"].flatMap((own) => ["a", "b"].map((mounted) => ({ node, own, mounted }))),
);

test.each(starts)(
  "--secrets takes only the log's file, and never silently: node $node, file $own, mount $mounted",
  ({ node, own, mounted }) => {
    const [mount, data] = [directoryWith(mounted, "c"), directoryWith(own, "d")];
    if (node !== "none") {
      mkdirSync(join(data, "node-1"));
      writeFileSync(join(data, "node-1/state"), "");
    }
    if (node === "a") {
      new FileConfirmedSettings(join(data, "node-1")).save(
        "api-keys.secret",
        fingerprintIn(directoryWith("a"))!,
      );
    }
    const needed = { none: "-", unnoted: own, a: "a" }[node];
    const before = readSecrets(data);
    const notices: string[] = [];
    const spy = vi.spyOn(console, "error").mockImplementation((line: string) => void notices.push(line));
    let code = "taken";
    try {
      takeSecrets(mount, data);
    } catch (error) {
      code = (error as { code: string }).code;
    }
    spy.mockRestore();
    const replaced =
      own === "-" || own === mounted ? ["client-secret"] : ["client-secret", "api-keys.secret"];
    expect([code, readSecrets(data), notices]).toEqual(
      needed === "-" || needed === mounted
        ? [
            "taken",
            readSecrets(mount),
            replaced.map((name) => `--secrets: ${join(data, name)} was replaced with the file in ${mount}`),
          ]
        : ["SECRET_DIFFERS", before, []],
    );
  },
);

test.each(["ab", "ba", "b-", "-b"])(
  "a copy's secrets replace neither of %s, and none is added beside them",
  ([key, client]) => {
    const into = directoryWith(key, client);
    const before = readSecrets(into);
    expect(() => writeSharedFiles(into, readSecrets(directoryWith("a")))).toThrow("has another");
    expect(readSecrets(into)).toEqual(before);
  },
);

test.each(["aa", "a-", "--"])("a copy's secrets complete %s", ([key, client]) => {
  const [into, secrets] = [directoryWith(key, client), readSecrets(directoryWith("a"))];
  writeSharedFiles(into, secrets);
  expect(readSecrets(into)).toEqual(secrets);
});
