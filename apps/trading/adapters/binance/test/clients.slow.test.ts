import { execFile, execFileSync, spawn, spawnSync } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { settledFromOutside } from "@lockstep/gateway/client/requests/promise";
import { application } from "@lockstep/trading/application";

const EXAMPLES = join(import.meta.dirname, "../examples");
const PROGRAMS = ["ccxt", "binance", "binance-spot", "binance-api-node", "node-binance-api"];

/**
 * Installs the client libraries, which have a folder of their own to keep `npm ci` of the project fast. Returns the
 * reason if it fails.
 */
function cannotInstall(): string | undefined {
  try {
    const options = ["--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund", "--silent"];
    execFileSync("npm", ["ci", ...options], { cwd: EXAMPLES, stdio: "pipe", timeout: 240_000 });
    return undefined;
  } catch (error) {
    return `skipped: npm cannot install the client libraries (${(error as Error).message.split("\n", 1)[0]})`;
  }
}

const reason = cannotInstall();
if (reason !== undefined) console.warn(reason);

let cluster: ClusterProcesses;
beforeAll(async () => {
  if (reason !== undefined) return;
  cluster = await ClusterProcesses.start(3, { application, inProcess: [2, 3], args: ["--activate", "auto"] });
  const isActive = async (): Promise<boolean> =>
    ((await cluster.status(await cluster.leader()))?.version ?? 0) >= 2;
  await until(isActive, "version 2, which orders with a name need");
  await fill();
});
afterAll(async () => {
  cluster?.stopClients();
  await stopProcesses();
});

async function send(path: string, body: object): Promise<Record<string, unknown>> {
  return (await cluster.command(await cluster.leader(), path, body)).body;
}

const MARKET = {
  symbol: "BTC-USD",
  baseAssetId: 2,
  quoteAssetId: 1,
  feeAccountId: 1,
  lotSize: 1_000_000,
  tickSize: 1,
  referencePriceTicks: 0,
  priceBandPpm: 0,
  minimumQuantityLots: 1,
  maximumQuantityLots: 1_000_000,
  minimumNotional: 0,
  maximumNotional: 100_000_000_00,
  openOrdersMax: 1_000,
  makerFeePpm: 200,
  takerFeePpm: 500,
};

/** Opens a market with an offer at 65,000 that is large enough for all purchases. */
async function fill(): Promise<void> {
  await send("accounts/create-asset", { code: "USD", decimals: 2 });
  await send("accounts/create-asset", { code: "BTC", decimals: 8 });
  await send("accounts/open-account", { ownerPrincipalId: 1 });
  await send("accounts/deposit", { accountId: 1, assetId: 1, amount: 100_000_00 });
  await send("accounts/deposit", { accountId: 1, assetId: 2, amount: 10_00_000_000 });
  await send("exchange/create-market", MARKET);
  const rights = { mayDeposit: true, mayTrade: true, mayWithdraw: true, isTrusted: true, limits: [] };
  await send("customers/define-level", { level: 1, name: "Bot", ...rights });
  const bank = { iban: "DE89370400440532013000", holder: "Venue", feeAmount: 1_00, feeAccountId: 1 };
  await send("customers/set-funding-method", { assetId: 1, ...bank });
  const terms = {
    type: "limit",
    timeInForce: "goodTillCancelled",
    selfTradePrevention: "none",
    postOnly: true,
  };
  const own = { ...terms, accountId: 1, marketId: 1 };
  await send("exchange/place-order", { ...own, side: "sell", priceTicks: 65_000, quantityLots: 900 });
  await send("exchange/place-order", { ...own, side: "buy", priceTicks: 64_000, quantityLots: 1 });
}

/** Creates a principal with money and a key that signs. */
async function newTrader(principalId: number): Promise<{ readonly KEY: string; readonly SECRET: string }> {
  await send("access/create-principal", { principalId, roles: ["trader"], name: "A bot", subject: "" });
  const { accountId } = await send("accounts/open-account", { ownerPrincipalId: principalId });
  await send("customers/enrol-customer", { accountId, name: "A bot", level: 1 });
  const day = new Date().toISOString().slice(0, 10);
  await send("customers/book-statement-entry", {
    accountId,
    assetId: 1,
    amount: 100_000_00,
    day,
    contentId: principalId,
  });
  const { keyId, secret } = await send("keys", { principalId });
  return { KEY: String(keyId), SECRET: String(secret) };
}

interface Outcome {
  readonly call: string;
  readonly outcome: string;
}

/** A client library that runs in a process of its own. */
class ClientProgram {
  readonly outcomes: Outcome[] = [];
  readonly waiting: Promise<void>;
  readonly ended: Promise<void>;
  errors = "";
  readonly #goOn: () => void;

  constructor(name: string, environment: Readonly<Record<string, string>>) {
    const child = spawn(process.execPath, [join(import.meta.dirname, `clients/${name}.mjs`)], {
      env: { ...process.env, ...environment },
    });
    const waiting = settledFromOutside();
    this.waiting = waiting.promise;
    createInterface(child.stdout).on("line", (line) => {
      if (line === "waiting") waiting.resolve();
      else if (line.startsWith('{"call"')) this.outcomes.push(JSON.parse(line) as Outcome);
    });
    child.stderr.on("data", (data: Buffer) => (this.errors += data.toString()));
    this.ended = new Promise((resolve) => {
      child.on("close", () => {
        waiting.resolve();
        resolve();
      });
    });
    this.#goOn = () => void child.stdin.write("\n");
  }

  goOn(): void {
    this.#goOn();
  }
}

test.skipIf(reason !== undefined)("unmodified clients trade while the leader is killed", async () => {
  const [leader, nodeId] = [await cluster.makeLeader(1), 2];
  const programs = new Map<string, ClientProgram>();
  for (const [at, name] of PROGRAMS.entries()) {
    const program = new ClientProgram(name, {
      LOCKSTEP_URL: cluster.urlOf(nodeId!),
      ...(await newTrader(101 + at)),
    });
    programs.set(name, program);
    await program.waiting;
  }
  await cluster.kill(await cluster.makeLeader(leader));
  for (const program of programs.values()) {
    program.goOn();
    await program.ended;
  }
  const failed = [...programs].flatMap(([name, { outcomes, errors }]) => [
    ...outcomes
      .filter(({ outcome }) => outcome !== "ok")
      .map(({ call, outcome }) => `${name} ${call}: ${outcome}`),
    ...(errors === "" ? [] : [`${name} printed ${errors}`]),
  ]);
  if (process.env["PRINT_CALLS"] === "1") {
    for (const [name, { outcomes }] of programs) console.table(outcomes.map((each) => ({ name, ...each })));
  }
  expect(failed).toEqual([]);
  for (const { outcomes } of programs.values()) expect(outcomes.length).toBeGreaterThan(12);
});

/** Runs an example to its end. */
async function runExample(program: string, principalId: number, ...args: readonly string[]): Promise<string> {
  const [nodeId] = await cluster.followers();
  const keys = await newTrader(principalId);
  const environment = { ...process.env, LOCKSTEP_URL: cluster.urlOf(nodeId!), ...keys };
  return (await promisify(execFile)(program, args, { cwd: EXAMPLES, env: environment, timeout: 120_000 }))
    .stdout;
}

test.skipIf(reason !== undefined)("the market maker quotes around the middle of the book", async () => {
  const args = ["market-maker.mjs", "BTC/USD", "0.01", "0.002", "1"];
  // This trader has no bitcoin to sell.
  expect(await runExample(process.execPath, 201, ...args)).toMatch(
    /^buy 0.01 at 6443[56] is order \d+\nsell refused: .*insufficient balance/,
  );
});

const hasPython = spawnSync("python3", ["--version"]).status === 0;
if (!hasPython) console.warn("skipped: there is no python3 to draw candles with");

test.skipIf(reason !== undefined || !hasPython)("the candle chart is drawn with Python alone", async () => {
  expect(await runExample("python3", 202, "candles.py", "BTCUSD", "1m")).toMatch(
    /█[^]*BTCUSD, 1m, last 65000.00/,
  );
});

test.skipIf(reason !== undefined)("ccxt gets the book of a symbol that is listed again", async () => {
  const [nodeId] = await cluster.followers();
  const program = new ClientProgram("ccxt-relisting", {
    LOCKSTEP_URL: cluster.urlOf(nodeId!),
    ...(await newTrader(203)),
  });
  await program.waiting;
  await send("exchange/delist-market", { marketId: 1 });
  await send("exchange/create-market", { ...MARKET, tickSize: 5 });
  await send("exchange/place-order", {
    accountId: 1,
    market: "BTC-USD",
    side: "buy",
    price: "150",
    quantity: "1",
  });
  program.goOn();
  await program.ended;
  expect([program.outcomes.map(({ outcome }) => outcome), program.errors]).toEqual([["ok", "ok"], ""]);
});
