import { afterEach, expect, test } from "vitest";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { order } from "./demo-order.ts";
import { request } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { application } from "../application.ts";

afterEach(stopProcesses);

test("a node answers how its state was after any command, and what the command changed", async () => {
  const node = await NodeProcess.startInProcess({ application });
  const { position, body } = await node.command("exchange/place-order", order({ quantityLots: 3 }));
  expect(body).toMatchObject({ status: "filled", quoteAmount: 195_030 });
  await node.command("exchange/place-order", order({ quantityLots: 7 }));

  const moment = await node.query(`past/${position}`);
  expect(moment.body).toMatchObject({
    firstPosition: 1,
    position,
    principalId: 1,
    command: { service: "exchange", name: "PlaceOrder", fields: { side: "buy", quantityLots: 3 } },
    reply: { service: "exchange", name: "OrderPlaced", fields: { executedLots: 3 } },
  });
  const changes = moment.body["changes"] as { kind: string; label?: string; fields: unknown[] }[];
  const dollars = changes.find(({ label }) => label === "account 1, asset 1");
  expect(dollars?.fields).toEqual([{ name: "free", before: 100_000_000, after: 100_000_000 - 195_030 - 98 }]);

  const bestOffer = async (at: number): Promise<unknown> => {
    const book = await node.query(`past/${at}/exchange/book?marketId=2`);
    expect(book.position).toBe(at);
    return (book.body["offers"] as unknown[])[0];
  };
  expect(await bestOffer(position - 1)).toEqual({ priceTicks: 65_010, quantityLots: 10, orderCount: 1 });
  expect(await bestOffer(position)).toEqual({ priceTicks: 65_010, quantityLots: 7, orderCount: 1 });
  expect(await bestOffer(position + 1)).toEqual({ priceTicks: 65_020, quantityLots: 20, orderCount: 1 });

  // A client may know a position that this node has not applied yet.
  const [coming] = await Promise.all([
    node.query(`past/${position + 2}`),
    node.command("exchange/place-order", order({ quantityLots: 1 })),
  ]);
  expect(coming.body).toMatchObject({ position: position + 2, command: { fields: { quantityLots: 1 } } });

  const answerTo = async (path: string): Promise<unknown[]> => {
    const { status, body: problem } = await node.rawQuery(path);
    return [status, problem["code"]];
  };
  expect(await answerTo("past/999999")).toEqual([404, "NOT_FOUND"]);
  expect(await answerTo("past/-1")).toEqual([400, "INVALID_PARAMETER"]);
  expect(await answerTo(`past/${position}/exchange/book?marketId=9`)).toEqual([404, "UNKNOWN_MARKET"]);
  expect(await answerTo(`past/${position}/exchange/nothing`)).toEqual([400, "UNKNOWN_TYPE"]);
  const stranger = await request(`${node.url}/v1/past`, {});
  expect(stranger.status).toBe(401);
});
