import { expect, test } from "vitest";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { encoders as exchangeEncoders, type Message, TimeInForce } from "../exchange-messages.ts";
import { RELEASE_7 } from "../exchange-versions.ts";
import { ExchangeScenario, alice, bob, carol, orderIdOf } from "./exchange-scenario.ts";
import { START_US } from "../../contract/test/scenario.ts";

test.each([1, 2, RELEASE_7])(
  "messages of version %i from the generated writers have the ordinary encoders' bytes",
  (version) => {
    const exchange = new ExchangeScenario({ makerFeePpm: 1_000, takerFeePpm: 2_000, tickSize: 2 ** 33 });
    exchange.scenario.activate(version);
    exchange.withFunds(2 ** 51);
    const seen = new Map<string, number>();
    exchange.scenario.inspect = (codec, bytes) => {
      if (codec.name === "AmendConfirmed") return; // It has no generated writer.
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      const buffer = new MessageBuffer();
      const value = codec.decode(view, 0);
      const shortVersion = Math.min(version, 2); // A message with nothing later to tell keeps that form.
      if (codec.name === "OrderPlaced") {
        new exchangeEncoders.OrderPlaced().claim(buffer, shortVersion).set(value as Message<"OrderPlaced">);
      } else if (codec.name === "OrderFilled") {
        new exchangeEncoders.OrderFilled().claim(buffer, version).set(value as Message<"OrderFilled">);
      } else if (codec.name === "OrderAccepted") {
        new exchangeEncoders.OrderAccepted()
          .claim(buffer, shortVersion)
          .set(value as Message<"OrderAccepted">);
      } else codec.encode(value, buffer);
      expect([codec.name, ...bytes]).toEqual([codec.name, ...buffer.message()]);
      seen.set(codec.name, (seen.get(codec.name) ?? 0) + 1);
    };
    // Continues until order ids, too, are longer than 32 bits.
    for (let n = 0; n < 300; n++) {
      const orderId = orderIdOf(exchange.buy(alice, 1, 1));
      exchange.by(alice, "CancelOrder", { orderId });
    }
    exchange.sell(carol, 4, 90, { clientOrderId: 2 ** 40 + 7 });
    exchange.by(bob, "AmendOrder", { orderId: orderIdOf(exchange.sell(bob, 5, 100)), quantityLots: 4 });
    exchange.buy(alice, 6, 200, { clientOrderId: 9 });
    exchange.buyAtMarket(alice, 7);
    const expiresAtUs = START_US + 5;
    exchange.buy(alice, 7, 80, { timeInForce: TimeInForce.GoodTillDate, expiresAtUs });
    for (const name of [
      "OrderPlaced",
      "CancelConfirmed",
      "OrderAccepted",
      "OrderAmended",
      "OrderFilled",
      "OrderCancelled",
      "TradeExecuted",
      "BookLevelChanged",
      "TopOfBookChanged",
    ]) {
      expect(seen.get(name)).toBeGreaterThan(0);
    }
  },
);
