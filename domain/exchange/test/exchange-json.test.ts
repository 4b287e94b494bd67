import { describe, expect, test } from "vitest";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { type Protocol, protocol } from "../../contract/protocol.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { exchangeCodecs } from "../exchange-messages.ts";

const exchange: Protocol = protocol(exchangeContract, exchangeCodecs);

describe("an order in JSON", () => {
  test("gives the same bytes as an object with the same fields", () => {
    const order = { accountId: 1, marketId: 2, side: "buy", priceTicks: 65_000, quantityLots: 5 };
    const cancel = { accountId: 1, clientOrderId: "7" };
    for (const [name, json] of [
      ["PlaceOrder", order],
      ["PlaceOrder", { ...order, timeInForce: "fillOrKill", clientOrderName: "A-7", quoteAmount: 1 }],
      ["CancelOrder", cancel],
      ["CancelOrder", { ...cancel, onlyWhen: "new" }],
    ] as const) {
      const message = exchange.named(name)!;
      const [direct, again] = [new MessageBuffer(), new MessageBuffer()];
      message.fromJson(json, direct);
      message.encode(message.decode(direct.view, 0), again);
      expect(Buffer.from(direct.message())).toEqual(Buffer.from(again.message()));
    }
  });

  test("gives a missing field the contract's default, which may depend on an earlier field", () => {
    const order = { accountId: 1, marketId: 2, side: "buy", quantityLots: 5 };
    const read = (json: object): object => {
      const buffer = new MessageBuffer();
      exchange.named("PlaceOrder")?.fromJson(json, buffer);
      return { ...exchange.at(buffer.view, 0)?.toJson(buffer.view, 0) };
    };
    const usual = { selfTradePrevention: "cancelNewest", postOnly: false };
    const limit = { ...order, priceTicks: 65_000 };
    expect(read(limit)).toMatchObject({ ...usual, type: "limit", timeInForce: "goodTillCancelled" });
    const market = { ...order, type: "market" };
    expect(read(market)).toMatchObject({ ...usual, type: "market", timeInForce: "immediateOrCancel" });
    expect(read({ ...market, timeInForce: "fillOrKill" })).toMatchObject({ timeInForce: "fillOrKill" });
  });
});
