import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import type { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { historyCaughtUp } from "@lockstep/test-kit/processes/node-request";
import { pause, until } from "@lockstep/test-kit/until";

/** Options of a node whose log is soon trimmed. */
export const SHORT_LOG: readonly string[] = ["--segment-mib", "1"];
export const SHORT_LOG_WITHOUT_ARCHIVE: readonly string[] = [...SHORT_LOG, "--archive", "none"];

/** Deposits about one segment in bulk. */
export async function fillSegment(deposits: DepositLedger): Promise<void> {
  for (let round = 0; round < 30; round++) await depositInBulk(deposits);
}

/** Fills a segment, and takes snapshots until the log is trimmed. Each starts a thread on every node, so it takes few. */
export async function trimLog(
  cluster: ClusterProcesses,
  deposits: DepositLedger,
  isTrimmed: () => boolean | Promise<boolean>,
): Promise<void> {
  await fillSegment(deposits);
  let refusal: unknown = "none";
  const isTrimmedAfterSnapshot = async (): Promise<boolean> => {
    await depositInBulk(deposits);
    // A node keeps the log whose rows its history has not committed, which it does after a quiet second.
    for (const nodeId of cluster.runningIds) await historyCaughtUp(cluster.urlOf(nodeId));
    await pause(1.5);
    await cluster
      .ask(await cluster.leader(), { ask: "snapshot" })
      .catch((error: unknown) => (refusal = error));
    await pause(0.5); // The followers end theirs a little later.
    return isTrimmed();
  };
  await until(isTrimmedAfterSnapshot, () => `the log is trimmed; last refusal: ${String(refusal)}`, 600);
}

async function depositInBulk(deposits: DepositLedger): Promise<void> {
  for (let nth = 0; nth < 1_000; nth++) deposits.send();
  await deposits.settled();
}
