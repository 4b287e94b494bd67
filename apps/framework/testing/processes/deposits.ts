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
  for (const amount of amounts) await node.command("accounts/deposit", deposit(amount));
}

/** Returns the statement of the developer's account from the node's history, the newest change first. */
export async function statementAt(node: AskedNode): Promise<object[]> {
  const { body } = await node.query("accounts/statement?accountId=1&assetId=1&pageSize=1000");
  return body["changes"] as object[];
}
