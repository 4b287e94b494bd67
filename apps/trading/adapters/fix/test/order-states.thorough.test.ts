import { afterEach, describe, expect, test, vi } from "vitest";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import type { FixClient } from "./fix-client.ts";
import { alice, change, connected, fixExchange, order, shown } from "./fix-exchange.ts";

// Scenarios of the order state change matrices (FIX 4.4, volume 4). The exchange answers at once, so there are no pending
// states, and it has no trade corrections, suspended, stopped or telephoned orders.

const exchange = fixExchange(4);
afterEach(async () => {
  for (const accountId of [2, 3]) await exchange.send("exchange.cancel-all-orders", { accountId });
});

type Terms = Readonly<Record<number, string>>;
let sessionCount = 0;

/** Session of a broker that buys, with quantities in lots of 0.01. */
class Broker {
  client!: FixClient;
  readonly #name = `BROKER${++sessionCount}`;
  readonly #trades: string[] = [];

  async logOn(acceptor = exchange.acceptor): Promise<this> {
    this.client = await connected(acceptor, this.#name, alice, this.client?.next);
    return this;
  }

  id(name: string): string {
    return `${name}/${this.#name}`;
  }

  place(name: string, lots: number, terms: Terms = {}, header: readonly Field[] = []): void {
    this.client.send(
      "D",
      order(this.id(name), { [Tag.OrderQty]: `${lots / 100}`, [Tag.Price]: "2000", ...terms }),
      header,
    );
  }

  replace(name: string, original: string, lots: number, terms: Terms = {}): void {
    const fields = order(this.id(name), { [Tag.OrderQty]: `${lots / 100}`, [Tag.Price]: "2000", ...terms });
    this.client.send("G", [[Tag.OrigClOrdID, this.id(original)], ...fields]);
  }

  cancel(name: string, original: string, terms: Terms = {}): void {
    const fields = change(this.id(name), this.id(original));
    this.client.send(
      "F",
      fields.map(([tag, value]) => [tag, terms[tag] ?? value]),
    );
  }

  ask(name: string, more: readonly Field[] = []): void {
    this.client.send("H", [...more, [Tag.ClOrdID, this.id(name)], [Tag.Symbol, "BTC-USD"], [Tag.Side, "1"]]);
  }

  /** Lets another account sell. */
  async sell(quantityLots: number, priceTicks = 2_000): Promise<void> {
    const offer = { accountId: 3, marketId: 1, side: "sell", priceTicks, quantityLots };
    const { body } = (await exchange.send("exchange.place-order", offer)) as {
      body: { fills: { tradeId: string }[] };
    };
    this.#trades.push(...body.fills.map(({ tradeId }) => tradeId));
  }

  async bust(nth: number): Promise<void> {
    await exchange.send("exchange.bust-trade", { marketId: 1, tradeId: this.#trades[nth] });
  }

  /** Expects reports: ClOrdID, ExecType, OrdStatus, OrderQty, CumQty, LeavesQty; or cancel rejects with status and reason. */
  async expect(...rows: string[]): Promise<FixMessage> {
    let message!: FixMessage;
    for (const row of rows) {
      message = await this.client.expect(row.includes("reject") ? "9" : "8");
      const lots = [Tag.OrderQty, Tag.CumQty, Tag.LeavesQty].map((tag) =>
        Math.round(100 * Number(message.get(tag) ?? 0)),
      );
      const rest =
        message.type === "9"
          ? `reject ${shown(message, "OrdStatus", "CxlRejReason")}`
          : `${shown(message, "ExecType", "OrdStatus")} ${lots.join(" ")}`;
      expect(`${shown(message, "ClOrdID").split("/")[0]} ${rest}`).toBe(row);
    }
    return message;
  }
}

/** Logs on, and places the order X for 10 lots, of which some trade. */
async function withOrder(filledLots = 0): Promise<Broker> {
  const broker = await new Broker().logOn();
  broker.place("X", 10);
  await broker.expect("X 0 0 10 0 10");
  if (filledLots === 0) return broker;
  await broker.sell(filledLots);
  await broker.expect(`X F ${filledLots === 10 ? 2 : 1} 10 ${filledLots} ${10 - filledLots}`);
  return broker;
}

/** Lets a day pass. The cluster in memory publishes the events of its timers with the next command. */
function passDay(): void {
  const { run } = exchange;
  const play = run.play.bind(run);
  const { events } = play({ kind: "time", toUs: run.nowUs + 86_400_000_000 });
  const spy = vi.spyOn(run, "play").mockImplementation((step) => {
    const played = play(step);
    if (step.kind !== "command") return played;
    spy.mockRestore();
    return { ...played, events: [...events, ...played.events] };
  });
}

describe("a plain order", () => {
  test("is filled in parts", async () => {
    const broker = await withOrder(2);
    await broker.sell(8);
    await broker.expect("X F 2 10 10 0");
  });

  test("is rejected", async () => {
    const broker = await new Broker().logOn();
    broker.place("X", 10, { [Tag.Symbol]: "NONE" });
    await broker.expect("X 8 8 10 0 0");
  });

  test.each([
    ["fill or kill", "4", ["X 4 4 10 0 0"]],
    ["immediate or cancel", "3", ["X F 1 10 4 6", "X 4 4 10 4 0"]],
  ])("that is %s ends when it cannot be filled", async (_, timeInForce, rows) => {
    const broker = await new Broker().logOn();
    await broker.sell(4);
    broker.place("X", 10, { [Tag.TimeInForce]: timeInForce });
    await broker.expect("X 0 0 10 0 10", ...rows);
  });

  test("is cancelled or reduced without a request", async () => {
    const broker = await withOrder(2);
    broker.ask("X");
    const orderId = (await broker.expect("X I 1 10 2 8")).get(Tag.OrderID);
    await exchange.send("exchange.amend-order", { accountId: 2, orderId, quantityLots: 7 });
    await exchange.send("exchange.cancel-order", { accountId: 2, orderId });
    await broker.expect("X D 1 7 2 5", "X 4 4 7 2 0");
  });
});

describe("a partly filled order", () => {
  test("expires at the end of its day, unless it is good till cancelled", async () => {
    const broker = await withOrder(2);
    broker.place("D", 5, { [Tag.TimeInForce]: "0", [Tag.Price]: "2001" });
    await broker.expect("D 0 0 5 0 5");
    await broker.sell(1);
    await broker.expect("D F 1 5 1 4");
    passDay();
    await broker.sell(3);
    await broker.expect("D C C 5 1 0", "X F 1 10 5 5");
  });

  test("stays through a trading halt, which rejects new orders", async () => {
    const broker = await withOrder(2);
    await exchange.send("exchange.halt-market", { marketId: 1 });
    broker.place("Y", 5);
    expect((await broker.expect("Y 8 8 5 0 0")).get(Tag.OrdRejReason)).toBe("2");
    await exchange.send("exchange.resume-market", { marketId: 1 });
    await broker.sell(8);
    await broker.expect("X F 2 10 10 0");
  });
});

test("an iceberg that meets an order of its account keeps its hidden quantity", async () => {
  const broker = await new Broker().logOn();
  broker.place("X", 10, { [Tag.MaxFloor]: "0.02" });
  await broker.expect("X 0 0 10 0 10");
  broker.place("N", 2, { [Tag.Side]: "2" });
  await broker.expect("N 0 0 2 0 2", "N 4 4 2 0 0");
  broker.place("D", 2, { [Tag.Side]: "2", [Tag.SelfTradePrevention]: "4" });
  await broker.expect("D 0 0 2 0 2", "X D 0 8 0 8", "D 4 4 2 0 0");
});

describe("a cancel request", () => {
  test("follows a replace request at once", async () => {
    const broker = await withOrder(1);
    broker.replace("Y", "X", 8);
    broker.cancel("Z", "Y");
    await broker.expect("Y 5 1 8 1 7", "Z 4 4 8 1 0");
  });

  test.each([0, 3])("ends an order of which %i lots are filled", async (lots) => {
    const broker = await withOrder(lots);
    broker.cancel("Y", "X");
    expect((await broker.expect(`Y 4 4 10 ${lots} 0`)).get(Tag.OrigClOrdID)).toBe(broker.id("X"));
  });

  test("is too late for a filled order, and rejected for an unknown one", async () => {
    const broker = await withOrder(10);
    broker.cancel("Y", "X");
    broker.cancel("Z", "never");
    await broker.expect("Y reject 2 0", "Z reject 8 1");
  });

  test("may precede the order's acknowledgement", async () => {
    const broker = await new Broker().logOn();
    broker.place("X", 10);
    broker.cancel("Y", "X");
    await broker.expect("X 0 0 10 0 10", "Y 4 4 10 0 0");
  });

  test.each([{ [Tag.Side]: "2" }, { [Tag.Symbol]: "ETH-USD" }])("is rejected with %o", async (terms) => {
    const broker = await withOrder(3);
    broker.cancel("Y", "X", terms);
    broker.ask("X");
    await broker.expect("Y reject 1 99", "X I 1 10 3 7");
  });
});

describe("a replace request", () => {
  test.each([
    ["raises the quantity of a new order", 0, 12, "Y 5 0 12 0 12"],
    ["raises that of a partly filled one", 3, 12, "Y 5 1 12 3 9"],
    ["lowers it above CumQty", 3, 8, "Y 5 1 8 3 5"],
    ["lowers it to CumQty", 7, 7, "Y 5 2 7 7 0"],
    ["lowers it below CumQty", 8, 7, "Y 5 2 8 8 0"],
    ["is too late for a filled order", 10, 12, "Y reject 2 0"],
  ])("%s", async (_, filledLots, lots, row) => {
    const broker = await withOrder(filledLots);
    broker.replace("Y", "X", lots);
    await broker.expect(row);
    if (row.includes("reject")) return;
    broker.ask("Y");
    const orderId = (await broker.expect(row.replace(" 5 ", " I "))).get(Tag.OrderID)!;
    if (!row.endsWith(" 0")) return;
    const other = await new Broker().logOn();
    other.ask("Y", [[Tag.OrderID, orderId]]);
    await other.expect(row.replace(" 5 ", " I "));
  });

  test.each([
    ["TimeInForce", { [Tag.TimeInForce]: "3" }],
    ["OrdType", { [Tag.OrdType]: "1", [Tag.Price]: "" }],
    ["ExecInst", { [Tag.ExecInst]: "6" }],
    ["MaxFloor", { [Tag.MaxFloor]: "0.01" }],
  ])("cannot change %s, even before the order's first report", async (name, terms) => {
    const broker = await new Broker().logOn();
    broker.place("X", 10);
    broker.replace("Y", "X", 9);
    broker.replace("Z", "Y", 8, terms);
    const refusal = await broker.expect("X 0 0 10 0 10", "Y 5 0 9 0 9", "Z reject 0 99");
    expect(refusal.get(Tag.Text)).toContain(`${name} of the order is`);
  });

  test("follows another one at once, and later fills name the last", async () => {
    const broker = await withOrder(1);
    broker.replace("Y", "X", 8);
    broker.replace("Z", "Y", 6);
    await broker.expect("Y 5 1 8 1 7", "Z 5 1 6 1 5");
    await broker.sell(5);
    await broker.expect("Z F 2 6 6 0");
  });

  test("is rejected for a ClOrdID that was used, and for an unknown order", async () => {
    const broker = await withOrder(1);
    broker.replace("X", "X", 8);
    broker.replace("Y", "never", 8);
    await broker.expect("X reject 1 6", "Y reject 8 1");
  });

  test("follows a rejected one", async () => {
    const broker = await withOrder(1);
    broker.replace("Y", "X", 8, { [Tag.Price]: "0.001" });
    await broker.expect("Y reject 1 99");
    broker.replace("Z", "X", 6);
    await broker.expect("Z 5 1 6 1 5");
  });

  test("repeats the StopPx of a stop that was triggered", async () => {
    const broker = await withOrder(10);
    const stop = { [Tag.OrdType]: "4", [Tag.StopPx]: "2100" };
    broker.place("S", 5, stop);
    await broker.expect("S 0 0 5 0 5");
    await broker.sell(1, 2_100);
    broker.place("T", 1, { [Tag.Price]: "2100" });
    await broker.expect("T 0 0 1 0 1", "T F 2 1 1 0", "S D 0 5 0 5");
    await broker.logOn(exchange.other);
    broker.replace("R", "S", 6, { ...stop, [Tag.Price]: "1990" });
    expect(shown(await broker.expect("R 5 0 6 0 6"), "Price", "StopPx")).toBe("1990.00 2100.00");
  });
});

describe("a ClOrdID that comes again", () => {
  test.each([
    [4, "X 8 1 10 4 6"],
    [10, "X 8 2 10 10 0"],
  ])("is rejected with the state of the order, of which %i lots are filled", async (lots, row) => {
    const broker = await withOrder(lots);
    broker.place("X", 3);
    expect((await broker.expect(row)).get(Tag.OrdRejReason)).toBe("6");
  });

  test("gets the state with PossResend, and a new one is placed", async () => {
    const broker = await withOrder(4);
    broker.place("X", 10, {}, [[Tag.PossResend, "Y"]]);
    await broker.expect("X I 1 10 4 6");
    broker.place("Y", 5, {}, [[Tag.PossResend, "Y"]]);
    await broker.expect("Y 0 0 5 0 5");
  });

  test.each([10, 3])(
    "is rejected at once for %i lots in a session that has not seen the order",
    async (lots) => {
      const first = await withOrder(10);
      exchange.run.play({ kind: "time", toUs: exchange.run.nowUs + 1_000_000 });
      const second = await new Broker().logOn();
      second.place("X", lots, { [Tag.ClOrdID]: first.id("X") });
      await second.expect("X 8 2 10 10 0");
    },
  );
});

describe("a status request", () => {
  test("is rejected for an unknown order", async () => {
    const broker = await new Broker().logOn();
    broker.ask("never");
    expect((await broker.expect("never I 8 0 0 0")).get(Tag.OrdRejReason)).toBe("5");
  });

  test("for all orders lists the open ones, or says that there are none", async () => {
    const broker = await withOrder(4);
    broker.place("Y", 2);
    const ask = (...more: Field[]): void =>
      broker.client.send("AF", [[Tag.MassStatusReqID, "all"], [Tag.MassStatusReqType, "7"], ...more]);
    ask();
    ask([Tag.Side, "2"]);
    const last = await broker.expect("Y 0 0 2 0 2", "X I 1 10 4 6", "Y I 0 2 0 2");
    expect(shown(last, "MassStatusReqID", "TotNumReports", "LastRptRequested")).toBe("all 2 Y");
    expect(shown(await broker.expect("- I 8 0 0 0"), "TotNumReports", "LastRptRequested")).toBe("0 Y");
  });
});

describe("a bust", () => {
  test("takes trades off a filled order, also at another gateway", async () => {
    const broker = await withOrder(3);
    await broker.sell(7);
    await broker.bust(0);
    await broker.expect("X F 2 10 10 0", "X H 4 10 7 0");
    await broker.logOn(exchange.other);
    await broker.bust(1);
    await broker.expect("X H 4 10 0 0");
    broker.ask("X");
    await broker.expect("X I 4 10 0 0");
  });

  test("makes an open order smaller, and a replacement counts without the busted lots", async () => {
    const broker = await withOrder(3);
    await broker.bust(0);
    await broker.expect("X H 0 7 0 7");
    await broker.logOn(exchange.other);
    broker.replace("Y", "X", 10);
    await broker.expect("Y 5 0 10 0 10");
    await broker.sell(10);
    await broker.expect("Y F 2 10 10 0");
  });
});

describe("a parent order", () => {
  const ladder = { [Tag.TargetStrategy]: "1001", [Tag.PartCount]: "2", [Tag.LastPartPx]: "1900" };

  test("sums the trades of its children, which name it", async () => {
    const broker = await new Broker().logOn();
    broker.place("L", 4, ladder);
    const child = await broker.expect("L 0 0 4 0 4", "- 0 0 2 0 2", "- 0 0 2 0 2");
    expect(child.get(Tag.ClOrdLinkID)).toBe(broker.id("L"));
    await broker.logOn(exchange.other);
    await broker.sell(4, 1_900);
    const last = await broker.expect("- F 2 2 2 0", "L D 1 4 2 2", "- F 2 2 2 0", "L D 2 4 4 0");
    expect(last.get(Tag.AvgPx)).toBe("1950");
    await broker.bust(0);
    await broker.expect("- H 4 2 0 0", "L D 4 4 2 0");
  });

  test("is cancelled after its children, with their trades", async () => {
    const broker = await new Broker().logOn();
    broker.place("L", 4, ladder);
    await broker.expect("L 0 0 4 0 4", "- 0 0 2 0 2", "- 0 0 2 0 2");
    await broker.sell(1);
    await broker.expect("- F 1 2 1 1", "L D 1 4 1 3");
    broker.place("L", 4, ladder);
    await broker.expect("L 8 1 4 1 3");
    broker.cancel("C", "L");
    await broker.expect("- 4 4 2 1 0", "- 4 4 2 0 0", "C 4 4 4 1 0");
  });

  test("gets smaller with a cancelled child, and ends with the last one", async () => {
    const broker = await new Broker().logOn();
    broker.place("L", 4, ladder);
    const children = [await broker.expect("L 0 0 4 0 4", "- 0 0 2 0 2"), await broker.expect("- 0 0 2 0 2")];
    for (const [at, row] of ["L D 0 2 0 2", "L 4 4 2 0 0"].entries()) {
      await exchange.send("exchange.cancel-order", { accountId: 2, orderId: children[at]!.get(Tag.OrderID) });
      await broker.expect("- 4 4 2 0 0", row);
    }
  });

  test("that is a TWAP has the average price of its children", async () => {
    const broker = await new Broker().logOn();
    await broker.sell(2, 1_950);
    broker.place("T", 4, {
      [Tag.TargetStrategy]: "1000",
      [Tag.PartCount]: "2",
      [Tag.DurationSeconds]: "3600",
    });
    const progress = await broker.expect("T 0 0 4 0 4", "- 0 0 2 0 2", "- F 2 2 2 0", "T D 1 4 2 2");
    expect(progress.get(Tag.AvgPx)).toBe("1950");
    await exchange.send("exchange.cancel-all-orders", { accountId: 2 });
    await broker.expect("T 4 4 4 2 0");
  });

  test("that is a TWAP runs out after its last child, although that trades nothing", async () => {
    const broker = await new Broker().logOn();
    broker.place("T", 4, { [Tag.TargetStrategy]: "1000", [Tag.PartCount]: "2", [Tag.DurationSeconds]: "2" });
    await broker.expect("T 0 0 4 0 4", "- 0 0 2 0 2", "- 4 4 2 0 0");
    passDay();
    await exchange.send("exchange.cancel-all-orders", { accountId: 3 });
    const child = await broker.expect("- 0 0 4 0 4");
    expect(child.get(Tag.SecondaryOrderID)).toMatch(/^W/);
    await broker.expect("- 4 4 4 0 0", "T 3 3 4 0 0");
  });
});
