import { existsSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hasChromium, launchChromium } from "@lockstep/test-kit/processes/chromium";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { WorkFolder } from "../../framework/host/test/work-folder.ts";

// Projects that `create` makes from the packed package.

const KEY = { "x-lockstep-key": "dev" };
const CLI = "node_modules/lockstep/dist/cli/main.js";
const TSC = "node_modules/.bin/tsc";
const THEATRE_LIBRARIES = ["stripe", "pdfkit", "passkit-generator"];
/** Arguments of `create`, by the project's name. These projects share one installation, compilation and test run. */
const SAMPLES = {
  "coffee-shop": [],
  purse: ["--like", "wallet"],
  clinic: ["--like", "appointments"],
  exchange: ["--like", "exchange"],
  odds: ["--like", "prediction-market"],
};

const folder = new WorkFolder();
afterAll(() => folder.remove());

const pathOf = (...names: readonly string[]): string => join(folder.directory, ...names);
const lockstep = (project: string, ...words: readonly string[]): Promise<string> =>
  folder.runIn(project, process.execPath, CLI, ...words);

let transcript: string;
/** Output of `create`, by the project's name. */
const created: Record<string, string> = {};
beforeAll(async () => {
  const packed = await folder.install();
  mkdirSync(pathOf("bin"));
  folder.env["PATH"] = `${pathOf("bin")}:${folder.env["PATH"]}`;
  beforeInstalling(packagesOf(".."));
  const installing = `npm init -y\nnpm install ${packed}\n`; // The folder has just run these lines.
  const reader = await PageRunner.in(folder);
  const page = readFileSync("docs/getting-started/first-service.md", "utf8");
  expect(page).toContain(installing);
  try {
    await reader.follow(page.replace(installing, ""));
  } finally {
    await reader.stop();
  }
  transcript = reader.transcript;
  // The other projects find the package among the folder's tools.
  await folder.run("sed", "-i", 's/"dependencies"/"devDependencies"/', "package.json");
  await createSamples();
});

/** Creates the projects in `samples`, with the packages that `create` has installed for the first service. */
async function createSamples(): Promise<void> {
  mkdirSync(pathOf("samples"));
  beforeInstalling("exit 0"); // Skips their own installation and build.
  for (const [name, like] of Object.entries(SAMPLES)) {
    created[name] = await folder.runIn("samples", process.execPath, pathOf(CLI), "create", name, ...like);
  }
  const names = Object.keys(SAMPLES);
  for (const name of ["", ...names]) {
    symlinkSync(pathOf("counter/node_modules"), pathOf("samples", name, "node_modules"));
  }
  await folder.run("cp", "counter/tsconfig.json", "samples");
  await folder.runIn("samples", TSC);
  for (const name of names) renameSync(pathOf("samples/dist", name), pathOf("samples", name, "dist"));
}

/** From now on, npm first runs this shell line in a project that has no packages yet. */
function beforeInstalling(line: string): void {
  const script = `#!/bin/sh -e\ntest -d node_modules || { ${line}; }\nPATH='${process.env["PATH"]}' exec npm "$@"\n`;
  writeFileSync(pathOf("bin/npm"), script, { mode: 0o755 });
}

/** Returns a shell line that starts a project with another's packages, so that npm only adds what is missing. */
function packagesOf(other: string): string {
  return `cp -al ${other}/node_modules .
    (cd node_modules && rm -rf .package-lock.json ${THEATRE_LIBRARIES.join(" ")})
    sed 's,file:lockstep,file:../lockstep,' ${other}/package-lock.json >package-lock.json`;
}

/** Runs the tests below a folder, without building again. @returns a line for each that has passed */
async function passedTests(below: string): Promise<string[]> {
  const options = ["--no-isolate", "--maxWorkers=1", "--testTimeout=120000", "--reporter=verbose"];
  const output = await folder.runIn(below, "node_modules/.bin/vitest", "run", ".test.ts", ...options);
  return output.split("\n").filter((line) => line.includes("✓"));
}

test("the page on the first service works as printed", () => {
  expect(transcript).toMatch(/Tests .*2 passed/);
});

test("the samples install none of the theatre's libraries, and pass their tests", async () => {
  const isIn = (at: string) => (name: string) => existsSync(pathOf(at, "node_modules", name));
  expect([THEATRE_LIBRARIES.filter(isIn("")), THEATRE_LIBRARIES.filter(isIn("counter"))]).toEqual([
    THEATRE_LIBRARIES,
    [],
  ]);
  const settingsOf = (project: string): string[] =>
    [".npmrc", "tsconfig.json"].map((file) => readFileSync(pathOf(project, file), "utf8"));
  for (const name of Object.keys(SAMPLES)) {
    expect(settingsOf(`samples/${name}`)).toEqual(settingsOf("counter"));
  }

  const passed = await passedTests("samples");
  const countIn = (name: string): number => passed.filter((line) => line.includes(`${name}/test/`)).length;
  expect(["coffee-shop", "purse", "clinic", "exchange"].map(countIn)).toEqual([5, 4, 3, 1]);
  expect(countIn("odds")).toBeGreaterThan(0);
});

test("npx lockstep create makes a project in classes, which is simulated, started and changed", async () => {
  expect(created["coffee-shop"]).toContain("cd coffee-shop");
  const project = "samples/coffee-shop";
  const readme = readFileSync(pathOf(project, "README.md"), "utf8");
  writeFileSync(pathOf(project, "client.ts"), /```ts\n(.*?)```/s.exec(readme)![1]!);
  mkdirSync(pathOf(project, "page"));
  writeFileSync(pathOf(project, "page/app.tsx"), "export const App = () => <p />;"); // The page has tools of its own.
  // It builds first.
  const simulated = await folder.runIn(project, "sh", "-c", "npm run simulate -- --seeds 2 --threads 1");
  expect(simulated).toMatch(/^services: 1 seeds.* requests with a reply/m);
  expect(simulated).toMatch(/^clients: 1 seeds.* calls applied/m);

  const printed = await folder.startNode(project, "--enable-source-maps", "dist/main.js");
  expect(printed).toContain(`  npx lockstep send add '{"amount":1}'\n  npx lockstep ask total\n`);
  expect(await lockstep(project, "send", "add", '{"amount":5}')).toContain('{"total":5}');
  expect(await (await fetch(`${folder.url}/v1/coffee-shop/total`, { headers: KEY })).json()).toEqual({
    total: 5,
  });
  expect(await (await fetch(folder.url)).text()).toContain("<!doctype html>");
  await folder.runIn(project, "sed", "-i", `s,http://127.0.0.1:8080,${folder.url},`, "dist/client.js");
  expect(await folder.runIn(project, process.execPath, "dist/client.js")).toBe("{ total: 10 }\n");
  await folder.stopNodes();

  // The build makes codecs for a new command of the contract, and names the missing handler.
  const path = pathOf(project, "coffee-shop-contract.ts");
  const contract = readFileSync(path, "utf8");
  writeFileSync(
    path,
    contract.replace(
      "  queries: {",
      '  queries: {\n    Sum: { id: 21, doc: "", reply: "TotalState", fields: {} },',
    ),
  );
  await expect(folder.runIn(project, TSC)).rejects.toMatchObject({
    stdout: expect.stringContaining("Property 'onSum' is missing"),
  });
});

test("npx lockstep create --like wallet makes a service in one file that holds and pays money", async () => {
  expect(created["purse"]).toContain("  purse.ts\n");
  await folder.startNode("samples/purse", "--enable-source-maps", "dist/main.js");
  const readme = readFileSync(pathOf("samples/purse/README.md"), "utf8");
  const answers: string[] = [];
  for (const [, kind, request, fields] of readme.matchAll(/^ {4}npx lockstep (\w+) (\S+) '(.*)'$/gm)) {
    answers.push(await lockstep("samples/purse", kind!, request!, fields!));
  }
  expect(answers.at(-1)).toContain('"free":"70.00"');
  await folder.stopNodes();
});

test("npx lockstep create --like appointments makes a service that runs with --production", async () => {
  const project = "samples/clinic";
  await folder.startNode(project, "dist/main.js"); // The first start writes the numbers.
  await folder.stopNodes();
  await folder.startNode(project, "dist/main.js", "--production");
  await lockstep(project, "create-key", "1", "--out", "operator.key");
  const booking = '{"doctor": "Okafor", "startsAt": "2099-03-01T14:00Z", "phone": "+15550100"}';
  await lockstep(project, "--key-file", "operator.key", "send", "book", booking);
  expect(await lockstep(project, "--key-file", "operator.key", "ask", "upcoming")).toContain("Okafor");
  await folder.stopNodes();
});

test("npx lockstep create --like exchange makes the whole product, with its page and CLI", async () => {
  await folder.startNode("samples/exchange", "dist/main.js");
  expect(await servedScreens()).toEqual(["trading"]);
  expect(await lockstep("samples/exchange", "order", "buy", "BTC-USD", "0.25")).toContain("filled");
  await folder.stopNodes();
});

test("npx lockstep create --like theatre makes the whole product, with its libraries, page and CLI", async () => {
  beforeInstalling(packagesOf("../counter"));
  await lockstep("", "create", "theatre", "--like", "theatre");
  expect(existsSync(pathOf("theatre/node_modules/stripe"))).toBe(true);
  expect(await passedTests("theatre")).toHaveLength(1);
  await folder.startNode("theatre", "dist/main.js");
  expect(await servedScreens()).toEqual(["theatre"]);
  expect(await lockstep("theatre", "hold", "1", "--best", "2")).toContain("buy it with: npx lockstep buy");
  await folder.stopNodes();
});

async function servedScreens(): Promise<string[]> {
  const page = await (await fetch(folder.url)).text();
  return Array.from(page.matchAll(/<script [^>]*src="\/assets\/(trading|theatre)/g), ([, name]) => name!);
}

test.skipIf(!hasChromium)(
  "npx lockstep create --like prediction-market makes an extension with a screen, which dev reloads",
  async () => {
    expect(created["odds"]).toContain("  prediction-market.numbers.json\n");
    const [reader, browser] = [await PageRunner.in(folder), await launchChromium()];
    onTestFinished(async () => void (await Promise.all([browser.close(), reader.stop()])));
    await reader.type("cd samples/odds");
    await reader.type("npx lockstep dev");
    const page = await browser.newPage();
    page.setDefaultTimeout(90_000);
    await page.goto(`${folder.url}/#predictions`);
    await page.getByRole("textbox", { name: "Question" }).fill("Will it rain?");
    await page.getByRole("button", { name: "Create" }).click();
    await page.getByRole("button", { name: "Mint" }).click();
    await page.getByText("10 YES, 10 NO").waitFor();

    const path = pathOf("samples/odds/prediction-market-ui.tsx");
    writeFileSync(path, readFileSync(path, "utf8").replace("Your shares", "Holdings"));
    await page.getByText("Holdings").waitFor();
    expect(reader.transcript.match(/ runs at /g)).toHaveLength(1);
  },
);
