import { expect } from "vitest";
import { type NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { order } from "./demo-order.ts";
import { until } from "@lockstep/test-kit/until";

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
    // The thread that makes rows has a low priority: on a busy machine, the first rows may take long.
    let answer = await node.query(path);
    const isAnswered = async (): Promise<boolean> =>
      answer.status === 200 || (answer = await node.query(path)).status === 200;
    await until(isAnswered, () => `${name} are answered, not with ${JSON.stringify(answer)}`);
    return [name, Object.values(answer.body).find((value) => Array.isArray(value))];
  });
  return Object.fromEntries(await Promise.all(found)) as Record<keyof typeof queries, Row[]>;
}

/** Buys from the demo's house. @returns the answer to each order */
export async function buy(node: AskedNode, lots: readonly number[]): Promise<Row[]> {
  const replies: Row[] = [];
  for (const quantityLots of lots) {
    const { status, body } = await node.command("exchange/place-order", order({ quantityLots }));
    expect({ status, body }).toMatchObject({ status: 200 });
    replies.push(body);
  }
  return replies;
}
