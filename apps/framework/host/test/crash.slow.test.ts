import { once } from "node:events";
import { cpSync, existsSync, readFileSync, readdirSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { WebSocket } from "ws";
import { DEMO_BALANCE, deposit, makeDeposits } from "@lockstep/test-kit/processes/deposits";
import { NodeProcess, replayed } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

afterEach(stopProcesses);

const NO_HISTORY = ["--no-history"];

test("what was answered is there after kill -9, and a retry of it gets the first answer", async () => {
  const node = await NodeProcess.start({ args: NO_HISTORY });
  const key = { "idempotency-key": "one-deposit" };
  const first = await node.command("accounts/deposit", deposit(3), key);
  expect(first).toMatchObject({ status: 200, body: { free: DEMO_BALANCE + 3 } });
  expect(await node.command("accounts/deposit", deposit(3), key)).toEqual(first);

  await node.kill();
  const restarted = await node.startAgainInProcess(NO_HISTORY);
  expect(await restarted.command("accounts/deposit", deposit(3), key)).toEqual(first);
  expect(await balances(restarted)).toEqual([{ assetId: 1, free: DEMO_BALANCE + 3, held: 0 }]);
});

test("a disk is made a cluster by itself only when that is said twice, and then serves what it had", async () => {
  const node = await NodeProcess.start({ args: NO_HISTORY });
  await node.command("accounts/deposit", deposit(3));
  const before = await balances(node);
  const into = join(node.data, "recovered");
  const recover = (...args: string[]): ReturnType<typeof lockstep> =>
    lockstep("recover", "--force-single", "--data", node.directory, "--into", into, ...args);
  expect(await recover("--accept-loss")).toMatchObject({
    code: 1,
    stderr: /is open in another process \(pid/,
  });
  await node.kill();
  const told = await recover();
  expect(told.code).toBe(2);
  expect(told.stderr).toMatch(/Commands that only the other nodes had are lost.*Nothing was done/s);
  expect(existsSync(into)).toBe(false);

  const { code, stdout } = await recover("--accept-loss");
  expect(code).toBe(0);
  const args = /npm start -w \S+ -- --node 1 (--cluster \d+) --data/.exec(stdout)![1]!.split(" ");
  expect(await replayed(join(into, "node-1"))).toEqual(await replayed(node.directory));
  const recovered = await NodeProcess.startInProcess({ data: into, args });
  expect(await balances(recovered)).toEqual(before);
  await recovered.command("accounts/deposit", deposit(3));
});

test("status and two replays outside the node's process agree on state and output, also at a position before", async () => {
  const node = await NodeProcess.start({ args: NO_HISTORY });
  const { position } = await node.command("accounts/deposit", deposit(3));
  const middle = await node.status();
  expect(middle.position).toBeGreaterThanOrEqual(position);
  await node.command("accounts/deposit", deposit(5));
  await node.command("accounts/create-asset", { code: "EUR", decimals: 2 });
  const last = await node.status();
  expect(last.stateHash).not.toBe(middle.stateHash);
  expect(last.outputDigest).not.toBe(middle.outputDigest);

  const to = String(last.position); // A timer may add to the log meanwhile.
  const [first, second, earlier] = await Promise.all([
    replayed(node.directory, "--to", to),
    replayed(node.directory, "--to", to),
    replayed(node.directory, "--to", String(middle.position)),
  ]);
  expect(first).toEqual(digestOf(last));
  expect(second).toEqual(digestOf(last));
  expect(earlier).toEqual(digestOf(middle));
});

test("a node does not start on a damaged segment, and names file and position", async () => {
  const node = await NodeProcess.startInProcess({ args: NO_HISTORY });
  await makeDeposits(node, Array<number>(100).fill(1)); // The second half of a smaller file may hold only free pages.
  await node.terminate();
  const damages: ((path: string) => void)[] = [
    (path) => flipBitOf(path, "Developer"),
    (path) => truncateSync(path, readFileSync(path).byteLength / 2),
    (path) => truncateSync(path, 100),
  ];
  await Promise.all(
    damages.map(async (damage) => {
      const data = makeDirectory();
      cpSync(node.data, data, { recursive: true });
      const segment = join(data, "node-1", "log", "000000000001.lmdb");
      damage(segment);
      const { code, stdout, stderr } = await NodeProcess.startAndFail({ data });
      expect([code, stdout]).toEqual([1, ""]);
      expect(stderr).toMatch(/^LOG_CORRUPT: \S+\.lmdb \(key \d+, index \d+, position \d+\): .*\n$/);
      expect(stderr).toContain(segment);
    }),
  );
});

test("a node does not start on the directory of another cluster", async () => {
  const node = await NodeProcess.startInProcess({ args: ["--no-demo", ...NO_HISTORY] });
  await node.terminate();
  const { code, stderr } = await NodeProcess.startAndFail({ data: node.data, args: ["--cluster", "2"] });
  expect(code).toBe(1);
  expect(stderr).toMatch(/^WRONG_DIRECTORY: .*belongs to cluster 1, but .* cluster 2.*\n$/);
});

test("a port or a data directory in use is said in one line, and the node that has it goes on", async () => {
  const node = await NodeProcess.start({ args: NO_HISTORY });
  const port = new URL(node.url).port;
  const [samePort, sameClientPort, sameData] = await Promise.all([
    NodeProcess.startAndFail({ args: ["--port", port] }),
    NodeProcess.startAndFail({ address: node.address }),
    NodeProcess.startAndFail({ data: node.data }),
  ]);
  expect([samePort.code, sameClientPort.code, sameData.code]).toEqual([1, 1, 1]);
  expect(samePort.stderr).toMatch(new RegExp(`^listen EADDRINUSE.*:${port}: .*--port.*\n$`));
  expect(sameClientPort.stderr).toMatch(
    new RegExp(`^listen EADDRINUSE.*${node.address}: .*--client-port.*\n$`),
  );
  expect(sameData.stderr).toMatch(new RegExp(`^DIRECTORY_IN_USE: ${node.directory} .*pid ${node.pid}.*\n$`));
  expect(readFileSync(join(node.directory, "pid"), "utf8")).toBe(`${node.pid}\n`);
  await node.command("accounts/deposit", deposit(3));
});

test("SIGTERM ends a node in good order: WebSocket clients are told, nothing answered is lost", async () => {
  const node = await NodeProcess.start();
  const socket = new WebSocket(`${node.url.replace("http", "ws")}/v1/ws`, {
    headers: { "x-lockstep-key": "dev" },
  });
  const messages: { type: string }[] = [];
  socket.on("message", (bytes: Buffer) =>
    messages.push(JSON.parse(bytes.toString("utf8")) as { type: string }),
  );
  const closed = once(socket, "close");
  await once(socket, "open");
  socket.send(JSON.stringify({ id: 1, command: "accounts.deposit", body: deposit(3) }));
  await until(() => messages.some(({ type }) => type === "reply"), "a reply");

  const { code, stderr } = await node.terminate();
  expect([code, stderr]).toEqual([0, ""]);
  expect((await closed)[0]).toBe(1001);
  expect(messages.at(-1)).toMatchObject({ type: "serverShutdown" });
  expect(readdirSync(node.directory)).not.toContain("pid");
  const restarted = await node.startAgainInProcess(NO_HISTORY);
  expect(await balances(restarted)).toMatchObject([{ free: DEMO_BALANCE + 3 }]);
});

async function balances(node: NodeProcess): Promise<unknown> {
  return (await node.query("accounts/balances?accountId=1")).body["balances"];
}

function digestOf({ position, stateHash, outputDigest }: Awaited<ReturnType<typeof replayed>>) {
  return { position, stateHash, outputDigest };
}

/** Flips a bit in every copy of a text: LMDB keeps earlier versions of a page in the file. */
function flipBitOf(path: string, text: string): void {
  const bytes = readFileSync(path);
  expect(bytes.indexOf(text)).toBeGreaterThan(0);
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at)) bytes[at]! ^= 1;
  writeFileSync(path, bytes);
}
