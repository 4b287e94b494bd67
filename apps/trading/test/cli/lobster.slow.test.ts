import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { describe, expect, test } from "vitest";
import {
  OrderType,
  SelfTradePrevention,
  Side,
  TimeInForce,
} from "@lockstep/domain/exchange/exchange-messages";
import {
  LobsterAgreement,
  type LobsterCommand,
  readLobsterBook,
  readLobsterMessages,
} from "../../cli/lobster/lobster.ts";
import { NO_BID, NO_OFFER } from "@lockstep/domain/exchange/markets/price-ladder";
import { ExchangeScenario, MARKET, alice, bob } from "../../../../domain/exchange/test/exchange-scenario.ts";
import { type BookTrade, NaiveBook } from "../../../../domain/exchange/test/naive-book.ts";
import type { Outcome } from "../../../../domain/contract/test/scenario.ts";

const folder = externalData("data");
const messages = join(folder, "aapl-2012-06-21-first-hour-messages.csv.gz");
const tops = join(folder, "aapl-2012-06-21-first-hour-top-of-book.csv.gz");

const hasHour = existsSync(messages) && existsSync(tops);

describe.skipIf(!hasHour)(`an hour of AAPL${hasHour ? "" : ` (${missingData(folder)})`}`, () => {
  test("the exchange makes the naive book's trades, and agrees with NASDAQ in 96.5 % of the rows", () => {
    const naive = new NaiveBook();
    const exchange = new ExchangeScenario({ openOrdersMax: 10_000 }).withFunds(2 ** 51, alice, bob);
    const steps = readLobsterMessages(textOf(messages));
    const rows = readLobsterBook(textOf(tops), steps);
    const naiveAgreement = new LobsterAgreement(rows);
    const realAgreement = new LobsterAgreement(rows);
    const { book } = exchange.exchange.trading.markets.find(MARKET)!;
    const differing: number[] = [];
    let trades = 0;
    let skipped = 0;
    for (const { line, seconds, command } of steps) {
      if (command === undefined) skipped++;
      else {
        const expected = applyNaive(naive, command);
        const real = tradesOf(applyReal(exchange, command));
        if (JSON.stringify(real) !== JSON.stringify(expected)) differing.push(line);
        trades += expected.length;
      }
      const [bid, bidLots] = naive.best(true);
      const [offer, offerLots] = naive.best(false);
      naiveAgreement.after({ seconds, bid, bidLots, offer, offerLots });
      const { bestBid, bestOffer } = book;
      realAgreement.after({
        seconds,
        bid: bestBid === NO_BID ? 0 : bestBid,
        bidLots: book.quantityAt(Side.Buy, bestBid),
        offer: bestOffer === NO_OFFER ? 0 : bestOffer,
        offerLots: book.quantityAt(Side.Sell, bestOffer),
      });
    }
    console.log(
      `${trades} trades, ${skipped} lines skipped, ${realAgreement.agreeing} of ${realAgreement.rowsCount} rows agree: ${(realAgreement.share * 100).toFixed(2)} %`,
    );
    expect(differing).toEqual([]);
    expect(realAgreement.agreeing).toBe(naiveAgreement.agreeing);
    expect(realAgreement.share).toBeGreaterThanOrEqual(0.965);
    expect(trades).toBeGreaterThan(3_000);
    expect(exchange.ledger.violations()).toEqual([]);
  });
});

function textOf(path: string): string {
  return gunzipSync(readFileSync(path)).toString("latin1");
}

function applyNaive(book: NaiveBook, command: LobsterCommand): BookTrade[] {
  switch (command.kind) {
    case "place":
      return book.place(command.clientOrderId, command.buy, command.priceTicks, command.quantityLots, true);
    case "take":
      return book.place(0, command.buy, command.priceTicks, command.quantityLots, false);
    case "amend":
      book.amendDown(command.clientOrderId, command.quantityLots);
      return [];
    case "cancel":
      book.cancel(command.clientOrderId);
      return [];
  }
}

function applyReal(exchange: ExchangeScenario, command: LobsterCommand): Outcome {
  if (command.kind === "cancel" || command.kind === "amend") {
    const { kind, ...fields } = command;
    return exchange.by(alice, kind === "cancel" ? "CancelOrder" : "AmendOrder", fields);
  }
  const { kind, buy, ...fields } = command;
  return exchange.by(kind === "place" ? alice : bob, "PlaceOrder", {
    ...fields,
    marketId: MARKET,
    side: buy ? Side.Buy : Side.Sell,
    type: OrderType.Limit,
    timeInForce: kind === "place" ? TimeInForce.GoodTillCancelled : TimeInForce.ImmediateOrCancel,
    selfTradePrevention: SelfTradePrevention.None,
    postOnly: false,
  });
}

/** Lists the trades with the file's order ids, which are the makers' client order ids. */
function tradesOf(outcome: Outcome): BookTrade[] {
  return outcome
    .all("OrderFilled")
    .filter((_fill, n) => n % 2 === 0)
    .map((fill) => ({
      maker: fill["clientOrderId"] as number,
      price: fill["priceTicks"] as number,
      quantity: fill["quantityLots"] as number,
    }));
}
