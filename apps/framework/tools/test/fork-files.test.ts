import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, beforeEach, expect, test } from "vitest";
import { earlierChoices } from "../fork/earlier-choices.ts";
import { keep } from "../fork/keep.ts";
import { namePackage, packageNameOf } from "../fork/manifests.ts";
import { oldestVersionsOf } from "../fork/past.ts";
import { repositoryFiles, unsavedFiles } from "../fork/repository-files.ts";
import { unneededTestFiles } from "../fork/test-files.ts";
import { products } from "../layers.ts";

let root: string;

function write(...paths: readonly string[]): void {
  for (const path of paths) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), "");
  }
}

beforeEach(() => {
  root = makeDirectory();
  write("apps/examples/counter/main.ts", "apps/exchange/main.ts", "apps/exchange/old.ts");
  writeFileSync(join(root, ".gitignore"), "node_modules/\ndist/\n*.tsbuildinfo\n*.key\n");
  execFileSync("git", ["init", "--quiet"], { cwd: root });
  execFileSync("git", ["add", "-A"], { cwd: root });
});
afterEach(stopProcesses);

test.each(["venue.key", "notes.txt", "Schlüssel/größe.key"])(
  "keep names %s in a folder that it would delete, and deletes nothing",
  (name) => {
    write(`apps/exchange/${name}`);
    expect(() => keep(root, "framework")).toThrow(`\n  apps/exchange/${name}`);
    expect(existsSync(join(root, "apps/exchange/main.ts"))).toBe(true);
  },
);

test("a changed file is unsaved; build output, and keys in other folders, are not", () => {
  write("apps/exchange/dist/main.js", "apps/exchange/node_modules/a/b.js", "apps/exchange/c.tsbuildinfo");
  write("venue.key");
  expect(unsavedFiles(root, ["apps/exchange"])).toEqual([]);
  expect(unsavedFiles(root, [])).toEqual([]);
  writeFileSync(join(root, "apps/exchange/main.ts"), "changed");
  expect(unsavedFiles(root, ["apps/exchange"])).toEqual(["apps/exchange/main.ts"]);
});

test("the repository's files include new ones, and neither ignored nor deleted ones", () => {
  write("apps/exchange/größe.ts", "apps/exchange/venue.key");
  rmSync(join(root, "apps/exchange/old.ts"));
  expect(repositoryFiles(root, "apps/exchange").toSorted()).toEqual([
    "apps/exchange/größe.ts",
    "apps/exchange/main.ts",
  ]);
});

test("a release gets the name of the last commit, and all that it and the main worktree have left out", () => {
  const git = (...args: readonly string[]): unknown =>
    execFileSync("git", ["-c", "user.name=A", "-c", "user.email=a@example.org", ...args], {
      cwd: root,
      stdio: "pipe",
    });
  const setUp = (folder: string, application: string, brand: string, without?: readonly string[]): void => {
    const manifest = {
      scripts: { start: `apps/${application}/dist/main.js` },
      config: { application, without },
    };
    writeFileSync(join(folder, "package.json"), JSON.stringify(manifest));
    writeFileSync(join(folder, "apps/trading/application.ts"), `defineApplication({ ${brand} });`);
  };
  write("apps/trading/application.ts");
  setUp(root, "trading", 'brand: { name: "Acme" }', ["fix"]);
  git("add", "-A");
  git("commit", "-m", "Keep");
  const release = join(makeDirectory(), "release");
  git("worktree", "add", "--detach", release);
  setUp(root, "trading", 'brand: { name: "Renamed" }', ["packaging"]);
  setUp(release, "exchange", "");
  expect(earlierChoices(release, products["trading"])).toMatchObject({
    without: ["fix", "packaging"],
    applied: [],
    name: "Acme",
  });
  expect(earlierChoices(root, products["trading"])).toMatchObject({
    applied: ["packaging"],
    name: undefined,
  });
});

test("tests go with the helpers that only they use, and a helper stays with those that it uses", () => {
  const sources = {
    "cluster/test/raft.test.ts": 'import "./own.ts"; import "./shared.ts";',
    "cluster/test/own.ts": "",
    "cluster/test/shared.ts": 'new URL("child.mjs", import.meta.url);',
    "cluster/test/child.mjs": "",
    "apps/exchange/test/order.test.ts": 'import "../../../cluster/test/shared.ts";',
  };
  for (const [path, text] of Object.entries(sources)) {
    write(path);
    writeFileSync(join(root, path), text);
  }
  expect(unneededTestFiles(root, Object.keys(sources), ["cluster/test"])).toEqual([
    "cluster/test/raft.test.ts",
    "cluster/test/own.ts",
  ]);
});

test.each([
  ["Acme & Co", "acme-co"],
  ["Théâtre an der Straße", "theatre-an-der-strasse"],
  ["歌舞伎座", "venue"],
])("the package of %s is %s", (venue, name) => {
  expect(packageNameOf(venue)).toBe(name);
});

test("a second name renames the package again, unless the fork has named it itself", () => {
  writeFileSync(join(root, "package.json"), '{ "name": "lockstep" }');
  expect(namePackage(root, "Acme", undefined)).toEqual(["lockstep", "acme"]);
  expect(namePackage(root, "Apex", "Acme")).toEqual(["acme", "apex"]);
  writeFileSync(join(root, "package.json"), '{ "name": "ours" }');
  expect(namePackage(root, "Acme", "Apex")).toEqual(["ours", "ours"]);
});

test("only a new fork without data begins with today's version, and every fork stays with its choice", () => {
  const { trading } = products;
  const chosen = (withPast = false): unknown =>
    oldestVersionsOf(root, trading, earlierChoices(root, trading), withPast);
  const configure = (config: object, start = "apps/exchange/dist/main.js"): void =>
    writeFileSync(join(root, "package.json"), JSON.stringify({ config, scripts: { start } }));
  const checkOutReleaseOver = (config: object): void => {
    configure({ application: "trading", ...config });
    execFileSync("git", ["add", "-A"], { cwd: root });
    execFileSync("git", ["-c", "user.name=A", "-c", "user.email=a@example.org", "commit", "-qm", "Fork"], {
      cwd: root,
    });
    configure({ application: "exchange" });
  };
  for (const { versions } of trading.services) {
    write(versions);
    writeFileSync(join(root, versions), "export const FEES = 12;\n");
  }
  configure({ application: "exchange" });
  expect([chosen(), chosen(true)]).toMatchObject([{ exchange: 12, accounts: 12 }, undefined]);

  write("data/trading/node-1/log");
  expect(chosen()).toBeUndefined();
  rmSync(join(root, "data"), { recursive: true });

  checkOutReleaseOver({});
  expect(chosen()).toBeUndefined();
  checkOutReleaseOver({ oldestVersions: { exchange: 9 } });
  expect([chosen(), chosen(true)]).toEqual([{ exchange: 9 }, undefined]);

  configure({ application: "trading", oldestVersions: { exchange: 9 } }, "apps/trading/dist/main.js");
  expect(() => chosen(true)).toThrow("no longer has the earlier versions");
});
