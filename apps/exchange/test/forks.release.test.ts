import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { keep } from "@lockstep/tools/fork/keep";
import { FORK_PAGE, mentions } from "@lockstep/tools/fork/mentions";
import { repositoryFiles } from "@lockstep/tools/fork/repository-files";
import { type Option, options, products } from "@lockstep/tools/layers";
import { until } from "@lockstep/test-kit/until";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { CleanClone, copyCompiled, linkInstalled } from "../../framework/host/test/clean-clone.ts";
import { WorkFolder } from "../../framework/host/test/work-folder.ts";
import { forkExampleIn } from "./fork-example.ts";
import { makeLaterRelease, nextVersionOf } from "./later-release.ts";

// Each fork is made from the last commit: one by following the README, one by the page on forks, and one directly.

/** The only fork that runs `AFFECTED_TESTS`; all run `FEW_TESTS`. Without it, all run every fast and thorough test too. */
const TESTED = process.env["KEEP_TESTED"];
/** Tests that may discover products or read what `keep` rewrites. The layers below run the same code as in this clone. */
const AFFECTED_TESTS = "apps/ docs/ loadtest/ domain/contract/";
/** In one worker, they load their modules once. */
const FEW_TESTS = "docs/ apps/framework/tools/test/packaging --maxWorkers 1";
/** It parses every file, and what it finds does not depend on the product. So only the smallest fork runs it. */
const WITHOUT_ARCHITECTURE = "--exclude docs/test/architecture.test.ts";
/** It parses every file too, and only folding can change what it finds. */
const WITHOUT_DISCARDED_ERRORS = "--exclude docs/test/discarded-errors.test.ts";
const COMMITTER = {
  GIT_AUTHOR_NAME: "Fork",
  GIT_AUTHOR_EMAIL: "fork@example.org",
  GIT_COMMITTER_NAME: "Fork",
  GIT_COMMITTER_EMAIL: "fork@example.org",
};

/** Both products fold these projects alike, so the theatre fork begins with the trading fork's build of them. */
const FRAMEWORK_BUILDS = "domain/dist cluster/dist gateway/dist apps/framework/host/dist apps/cli/dist";
const foldedFramework = join(tmpdir(), `folded-framework-${process.pid}.tar`);

/** The present fork is in `folder`, at the path `clone`. */
let folder: WorkFolder;
let clone: string;

const path = (file: string): string => join(folder.directory, clone, file);
const shell = (line: string): Promise<string> => folder.runIn(clone, "sh", "-c", line);

describe("the trading fork", () => {
  afterAll(() => folder.remove());

  test("is made by the README's commands, which work as printed in a fresh clone", async () => {
    const [reader, page] = await readerOf("README.md", "lockstep");
    const [cloning, rest] = splitBefore(page, "npm start");
    const [trying, changing] = splitBefore(rest, "npm run keep -- trading");
    await reader.follow(cloning);
    // `npm start` has to install what is missing, and to compile the applications from scratch.
    await linkInstalled(path(""));
    if (TESTED !== undefined) {
      // CI's own build has compiled the framework from scratch, and checked the types of the applications.
      copyCompiled(path(""));
      await shell(
        "rm -r $(ls -d apps/*/dist apps/*/*/dist apps/trading/adapters/*/dist loadtest/dist | grep -v apps/framework/host/)",
      );
      for (const file of repositoryFiles(path(""), "apps/*/tsconfig.json", ":!apps/framework/host")) {
        const settings = readFileSync(path(file), "utf8");
        writeFileSync(path(file), settings.replace('"compilerOptions": {', '$& "noCheck": true,'));
      }
    }
    for (const name of ["commander", "lockstep"]) rmSync(path(`node_modules/${name}`), { recursive: true });
    await reader.follow(trying.replace("npx autocannon", "$& --duration 1"));
    await expectWebUi();
    await reader.stop();
    await shell("git checkout -q apps");
    copyCompiled(path("")); // The start has compiled only the application.
    rmSync(path("apps/trading/dist"), { recursive: true }); // It must compile without the deleted layers.
    await reader.follow(changing);
    for (const text of ['"status":"filled"', '"holdId"', "requests in", "Kept trading"]) {
      expect(reader.transcript).toContain(text);
    }
    expect(reader.transcript).toMatch(/"bids":\[\["3\d{3}\.\d0","/); // The bots move the price.
    const answer = await fetch(`${folder.url}/v1/counter/total`, { headers: { "X-Lockstep-Key": "dev" } });
    expect(await answer.json()).toEqual({ total: 0 });
    await shell("git commit -qam Keep");
  });

  test("starts afresh, and the CLI talks to it", async () => {
    await startAfresh();
    await expectToServe("book BTC-USD", "65010.00");
    await shell(`tar -cf '${foldedFramework}' --exclude domain/dist/exchange ${FRAMEWORK_BUILDS}`);
  });

  checkSources("trading", /stripe|pdfkit|jsqr/);
  checkFolding("trading");
  // Each check is a whole build, so CI checks only the smaller fork.
  if (TESTED !== "none") checkBuild("trading");

  describe("without every optional part", () => {
    test("is made by a second keep, which gives it a name and a short README", async () => {
      const [command] = /npm run keep -- trading --without .*/.exec(readFileSync(FORK_PAGE, "utf8"))!;
      await shell("git checkout -q ."); // A test may have recorded a log.
      expect(await shell(`${command} --name "Acme & Co"`)).toContain("If your nodes have data");
      await shell("git commit -qam Less");
      expect(
        await shell(
          "git ls-files 'apps/trading/adapters/*/*' '*/deprecated/*' '*.release.test.ts' 'cluster/*.test.ts' domain/bank",
        ),
      ).toBe("");
      const readme = readFileSync(path("README.md"), "utf8");
      expect(readme).toMatch(/^# Acme & Co\n[^]*npm run test:product/);
      expect(JSON.parse(readFileSync(path("package.json"), "utf8"))).toMatchObject({ name: "acme-co" });
    });

    checkSources("trading", /stripe|pdfkit|jsqr|jspurefix|ibantools|csv-parse/);

    test("starts under that name, with a rule of its own", async () => {
      await addRuleOf("exchange");
      const output = await startAfresh();
      expect(output).toContain("Acme & Co: node 1 is ready");
      expect(output).not.toContain("Lockstep trading");
      await expectToServe("book BTC-USD", "65010.00");
      expect(await (await fetch(folder.url)).text()).toContain("<title>Acme &amp; Co</title>");
      await expectNoLeftovers(output, Object.keys(options) as Option[]);
    });

    checkBuild("trading", "apps/trading/test/fork");
  });
});

describe("the theatre fork", () => {
  afterAll(() => folder.remove());

  /** Follows the page on forks, which this block reads in two parts. */
  let reader: PageRunner;
  let updating: string;

  test("is made as its page says", async () => {
    let page: string;
    [reader, page] = await readerOf(FORK_PAGE, "my-venue");
    const [cloning, rest] = splitBefore(page, 'npm run keep -- theatre --name "Old Town Theatre"');
    let forking: string;
    [forking, updating] = splitBefore(rest, "git fetch upstream");
    // The trading fork has shown that a fresh clone installs and compiles. This page would do so twice more.
    await reader.follow(cloning);
    await linkInstalled(path(""));
    copyCompiled(path(""));
    rmSync(path("apps/theatre/dist"), { recursive: true });
    await reader.follow(splitBefore(forking, "npm start")[0]);
    expect(reader.transcript).toMatch(/begins with these versions.*ticketing \d+, accounts \d+/);
  });

  checkSources("theatre", /lightweight-charts/);
  checkFolding("theatre");

  test("starts with a rule of its own", async () => {
    await addRuleOf("ticketing");
    // With these times, the compiler compares each source with the one that it has checked.
    const outdating = `find ${FRAMEWORK_BUILDS} -name '*.tsbuildinfo' -exec touch -t 200001010000 {} +`;
    if (existsSync(foldedFramework)) await shell(`tar -xf '${foldedFramework}' && ${outdating}`);
    const output = await startAfresh();
    await expectToServe("shows", "on sale");
    await expectNoLeftovers(output, ["fix", "binance", "customers"]);
  });

  checkBuild("theatre", "apps/theatre/test/fork");

  test("refuses the log of an earlier version, and names the build that opens it", async () => {
    const replaying = `
      import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
      import { serviceVersionsOf } from "@lockstep/host/node/versions/service-versions";
      import { application } from "./apps/theatre/dist/application.js";
      import { readRecorded } from "./apps/framework/testing/test/recorded/recorded-log.ts";
      const { batches, recorded } = readRecorded("../upstream/apps/theatre/test/recorded", 8);
      const versions = serviceVersionsOf(application);
      const machine = new StateMachine({ ...recorded, services: () => application.services(), versions });
      for (const batch of batches) if (machine.halt === undefined) machine.apply(batch);
      console.log(machine.halt.error.message);`;
    expect(await folder.runIn(clone, "node", "-e", replaying)).toMatch(/version \d of \w+ .*--with-past/);
  });

  test("with that rule and its data, merges a release that adds a version, and replays its past unchanged", async () => {
    await shell("git checkout -q ."); // A test may have recorded a log.
    const replayed = async (): Promise<string> =>
      /state hash:? +(\w+)/.exec(await shell("node apps/cli/dist/main.js replay --data data/theatre"))![1];
    const before = await replayed();

    makeLaterRelease(join(folder.directory, "upstream"));
    await folder.runIn("upstream", "git", "commit", "-qam", "Later");
    const [fetching, merging] = splitBefore(updating, "npm run keep -- theatre");
    await reader.follow(fetching);
    await linkInstalled(path("../release"));
    copyCompiled(path("../release"));
    await reader.follow(merging);
    // `keep` gives the same files each time, also the name, so only a release's own changes can conflict.
    const ofRelease = await folder.runIn(
      "upstream",
      "git",
      "diff",
      "--name-only",
      "HEAD~",
      ":!domain/exchange",
    );
    expect(await shell("git diff --name-only HEAD~")).toBe(ofRelease);
    expect(comparisonsIn("theatre")).toEqual([`version >= ${nextVersionOf(ticketingContract)}`]);
    await shell("npx tsc -b --noCheck domain/ticketing apps/framework/host");
    expect(await replayed()).toBe(before);
  });
});

test("a fork that has data keeps all versions, also when it merges a release in a folder without data", async () => {
  [folder, clone] = [new WorkFolder(), "fork"];
  onTestFinished(() => folder.remove());
  Object.assign(folder.env, COMMITTER);
  await folder.run("git", "clone", "--quiet", "--shared", repositoryRoot, clone);
  await shell("git branch published && mkdir -p data/theatre");
  // This repository's tests replay these logs with these rules.
  const changed =
    "git diff --name-only published HEAD -- 'domain/*.ts' apps/theatre/test/recorded ':!domain/exchange'";
  expect(keep(path(""), "theatre").oldestVersions).toBeUndefined();
  expect(await shell(`git commit -qam Keep && git branch lockstep && ${changed}`)).toBe("");

  await shell("git worktree add -q ../release published");
  makeLaterRelease(path("../release"));
  await shell(
    "cd ../release && git commit -qam Later && git checkout -q lockstep && git read-tree -u --reset published",
  );
  keep(path("../release"), "theatre");
  expect(await shell(`git -C ../release commit -qam Update && git merge -q lockstep && ${changed}`)).toBe("");
});

describe("the framework fork", () => {
  afterAll(() => folder.remove());

  test("is made only when git knows every file that it deletes", async () => {
    [folder, clone] = [await CleanClone.make(), ""];
    Object.assign(folder.env, COMMITTER);
    writeFileSync(path("apps/exchange/mine.ts"), "");
    await expect(shell("node apps/framework/tools/dist/fork/main.js framework")).rejects.toMatchObject({
      stderr: expect.stringContaining("apps/exchange/mine.ts"),
    });
    expect(await shell("rm apps/exchange/mine.ts && git status --porcelain")).toBe("");
    expect(await shell("npm run keep -- framework && git commit -qam Keep")).toContain("apps/exchange");
    expect(await shell("git status --porcelain")).toBe("");
  });

  test("starts, the CLI talks to it, and SIGTERM stops it", async () => {
    rmSync(path("apps/examples/counter/dist"), { recursive: true });
    await startAfresh();
    await expectToServe("ask total", '"total":0');
    await folder.stopNodes(); // Sends SIGTERM to npm alone.
    await expect(fetch(folder.url)).rejects.toThrow("fetch failed");
  });

  checkSources("framework", /stripe/);
  checkBuild("framework");
});

/** The framework has none, and is not folded. */
function ownServiceOf(product: string): string[] {
  return products[product].services.slice(0, 1).map(({ name }) => name);
}

/** Adds the tests of a fork as `keep` leaves it. @param lacks packages of the other products */
function checkSources(product: string, lacks: RegExp): void {
  test("lacks the rest with its packages, and a second keep changes nothing", async () => {
    expect(existsSync(path("apps/exchange"))).toBe(false);
    const locked = readFileSync(path("package-lock.json"), "utf8");
    expect(locked).not.toMatch(new RegExp(`node_modules/(${lacks.source})"`));
    expect(keep(path(""), product).deleted).toEqual([]);
    expect(await shell("git status --porcelain")).toBe("");
  });

  test.each((TESTED ?? product) === product ? [product] : [])("passes its tests", async () => {
    expect(await shell(`npm test -- ${TESTED === product ? AFFECTED_TESTS : ""}`)).toMatch(
      /Test Files .*\d+ passed/,
    );
    if (TESTED === undefined) await shell("npm run test:thorough"); // It throws if a test fails.
  });
}

function checkFolding(product: string): void {
  test("has only today's rules, and passes lint", async () => {
    expect(comparisonsIn(product)).toEqual([]);
    expect(await shell("git ls-files '*/legacy/*' '*/from-release-*' ':!cluster'")).toBe("");
    await shell("npx oxlint apps domain && npx oxfmt --check apps domain");
  });
}

/** Adds the tests that need a whole build. @param ownTest that of the fork's own rule, so that one build checks both */
function checkBuild(product: string, ownTest = ""): void {
  test("compiles, and passes the tests of its manual and its own", async () => {
    const excluded = product === "framework" ? WITHOUT_DISCARDED_ERRORS : WITHOUT_ARCHITECTURE;
    const output = await shell(`npm test -s -- ${ownTest} ${FEW_TESTS} --reporter verbose ${excluded}`);
    expect(output).toMatch(/Test Files .*\d+ passed/);
    expect(output).toContain(ownTest);
  });

  test.each(ownServiceOf(product))(
    "gives this repository's replies and hashes for the newest log",
    async () => {
      const replays = `npx vitest run --mode thorough ${products[product].application}/test/recorded-logs`;
      expect(await shell(`NO_COLOR=1 ${replays} -t 'answered as it was'`)).toMatch(/Tests +1 passed/);
    },
  );

  test("replays and records its logs", async () => {
    expect(await shell("npm run record")).toContain(`in ${products[product].application}/test`);
  });

  test("runs its load test with autocannon", async () => {
    const options = "--seconds 0.2 --warmup-seconds 0.1 --connections 2 --json";
    const output = await shell(`npm run -s loadtest -- http ${options}`);
    expect(output).toMatch(/"200": \d/);
    expect(output).not.toMatch(/"(non2xx|errors)": [1-9]/);
  });
}

/**
 * Prepares to follow a page that begins with `git clone`, in a folder that has nothing but the last commit as `upstream`.
 *
 * @returns the reader, and the page's text
 */
async function readerOf(page: string, into: string): Promise<[PageRunner, string]> {
  [folder, clone] = [new WorkFolder(), into];
  Object.assign(folder.env, COMMITTER);
  await folder.run("git", "clone", "--quiet", "--shared", repositoryRoot, "upstream");
  await folder.runIn("upstream", "git", "checkout", "--quiet", "-B", "main");
  const reader = await PageRunner.in(folder);
  onTestFinished(() => reader.stop());
  const text = readFileSync(page, "utf8").replace("<this repository>", join(folder.directory, "upstream"));
  return [reader, text];
}

/** Splits a page before a command, so that a test can act between two lines of a block. */
function splitBefore(page: string, command: string): [string, string] {
  const at = page.indexOf(`\n${command}\n`);
  expect(at, `the page has ${command}`).toBeGreaterThan(0);
  return [`${page.slice(0, at)}\ntrue\n\`\`\`\n`, `\n\`\`\`sh${page.slice(at)}`]; // A block must not be empty.
}

/** Lists the comparisons with a version in a product. Its example extensions count their own versions. */
function comparisonsIn(product: string): string[] {
  const { application, services } = products[product];
  const folders = [application, "domain/bank", ...services.map((service) => service.folder)];
  return repositoryFiles(path(""), ...folders)
    .filter((file) => /\.tsx?$/.test(file) && !/\/(test|testing)\/|^apps\/\w+\/extensions\//.test(file))
    .flatMap((file) => readFileSync(path(file), "utf8").match(/\bversion ([<>]=?|[=!]==) [A-Z\d]\w*/g) ?? []);
}

/** Makes and commits the changes that the README of a service prints. */
async function addRuleOf(service: string): Promise<void> {
  await shell("git checkout -q ."); // A test may have recorded a log.
  const reader = await PageRunner.in(folder);
  await reader.type(`cd ${clone}`);
  await reader.follow(forkExampleIn(path(`domain/${service}/README.md`)));
  await shell("git add -A && git commit -qm Rule");
}

/** Runs `npm start` without the data from before the fork. @returns its output */
async function startAfresh(): Promise<string> {
  await shell("rm -rf data");
  onTestFinished(() => folder.stopNodes());
  return folder.startNode(clone, "npm", "start", "--");
}

/** Searches all that the running fork shows to people: its output, help, routes, screens and manual. */
async function expectNoLeftovers(output: string, parts: readonly Option[]): Promise<void> {
  const read = (file: string): [string, string] => [file, readFileSync(path(file), "utf8")];
  const pages = repositoryFiles(path(""), "*.md").map(read);
  const built = "apps/framework/web/dist/page";
  const screens = readdirSync(path(built), { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(js|html)$/.test(file))
    .map((file) => read(`${built}/${file}`));
  expect(screens.length).toBeGreaterThan(3);
  const texts = new Map([["npm start", output], ...screens, ...pages.filter(([page]) => page !== FORK_PAGE)]);
  for (const line of [
    "npm start -- --help",
    "npm run -s lockstep -- --help",
    "npm run -s lockstep -- contract",
  ]) {
    texts.set(line, await shell(line));
  }
  for (const route of ["/docs/openapi.json", "/docs/asyncapi.json"]) {
    const answer = await fetch(folder.url + route, { headers: { "X-Lockstep-Key": "dev" } });
    expect(answer.status, route).toBe(200);
    texts.set(route, await answer.text());
  }
  const found = parts.flatMap((part) =>
    [...texts].flatMap(
      ([place, text]) => mentions[part].exec(text)?.map((each) => `${place}: ${each}`)[0] ?? [],
    ),
  );
  expect(found).toEqual([]);
  const isShown = (picture: string): boolean => pages.some(([, text]) => text.includes(basename(picture)));
  expect(repositoryFiles(path(""), "docs/*.png").filter((picture) => !isShown(picture))).toEqual([]);
}

async function expectToServe(command: string, answer: string): Promise<void> {
  expect(await shell(`npm run -s lockstep -- ${command}`)).toContain(answer);
  await expectWebUi();
}

async function expectWebUi(): Promise<void> {
  // `npm start` builds it in the background.
  await until(() => existsSync(path("apps/framework/web/dist/page/entries.json")), "the web UI");
  expect(await (await fetch(folder.url)).text()).toContain("/assets/");
}
