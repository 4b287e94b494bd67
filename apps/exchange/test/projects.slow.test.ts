import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { hasChromium, launchChromium } from "@lockstep/test-kit/processes/chromium";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { WorkFolder } from "../../host/test/work-folder.ts";

// Projects that `create` makes from the packed package.

const KEY = { "x-lockstep-key": "dev" };

const folder = new WorkFolder();
afterAll(() => folder.remove());

let transcript: string;
beforeAll(async () => {
  const packed = await folder.install();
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
  const first = join(folder.directory, "counter");
  await folder.seedInstallations(`cp -al '${first}/node_modules' . && cp '${first}/package-lock.json' .`);
});

test("the page on the first service works as printed", () => {
  expect(transcript).toMatch(/Tests .*2 passed/);
});

test("npx lockstep create makes a project of its own, without the theatre's libraries, which is tested, simulated, started and changed", async () => {
  const created = await folder.run("npx", "lockstep", "create", "coffee-shop");
  expect(created).toContain("cd coffee-shop");
  const project = "coffee-shop";
  expect(await folder.runIn(project, "npm", "test")).toMatch(/Tests .*5 passed/);
  const isIn = (at: string) => (name: string) => existsSync(join(folder.directory, at, "node_modules", name));
  const theatres = ["stripe", "pdfkit", "passkit-generator"];
  expect([theatres.filter(isIn("")), theatres.filter(isIn(project))]).toEqual([theatres, []]);
  const simulated = await folder.runIn(project, "sh", "-c", "npm run simulate -- --seeds 2 --threads 1");
  expect(simulated).toMatch(/^services: 1 seeds.* requests with a reply/m);
  expect(simulated).toMatch(/^clients: 1 seeds.* calls applied/m);

  const printed = await folder.startNode(project, "--enable-source-maps", "dist/main.js");
  expect(printed).toContain(`  npx lockstep send add '{"amount":1}'\n  npx lockstep ask total\n`);
  expect(await folder.runIn(project, "npx", "lockstep", "send", "add", '{"amount":5}')).toContain(
    '{"total":5}',
  );
  expect(await (await fetch(`${folder.url}/v1/coffee-shop/total`, { headers: KEY })).json()).toEqual({
    total: 5,
  });
  expect(await (await fetch(folder.url)).text()).toContain("<!doctype html>");
  const readme = readFileSync(join(folder.directory, project, "README.md"), "utf8");
  const client = /```ts\n(.*?)```/s.exec(readme)![1]!.replace("http://127.0.0.1:8080", folder.url);
  writeFileSync(join(folder.directory, project, "client.ts"), client);
  const page = join(folder.directory, project, "page");
  mkdirSync(page);
  writeFileSync(join(page, "app.tsx"), "export const App = () => <p />;"); // The page has tools of its own.
  await folder.runIn(project, "npm", "run", "build");
  expect(await folder.runIn(project, process.execPath, "dist/client.js")).toBe("{ total: 10 }\n");
  await folder.stopNodes();

  // The build makes codecs for a new command of the contract, and names the missing handler.
  const path = join(folder.directory, project, "coffee-shop-contract.ts");
  const contract = readFileSync(path, "utf8");
  writeFileSync(
    path,
    contract.replace(
      "  queries: {",
      '  queries: {\n    Sum: { id: 21, doc: "", reply: "TotalState", fields: {} },',
    ),
  );
  await expect(folder.runIn(project, "npm", "run", "build")).rejects.toMatchObject({
    stdout: expect.stringContaining("Property 'onSum' is missing"),
  });
});

test("npx lockstep create --like wallet makes a service in one file that holds and pays money", async () => {
  const created = await folder.run("npx", "lockstep", "create", "purse", "--like", "wallet");
  expect(created).toContain("  purse.ts\n");
  expect(await folder.runIn("purse", "npm", "test")).toMatch(/Tests .*4 passed/);
  await folder.startNode("purse", "--enable-source-maps", "dist/main.js");
  const readme = readFileSync(join(folder.directory, "purse/README.md"), "utf8");
  const answers: string[] = [];
  for (const [, kind, request, fields] of readme.matchAll(/^ {4}npx lockstep (\w+) (\S+) '(.*)'$/gm)) {
    answers.push(await folder.runIn("purse", "npx", "lockstep", kind!, request!, fields!));
  }
  expect(answers.at(-1)).toContain('"free":"70.00"');
  await folder.stopNodes();
});

test("npx lockstep create --like appointments makes a service that runs with --production", async () => {
  await folder.run("npx", "lockstep", "create", "clinic", "--like", "appointments");
  expect(await folder.runIn("clinic", "npm", "test")).toMatch(/Tests .*3 passed/);
  const lockstep = (...words: string[]): Promise<string> =>
    folder.runIn("clinic", "npx", "lockstep", ...words);
  await folder.startNode("clinic", "dist/main.js"); // The first start writes the numbers.
  await folder.stopNodes();
  await folder.startNode("clinic", "dist/main.js", "--production");
  await lockstep("create-key", "1", "--out", "operator.key");
  const booking = '{"doctor": "Okafor", "startsAt": "2099-03-01T14:00Z", "phone": "+15550100"}';
  await lockstep("--key-file", "operator.key", "send", "book", booking);
  expect(await lockstep("--key-file", "operator.key", "ask", "upcoming")).toContain("Okafor");
  await folder.stopNodes();
});

test.each([
  { like: "exchange", screens: "trading", command: "order buy BTC-USD 0.25", answer: "filled" },
  {
    like: "theatre",
    screens: "theatre",
    command: "hold 1 --best 2",
    answer: "buy it with: npx lockstep buy",
  },
])(
  "npx lockstep create --like $like makes the whole product, with its page and CLI",
  async ({ like, screens, command, answer }) => {
    await folder.run("npx", "lockstep", "create", like, "--like", like);
    expect(await folder.runIn(like, "npm", "test")).toMatch(/Tests .*1 passed/);
    await folder.startNode(like, "dist/main.js");
    const page = await (await fetch(folder.url)).text();
    expect(
      [...page.matchAll(/<script [^>]*src="\/assets\/(trading|theatre)/g)].map(([, name]) => name),
    ).toEqual([screens]);
    expect(await folder.runIn(like, "npx", "lockstep", ...command.split(" "))).toContain(answer);
    await folder.stopNodes();
  },
);

test.skipIf(!hasChromium)(
  "npx lockstep create --like prediction-market makes an extension with a screen, which dev reloads",
  async () => {
    const created = await folder.run("npx", "lockstep", "create", "odds", "--like", "prediction-market");
    expect(created).toContain("  prediction-market.numbers.json\n");
    expect(await folder.runIn("odds", "npm", "test")).toMatch(/Test Files .*1 passed/);
    const [reader, browser] = [await PageRunner.in(folder), await launchChromium()];
    onTestFinished(async () => void (await Promise.all([browser.close(), reader.stop()])));
    await reader.type("cd odds");
    await reader.type("npx lockstep dev");
    const page = await browser.newPage();
    page.setDefaultTimeout(90_000);
    await page.goto(`${folder.url}/#predictions`);
    await page.getByRole("textbox", { name: "Question" }).fill("Will it rain?");
    await page.getByRole("button", { name: "Create" }).click();
    await page.getByRole("button", { name: "Mint" }).click();
    await page.getByText("10 YES, 10 NO").waitFor();

    const path = join(folder.directory, "odds/prediction-market-ui.tsx");
    writeFileSync(path, readFileSync(path, "utf8").replace("Your shares", "Holdings"));
    await page.getByText("Holdings").waitFor();
    expect(reader.transcript.match(/ runs at /g)).toHaveLength(1);
  },
);
