import { accessContract } from "@lockstep/domain/access/access-contract";
import { accessCodecs } from "@lockstep/domain/access/access-messages";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { protocol } from "@lockstep/domain/contract/protocol";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeCodecs } from "@lockstep/domain/exchange/exchange-messages";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { application } from "../application.ts";
import { validate } from "@scalar/openapi-parser";
import { Ajv2020 } from "ajv/dist/2020.js";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Catalog } from "@lockstep/gateway/catalog";
import { startTestGateway, type TestGateway } from "../../../gateway/test/test-gateway.ts";

const protocols = [
  protocol(accountsContract, accountsCodecs),
  protocol(exchangeContract, exchangeCodecs),
  protocol(ticketingContract, ticketingCodecs),
  protocol(accessContract, accessCodecs),
];

let test_: TestGateway;
beforeAll(async () => {
  test_ = await startTestGateway({ protocols });
});
afterAll(() => test_.gateway.close());

test("every command and query of every service has its route in a valid OpenAPI document", async () => {
  const document = (await test_.gateway.app.inject("/docs/openapi.json")).json();
  const { valid, errors } = await validate(document);
  expect({ valid, errors }).toMatchObject({ valid: true });
  const operations = Object.values<Record<string, { operationId: string }>>(document.paths).flatMap((path) =>
    Object.values(path).map(({ operationId }) => operationId),
  );
  const requests = protocols.flatMap(({ messages }) =>
    messages.filter(({ kind }) => kind === "command" || kind === "query"),
  );
  expect(operations).toContain("access-make-key"); // The one route that is no contract's.
  expect(operations).toHaveLength(requests.length + 1);
  expect(new Set(operations).size).toBe(operations.length);
  expect(requests.length).toBeGreaterThan(40);
});

test("a query takes a list whose entries have fields as JSON in its URL", () => {
  const entry = new Catalog(protocols).request("query", "ticketing.exchange-price");
  const fields = { showId: 2, tickets: [{ ticketId: "7" }, { ticketId: "8" }], seatNames: "A 1" };
  const expected = [...entry.encode(fields)];
  const parameters = { showId: "2", tickets: JSON.stringify(fields.tickets), seatNames: "A 1" };
  expect([...entry.encodeParameters(parameters)]).toEqual(expected);
  expect(() => entry.encodeParameters({ ...parameters, tickets: "[{ticketId:7}]" })).toThrow(
    "The parameter tickets is not JSON",
  );
});

test("every schema of every message compiles", () => {
  const ajv = new Ajv2020({ strict: false });
  for (const { messages } of protocols) {
    for (const { jsonSchema } of messages) expect(ajv.compile(jsonSchema)).toBeTypeOf("function");
  }
});

test("every command and query refuses an empty body by name, or is encoded", async () => {
  const catalog = new Catalog(protocols);
  for (const entry of catalog.requests) {
    const attempt = (): string => {
      try {
        return entry.encode({}).byteLength > 0 ? "encoded" : "nothing";
      } catch (error) {
        return (error as { code: string }).code;
      }
    };
    expect({ url: entry.url, outcome: attempt() }).toEqual({
      url: entry.url,
      outcome: expect.stringMatching(/^(encoded|MISSING_FIELD)$/),
    });
  }
});

test("the channels of the services", () => {
  expect(new Catalog(protocols).channelPaths).toEqual([
    "accounts.balances",
    "accounts.pay-outs",
    "accounts.withdrawals",
    "accounts.debts",
    "accounts.assets",
    "exchange.markets",
    "exchange.market-rules",
    "exchange.auctions",
    "exchange.corrections",
    "exchange.book-orders",
    "exchange.book-checks",
    "exchange.trades",
    "exchange.book",
    "exchange.top-of-book",
    "exchange.orders",
    "exchange.balances",
    "exchange.order-names",
    "exchange.worked-orders",
    "ticketing.shows",
    "ticketing.seats",
    "ticketing.customer",
    "ticketing.door",
    "ticketing.payments",
    "ticketing.books",
    "ticketing.queue",
    "ticketing.orders",
    "access.access",
    "access.fix-sessions",
  ]);
});

test("a channel that counts its events gets none in a later version: to older programs they would be gaps", () => {
  for (const { contract } of protocols) {
    const counted = Object.values(contract.events).filter(
      ({ channel }) => contract.channels[channel]?.sequence !== undefined,
    );
    for (const { channel, since, doc } of counted) {
      const first = counted.find((event) => event.channel === channel)!;
      expect(since, `${contract.name}.${channel}: ${doc}`).toBe(first.since);
    }
  }
});

test("the example of every command is accepted unchanged", () => {
  const catalog = new Catalog(application.protocols);
  const commands = catalog.requests.filter(({ kind }) => kind === "command");
  const messages = commands.map((command) => command.encode(command.example)); // Throws for one that is not.
  expect(messages).toHaveLength(commands.length);
  const { example } = catalog.request("command", "exchange.place-order");
  expect(example).toMatchObject({ type: "limit", priceTicks: 65_000, quantityLots: 5 });
});
