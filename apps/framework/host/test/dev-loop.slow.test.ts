import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { command, query } from "@lockstep/test-kit/processes/node-request";
import { testKit } from "@lockstep/test-kit/test-kit";
import { until } from "@lockstep/test-kit/until";
import { afterEach, beforeEach, expect, test } from "vitest";
import { application } from "../../../examples/counter/counter.ts";
import { repositoryRoot } from "../node/application-folder.ts";
import type * as devLoop from "../tools/dev/dev-loop.ts";
import type * as sources from "../tools/dev/source.ts";

/** Compiled modules, because they start compiled programs. */
const { DevLoop } = (await import("../dist/tools/dev/dev-loop.js")) as typeof devLoop;
const { sourceAt } = (await import("../dist/tools/dev/source.js")) as typeof sources;

let folder = "";
let file = "";
const printed: string[] = [];
const questions: string[] = [];
let answer = true;
let loop: devLoop.DevLoop | undefined;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "lockstep-dev-"));
  symlinkSync(join(repositoryRoot, "node_modules"), join(folder, "node_modules"));
  file = join(folder, "counter.ts");
  printed.length = questions.length = 0;
  answer = true;
});

afterEach(async () => {
  await loop?.stop();
  rmSync(folder, { recursive: true, force: true });
});

function edit(from: string, to: string, path: string = file): void {
  const text = readFileSync(path, "utf8");
  expect(text).toContain(from);
  const draft = join(folder, "draft");
  writeFileSync(draft, text.replace(from, to));
  renameSync(draft, path); // One change, however busy the machine is.
}

const runs = (count: number): Promise<void> =>
  until(() => printed.filter((line) => line.includes("runs at")).length === count, `start ${count}`);

/** Makes the loop for `file`. @returns the node's URL */
async function openLoop(): Promise<string> {
  const [port, clientPort] = await firstOfFreePorts(2, 1);
  loop = new DevLoop(sourceAt(file), {
    data: join(folder, "data"),
    options: ["--port", `${port}`, "--client-port", `${clientPort}`],
    print: (line) => void printed.push(line),
    ask(question) {
      questions.push(question);
      return Promise.resolve(answer);
    },
  });
  return `http://127.0.0.1:${port}`;
}

test("a changed service answers its whole past anew, and its developer chooses the state", async () => {
  cpSync(join(repositoryRoot, "apps/examples/counter/counter.ts"), file);
  const url = `${await openLoop()}/v1/counter`;
  const headers = { "X-Lockstep-Key": "dev", "Content-Type": "application/json" };
  const add = (amount: number): Promise<unknown> =>
    fetch(`${url}/add`, { method: "POST", headers, body: JSON.stringify({ amount }) }).then((reply) =>
      reply.json(),
    );
  const total = async (): Promise<unknown> => (await fetch(`${url}/total`, { headers })).json();

  await loop!.start();
  await runs(1);
  await add(5);
  await add(0);
  await add(7);
  expect(await total()).toMatchObject({ total: 12 });

  edit("amount === 0", "amount > 6");
  await runs(2);
  expect(printed.join("\n")).toContain(
    'Add {"amount":0}, was refused (NOTHING_TO_ADD), and would now be accepted with {"total":5}',
  );
  expect(printed.join("\n")).toContain(
    'Add {"amount":7}, was accepted with {"total":12}, and would now be refused (NOTHING_TO_ADD)',
  );
  expect(await total()).toMatchObject({ total: 5 });

  answer = false;
  edit("amount > 6", "amount > 4");
  await until(() => printed.at(-1)!.includes("The old code keeps running"), "the old code");
  expect(await total()).toMatchObject({ total: 5 });

  answer = true;
  // The loop runs in this process, so it takes edits without an `await` between them for one change.
  edit("amount > 4", "amount > 6");
  edit("state: { total }", 'state: { total, count: u53("how many") }');
  await runs(3);
  edit("state.total += amount;", "state.total += amount;\n        state.count++;");
  edit(
    "Total: { reply: { total }, handle: (_, { state }) => ({ total: state.total }) }",
    'Total: { reply: { total, count: u53("how many") }, handle: (_, { state }) => ({ total: state.total, count: state.count }) }',
  );
  await runs(4);
  expect(await total()).toMatchObject({ total: 5, count: 2 });

  edit("amount > 6", "amont > 6");
  await until(
    () => printed.at(-1)!.includes("has errors: the last version keeps running"),
    "the compiler's errors",
  );
  expect(await total()).toMatchObject({ total: 5, count: 2 });
  expect(questions).toHaveLength(2);

  await loop!.stop();
  // The example refuses 0 and takes 7, unlike the code that was kept.
  const recorded = pathToFileURL(join(folder, "data/past.capture"));
  expect(() => testKit(application).past(recorded)).toThrow(
    'Add {"amount":0}, was accepted with {"total":5}, and would now be refused (NOTHING_TO_ADD)',
  );
});

const LOTTERY = `import { defineService, renamedFrom, u53 } from "@lockstep/host/service";
import { PRIZE } from "../shared/rules.ts";
const cents = u53("sum of the prizes");
export const application = defineService({
  name: "lottery", module: import.meta.url, doc: "Pays prizes.",
  state: { paid: cents },
  commands: {
    Enter: { handle(_, { now, schedule }) { schedule("Draw", now, 1); } },
    Check: { fields: { ticket: u53("its number") }, handle({ ticket }) { /* check */ } },
  },
  queries: { Paid: { reply: { cents }, handle: (_, { state }) => ({ cents: Object.values(state)[0]! }) } },
  timers: { Draw: { handle(_, { state, publish }) { publish("Won", { cents: (state.paid += PRIZE) }); } } },
  events: { Won: { fields: { cents } } },
});
`;

test("the loop follows imports, and reports timers, forbidden calls and lost data", async () => {
  const rules = join(folder, "shared/rules.ts");
  file = join(folder, "service/lottery.ts");
  for (const name of ["shared", "service"]) mkdirSync(join(folder, name));
  writeFileSync(rules, "export const PRIZE = 1;");
  writeFileSync(file, LOTTERY);
  const url = await openLoop();
  const paid = async (): Promise<unknown> => (await query(url, "lottery/paid")).body["cents"];
  const refused = async (change: () => void): Promise<string> => {
    const from = printed.length;
    change();
    await until(
      () => printed.slice(from).some((line) => line.includes("The old code keeps")),
      "the old code",
    );
    return printed.slice(from).join("\n");
  };
  await loop!.start();
  expect(existsSync(join(folder, "service/lottery.numbers.json"))).toBe(false);
  await command(url, "lottery/enter", {});
  await until(async () => (await paid()) === 1, "the draw");
  for (const ticket of [1, 2, 3]) await command(url, "lottery/check", { ticket });

  edit("= 1", "= 10", rules);
  await runs(2);
  expect(printed.join("\n")).toMatch(
    /timers .* published Won {"cents":1}, and would now publish Won {"cents":10}/,
  );

  answer = false;
  const calls =
    'if (ticket === 1) Date.now(); if (ticket === 2) Math.random(); if (ticket === 3) void fetch("");';
  const report = await refused(() => edit("/* check */", calls));
  for (const [at, advice] of ["context.now", "context.random", "effect"].entries()) {
    expect(report).toMatch(new RegExp(`"ticket":${at + 1}.*COMMAND_FAILED.*${advice}`));
  }

  const renamed = LOTTERY.replace("paid: cents", "total: cents").replace("state.paid", "state.total");
  expect(await refused(() => edit(readFileSync(file, "utf8"), renamed))).toContain(
    "paid has data, and is gone",
  );
  edit("total: cents", 'total: renamedFrom("paid", cents)');
  await runs(3);
  expect(await paid()).toBe(10);
});

/** A guest book with these fields in `Sign`, and these parts in front of it and of its effect. */
const book = (fields: string, commands = "", effects = "", more = ""): string => `
import { defineService, personal, renamedFrom, u32, u53, utf8 } from "@lockstep/host/service";
const [n, name] = [u32("a number"), personal(utf8(5, "a name"))];
export const application = defineService({
  name: "book", module: import.meta.url, doc: "Keeps the last entry.",
  state: { stars: n, sent: n, name },
  commands: { ${commands} Sign: { fields: { name, ${fields} }, handle(given: any, { state, start }) {
    state.stars += given.stars ?? given.points; state.name = given.name; start("Thank"); ${more}
  } } },
  effects: { ${effects} Thank: { result: { n }, run: async () => ({ n: 1 }), handle(outcome, { state }) {
    if (outcome.status === "succeeded") state.sent += outcome.result.n;
  } } },
  queries: { Last: { reply: { stars: n, sent: n, name }, handle: (_, { state }) => state } },
});`;

test("the log follows a draft through new ids, layouts and names, and a new effect leaves the past alone", async () => {
  writeFileSync(file, book("stars: n"));
  const url = await openLoop();
  const last = async (): Promise<unknown> => (await query(url, "book/last")).body;
  await loop!.start();
  await command(url, "book/sign", { name: "Ada", stars: 3 });
  await expect.poll(last).toEqual({ stars: 3, sent: 1, name: "Ada" });

  const spam = "Spam: { run: async () => {}, handle(_, { state }) { state.sent += 100; } },";
  const drafts = [
    book("age: n, stars: u53('wider')", "Clear: { handle() {} },", spam, 'start("Spam");'),
    book("points: renamedFrom('stars', u53('wider'))", "", spam, 'start("Spam");'),
  ];
  for (const [at, draft] of drafts.entries()) {
    edit(readFileSync(file, "utf8"), draft);
    await runs(at + 2);
    expect(await last()).toEqual({ stars: 3, sent: 1, name: "Ada" });
  }
  expect(questions).toEqual([]);
  await command(url, "book/sign", { name: "Bob", points: 2 });
  await expect.poll(last).toEqual({ stars: 5, sent: 102, name: "Bob" });

  edit("state.stars +=", "state.stars =");
  await runs(4);
  expect(printed.join("\n")).toContain("would leave other values in book.stars");
});
