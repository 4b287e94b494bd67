import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { type Output, Role } from "@lockstep/domain/contract/context";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import type { Application } from "@lockstep/host/application";
import { exchangeNode, startCluster } from "../../bench/cluster-processes.ts";
import { Workplace } from "../../workplace.ts";
import { type CommandFlow, RunGenerator } from "../orders/run-generator.ts";
import { STANDARD_LOOP } from "../orders/standard-flow.ts";
import { FIRST_PRINCIPAL_ID } from "../orders/venue-setup.ts";
import { takingTurns, TURN_SECONDS, WARMUP_TURNS } from "./node-turns.ts";
import { run } from "./released-build.ts";
import { type Builds, byTurns, type Contestant, type Round } from "./turns.ts";

const WALLET = "apps/examples/wallet";
const ACCOUNTS = 1_000;

/** Compares nodes of a one-file service with tables and timers, at full load over the native protocol. */
export async function walletRound(
  { own, released }: Builds,
  { seconds }: { seconds: number },
): Promise<Round> {
  const workplace = new Workplace();
  try {
    const [first, second] = [await nodeOf(own, workplace), await nodeOf(released, workplace)];
    return await byTurns(first, second, Math.ceil(seconds / TURN_SECONDS), WARMUP_TURNS);
  } finally {
    for (const cluster of workplace.clusters) await cluster.kill(...cluster.runningIds);
    await workplace.close();
  }
}

async function nodeOf(build: string, workplace: Workplace): Promise<Contestant> {
  await run(build, "npm", ["exec", "--", "tsc", "-b", WALLET]);
  const script = join(build, WALLET, "dist/main.js");
  const cluster = await startCluster(workplace, 1, [], { ...exchangeNode, script });
  const module = pathToFileURL(join(build, WALLET, "dist/wallet.js")).href;
  const { application } = (await import(module)) as { application: Application };
  const wallet = application.protocols.find(({ contract }) => contract.name === "wallet")!;
  const client = cluster.client();
  const owner = { principalId: FIRST_PRINCIPAL_ID, roles: Role.Operator };
  const send = (name: string, fields: object): Promise<void> => {
    const message = new MessageBuffer();
    wallet.named(name)!.encode(fields, message);
    return new Promise((resolve) => {
      client.submit(owner, message.message(), { timeoutMs: 30_000 }, { onAnswer: () => resolve() }, 0);
    });
  };
  const accountIds = Array.from({ length: ACCOUNTS }, (_, at) => at + 1);
  await Promise.all(accountIds.map((accountId) => send("OpenAccount", { name: `account ${accountId}` })));
  await Promise.all(accountIds.map((accountId) => send("Deposit", { accountId, amountCents: 1e9 })));
  const generator = new RunGenerator({ client, flow: payments(wallet), ...STANDARD_LOOP });
  return takingTurns(build, cluster, generator, "clock");
}

/** Holds money and pays it, by turns. If the accounts were not set up, the holds are rejected, which fails the round. */
function payments(wallet: Protocol): CommandFlow {
  const [hold, pay] = [wallet.named("Hold")!, wallet.named("Pay")!];
  let sent = 0;
  return {
    account: 0,
    nextOfOpening: () => false,
    next: () => void sent++,
    encode(output: Output) {
      const holdId = Math.ceil(sent / 2);
      if (sent % 2 === 0) return pay.encode({ holdId }, output);
      const [accountId, toAccountId] = [1 + (holdId % ACCOUNTS), 1 + ((7 * holdId) % ACCOUNTS)];
      hold.encode({ accountId, toAccountId, amountCents: 100 }, output);
    },
  };
}
