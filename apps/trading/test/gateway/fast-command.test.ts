import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { expect, test } from "vitest";
import { Catalog } from "@lockstep/gateway/catalog";
import { compareReadings, readInFull, readFast } from "../../../../gateway/test/fast-commands.ts";

const exchange = protocol(exchangeContract, exchangeCodecs);
const catalog = new Catalog([exchange]);

const order =
  '{"id":7,"command":"exchange.place-order","body":{"accountId":2,"marketId":1,"side":"buy","type":"limit",' +
  '"postOnly":false,"clientOrderId":"41","priceTicks":100,"quantityLots":5},"idempotencyKey":"first"}';

test.each([
  ["without spaces", order],
  ["with spaces, as Python writes it", order.replaceAll(/[:,]/g, "$& ")],
  ["with an id of text", order.replace('"id":7', '"id":"a-7"')],
  ["with a number as its client order id", order.replace('"41"', "41")],
])("an order %s is read from its bytes", (_, text) => {
  expect(readFast(text, catalog)).toEqual(readInFull(text, catalog));
});

test.each([
  ["a member twice", '"marketId":1', '"marketId":1,"marketId":2'],
  ["the id twice", '"id":7', '"id":7,"id":8'],
  ["a number with a point", "100", "100.0"],
  ["a number with an exponent", "100", "1e2"],
  ["a zero in front", "100", "0100"],
  ["a number that JSON rounds", '"41"', "9007199254740993"],
  ["an escape", '"first"', '"fir\\u0073t"'],
  ["another spelling", '"buy"', '"BUY"'],
  ["another form of a field", '"priceTicks":100', '"price":"1.00"'],
  ["a missing field", '"accountId":2,', ""],
  ["a further member", '"id":7', '"id":7,"minPosition":1'],
  ["text behind the object", '"first"}', '"first"}x'],
])("an order with %s is left to the full parser", (_, part, other) => {
  expect(readFast(order.replace(part, other), catalog)).toBeUndefined();
});

test("every command that is read from its bytes, damaged or not, is the one that the full parser reads", () => {
  expect(compareReadings(exchange)).toBeGreaterThan(200);
});
