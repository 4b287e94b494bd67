import { until } from "../until.ts";
import type { NodeProcess } from "./node-process.ts";

/** A node that answers requests, in any process. */
export type AskedNode = Pick<NodeProcess, "command" | "query">;

/** Balance of the developer's account in a demo. */
export const DEMO_BALANCE = 1_000_000_00;

/** Creates the fields of a deposit into the developer's account of a demo. */
export function deposit(amount: number): Record<string, number> {
  return { accountId: 1, assetId: 1, amount };
}

/** Makes deposits one after the other. @throws Error if one is refused */
export async function makeDeposits(node: AskedNode, amounts: readonly number[]): Promise<void> {
  for (const amount of amounts) {
    const answer = await node.command("accounts/deposit", deposit(amount));
    if (answer.status !== 200) throw new Error(`a deposit was refused: ${JSON.stringify(answer)}`);
  }
}

/** Returns the statement of the developer's account from the node's history, the newest change first. */
export async function statementAt(node: AskedNode): Promise<object[]> {
  const path = "accounts/statement?accountId=1&assetId=1&pageSize=1000";
  // The thread that makes rows has a low priority: on a busy machine, the first rows may take long.
  let answer = await node.query(path);
  const isAnswered = async (): Promise<boolean> =>
    answer.status === 200 || (answer = await node.query(path)).status === 200;
  await until(isAnswered, () => `the statement is answered, not with ${JSON.stringify(answer)}`);
  return answer.body["changes"] as object[];
}
