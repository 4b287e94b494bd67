import { describe, expect, test } from "vitest";
import {
  LobsterAgreement,
  LobsterError,
  readLobsterBook,
  readLobsterMessages,
} from "../../cli/lobster/lobster.ts";

/** The commands of a message file. */
const commandsOf = (...lines: string[]) =>
  readLobsterMessages(lines.join("\n")).map(({ command }) => command);
const place = { kind: "place", clientOrderId: 7, buy: true, priceTicks: 58_533, quantityLots: 18 };

describe("LOBSTER messages", () => {
  test("become commands of the file's own order ids", () => {
    expect(
      commandsOf(
        "34200.1,1,7,18,5853300,1",
        "34200.2,2,7,8,5853300,1",
        "34200.3,4,7,4,5853300,1",
        "34200.4,3,7,6,5853300,1",
      ),
    ).toEqual([
      place,
      { kind: "amend", clientOrderId: 7, quantityLots: 10 },
      { kind: "take", buy: false, priceTicks: 58_533, quantityLots: 4 },
      { kind: "cancel", clientOrderId: 7 },
    ]);
  });

  test.each(["-1", "\u22121", "(1)", "1-"])("sell with the side %s", (side) => {
    expect(commandsOf(`34200.1,1,7,18,5853300,${side}`)).toEqual([{ ...place, buy: false }]);
  });

  test("of hidden executions, crosses, halts and orders from before the open are skipped", () => {
    const skipped = [
      "34200.1,5,0,18,5853350,1",
      "34200.1,6,-2,1000,5850000,-1",
      "34200.1,7,0,0,-1,-1",
      "34200.1,3,99,18,5853300,1",
      "34200.1,2,99,18,5853300,1",
    ];
    expect(commandsOf(...skipped)).toEqual(skipped.map(() => undefined));
  });

  test.each([
    ["lines of Windows, and empty ones", "\r\n34200.1,1,7,18,5853300,1\r\n\r\n"],
    ["semicolons and a decimal comma", "34200,1;1;7;18;5853300;1\n;;;;;\n"],
    ["tabs", "34200.1\t1\t7\t18\t5853300\t1"],
    ["quotation marks and blanks", '"34200.1", "1", "7", "18", "5853300", "1"'],
    [
      "names above, and a title above those",
      "AAPL,,,,,\nTime,Type,Order ID,Size,Price,Direction\n34200.1,1,7,18,5853300,1",
    ],
    ["whole numbers with a point", "34200.1,1.0,7.0,18.0,5853300.0,1.0"],
    ["the participant as a further column", "34200.1,1,7,18,5853300,1,NITE"],
    ["thousands in groups", '"34,200.1",1,7,18,"5,853,300",1'],
    ["thousands in groups as elsewhere", "34.200,1;1;7;18;5.853.300;1"],
    ["thousands with blanks between them", "34\u00a0200,1;1;7;18;5\u00a0853\u00a0300;1"],
    ["exponents with all digits", "3.42001E+04,1,7,1.8E+01,5.853300E+06,1"],
    ["wide digits", "３４２００．１,1,7,１８,5853300,1"],
  ])("may have %s", (_what, text) => {
    expect(commandsOf(text)).toEqual([place]);
  });

  test.each([
    ["", "time, type, order id, size, price, side"],
    ["34200.1,1,7,18,5853300", "side (1 or -1)"],
    ["34200.1,1,7,18,5853300,", "side (1 or -1)"],
    ["34200.1,1,7,18,5853300,2", "side (1 or -1)"],
    ["34200.1,1,7,,5853300,1", "size"],
    ["34200.1,one,7,18,5853300,1", "type"],
    ["34200.1,1,1.6E+07,18,5853300,1", "order id"],
    ['34200.1,1,7,"1,000",5853300,1', "size"],
    ["34200.1;1;7;1.000;5853300;1", "size"],
    [
      "Time,Type,Order ID,Price,Size,Direction\n34200.1,1,7,18,5853300,1",
      "time, type, order id, size, price",
    ],
    ["34200.1,8,7,1,100,1", "a type from 1 to 7"],
    ["1,1,7,1,10101,1", "a price in whole cents"],
    ["1,1,-7,1,100,1", "not negative"],
    ["1,1,7,-1,100,1", "not negative"],
    ["1,4,7,1,-100,1", "not negative"],
  ])("that are none are named: %j", (text, expected) => {
    expect(() => readLobsterMessages(text)).toThrow(LobsterError);
    expect(() => readLobsterMessages(text)).toThrow(expected);
  });
});

test("below a dollar LOBSTER prices are hundredths of a cent, for markets with such ticks", () => {
  const text = "1,1,7,10,9998,1\n2,4,7,4,9998,1\n3,3,7,6,9998,1";
  expect(readLobsterMessages(text, 1).map(({ command }) => command)).toEqual([
    { ...place, priceTicks: 9_998, quantityLots: 10 },
    { kind: "take", buy: false, priceTicks: 9_998, quantityLots: 4 },
    { kind: "cancel", clientOrderId: 7 },
  ]);
  expect(readLobsterMessages(text)).toEqual([
    { line: 1, seconds: 1, command: undefined, isBetweenTicks: true },
    { line: 2, seconds: 2, command: undefined, isBetweenTicks: true },
    { line: 3, seconds: 3, command: undefined },
  ]);
});

describe("a LOBSTER order book", () => {
  const steps = readLobsterMessages("34200.1,1,7,18,5853300,1\n34200.2,1,8,5,5859400,-1");

  test("of its own has a row for each message, several levels, and a price for no order", () => {
    const none = "9999999999,0,5853300,18,9999999999,0,-9999999999,0";
    expect(readLobsterBook(`${none}\n5859400,5,5853300,18,9999999999,0,-9999999999,0`, steps)).toEqual([
      { seconds: 34_200.1, bid: 58_533, bidLots: 18, offer: 0, offerLots: 0 },
      { seconds: 34_200.2, bid: 58_533, bidLots: 18, offer: 58_594, offerLots: 5 },
    ]);
    expect(() => readLobsterBook(none, steps)).toThrow("expected 2 rows, one for each message");
  });

  test("with a time in each row may have any number of them", () => {
    expect(readLobsterBook("34200.2,5859400,5,5853300,18", steps)).toMatchObject([
      { seconds: 34_200.2, bid: 58_533, offer: 58_594 },
    ]);
    expect(() => readLobsterBook("34200.1,5859400,200,5853300,", steps)).toThrow(/line 1/);
  });
});

test("a row agrees when one of the states of its moment is the same", () => {
  const row = (seconds: number, offerLots: number, bidLots: number) => {
    return { seconds, bid: 100, bidLots, offer: 101, offerLots };
  };
  const agreement = new LobsterAgreement([row(1, 5, 7), row(2, 4, 7), row(2, 3, 7), row(4, 3, 6)]);
  for (const state of [row(1, 5, 7), row(2, 3, 7), row(2, 2, 7), row(3, 3, 6)]) agreement.after(state);
  expect([agreement.agreeing, agreement.rowsCount, agreement.share]).toEqual([2, 4, 0.5]);
});
