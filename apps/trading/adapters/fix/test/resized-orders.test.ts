import { describe, expect, test } from "vitest";
import { Tag } from "../dictionary/fields.ts";
import { alice, bob, change, connected, fixExchange, order, shown } from "./fix-exchange.ts";

type Client = Awaited<ReturnType<typeof connected>>;

/** Reads the next reports, whatever they are. */
async function reports(client: Client, count: number): Promise<string[]> {
  const all: string[] = [];
  while (all.length < count) {
    all.push(shown(await client.expect("8"), "ClOrdID", "ExecType", "OrderQty", "LeavesQty"));
  }
  return all;
}

const sell = (lots: string): Record<number, string> => ({ [Tag.Side]: "2", [Tag.OrderQty]: lots });

describe.each([5, 7])("in version %i, a lowered quantity has one report", (version) => {
  const exchange = fixExchange(version);

  test("after self-trade prevention", async () => {
    const client = await connected(exchange.acceptor, "SELF", alice);
    client.send("D", order("a"));
    client.send("D", order("b", { ...sell("0.2"), [Tag.SelfTradePrevention]: "4" }));
    expect(await reports(client, 4)).toEqual([
      "a 0 0.50 0.50",
      "b 0 0.20 0.20",
      "a D 0.30 0.30",
      "b 4 0.20 0.00",
    ]);
    client.send("F", change("c", "a"));
    expect(await reports(client, 1)).toEqual(["c 4 0.30 0.00"]);
    client.cut();
  });

  test("after a replacement below the executed part", async () => {
    const client = await connected(exchange.acceptor, "DOWN", alice);
    const seller = await connected(exchange.other, "SELLER", bob);
    client.send("D", order("d"));
    await reports(client, 1);
    seller.send("D", order("e", sell("0.2")));
    await reports(client, 1);
    const smaller = [
      [Tag.OrdType, "2"],
      [Tag.OrderQty, "0.1"],
      [Tag.Price, "100"],
    ] as const;
    client.send("G", change("f", "d", smaller));
    client.send("D", order("g"));
    expect(await reports(client, 2)).toEqual(["f 5 0.20 0.00", "g 0 0.50 0.50"]);
  });
});
