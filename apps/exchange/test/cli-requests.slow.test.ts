import { application as auction } from "@lockstep/auction/application";
import { application as exchange } from "../application.ts";
import { Catalog } from "@lockstep/gateway/catalog";
import { afterAll, beforeAll, expect, test } from "vitest";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { InProcessNode } from "@lockstep/test-kit/processes/in-process-node";
import { untilReady } from "@lockstep/test-kit/processes/node-start";
import { contractText } from "@lockstep/cli/commands/services/contract-commands";
import { requestNamed } from "@lockstep/cli/input/named-request";

let http: string[];
let native: string[];
let data: string;

beforeAll(async () => {
  data = makeDirectory();
  const options = [
    "--node",
    "1",
    "--port",
    "0",
    "--client-port",
    "0",
    "--data",
    data,
    "--log-level",
    "error",
  ];
  const node = new InProcessNode("apps/examples/auction/dist/main.js", options);
  await untilReady(node);
  http = ["--app", "auction", "--url", /HTTP and WebSocket +(\S+)\/v1/.exec(node.stdout)![1]!];
  native = ["--client", /native protocol +(\S+)/.exec(node.stdout)![1]!, "--data", `${data}/node-1`];
});
afterAll(stopProcesses);

test("an application without API keys is spoken to with the development key, and natively for anybody", async () => {
  const terms = {
    startingPrice: 100,
    increment: 10,
    durationSeconds: 3_600,
    softCloseSeconds: 1,
    title: "clock",
  };
  const opened = await lockstep(...http, "send", "open-lot", JSON.stringify(terms));
  expect(JSON.parse(opened.stdout)).toMatchObject({ lotId: 1 });
  expect(opened.stderr).toMatch(/^position \d+\n$/);
  const bid = (amount: number, principal: string) =>
    lockstep(
      ...http,
      "send",
      "PlaceBid",
      `{"lotId":1,"amount":${amount}}`,
      "--principal",
      principal,
      ...native,
    );
  expect(JSON.parse((await bid(100, "11")).stdout)).toMatchObject({ lotId: 1, amount: 100 });
  const low = await bid(109, "12");
  expect([low.code, low.stderr]).toEqual([
    1,
    expect.stringMatching(/^BID_TOO_LOW: The bid is too low; bid at least 1\.10\.\n$/),
  ]);
  const [asked, logged, replayed] = await Promise.all([
    lockstep(...http, "ask", "lot", '{"lotId":1}'),
    lockstep(...http, "log", "tail", "--data", `${data}/node-1`),
    lockstep(...http, "replay", "--data", `${data}/node-1`),
  ]);
  expect(JSON.parse(asked.stdout)).toMatchObject({ bidderId: 11, highestBid: 100, bidCount: 1 });
  expect(logged.stdout).toContain('principal 11 auction.PlaceBid {"lotId":1,"amount":100}');
  expect(replayed.stdout).toMatch(/state hash +[0-9a-f]{16}/);
});

test("a log is read with the services of its own application, and not with others", async () => {
  const found = await lockstep("replay", "--data", data);
  expect(found.stdout).toMatch(/state hash +[0-9a-f]{16}/);
  const { code, stdout, stderr } = await lockstep("--app", "exchange", "replay", "--data", `${data}/node-1`);
  expect([code, stdout]).toEqual([1, ""]);
  expect(stderr).toMatch(/node-1 holds logs of auction, not of exchange: use --app auction\n$/);
});

test("fields that are wrong are refused by name, before anything is sent", async () => {
  const refusals: readonly (readonly [json: string, line: RegExp])[] = [
    ["{lotId:1}", /^the fields of place-bid are not JSON: .*single quotes\n$/],
    ["[1]", /^the fields of place-bid are \[1\]; they are a JSON object/],
    ['{"lotId":1}', /^MISSING_FIELD: PlaceBid.amount is missing; .*lockstep contract place-bid\)\n$/],
    ['{"lotId":"x","amount":1}', /^WRONG_TYPE: PlaceBid.lotId is "x"; it takes an integer/],
    ['{"lotId":1,"amount":1,"colour":2}', /^UNKNOWN_FIELD: PlaceBid.colour is 2; .*lotId, amount/],
  ];
  const answers = await Promise.all(refusals.map(([json]) => lockstep(...http, "send", "place-bid", json)));
  for (const [at, { code, stderr }] of answers.entries()) {
    expect([code, stderr]).toEqual([1, expect.stringMatching(refusals[at]![1])]);
  }
});

test("what there is not is said with what there is", async () => {
  const { requests } = new Catalog(exchange.protocols);
  expect(() => requestNamed(requests, "command", "plce-order")).toThrow("did you mean: place-order");
  expect(() => requestNamed(requests, "command", "book")).toThrow(
    "book is a query, not a command: lockstep ask book",
  );
  expect(requestNamed(requests, "command", "Exchange.PlaceOrder").url).toBe("/v1/exchange/place-order");
  expect(() => contractText(auction, "plce-bid")).toThrow("did you mean: place-bid");
  const unknown = await lockstep("--app", "acution", "contract");
  expect([unknown.code, unknown.stderr]).toEqual([
    1,
    expect.stringMatching(/^there is no application acution; there are: .*auction/),
  ]);
});

test("contract lists every request, event and rejection with fields, types and units", () => {
  expect(contractText(auction, "place-bid")).toBe(
    `place-bid  Bids for a lot. For: bidder.
  lotId: u32  number of the lot
  amount: u53  amount of the bid (cents)
  -> bid-placed  The bid is the highest so far.
     lotId: u32  number of the lot
     amount: u53  amount of the bid (cents)
     closesAtUs: u53  end of bidding; a late bid postpones it (microseconds since 1970)`,
  );
  expect(contractText(auction, "auction")).toMatch(/ {2}bids {2}\S/); // A query of the past, which `ask` supports, too.
  const all = contractText(exchange);
  const requests = exchange.protocols.flatMap(({ messages }) =>
    messages.filter(({ kind }) => kind === "command" || kind === "query"),
  );
  for (const { name } of requests) expect(contractText(exchange, name)).toContain("->");
  expect(all).toContain('side: "buy" | "sell"');
  expect(all).toContain("INSUFFICIENT_FUNDS  ");
});

test("a node that others cannot reach takes no second member, and says which option it lacks", async () => {
  const added = await lockstep(...http, ...native, "members", "add", "2=127.0.0.1");
  expect([added.code, added.stderr]).toEqual([
    1,
    expect.stringMatching(/start it with --members 1=HOST first/),
  ]);
});
