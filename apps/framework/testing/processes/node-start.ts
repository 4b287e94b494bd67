import { copyFileSync } from "node:fs";
import { clientSecretPath } from "@lockstep/cluster/client-protocol/client-secret";
import { TEST_SEED } from "../seed.ts";
import { until } from "../until.ts";
import type { InProcessNode } from "./in-process-node.ts";
import { LONG_ELECTION_TIMEOUT, NO_HOURLY_SNAPSHOTS } from "./node-program.ts";
import { historyCaughtUp, query } from "./node-request.ts";
import { lockstep, makeDirectory, Program } from "./program.ts";

/**
 * Runs an application as `npm start` does, but with the long election timeout and the leader that the seed chooses, and
 * waits until it is ready.
 *
 * @param script its compiled `main.js`, from the repository's root
 */
export async function startApplication(script: string, args: readonly string[]): Promise<Program> {
  const program = new Program(script, [LONG_ELECTION_TIMEOUT, NO_HOURLY_SNAPSHOTS, ...args]);
  await untilReady(program);
  const nodeIds = urlsOf(program).map((_, at) => at + 1);
  if (nodeIds.length > 1) await makeLeader(program, firstLeaderOf(nodeIds));
  return program;
}

/** Waits until a program has printed the addresses of its nodes, and their histories have caught up. */
export async function untilReady(program: Program | InProcessNode): Promise<void> {
  await program.prints(/Ctrl-C/);
  await Promise.all(urlsOf(program).map(historyCaughtUp));
}

/** Chooses by the seed. The default seed passes over node 1, which usually wins a new cluster's election. */
export function firstLeaderOf(nodeIds: readonly number[]): number {
  return nodeIds[TEST_SEED % nodeIds.length]!;
}

function urlsOf({ stdout }: Program | InProcessNode): string[] {
  return /HTTP and WebSocket +(.*)/.exec(stdout)?.[1]?.match(/\S+(?=\/v1)/g) ?? [];
}

async function makeLeader(program: Program, nodeId: number): Promise<void> {
  const addresses = /native protocol +(.*)/.exec(program.stdout)![1].split(/ +/);
  // With the secret alone, the CLI does not look for the application.
  const secrets = makeDirectory();
  copyFileSync(clientSecretPath(/LOCKSTEP_DATA=(\S+)/.exec(program.stdout)![1]), clientSecretPath(secrets));
  const where = ["--client", addresses.join(), "--data", secrets];
  let refusal = "";
  const isLeading = async (): Promise<boolean> => {
    const { body } = await query(urlsOf(program)[nodeId - 1], "cluster");
    if (body["role"] === "leader") return true;
    refusal = (await lockstep("transfer-leader", `${nodeId}`, ...where)).stderr;
    return false;
  };
  await until(isLeading, () => `node ${nodeId} leads; last refusal: ${refusal}`);
}
