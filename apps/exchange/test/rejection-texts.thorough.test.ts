import { outlineOf } from "@lockstep/cli/application-outline";
import { addCommands } from "@lockstep/cli/commands/services/request-commands";
import { NamedCluster } from "@lockstep/cli/connection/named-cluster";
import { refusalText } from "@lockstep/cli/output/rejection-text";
import { Acceptor } from "@lockstep/fix/acceptor";
import { Tag } from "@lockstep/fix/dictionary/fields";
import type { ApplicationNode } from "@lockstep/host/application-node";
import { Command } from "commander";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  DEVELOPMENT_KEY,
  openWebSocket,
  startNodeInProcess,
} from "../../framework/host/test/node-in-process.ts";
import { connected, order } from "../../trading/adapters/fix/test/fix-exchange.ts";
import { application } from "../application.ts";

let node: ApplicationNode;
beforeAll(async () => {
  node = await startNodeInProcess(application);
});
afterAll(() => node.stop());

async function post(path: string, body: object): Promise<Record<string, unknown>> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY, "content-type": "application/json" };
  const response = await fetch(`${node.url}/v1/${path}`, {
    method: "POST",
    headers,
    body: JSON.stringify(body),
  });
  return (await response.json()) as Record<string, unknown>;
}

test("a trader reads the same sentence over HTTP, WebSocket and FIX, and in the CLI", async () => {
  const { accountId } = await post("accounts/open-account", { ownerPrincipalId: 1 });
  await post("accounts/deposit", { accountId, asset: "USD", amountDecimal: "12.50" });
  const body = { accountId, market: "BTC-USD", side: "buy", price: "64000.00", quantity: "0.01" };
  const detail = `Account ${String(accountId)} has 12.50 USD free; this request needs 640.00 USD before fees.`;

  expect(await post("exchange/place-order", body)).toMatchObject({
    code: "INSUFFICIENT_FUNDS",
    value: 1_250,
    detail,
  });

  const socket = await openWebSocket(node);
  expect(await socket.ask({ id: 1, command: "exchange.place-order", body })).toMatchObject({
    rejection: { detail },
  });
  socket.webSocket.terminate();

  const logger = { info: () => {}, warn: () => {} };
  const acceptor = await Acceptor.open({ urls: [node.url], host: "127.0.0.1", port: 0, logger });
  const fix = await connected(acceptor, "POOR", [[Tag.Username, DEVELOPMENT_KEY]]);
  // The session trades for account 1, which is rich.
  const tooLarge = await post("exchange/place-order", { ...body, accountId: 1, quantity: "1000000" });
  expect(tooLarge["detail"]).toMatch(/^Account 1 has [\d.]+ USD free; /);
  fix.send("D", order("1", { [Tag.Price]: "64000", [Tag.OrderQty]: "1000000" }));
  expect((await fix.expectReport("8")).get(Tag.Text)).toBe(
    `INSUFFICIENT_FUNDS: ${String(tooLarge["detail"])}`,
  );
  await acceptor.close();

  const program = new Command();
  const cluster = new NamedCluster(await outlineOf(application, "exchange"), () => [
    { url: [node.url], key: DEVELOPMENT_KEY },
  ]);
  addCommands(program, cluster);
  const sent = program.parseAsync(["send", "place-order", JSON.stringify(body)], { from: "user" });
  expect(await sent.catch(refusalText)).toBe(`INSUFFICIENT_FUNDS: ${detail}`);
});

test("a taken seat is named as on the ticket", async () => {
  const hold = { showId: 1, accountId: 1, seats: [{ seat: 0 }] };
  await post("ticketing/hold-seats", hold);
  expect((await post("ticketing/hold-seats", { ...hold, accountId: 2 }))["detail"]).toMatch(
    /^\w.*, Row \w+, Seat \w+ /,
  );
});

test("a market's phase and settings are named, not numbered", async () => {
  const market = "ETH-USD";
  expect((await post("exchange/change-market", { market, takerFeePpm: 900_000 }))["detail"]).toMatch(
    /^The market's takerFeePpm is out of range/,
  );
  await post("exchange/set-market-phase", { market, phase: "limitOnly" });
  const order = { accountId: 1, market, side: "buy", type: "market", quantity: "1" };
  expect((await post("exchange/place-order", order))["detail"]).toContain("in its limit-only phase.");
});

test("only the door says which show a ticket is for", async () => {
  const { holdId } = await post("ticketing/hold-best-available", { showId: 1, accountId: 1, seatCount: 2 });
  const { firstTicketId: ticketId } = await post("ticketing/buy-hold", { holdId });
  expect((await post("ticketing/check-in", { ticketId, showId: 2 }))["detail"]).toMatch(
    /^This ticket is for [A-Z]/,
  );
  await post("ticketing/build-chart", { chartId: 20, name: "Studio", plan: "Stalls\nA: 1-4" });
  const sale = {
    onSaleAt: new Date().toISOString(),
    holdDurationUs: 1e6,
    extensionUs: 0,
    accountSeatsMax: 4,
  };
  const money = { asset: "USD", payeeAccountId: 1, prices: [{ category: 1, price: 100 }] };
  await post("ticketing/create-show", { showId: 20, chartId: 20, name: "Medea", ...sale, ...money });
  const series = { seriesId: 1, name: "Season", shows: [{ showId: 1 }, { showId: 20 }] };
  expect((await post("ticketing/store-series", series))["detail"]).toBe(
    "Medea does not match the other show of this request.",
  );
});
