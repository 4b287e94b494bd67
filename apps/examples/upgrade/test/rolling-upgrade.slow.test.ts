import { copyFileSync } from "node:fs";
import { clientSecretPath } from "@lockstep/cluster/client-protocol/client-secret";
import { MessageBuffer } from "lockstep/contract";
import { afterEach, expect, test } from "vitest";
import { decoders, encoders } from "../v1/points-messages.ts";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { nodeProgram } from "@lockstep/test-kit/processes/node-program";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { type SteadyRequest, SteadyRequests } from "../../../framework/host/test/steady-requests.ts";

const CUSTOMERS = 7;

let cluster: ClusterProcesses | undefined;
let purchases: SteadyRequests;
afterEach(async () => {
  await purchases.stop();
  cluster?.stopClients();
  await stopProcesses();
});

/** Creates a purchase as clients of the older build send it. */
function purchase(nth: number): SteadyRequest {
  const message = new MessageBuffer();
  const customerId = 1 + (nth % CUSTOMERS);
  new encoders.Buy().claim(message).set({ customerId, amountCents: 100 * (nth % 90) });
  return {
    message: message.message(),
    onReply: (reply) =>
      new DataView(reply.buffer, reply.byteOffset).getUint16(2, true) === decoders.Bought.templateId,
  };
}

test("nodes are upgraded one by one under load, go back before the activation and not behind it, and no request fails", async () => {
  const builds = new Map([1, 2, 3].map((nodeId) => [nodeId, 1]));
  const script = (nodeId: number): string => `apps/examples/upgrade/dist/v${builds.get(nodeId)}/main.js`;
  const processes = await ClusterProcesses.start(3, {
    program: nodeProgram(script),
    inProcess: "all",
    args: ["--snapshot-commands", "300"],
  });
  cluster = processes;
  purchases = new SteadyRequests(processes.client(), purchase);
  const lines: string[] = [];
  const say = (line: string): void => void lines.push(line);

  // The tool loads the exchange, whose commands are not needed here, so it gets the secret and no logs of another
  // application.
  const secretDirectory = makeDirectory();
  copyFileSync(clientSecretPath(processes.data), clientSecretPath(secretDirectory));
  const tool = async (...args: string[]): Promise<string> => {
    const addresses = processes.nodeIds.map((id) => processes.addressOf(id)).join();
    const native = ["--client", addresses, "--data", secretDirectory];
    const { stdout, stderr } = await lockstep(...args, ...native);
    return (stdout + stderr).trim();
  };
  /**
   * Transfers leadership away if needed, stops the node, starts the other build and waits until the node has caught up.
   */
  const replace = async (nodeId: number, build: number): Promise<void> => {
    if ((await processes.leader()) === nodeId) await tool("transfer-leader");
    expect((await processes.terminate(nodeId)).code).toBe(0);
    const from = builds.get(nodeId);
    builds.set(nodeId, build);
    await processes.startNodes(nodeId);
    await processes.leader();
    await purchases.goOn(50);
    say(
      `node ${nodeId}: build ${from} is replaced by build ${build}; ${purchases.answered} purchases answered, ${purchases.failures.length} failed`,
    );
  };
  const agree = async (): Promise<void> => {
    await purchases.stop();
    const digests = await processes.digests();
    expect(new Set(digests.map(({ stateHash, outputDigest }) => stateHash + outputDigest)).size).toBe(1);
    for (const nodeId of processes.nodeIds) {
      expect((await processes.status(nodeId))?.quarantine).toBeUndefined();
    }
  };

  await purchases.goOn(100);
  for (const nodeId of [1, 2]) await replace(nodeId, 2);
  say(await tool("upgrade"));
  const refused = await tool("upgrade", "activate", "2");
  expect(refused).toMatch(/^VERSION_UNSUPPORTED: node 3 supports versions up to 1/);
  say(refused);
  await replace(2, 1); // Returns to the older build.
  for (const nodeId of [2, 3]) await replace(nodeId, 2);

  // All nodes run the new build and behave like the old one.
  const leaderId = await processes.leader();
  const buy = (body: object) => processes.rawCommand(leaderId, "points/buy", { customerId: "100", ...body });
  expect(await buy({ amountCents: 6_000 })).toMatchObject({ status: 200, body: { points: 60 } });
  const early = await buy({ amountCents: 6_000, isPresent: true });
  expect(early.status).toBe(400);
  expect(JSON.stringify(early.body)).toMatch(/version 2 .* version 1 is active/);
  const redeem = () => processes.rawCommand(leaderId, "points/redeem", { customerId: "100", points: 10 });
  expect((await redeem()).status).toBe(400);

  say(await tool("upgrade"));
  say(await tool("upgrade", "activate", "2"));
  await purchases.goOn(100);
  expect(await buy({ amountCents: 6_000 })).toMatchObject({ body: { points: 180, extraPoints: 60 } });
  expect(await buy({ amountCents: 100, isPresent: true })).toMatchObject({
    body: { points: 191, extraPoints: 10 },
  });
  expect(await redeem()).toMatchObject({ status: 200, body: { points: 181 } });
  expect(await processes.query(leaderId, "points/customer?customerId=100")).toMatchObject({
    body: { points: 181, redeemed: 10 },
  });

  // After the activation, the older build no longer starts.
  if ((await processes.leader()) === 1) await tool("transfer-leader");
  await processes.terminate(1);
  builds.set(1, 1);
  const tooOld = await processes.startAndFail(1);
  expect(tooOld.code).toBe(1);
  expect(tooOld.stderr).toMatch(
    /this build supports versions up to 1: start a build that supports version 2/,
  );
  say(tooOld.stderr.trim());
  builds.set(1, 2);
  await processes.startNodes(1);
  await purchases.goOn(50);
  await agree();
  expect(purchases.failures).toEqual([]);
  say(
    `${purchases.answered} purchases answered, none failed; the longest took ${Math.round(purchases.longestMs)} ms`,
  );
  console.log(lines.join("\n"));
});
