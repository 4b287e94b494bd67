import { type NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { order } from "./demo-order.ts";

export type Row = Readonly<Record<string, unknown>>;

/** A node that answers requests, in any process. */
export type AskedNode = Pick<NodeProcess, "command" | "query">;

const queries = {
  trades: "exchange/trades?marketId=2&pageSize=1000",
  fills: "exchange/fills?accountId=1&pageSize=1000",
  candles: "exchange/candles?marketId=2&interval=day",
  houseFills: "exchange/fills?accountId=2&marketId=2",
  positions: "exchange/positions?accountId=1",
};

/** Returns the node's answers to some queries about the past. */
export async function history(node: AskedNode): Promise<Record<keyof typeof queries, Row[]>> {
  const found = Object.entries(queries).map(async ([name, path]) => {
    const { body } = await node.query(path);
    return [name, Object.values(body).find((value) => Array.isArray(value))];
  });
  return Object.fromEntries(await Promise.all(found)) as Record<keyof typeof queries, Row[]>;
}

/** Buys from the demo's house. @returns the answer to each order */
export async function buy(node: AskedNode, lots: readonly number[]): Promise<Row[]> {
  const replies: Row[] = [];
  for (const quantityLots of lots) {
    replies.push((await node.command("exchange/place-order", order({ quantityLots }))).body);
  }
  return replies;
}
