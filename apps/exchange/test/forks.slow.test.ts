import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { CleanClone } from "../../host/test/clean-clone.ts";
import { WorkFolder } from "../../host/test/work-folder.ts";

// Each fork is made from the last commit: one by following the README, one by the page on forks, and one directly.

/** The only fork that runs `AFFECTED_TESTS`; the others run `FEW_TESTS`. Without it, all run every fast and thorough test. */
const TESTED = process.env["KEEP_TESTED"];
/** Tests that may discover products or read what `keep` rewrites. The layers below run the same code as in this clone. */
const AFFECTED_TESTS = "apps/ docs/ loadtest/ domain/contract/";
const FEW_TESTS = "docs/ apps/host/test/pack apps/testing/test/fuzz";
/**
 * Gives this clone's output to the workspaces that are not compiled yet, and to the type check of the tests. The fork's
 * sources are newer, so the compiler compares their contents, and checks again whatever differs.
 */
const COPY_COMPILED = `mkdir -p node_modules/.cache
  for at in node_modules/.cache/tests $(git ls-files '*/package.json' | sed 's,package.json$,dist,'); do
    test ! -d "${repositoryRoot}/$at" || ls "$at" 2>/dev/null | grep -qvx package.json || cp -aT "${repositoryRoot}/$at" "$at"
  done`;
/** A copy takes a fraction of an installation's time. */
const COPY_INSTALLED = `for at in . * apps/*; do
    test ! -d "${repositoryRoot}/$at/node_modules" || cp -a "${repositoryRoot}/$at/node_modules" "$at"
  done; rm -rf node_modules/.*cache`;
const COMMITTER = {
  GIT_AUTHOR_NAME: "Fork",
  GIT_AUTHOR_EMAIL: "fork@example.org",
  GIT_COMMITTER_NAME: "Fork",
  GIT_COMMITTER_EMAIL: "fork@example.org",
};

/** The present fork is in `folder`, at the path `clone`. */
let folder: WorkFolder;
let clone: string;

const path = (file: string): string => join(folder.directory, clone, file);
const shell = (line: string): Promise<string> => folder.runIn(clone, "sh", "-c", line);

describe("the trading fork", () => {
  test("is made by the README's commands, which work as printed in a fresh clone", async () => {
    const [reader, trying, changing] = await readerOf("README.md", "Fork or extend it", "lockstep");
    // `npm start` has to install what is missing, and to compile from scratch.
    await folder.seedInstallations(
      `test ! -f package-lock.json || { ${COPY_INSTALLED}; rm -r node_modules/commander; }`,
    );
    await reader.follow(trying);
    await reader.stop();
    await reader.follow(changing);
    for (const text of ['"status":"filled"', '"bids":[{"priceTicks"', "requests in", "Kept trading"]) {
      expect(reader.transcript).toContain(text);
    }
    const answer = await fetch(`${folder.url}/v1/counter/total`, { headers: { "X-Lockstep-Key": "dev" } });
    expect(await answer.json()).toEqual({ total: 0 });
    await shell("git commit -qam Keep");
  });

  test("starts, and the CLI talks to it", async () => {
    await startAfresh("apps/trading");
    await expectToServe("book BTC-USD", "65010.00");
  });

  checkFork("trading", /stripe|pdfkit|jsqr/);
});

describe("the theatre fork", () => {
  test("is made, starts, and merges a later release, as its page says", async () => {
    const page = "docs/getting-started/fork.md";
    const [reader, forking, merging] = await readerOf(page, "Merge a later release", "my-venue");
    // The trading fork has shown that a fresh clone installs and compiles. This page would do so twice more.
    await folder.seedInstallations(
      `test ! -f package-lock.json || { ${COPY_INSTALLED}; ${COPY_COMPILED}; rm -r apps/theatre/dist; }`,
    );
    await reader.follow(forking);
    await expectToServe("shows", "on sale");
    await reader.stop();
    await folder.runIn("upstream", "sh", "-c", "echo later > LATER && git add LATER && git commit -qm Later");
    await reader.follow(merging);
    expect(readFileSync(path("LATER"), "utf8")).toBe("later\n");
    // `keep` gives the same files each time, so only a release's own changes can conflict.
    expect(await shell("git diff --name-only HEAD~")).toBe("LATER\n");
  });

  checkFork("theatre", /lightweight-charts|assemblyscript/);
});

describe("the framework fork", () => {
  test("is made only when git knows every file that it deletes", async () => {
    [folder, clone] = [await CleanClone.make(), ""];
    Object.assign(folder.env, COMMITTER);
    writeFileSync(path("apps/exchange/mine.ts"), "");
    await expect(shell("npm run keep -- framework")).rejects.toMatchObject({
      stderr: expect.stringContaining("apps/exchange/mine.ts"),
    });
    expect(await shell("rm apps/exchange/mine.ts && git status --porcelain")).toBe("");
    expect(await shell("npm run keep -- framework && git commit -qam Keep")).toContain("apps/exchange");
  });

  test("starts, and the CLI talks to it", async () => {
    await startAfresh("apps/examples/counter");
    await expectToServe("ask total", '"total":0');
  });

  checkFork("framework", /stripe|assemblyscript/);
});

/** Adds the tests that all forks share. @param lacks packages of the other products */
function checkFork(product: string, lacks: RegExp): void {
  afterAll(() => folder.remove());

  test("lacks the rest with its packages, and a second keep changes nothing", async () => {
    expect(existsSync(path("apps/exchange"))).toBe(false);
    const locked = readFileSync(path("package-lock.json"), "utf8");
    expect(locked).not.toMatch(new RegExp(`node_modules/(${lacks.source})"`));
    await shell(`npm run keep -- ${product}`);
    expect(await shell("git status --porcelain")).toBe("");
  });

  test("compiles and passes its tests", async () => {
    const filters = TESTED === undefined ? "" : TESTED === product ? AFFECTED_TESTS : FEW_TESTS;
    await shell(COPY_COMPILED);
    expect(await shell(`npm test -- ${filters}`)).toMatch(/Test Files .*\d+ passed/);
    if (TESTED === undefined) await shell("npm run test:thorough"); // It throws if a test fails.
  });
}

/**
 * Prepares to follow a page that begins with `git clone`, in a folder that has nothing but the last commit as `upstream`.
 *
 * @returns the reader, and the page before and after the heading
 */
async function readerOf(page: string, heading: string, into: string): Promise<[PageRunner, string, string]> {
  [folder, clone] = [new WorkFolder(), into];
  Object.assign(folder.env, COMMITTER);
  await folder.run("git", "clone", "--quiet", repositoryRoot, "upstream");
  await folder.runIn("upstream", "git", "checkout", "--quiet", "-B", "main");
  const reader = await PageRunner.in(folder);
  onTestFinished(() => reader.stop());
  const text = readFileSync(page, "utf8").replace("<this repository>", join(folder.directory, "upstream"));
  const [before, after] = text.split(`\n## ${heading}\n`);
  return [reader, before!, after!];
}

/** Compiles and starts an application without the output and the data that it had before the fork. */
async function startAfresh(application: string): Promise<void> {
  await shell(`rm -rf data ${application}/dist && npx tsc -b ${application}`);
  onTestFinished(() => folder.stopNodes());
  await folder.startNode(clone, `${application}/dist/main.js`);
}

async function expectToServe(command: string, answer: string): Promise<void> {
  await shell("node apps/web/dist/build-page.js");
  expect(await shell(`npm run lockstep -- ${command}`)).toContain(answer);
  expect(await (await fetch(folder.url)).text()).toContain("/assets/");
}
