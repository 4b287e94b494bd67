import { NodeProcess, replayed } from "@lockstep/test-kit/processes/node-process";
import { order } from "../demo-order.ts";
import { lockstep, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, expect, test } from "vitest";
import { InspectorClient } from "../../../cli/test/inspector-client.ts";
import { application } from "../../application.ts";
import { isCoreTested } from "../../testing/tested-core.ts";

const CLASSES_RUN = "the TypeScript classes execute every command";

/** A node's log: the demo, an order that rests, one that trades with it, and one that the exchange refuses. */
let node: NodeProcess;
let traded: number;
let refused: number;

beforeAll(async () => {
  node = await NodeProcess.startInProcess({ application, args: ["--no-history"] });
  const resting = order({ side: "buy", priceTicks: 65_005, quantityLots: 7 });
  const selling = { ...resting, accountId: 2, side: "sell", quantityLots: 3 };
  await node.command("exchange/place-order", resting);
  traded = (await node.command("exchange/place-order", selling)).position;
  refused = (await node.rawCommand("exchange/place-order", { ...selling, postOnly: true })).position;
  await node.terminate();
});
afterAll(stopProcesses);

test("a replay ends in the same state with each choice of --core", async ({ skip }) => {
  skip(!isCoreTested);
  const [plain, ...compiled] = await Promise.all(
    ["none", "webassembly", "javascript"].map((core) => replayed(node.directory, "--core", core)),
  );
  expect(plain!.position).toBeGreaterThanOrEqual(refused);
  expect(compiled).toEqual([plain, plain]);
});

test("--core javascript says that it runs the classes, and stops before the handler of a plain order", async () => {
  const { client, program } = await debuggedAt(traded);
  expect(await client.evaluate(await client.nextPause(), "[position, command.name]")).toEqual([
    traded,
    "PlaceOrder",
  ]);
  client.close();
  const { code, stdout, stderr } = await program.ended;
  expect(code).toBe(0);
  expect(stdout).not.toContain("did not stop");
  expect(stderr).toContain(CLASSES_RUN);
});

test("a replay refuses to stop in WebAssembly, and says what can", async () => {
  const { code, stderr } = await lockstep(
    "replay",
    "--data",
    node.directory,
    "--core",
    "webassembly",
    "--break-at",
    "5",
  );
  expect([code, stderr]).toEqual([1, expect.stringContaining("leave out --core")]);
});

test.each([
  ["javascript", true],
  ["webassembly", false],
])(
  "a node with LOCKSTEP_CORE=%j starts from the log; it says that the classes run: %s",
  async (core, isSaid) => {
    const program = startNode(core);
    await program.prints(/Ctrl-C/);
    expect(program.stderr.includes(CLASSES_RUN)).toBe(isSaid);
    program.isToEnd = true;
    program.child.kill("SIGTERM");
    expect((await program.ended).code).toBe(0);
  },
);

test("a node refuses an unknown build, and lists the known ones", async () => {
  const { code, stderr } = await startNode("wasm").ended;
  expect([code, stderr]).toEqual([
    1,
    "UNKNOWN_CORE: LOCKSTEP_CORE is wasm: set it to one of webassembly, javascript, none\n",
  ]);
});

function startNode(core: string): Program {
  const args = ["--node", "1", "--data", node.data, "--port", "0", "--client-port", "0", "--no-history"];
  return new Program("apps/trading/dist/main.js", args, { environment: { LOCKSTEP_CORE: core } });
}

/** Starts a replay with `--core javascript`, and attaches to it. */
async function debuggedAt(position: number): Promise<{ client: InspectorClient; program: Program }> {
  const options = ["--core", "javascript", "--break-at", `${position}`, "--inspect", "127.0.0.1:0"];
  const program = new Program("apps/cli/dist/main.js", ["replay", "--data", node.directory, ...options]);
  await until(() => /ws:\/\/\S+/.test(program.stderr), "the inspector listens");
  const client = await InspectorClient.attach(/ws:\/\/\S+/.exec(program.stderr)![0]);
  await client.send("Debugger.enable");
  await client.send("Runtime.runIfWaitingForDebugger");
  return { client, program };
}
