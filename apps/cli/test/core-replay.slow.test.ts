import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { ExchangeProcess, order, replayed } from "@lockstep/test-kit/processes/exchange-process";
import { lockstep, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type CallFrame, InspectorClient } from "./inspector-client.ts";

const assembly = new URL("../../../domain/exchange/core/assembly/", import.meta.url);

/** A node's log: the demo, an order that rests, one that trades with it, and one that the exchange refuses. */
let node: ExchangeProcess;
let traded: number;
let refused: number;

beforeAll(async () => {
  node = await ExchangeProcess.start();
  const resting = order({ side: "buy", priceTicks: 65_005, quantityLots: 7 });
  const selling = { ...resting, accountId: 2, side: "sell", quantityLots: 3 };
  await node.command("exchange/place-order", resting);
  traded = (await node.command("exchange/place-order", selling)).position;
  refused = (await node.command("exchange/place-order", { ...selling, postOnly: true })).position;
  await node.terminate();
});
afterAll(stopProcesses);

test("a replay ends in the same state with each build of the core, and without one", async () => {
  const [plain, ...compiled] = await Promise.all(
    ["none", "webassembly", "javascript"].map((core) => replayed(node.directory, "--core", core)),
  );
  expect(plain!.position).toBeGreaterThanOrEqual(refused);
  expect(compiled).toEqual([plain, plain]);
});

test("a debugger stops in the core's text, where a breakpoint holds and records show their fields", async () => {
  const { client, program } = await debuggedAt(traded);
  const begun = await client.nextPause();
  expect(placeOf(client, begun)).toEqual(lineWith("entry.ts", "function place("));
  expect(await client.shownProperties(begun, "message")).toMatchObject({ accountId: 2, quantityLots: 3 });

  const line = lineWith("matching.ts", "const isFilled =");
  await client.send("Debugger.setBreakpointByUrl", line);
  await client.send("Debugger.resume");
  const matched = await client.nextPause();
  expect(placeOf(client, matched)).toEqual(line);
  const callers = matched.slice(0, 6).map(({ functionName }) => functionName);
  expect(callers).toEqual(["exchange", "match", "trade", "enter", "placeLimitOrder", "place"]);
  expect(await client.evaluate(matched, "[price, quantity]")).toEqual([65_005, 3]);
  expect(await client.shownProperties(matched, "maker")).toMatchObject({ account: 1, remaining: 7 });
  expect(await client.shownProperties(matched, "market")).toMatchObject({ bestBid: 65_005 });
  expect(await client.shownProperties(matched, "levelAt(market, price)")).toMatchObject({ quantity: 7 });

  const { sourceMapURL } = client.scripts.get(matched[0]!.location.scriptId)!;
  const map = JSON.parse(Buffer.from(sourceMapURL.split(",")[1]!, "base64").toString());
  expect(map.sourcesContent).toEqual([readFileSync(fileURLToPath(line.url), "utf8")]);

  await client.send("Debugger.resume");
  client.close();
  const { code, stdout } = await program.ended;
  expect(code).toBe(0);
  expect(stdout).not.toContain("did not stop");
});

test("a step into a line skips the accessors of records, with the ignore list of the manual", async () => {
  const { client, program } = await debuggedAt(traded);
  await client.nextPause();
  const files = new Set<string>();
  for (let steps = 0; steps < 40; steps++) files.add(placeOf(client, await client.step("stepInto")).url);
  expect([...files].filter((url) => !url.startsWith(assembly.href))).toEqual([]);
  expect(files).toContain(`${assembly.href}rules.ts`);
  client.close();
  expect((await program.ended).code).toBe(0);
});

test("a command that the core leaves to TypeScript stops in the core, and then before its handler", async () => {
  const { client, program } = await debuggedAt(refused);
  expect((await client.nextPause())[0]!.functionName).toBe("place");
  await client.send("Debugger.resume");
  expect(await client.evaluate(await client.nextPause(), "[position, command.name]")).toEqual([
    refused,
    "PlaceOrder",
  ]);
  client.close();
  expect((await program.ended).code).toBe(0);
});

test("a replay refuses to stop in WebAssembly, and names the build that can", async () => {
  const { code, stderr } = await lockstep(
    "replay",
    "--data",
    node.directory,
    "--core",
    "webassembly",
    "--break-at",
    "5",
  );
  expect([code, stderr]).toEqual([1, expect.stringContaining("use --core javascript")]);
});

test.each([
  ["javascript", true],
  ["webassembly", false],
])(
  "a node with LOCKSTEP_CORE=%j starts from the log; it loads the JavaScript build: %s",
  async (core, isLoaded) => {
    const program = startNode(core, "--inspect=127.0.0.1:0");
    await program.prints(/Ctrl-C/);
    const client = await InspectorClient.attach(/ws:\/\/\S+/.exec(program.stderr)![0]);
    await client.send("Debugger.enable");
    const urls = [...client.scripts.values()].map(({ url }) => url);
    expect(urls.includes(`${assembly.href}matching.ts`)).toBe(isLoaded);
    expect(urls.some((url) => url.includes("/javascript-core/"))).toBe(isLoaded);
    client.close();
    program.isToEnd = true;
    program.child.kill("SIGTERM");
    expect((await program.ended).code).toBe(0);
  },
);

test("a node refuses an unknown build, and lists the known ones", async () => {
  const { code, stderr } = await startNode("wasm").ended;
  expect([code, stderr]).toEqual([
    1,
    "LOCKSTEP_CORE is wasm: set it to one of webassembly, javascript, none\n",
  ]);
});

function startNode(core: string, ...nodeFlags: string[]): Program {
  const args = ["--node", "1", "--data", node.data, "--port", "0", "--client-port", "0"];
  return new Program("apps/exchange/dist/main.js", args, { nodeFlags, environment: { LOCKSTEP_CORE: core } });
}

/** Starts a replay with the JavaScript build, and attaches to it. */
async function debuggedAt(position: number): Promise<{ client: InspectorClient; program: Program }> {
  const options = ["--core", "javascript", "--break-at", `${position}`, "--inspect", "127.0.0.1:0"];
  const program = new Program("apps/cli/dist/main.js", ["replay", "--data", node.directory, ...options]);
  await until(() => /ws:\/\/\S+/.test(program.stderr), "the inspector listens");
  const client = await InspectorClient.attach(/ws:\/\/\S+/.exec(program.stderr)![0]);
  await client.send("Debugger.enable");
  await client.send("Debugger.setBlackboxPatterns", {
    patterns: ["-messages\\.|/contract/codec/|/javascript-core/"],
  });
  await client.send("Runtime.runIfWaitingForDebugger");
  return { client, program };
}

/** A line as the inspector protocol names it, counted from 0. */
interface Line {
  readonly url: string;
  readonly lineNumber: number;
}

function lineWith(name: string, text: string): Line {
  const url = new URL(name, assembly);
  const lines = readFileSync(url, "utf8").split("\n");
  return { url: url.href, lineNumber: lines.findIndex((line) => line.includes(text)) };
}

function placeOf(client: InspectorClient, [frame]: readonly CallFrame[]): Line {
  const { scriptId, lineNumber } = frame!.location;
  return { url: client.scripts.get(scriptId)!.url, lineNumber };
}
