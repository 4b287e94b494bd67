import { until } from "@lockstep/test-kit/until";
import { describe, expect, test, vi } from "vitest";
import { Tag } from "../dictionary/fields.ts";
import { FixEngine } from "./fix-engine.ts";
import { alice, change, connected, fixExchange, order, shown } from "./fix-exchange.ts";

describe.each([
  ["in a node", "acceptor", "other"],
  ["at a standalone gateway", "other", "acceptor"],
] as const)("a session %s", (_, first, second) => {
  const exchange = fixExchange(3);

  // @before access 4
  test("that is logged on while version 4 is activated loses and repeats no fill", async () => {
    const { cluster, run } = exchange;
    const submit = vi.spyOn(cluster, "submit");
    const engine = new FixEngine("UPGRADED", alice);
    await engine.logOn(exchange[first].port);
    let count = 0;
    /** Places an order, and lets another account fill half of it without waiting for the report. */
    const trade = async (): Promise<void> => {
      const id = `order-${++count}`;
      engine.send("D", order(id, { [Tag.OrderQty]: "0.02", [Tag.Price]: String(2_000 + count) }));
      await until(() => engine.messages.some((each) => each.get(Tag.ClOrdID) === id));
      const offer = { accountId: 3, marketId: 1, side: "sell", priceTicks: 2_000, quantityLots: 1 };
      await exchange.send("exchange.place-order", offer);
    };

    await trade();
    await trade();
    run.play({ kind: "activate", version: 4 });
    cluster.statusChanges = { hasClientSessions: true };
    await trade();
    // The gateway learns of the version from a heartbeat, and then numbers its records.
    while (!submit.mock.calls.some(([, , options]) => options.sequence !== undefined)) {
      engine.send("1", [[Tag.TestReqID, "waiting"]]);
      await new Promise((resolve) => setTimeout(resolve, 200));
    }
    await trade();
    await engine.logOn(exchange[second].port);
    await trade();

    const expected = [1, 2, 3, 4, 5].flatMap((nth) => [`order-${nth} 0 0.00`, `order-${nth} F 0.01`]);
    await engine.has(expected.length);
    engine.send("F", change("last", "order-1"));
    const reports = await engine.has(expected.length + 1);
    expect(reports.map((each) => shown(each, "ClOrdID", "ExecType", "CumQty"))).toEqual([
      ...expected,
      "last 4 0.01",
    ]);

    const reset = await connected(exchange[first], "UPGRADED", [...alice, [Tag.ResetSeqNumFlag, "Y"]]);
    reset.send("F", change("after-reset", "order-2"));
    expect(shown(await reset.expect("8"), "ClOrdID", "ExecType", "CumQty")).toBe("after-reset 4 0.01");
  });
});
