import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { protocol, type Protocol } from "@lockstep/domain/contract/protocol";
import { kebab } from "@lockstep/domain/contract/schema/names";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { AnyRequest } from "@lockstep/test-kit/drawing/any-request";
import { Random } from "@lockstep/test-kit/drawing/random";
import { expect, test } from "vitest";
import { Catalog } from "../catalog.ts";
import { parseMessage, verbOf } from "../websocket/json-message.ts";
import { readUsualCommand } from "../websocket/usual-command.ts";

const protocols: readonly Protocol[] = [
  protocol(accountsContract, accountsCodecs),
  protocol(exchangeContract, exchangeCodecs),
  protocol(ticketingContract, ticketingCodecs),
];
const catalog = new Catalog(protocols);

const order =
  '{"id":7,"command":"exchange.place-order","body":{"accountId":2,"marketId":1,"side":"buy","type":"limit",' +
  '"postOnly":false,"clientOrderId":"41","priceTicks":100,"quantityLots":5},"idempotencyKey":"first"}';

function readUsually(text: string): object | undefined {
  const usual = readUsualCommand(Buffer.from(text), catalog);
  return usual && { ...usual, entry: usual.entry.url, bytes: [...usual.bytes] };
}

function readInFull(text: string): object {
  const message = parseMessage(Buffer.from(text));
  const entry = catalog.request("command", message[verbOf(message)]);
  const { id, body, idempotencyKey } = message;
  return { id, entry: entry.url, bytes: [...entry.encode(body)], idempotencyKey };
}

test.each([
  ["without spaces", order],
  ["with spaces, as Python writes it", order.replaceAll(/[:,]/g, "$& ")],
  ["with an id of text", order.replace('"id":7', '"id":"a-7"')],
  ["with a number as its client order id", order.replace('"41"', "41")],
])("an order %s is read from its bytes", (_, text) => {
  expect(readUsually(text)).toEqual(readInFull(text));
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
  ["a further member", '"id":7', '"id":7,"forward":true'],
  ["text behind the object", '"first"}', '"first"}x'],
])("an order with %s is left to the full parser", (_, part, other) => {
  expect(readUsually(order.replace(part, other))).toBeUndefined();
});

test("every command that is read from its bytes, damaged or not, is the one that the full parser reads", () => {
  const random = new Random(1);
  const buffer = new MessageBuffer();
  let readCount = 0;
  for (const { contract, messages } of protocols) {
    const requests = new AnyRequest<undefined>(contract);
    for (const message of messages.filter(({ kind }) => kind === "command")) {
      for (let nth = 0; nth < 8; nth++) {
        message.encode(requests.of(undefined, message.name, random), buffer);
        const command = `${contract.name}.${kebab(message.name)}`;
        const whole = JSON.stringify({ id: nth, command, body: message.toJson(buffer.view, 0) });
        for (const text of [whole, ...Array.from({ length: 20 }, () => damaged(whole, random))]) {
          const usual = readUsually(text);
          if (usual === undefined) continue;
          readCount++;
          expect(usual, text).toEqual(readInFull(text));
        }
      }
    }
  }
  expect(readCount).toBeGreaterThan(500);
});

/** Removes, adds or replaces one character. */
function damaged(text: string, random: Random): string {
  const at = random.below(text.length);
  const other = random.pick(["", ...'0019 "\\,:{}.-eé\n'.split("")]);
  return text.slice(0, at) + other + text.slice(at + random.below(2));
}
