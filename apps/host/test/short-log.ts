import type { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { until } from "@lockstep/test-kit/until";

/** Options of a node that soon trims its log. */
export const SHORT_LOG: readonly string[] = ["--segment-mib", "1", "--snapshot-commands", "280"];
export const SHORT_LOG_WITHOUT_ARCHIVE: readonly string[] = [...SHORT_LOG, "--archive", "none"];

/** Deposits about one segment in bulk. At the ledger's steady rate, that would take a dozen snapshots on each node. */
export async function fillSegment(deposits: DepositLedger): Promise<void> {
  for (let round = 0; round < 30; round++) {
    for (let nth = 0; nth < 1_000; nth++) deposits.send();
    await until(() => deposits.unanswered < 1_000, "the deposits are answered");
  }
}
