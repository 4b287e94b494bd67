import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { decoders } from "@lockstep/domain/accounts/accounts-messages";
import { afterEach, expect, test } from "vitest";
import type { Application } from "../application.ts";
import { type ApplicationNode } from "../application-node.ts";
import type { Service } from "@lockstep/domain/contract/context";
import { DEMO_BALANCE, deposit } from "@lockstep/test-kit/processes/deposits";
import { application } from "@lockstep/test-kit/application";
import { request } from "@lockstep/test-kit/processes/node-request";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { startNodeInProcess } from "./node-in-process.ts";

let node: ApplicationNode | undefined;
afterEach(async () => {
  await node?.stop();
  await stopProcesses();
});

const BAD_AMOUNT = 13;

/** A build with a bug: the handler throws halfway through a deposit of 13. */
const faulty: Application = { ...application, services: faultyServices };

function faultyServices(): Service[] {
  const services = application.services();
  const accounts = services.find(({ schemaId }) => schemaId === accountsContract.schemaId)!;
  const handle = accounts.onCommand.bind(accounts);
  const command = new decoders.Deposit();
  accounts.onCommand = (view, offset, length, context) => {
    handle(view, offset, length, context);
    if (view.getUint16(offset + 2, true) !== decoders.Deposit.templateId) return;
    if (command.wrap(view, offset).amount === BAD_AMOUNT) throw new RangeError("13 brings bad luck");
  };
  return services;
}

async function start(data: string, build: Application = application): Promise<ApplicationNode> {
  await node?.stop();
  node = undefined; // Prevents a second stop after a failed start.
  node = await startNodeInProcess(build, { data });
  return node;
}

const send = (amount: number, idempotencyKey: string) =>
  request(`${node!.url}/v1/accounts/deposit`, {
    method: "POST",
    headers: {
      "x-lockstep-key": "dev",
      "content-type": "application/json",
      "idempotency-key": idempotencyKey,
    },
    body: JSON.stringify(deposit(amount)),
  });
const read = (path: string) => request(`${node!.url}${path}`, { headers: { "x-lockstep-key": "dev" } });
async function deposited(): Promise<number> {
  const [balance] = (await read("/v1/accounts/balances?accountId=1")).body["balances"] as { free: number }[];
  return balance!.free - DEMO_BALANCE;
}
const tool = (data: string, ...args: string[]) =>
  lockstep(...args, "--client", node!.node.address, "--data", `${data}/node-1`);

test("a handler that throws halts the apply, also after a restart, until its command is skipped", async () => {
  const data = makeDirectory();
  await start(data, faulty);
  const good = await send(2, "good");
  const bad = await send(BAD_AMOUNT, "bad");
  expect(bad).toMatchObject({ status: 503, body: { code: "HALTED" } });
  const position = Number(/position (\d+)/.exec(String(bad.body["detail"]))![1]);
  expect(position).toBe(good.position + 1);

  for (const restarted of [false, true]) {
    if (restarted) await start(data, faulty);
    // Every request that needs the state is refused, with the position, the reason and the remedy.
    const answers = [
      await send(1, `while-halted-${restarted}`),
      await read("/v1/accounts/balances?accountId=1"),
      await read("/readyz"),
    ];
    for (const { status, body } of answers) {
      expect([status, body["code"]]).toEqual([503, "HALTED"]);
      expect(body["detail"]).toContain(`position ${position} `);
    }
    expect((await read("/livez")).status).toBe(200);
    const status = await tool(data, "status");
    expect(status.stderr).toBe("");
    expect(status.stdout).toContain("13 brings bad luck");
    expect(status.stdout).toContain(`lockstep skip ${position}`);
  }

  const elsewhere = await tool(data, "skip", String(position - 1));
  expect([elsewhere.code, elsewhere.stderr]).toEqual([
    1,
    expect.stringMatching(`^NOT_HALTED_THERE: .* halted at ${position}\n$`),
  ]);
  const skipped = await tool(data, "skip", String(position));
  expect([skipped.code, skipped.stderr]).toEqual([0, ""]);
  expect(skipped.stdout).toContain(`position ${position} is skipped`);

  await until(async () => (await read("/readyz")).status === 200, "the node is ready again");
  expect(await deposited()).toBe(2); // The failed deposit left no trace.
  const retried = await send(BAD_AMOUNT, "bad");
  expect(retried).toMatchObject({ position, body: { code: "SKIPPED" } });
  expect(await send(2, "good")).toEqual(good);
  expect((await send(1, "after")).status).toBe(200);

  await start(data, faulty); // The skip is in the log.
  expect(await deposited()).toBe(3);

  expect((await read("/v1/accounts/statement?accountId=1&assetId=1")).body["changes"]).toHaveLength(3); // With the deposit of the demo.
  await node!.stop();
  node = undefined;
  const rows = async (): Promise<string> => {
    const { code, stdout } = await lockstep("history", "verify", "--data", `${data}/node-1`);
    expect(code).toBe(0);
    return stdout.replace(/^position \d+ +/, "");
  };
  const kept = await rows();
  expect(await lockstep("history", "rebuild", "--data", `${data}/node-1`)).toMatchObject({ code: 0 });
  expect(await rows()).toBe(kept);
});

test("a build without the bug gets past the halt by itself, and the command is applied", async () => {
  const data = makeDirectory();
  await start(data, faulty);
  const bad = await send(BAD_AMOUNT, "bad");
  expect(bad.body["code"]).toBe("HALTED");
  await start(data);
  const retried = await send(BAD_AMOUNT, "bad");
  expect(retried).toMatchObject({ status: 200, body: { free: DEMO_BALANCE + BAD_AMOUNT } });
  expect(await deposited()).toBe(BAD_AMOUNT);
});
