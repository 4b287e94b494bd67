import { expect, onTestFinished, test } from "vitest";
import { ALICE, OPERATOR } from "../../../test/exchange-in-memory.ts";
import { LISTS_MAX } from "../orders/listed-orders.ts";
import { BinanceClient, type Json } from "./binance-client.ts";
import { startBinanceInMemory } from "./binance-in-memory.ts";

test("a list is found, listed and cancelled after the node has dropped it from its memory", async () => {
  const { gateway, run } = await startBinanceInMemory(9);
  onTestFinished(() => gateway.close());
  const client = new BinanceClient(gateway, () => Math.floor(run.nowUs / 1_000));
  const send = async (route: string, parameters: object = {}): Promise<Json> =>
    (await client.signed(ALICE, route, { ...parameters })).body;
  const legs = {
    aboveType: "LIMIT_MAKER",
    abovePrice: "68000",
    belowType: "STOP_LOSS",
    belowStopPrice: "61000",
  };
  const ids: number[] = [];
  for (const listClientOrderId of ["by-name", "by-id", "open"]) {
    const terms = { symbol: "BTCUSD", side: "SELL", quantity: "0.10", ...legs, listClientOrderId };
    ids.push((await send("POST orderList/oco", terms)).orderListId);
  }
  expect(await send("GET openOrderList")).toHaveLength(3);

  const passing = { accountId: 2, marketId: 1, side: "buy", priceTicks: 1_000, quantityLots: 1 };
  for (let nth = 1; nth <= LISTS_MAX; nth++) {
    const clientOrderNote = `OTO ${ids[2] + nth} 0/1 later`;
    const order = { ...passing, timeInForce: "immediateOrCancel", clientOrderId: nth, clientOrderNote };
    await gateway.app.cluster.send(OPERATOR, "exchange.place-order", order);
  }

  const idsOf = (lists: Json[]): number[] => lists.map(({ orderListId }) => orderListId);
  expect(idsOf(await send("GET allOrderList", { fromId: 0, limit: 4 }))).toEqual([...ids, ids[2] + 1]);
  expect(await send("GET orderList", { origClientOrderId: "by-name" })).toMatchObject({
    orderListId: ids[0],
  });
  const cancelled = await send("DELETE orderList", { symbol: "BTCUSD", orderListId: ids[1] });
  expect(cancelled.orderReports).toHaveLength(2);
  expect(idsOf(await send("GET openOrderList"))).toEqual([ids[0], ids[2]]);
  expect(await send("GET orderList", { origClientOrderId: "never" })).toMatchObject({ code: -2013 });
});
