import { expect, test } from "vitest";
import { application as withExamples } from "../../../extensions/application.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, connected, fixExchange, order, shown } from "./fix-exchange.ts";

const exchange = fixExchange(4, withExamples);

test("an extension's rejection of an order, and of a triggered stop, arrives with its name", async () => {
  const client = await connected(exchange.acceptor, "LIMITED", alice);
  client.send("D", order("stop", { [Tag.OrdType]: "4", [Tag.StopPx]: "100.00" }));
  expect(shown(await client.expect("8"), "ExecType")).toBe("0");
  await exchange.send("daily-limit.set-daily-limit", { limit: 2_000 });
  client.send("D", order("large"));
  expect(shown(await client.expect("8"), "ExecType", "Text")).toMatch(
    /^8 DAILY_LIMIT_EXCEEDED: .*daily limit/,
  );

  const trade = { accountId: 3, marketId: 1, priceTicks: 100, quantityLots: 10, selfTradePrevention: "none" };
  for (const side of ["sell", "buy"]) await exchange.send("exchange.place-order", { ...trade, side });
  expect(shown(await client.expect("8"), "ExecType", "Text")).toBe("D triggered");
  expect(shown(await client.expect("8"), "ClOrdID", "ExecType", "Text")).toBe("stop 4 DAILY_LIMIT_EXCEEDED");
});
