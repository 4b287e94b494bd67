import { until } from "@lockstep/test-kit/until";
import { expect, test } from "vitest";
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, connected, fixExchange, order } from "./fix-exchange.ts";

// Two equal exchanges get the same requests, one by FIX and one by HTTP.
const [byFix, byHttp] = [fixExchange(7), fixExchange(7)];
const STEPS = 150;

interface State {
  readonly status: string;
  readonly executedLots: number;
  readonly remainingLots: number;
}

interface Placed {
  readonly clientOrderId: string;
  clientId: string;
  readonly terms: Record<number, string>;
}

const lotsIn = (report: FixMessage, tag: number): number => Math.round(100 * Number(report.get(tag) ?? 0));

/** Checks the rules of FIX 4.4 for quantities against an order's previous report. */
function checkReport(report: FixMessage, before: FixMessage | undefined): void {
  const [orderQty, cumQty, leavesQty, lastQty] = [Tag.OrderQty, Tag.CumQty, Tag.LeavesQty, Tag.LastQty].map(
    (tag) => lotsIn(report, tag),
  ) as [number, number, number, number];
  const [type, status] = [report.get(Tag.ExecType), report.get(Tag.OrdStatus)!];
  const isEnded = "348C".includes(status);
  const traded = type === "F" ? lastQty : type === "H" ? -lastQty : 0;
  const byQuantity = cumQty === 0 ? "0" : cumQty < orderQty ? "1" : "2";
  expect(
    { leavesQty, cumQty, status, hasAvgPx: Number(report.get(Tag.AvgPx)) > 0 },
    report.fields.join(" "),
  ).toEqual({
    leavesQty: isEnded ? 0 : orderQty - cumQty,
    cumQty: (before === undefined ? 0 : lotsIn(before, Tag.CumQty)) + traded,
    status: isEnded ? status : byQuantity,
    hasAvgPx: cumQty > 0,
  });
}

test.each([1, 2, 3])(
  "random orders end alike by FIX and by HTTP, and each report keeps the rules (seed %i)",
  async (seed) => {
    let state = seed * 7_919;
    const below = (count: number): number => (state = (state * 48_271) % 2_147_483_647) % count;
    const client = await connected(byFix.acceptor, `RANDOM${seed}`, alice);
    const both = (path: string, body: object): Promise<unknown> =>
      Promise.all([byFix, byHttp].map((each) => each.http(path, body)));
    const placed: Placed[] = [];
    const last = new Map<string, FixMessage>();
    const busted = new Map<string, number>();
    const fills: FixMessage[] = [];
    let readCount = 0;
    /** Waits for all reports so far, and checks them. */
    const settle = async (id: string): Promise<void> => {
      client.send("AF", [
        [Tag.MassStatusReqID, id],
        [Tag.MassStatusReqType, "7"],
        [Tag.Side, "7"],
      ]);
      await until(() =>
        client.received.slice(readCount).some((each) => each.get(Tag.MassStatusReqID) === id),
      );
      for (const report of client.received.slice(readCount)) {
        const orderId = report.get(Tag.OrderID)!;
        if (report.type !== "8" || orderId === "NONE") continue;
        checkReport(report, last.get(orderId));
        last.set(orderId, report);
        if (report.get(Tag.ExecType) === "F") fills.push(report);
        if (report.get(Tag.ExecType) === "H") {
          busted.set(orderId, (busted.get(orderId) ?? 0) + lotsIn(report, Tag.LastQty));
        }
      }
      readCount = client.received.length;
    };
    const orderIdOf = ({ clientOrderId }: Placed): string | undefined =>
      client.received
        .find((each) => each.get(Tag.ClOrdID) === clientOrderId && each.get(Tag.ExecType) === "0")
        ?.get(Tag.OrderID);

    for (let step = 1; step <= STEPS; step++) {
      const id = String(seed * 1_000 + step);
      const [side, quantityLots, priceTicks] = [
        below(2) === 0 ? "buy" : "sell",
        1 + below(9),
        1_998 + below(5),
      ];
      const sizes = { [Tag.OrderQty]: String(quantityLots / 100), [Tag.Price]: String(priceTicks) };
      const earlier = placed[placed.length - 1 - below(Math.min(6, placed.length) || 1)];
      const choice = below(10);
      if (choice < 4 || earlier === undefined) {
        const stop = { trigger: "stop", triggerPriceTicks: priceTicks };
        const kinds: [Record<number, string>, object][] = [
          [{}, {}],
          [{ [Tag.TimeInForce]: "0" }, { validFor: "day" }],
          [{ [Tag.TimeInForce]: "3" }, { timeInForce: "immediateOrCancel" }],
          [{ [Tag.TimeInForce]: "4" }, { timeInForce: "fillOrKill" }],
          [
            { [Tag.OrdType]: "1", [Tag.Price]: "" },
            { type: "market", priceTicks: undefined },
          ],
          [{ [Tag.OrdType]: "4", [Tag.StopPx]: String(priceTicks) }, stop],
          [{ [Tag.MaxFloor]: "0.01" }, { visibleLots: 1 }],
          [{ [Tag.SelfTradePrevention]: "4" }, { selfTradePrevention: "decrement" }],
        ];
        const [fields, more] = kinds[below(kinds.length)]!;
        const terms = { [Tag.Side]: side === "buy" ? "1" : "2", ...fields };
        placed.push({ clientOrderId: id, clientId: id, terms });
        client.send("D", order(id, { ...sizes, ...terms }));
        await byHttp.http("exchange/place-order", {
          accountId: 2,
          marketId: 1,
          clientOrderId: id,
          side,
          quantityLots,
          priceTicks,
          ...more,
        });
      } else if (choice < 7) {
        await both("exchange/place-order", { accountId: 3, marketId: 1, side, quantityLots, priceTicks });
      } else if (choice === 7 && fills.length > 0 && below(2) === 0) {
        await both("exchange/bust-trade", { marketId: 1, tradeId: fills.pop()!.get(Tag.SecondaryExecID) });
      } else {
        const { clientId, clientOrderId, terms } = earlier;
        const fields = [[Tag.OrigClOrdID, clientId] as const, ...order(id, { ...sizes, ...terms })];
        const isCancel = choice === 7;
        const cancelTags = new Set([Tag.OrigClOrdID, Tag.ClOrdID, Tag.Symbol, Tag.Side, Tag.TransactTime]);
        client.send(isCancel ? "F" : "G", isCancel ? fields.filter(([tag]) => cancelTags.has(tag)) : fields);
        const changes = {
          priceTicks,
          quantityLots: quantityLots + (busted.get(orderIdOf(earlier) ?? "") ?? 0),
        };
        const { isOk } = await byHttp.http(`exchange/${isCancel ? "cancel" : "amend"}-order`, {
          accountId: 2,
          clientOrderId,
          ...(isCancel ? {} : changes),
        });
        if (isOk) earlier.clientId = id;
      }
      await settle(id);
    }

    for (const each of placed) {
      const { isOk, body } = await byHttp.http(
        `exchange/order?accountId=2&clientOrderId=${each.clientOrderId}`,
      );
      const report = last.get(orderIdOf(each) ?? "");
      expect(report !== undefined).toBe(isOk);
      if (report === undefined) continue;
      const { status, executedLots, remainingLots } = body as State;
      const isOpen = ["open", "waiting", "partlyFilled"].includes(status);
      const bustedLots = busted.get(report.get(Tag.OrderID)!) ?? 0;
      const isFilled = status === "filled" && bustedLots === 0;
      expect([
        "01".includes(report.get(Tag.OrdStatus)!),
        lotsIn(report, Tag.CumQty),
        lotsIn(report, Tag.LeavesQty),
        isFilled ? report.get(Tag.OrdStatus) : "2",
      ]).toEqual([isOpen, executedLots - bustedLots, isOpen ? remainingLots : 0, "2"]);
    }
    const balances = await Promise.all(
      [byFix, byHttp].map((each) => each.http("accounts/balances?accountId=2")),
    );
    expect(balances[0]).toEqual(balances[1]);
    expect(fills.length).toBeGreaterThan(5);
    for (const accountId of [2, 3]) await both("exchange/cancel-all-orders", { accountId });
  },
);
