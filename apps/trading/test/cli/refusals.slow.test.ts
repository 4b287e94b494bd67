import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { askNode } from "@lockstep/cli/connection/cluster-status";
import { application } from "../../application.ts";

let node: NodeProcess;
let http: string[];
let orders: string;
/** Address without a server: the system never assigns this port, and fetch allows it. */
const NOBODY = "127.0.0.1:2";

beforeAll(async () => {
  node = await NodeProcess.startInProcess({ application });
  http = ["--url", node.url];
  orders = join(makeDirectory(), "orders.csv");
  writeFileSync(orders, "34200.1,1,17,10,1000000,1\n");
});
afterAll(stopProcesses);

type Refusal = readonly [args: readonly string[], line: RegExp];

/**
 * Runs commands that must fail with a one-line reason, without a stack, and exit code 1. @returns those that did not
 */
async function unexpected(refusals: readonly Refusal[]): Promise<string[]> {
  const wrong: string[] = [];
  // One by one: a replay would hold up this thread while another command's time limit runs.
  for (const [args, line] of refusals) {
    const { code, stdout, stderr } = await lockstep(...args);
    const isExpected = code === 1 && stdout === "" && /^[^\n]+\n$/.test(stderr) && line.test(stderr);
    if (!isExpected) wrong.push(`lockstep ${args.join(" ")}: ${code} ${stdout}${stderr} (not ${line})`);
  }
  return wrong;
}

test("what there is not is said with what there is", async () => {
  const wrong = await unexpected([
    [[...http, "book", "BTC-EUR"], /no market "BTC-EUR"; there are: AAPL-USD, BTC-USD/],
    [
      ["import", "lobster", orders, "--market", "X", ...node.native],
      /no market "X"; there are: AAPL-USD, BTC-USD/,
    ],
    [[...http, "cancel", "999"], /^UNKNOWN_ORDER: /],
    [[...http, "balances", "--account", "777"], /^UNKNOWN_ACCOUNT: /],
    [
      ["replay", "--data", node.directory, "--to", "99999"],
      /holds the commands at positions 1 to \d+, but not position 99999/,
    ],
    [["skip", "5", ...node.native], /^NOT_HALTED_THERE: .*the state machine is not halted/],
  ]);
  expect(wrong).toEqual([]);
});

test("decimals that are none, or finer than the market, are refused before anything is sent", async () => {
  const wrong = await unexpected([
    [[...http, "order", "buy", "BTC-USD", "1.2.3"], /quantity is "1.2.3"; it takes a decimal/],
    [[...http, "order", "buy", "BTC-USD", "-1"], /quantity is "-1"; it takes a decimal/],
    [
      [...http, "order", "buy", "BTC-USD", "0.001"],
      /quantity is "0.001"; it takes a multiple of 0.01, such as 0.01 or 0.02/,
    ],
    [[...http, "order", "buy", "BTC-USD", "1", "--price", "abc"], /price is "abc"; it takes a decimal/],
    [
      [...http, "order", "buy", "BTC-USD", "1", "--price", "5.01"],
      /price is "5.01"; it takes a multiple of 1.00, such as 5.00 or 6.00/,
    ],
  ]);
  expect(wrong).toEqual([]);
});

test("more than there is, and a post-only order that would trade, are the service's no", async () => {
  const wrong = await unexpected([
    [[...http, "order", "sell", "BTC-USD", "1000", "--price", "70000"], /^INSUFFICIENT_FUNDS: /],
    [
      [...http, "order", "buy", "BTC-USD", "1", "--price", "70000", "--post-only"],
      /^POST_ONLY_WOULD_TRADE: The post-only order would trade immediately at 65010\.00 USD\. /m,
    ],
  ]);
  expect(wrong).toEqual([]);
});

test("a calendar enters the log once, and a market that is closed by it takes no orders", async () => {
  const days = ["--zone", "America/New_York", "--open", "09:30", "--close", "16:00", "--from", "2099-03-06"];
  const calendar = (...more: string[]) => lockstep(...http, "calendar", "AAPL-USD", ...days, ...more);
  const dry = await calendar("--to", "2099-03-09", "--dry-run");
  expect(dry.stdout).toMatch(
    /skips or has twice is taken as "compatible"[^]*2099-03-09T09:30-04:00[^]*nothing was sent/,
  );
  const first = await calendar("--to", "2099-03-09");
  expect(first.stdout).toMatch(/2099-03-06 .*09:30-05:00.* 6:30 .*position \d+[^]*2099-03-09 .*position \d+/);
  const second = await calendar("--to", "2099-03-10");
  expect(second.stdout).toMatch(
    /2099-03-06 .*was there[^]*2099-03-09 .*was there[^]*2099-03-10 .*position \d+/,
  );
  const wrong = await unexpected([
    [[...http, "order", "buy", "AAPL-USD", "1", "--price", "585"], /^MARKET_CLOSED: /],
    [[...http, "calendar", "AAPL", ...days, "--to", "2099-03-09"], /no market "AAPL"; there are: AAPL-USD/],
    [[...http, "calendar", "BTC-USD", ...days, "--to", "2099-02-30"], /--to is "2099-02-30"; write a date/],
    [
      [...http, "calendar", "AAPL-USD", ...days, "--to", "2099-03-09", "--close", "17:00"],
      /^TRADING_HOURS_OVERLAP: .*\(session of 2099-03-06; nothing entered the log\)/,
    ],
  ]);
  expect(wrong).toEqual([]);
});

test("a wrong key is refused by gateway and node", async () => {
  const otherSecret = makeDirectory();
  writeFileSync(join(otherSecret, "client-secret"), `${"ab".repeat(32)}\n`);
  const wrong = await unexpected([
    [[...http, "--key", "nobody", "book", "BTC-USD"], /^UNKNOWN_KEY: /],
    [
      ["status", "--client", node.address, "--data", otherSecret],
      /^the cluster at \S+ has another client-secret than .* --data/,
    ],
  ]);
  expect(wrong).toEqual([]);
  const clientAddress = node.address;
  const isNamed = async (): Promise<boolean> =>
    (await askNode({ clientAddress }, new Uint8Array(32))) === "another secret";
  await until(isNamed, "the node says that it has another secret");
  expect(await askNode({ clientAddress: NOBODY }, new Uint8Array(32))).toBe(`nothing listens at ${NOBODY}`);
});

test("without a running node, a command reports its address and how to start one", async () => {
  const native = ["--client", NOBODY, "--data", node.directory];
  const wrong = await unexpected([
    [
      ["--url", `http://${NOBODY}`, "book", "BTC-USD"],
      /no gateway answers at \S+ \(connect ECONNREFUSED\); is the node running/,
    ],
    [["status", ...native], /no answer from the cluster: \S+ ECONNREFUSED; is a node running there/],
    [["skip", "5", ...native], /no answer from the cluster/],
    [["import", "lobster", orders, "--market", "AAPL-USD", ...native], /no answer from the cluster/],
    // The command must not fall back to the cluster at the default ports.
    [["markets", "--data", "nowhere"], /^nowhere is not a node's data directory/],
    [
      ["status", "--data", "nowhere"],
      /^nowhere is not a node's data directory; a node creates its directory/,
    ],
    [["snapshot", "verify", "--data", "nowhere"], /^nowhere is not a node's data directory/],
    [["replay", "nowhere"], /^nowhere does not exist: name a capture, or the data directory of a node/],
  ]);
  expect(wrong).toEqual([]);
});

test("unreadable files, and files of another format, are refused by name", async () => {
  const directory = makeDirectory();
  const half = join(directory, "half.csv.gz");
  const bytes = gzipSync("34200.1,1,7,18,5853300,1\n".repeat(500));
  writeFileSync(half, bytes.subarray(0, bytes.byteLength / 2));
  const broken = join(directory, "broken.csv");
  writeFileSync(broken, "34200.1,1,7,18,5853300,1\nnot,a,line\n");
  const importOf = (path: string) => ["import", "lobster", path, "--market", "AAPL-USD", ...node.native];
  const wrong = await unexpected([
    [importOf(join(directory, "none.csv")), /ENOENT.*none\.csv/],
    [importOf(half), /half\.csv\.gz is not a complete archive: /],
    [importOf(broken), /line 2 is "not,a,line", expected time, type, order id, size, price, side/],
    [["generate", join(directory, "none.xml"), "--out", join(directory, "out.ts")], /none\.xml/],
  ]);
  expect(wrong).toEqual([]);
});

test("ids, times and fields that could mean something else are refused before anything is asked", async () => {
  const trades = [...http, "export", "trades", '{"marketId":1}'];
  const wrong = await unexpected([
    [["state-at", "5", "--id", "abc", "--data", node.directory], /^abc is not an id: use a whole number/],
    [[...http, "export", "trades", '{"marketId":1,"marketId":2}'], /"marketId" appears twice/],
    [[...http, "export", "trades", "null"], /the fields of trades are null; they are a JSON object/],
    [[...trades, "--from", "2026-02-02", "--to", "2026-02-01"], /--to is not later than --from/],
  ]);
  expect(wrong).toEqual([]);
  const times = ["01/02/2026", "2026-02-31", "2026-01-31T09:30", "5"];
  const ended = await Promise.all(times.map((time) => lockstep(...trades, "--from", time)));
  const advice = "it takes a date, 2026-01-31, or a time with its zone";
  expect(ended.filter(({ stderr }) => !stderr.includes(advice))).toEqual([]);
});

test("arguments that are none are explained with the usage", async () => {
  const mistakes = [[["order", "hold", "BTC-USD", "1"], /it takes buy or sell/]] as const;
  const ended = await Promise.all(mistakes.map(([args]) => lockstep(...args)));
  for (const [at, { code, stderr }] of ended.entries()) {
    expect(code).toBe(1);
    expect(stderr).toMatch(mistakes[at]![1]);
    expect(stderr).toContain("Usage: lockstep");
  }
  const general = await Promise.all([
    lockstep("fly"),
    lockstep("status", "--client", "nonsense"),
    lockstep("--url", "ftp://127.0.0.1", "markets"),
  ]);
  expect(general.map(({ stderr }) => stderr)).toEqual([
    "error: unknown command 'fly'\nlockstep --help lists all commands\n",
    expect.stringMatching(
      /"nonsense" is not an address: write host:port.*\nlockstep --help lists all commands\n$/,
    ),
    expect.stringMatching(/"ftp:\/\/127.0.0.1" is not a gateway's address: write http:/),
  ]);
});
