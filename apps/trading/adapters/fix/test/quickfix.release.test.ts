import { join } from "node:path";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { firstOfFreePorts } from "@lockstep/test-kit/processes/node-network";
import { makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, expect, test } from "vitest";
import { Acceptor } from "../acceptor.ts";
import { writeTime } from "../codec/fix-time.ts";
import { JspurefixClient } from "./jspurefix-client.ts";
import { compileClient, QuickfixClient, withoutQuickfix } from "./quickfix/quickfix-client.ts";
import { application } from "@lockstep/trading/application";

if (withoutQuickfix !== undefined) console.warn(withoutQuickfix);

const ORDERS = 1_000;
const GROUP = [2, 3, 4];
let cluster: ClusterProcesses;
let program: string;
let directory: string;
let fixPort: number;
const clients: QuickfixClient[] = [];

beforeAll(async () => {
  if (withoutQuickfix !== undefined) return;
  directory = makeDirectory();
  program = compileClient(directory);
  [fixPort] = (await firstOfFreePorts(1, 3)) as [number];
  cluster = await ClusterProcesses.start(3, {
    application,
    args: ["--activate", "auto", "--fix-port", `${fixPort}`],
  });
  await fill();
});
afterAll(async () => {
  for (const client of clients) client.kill();
  cluster?.stopClients();
  await stopProcesses();
});

async function send(path: string, body: object): Promise<void> {
  await cluster.command(await cluster.leader(), path, body);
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
  openOrdersMax: 10_000,
  makerFeePpm: 200,
  takerFeePpm: 500,
};

/** Opens a market, and an account with money for the development key. */
async function fill(): Promise<void> {
  await send("accounts/create-asset", { code: "USD", decimals: 2 });
  await send("accounts/create-asset", { code: "BTC", decimals: 8 });
  await send("accounts/open-account", { ownerPrincipalId: 1 });
  await send("accounts/deposit", { accountId: 1, assetId: 1, amount: 100_000_000_00 });
  await send("accounts/deposit", { accountId: 1, assetId: 2, amount: 1_000_00_000_000 });
  for (const accountId of GROUP) {
    await send("accounts/open-account", { ownerPrincipalId: 1 });
    await send("accounts/deposit", { accountId, assetId: 1, amount: 100_000_000_00 });
  }
  await send("exchange/create-market", MARKET);
}

function connect(name: string, ports: readonly number[], ...more: string[]): QuickfixClient {
  const session = [`SenderCompID=${name}`, "Username=dev", "Password=any", ...more];
  const client = new QuickfixClient(program, join(directory, name), ports, session);
  clients.push(client);
  return client;
}

/** Lists the FIX ports of all nodes, beginning with one. */
const portsFrom = (nodeId: number): number[] => [0, 1, 2].map((more) => fixPort + ((nodeId - 1 + more) % 3));

/** Waits until each order is reported as new, and expects each to be so once. */
async function knowsEach(client: QuickfixClient, ids: readonly string[]): Promise<void> {
  const newIds = (): string[] =>
    client.reports.filter(({ id, execType }) => execType === "0" && ids.includes(id)).map(({ id }) => id);
  await until(
    () => new Set(newIds()).size === ids.length,
    () =>
      `${ids.length} new orders; there are ${new Set(newIds()).size}, after ${client.lines.slice(-5).join("; ")}`,
  );
  expect(newIds().length).toBe(ids.length);
}

async function openOrders(): Promise<number> {
  const { body } = await cluster.query(await cluster.leader(), "exchange/open-orders?accountId=1");
  return (body as { orders?: readonly object[] }).orders?.length ?? 0;
}

test.skipIf(withoutQuickfix !== undefined)(
  "QuickFIX and jspurefix trade across midnight and through a killed leader, and get each fill once",
  async () => {
    const leader = await cluster.leader();
    // QuickFIX has a schedule of its own. For jspurefix, which has none, a gateway ends the day.
    // Both must log on and trade before that, also on a busy machine.
    const midnight = new Date(Date.now() + Number(process.env["FIX_DAY_MS"] ?? 25_000));
    // With equal times, QuickFIX changes its day at 00:00 UTC whatever they are.
    const time = (laterMs: number): string =>
      new Date(midnight.getTime() + laterMs).toISOString().slice(11, 19);
    const urls = portsFrom(leader).map((port) => cluster.urlOf(1 + port - fixPort));
    const logger = { info: () => {}, warn: () => {} };
    const acceptor = await Acceptor.open({
      urls,
      host: "127.0.0.1",
      port: 0,
      resetTime: midnight.getTime() % 86_400_000,
      logger,
    });
    const quickfix = connect(
      "DAILY",
      portsFrom(leader),
      "SenderSubID=2",
      `StartTime=${time(2_000)}`,
      `EndTime=${time(0)}`,
    );
    const jspurefix = new JspurefixClient(acceptor.port, "3");
    const fillsOfBoth = (): string[][] => [
      quickfix.reports.filter(({ execType }) => execType === "F").map(({ execId }) => execId),
      jspurefix.fills,
    ];
    const story = (): string =>
      `${fillsOfBoth()
        .map(({ length }) => length)
        .join()} fills, ${jspurefix.logonCount} logons; ${[...quickfix.lines.slice(-5), ...jspurefix.faults].join("; ")}`;
    const loggedOn = (count: number): Promise<void> =>
      until(
        () =>
          quickfix.lines.filter((line) => line === "logon").length >= count && jspurefix.logonCount >= count,
        story,
      );
    const buy = (day: string, count: number): void => {
      for (let nth = 0; nth < count; nth++) {
        quickfix.command(
          `send D 11=${day}-${nth} 55=BTC-USD 54=1 60=${writeTime(Date.now())} 38=1 40=2 44=3000 59=0`,
        );
        jspurefix.buy(`${day}-${nth}`);
      }
    };
    const filled = (count: number): Promise<void> =>
      until(() => fillsOfBoth().every(({ length }) => length >= count), story);
    await send("exchange/place-order", {
      accountId: 1,
      marketId: 1,
      side: "sell",
      priceTicks: 3_000,
      quantityLots: 22_000,
    });
    try {
      await loggedOn(1);
      buy("monday", 10);
      await filled(10);
      await loggedOn(2);
      buy("tuesday", 100);
      await filled(11);
      await cluster.kill(leader);
      await filled(110);
      expect(fillsOfBoth().map((ids) => [ids.length, new Set(ids).size])).toEqual([
        [110, 110],
        [110, 110],
      ]);
      expect([...quickfix.faults, ...jspurefix.faults]).toEqual([]);
    } finally {
      quickfix.kill();
      jspurefix.stop();
      await acceptor.close();
    }
    await cluster.startNodes(leader);
  },
);

test.skipIf(withoutQuickfix !== undefined)(
  "a QuickFIX client trades, and continues when the leader with its connection dies under 1,000 orders",
  async () => {
    const leader = await cluster.leader();
    const client = connect("FUND", portsFrom(leader));
    await until(
      () => client.lines.includes("logon"),
      () => `a logon; ${client.lines.join("; ")}`,
    );
    const ids = Array.from({ length: ORDERS }, (_, at) => `order-${at + 1}`);
    const buy = (id: string): void => client.command(`buy ${id} 0.01 ${100 + (Number(id.slice(6)) % 50)}`);
    for (const id of ids.slice(0, ORDERS / 2)) buy(id);
    await until(() => client.reports.length > ORDERS / 5, "a fifth of the reports");
    for (const id of ids.slice(ORDERS / 2)) buy(id);
    await cluster.kill(leader);
    await knowsEach(client, ids);
    expect(await openOrders()).toBe(ORDERS);
    await until(() => client.lines.filter((line) => line === "logon").length > 1);
    expect(client.faults).toEqual([]);
    await cluster.startNodes(leader);
    client.command("cancel c-1 order-7");
    await until(() => client.reports.some(({ id, execType }) => id === "c-1" && execType === "4"));
    expect(await openOrders()).toBe(ORDERS - 1);
  },
);

test.skipIf(withoutQuickfix !== undefined)(
  "a client gets what happened while its gateway was dead",
  async () => {
    const [port] = (await firstOfFreePorts(1, 1)) as [number];
    const nodes = `--url=${[1, 2, 3].map((nodeId) => cluster.urlOf(nodeId)).join(",")}`;
    const start = async (): Promise<Program> => {
      const gateway = new Program("apps/cli/dist/main.js", ["fix", nodes, "--port", `${port}`]);
      await gateway.prints(/may connect/);
      return gateway;
    };
    const gateway = await start();
    const client = connect("BROKER", [port]);
    await until(() => client.lines.includes("logon"));
    client.command("buy rest-1 0.02 10");
    await knowsEach(client, ["rest-1"]);
    await gateway.kill();
    const order = {
      accountId: 1,
      marketId: 1,
      side: "buy",
      priceTicks: 900,
      quantityLots: 1,
      clientOrderId: "77",
    };
    await send("exchange/place-order", order);
    client.command("buy rest-2 0.02 10");
    await start();
    await knowsEach(client, ["rest-2", "77"]);
    expect(client.faults).toEqual([]);
  },
);

test.skipIf(withoutQuickfix !== undefined)(
  "QuickFIX accepts all market data by the standard dictionary",
  async () => {
    const ports = [fixPort, fixPort + 1, fixPort + 2];
    const [watcher, trader] = [connect("WATCHER", ports), connect("TRADER", ports)];
    const has = (line: string): Promise<void> =>
      until(
        () => watcher.lines.includes(line),
        () => `${line}; there is ${watcher.lines.slice(-5).join("; ")}`,
      );
    await until(() => [watcher, trader].every(({ lines }) => lines.includes("logon")));
    for (const request of ["securities", "status", "book"]) watcher.command(`${request} ${request}-1`);
    for (const line of ["data y -", "data f open", "data W -"]) await has(line);
    trader.command("sell s-1 0.02 5000"); // Above all bids that other tests have left.
    await has("data X -");
    const order = { accountId: 1, marketId: 1, side: "buy", priceTicks: 5_000, quantityLots: 1 };
    await send("exchange/place-order", { ...order, selfTradePrevention: "none" });
    await until(
      () => watcher.lines.filter((line) => line === "data X -").length >= 3,
      "a trade and a smaller level",
    );
    expect([...watcher.faults, ...trader.faults]).toEqual([]);
  },
);

test.skipIf(withoutQuickfix !== undefined)(
  "a group's drop copy and its traders get each report once, when the leader with their connections dies",
  async () => {
    const leader = await cluster.leader();
    const copy = connect("COPY", portsFrom(leader), "SenderSubID=2-4");
    // The last trader's gateway lives on, so that its account has events while the drop copy is away.
    const traders = GROUP.map((accountId) =>
      connect(
        `DESK${accountId}`,
        portsFrom(accountId === 4 ? leader + 1 : leader),
        `SenderSubID=${accountId}`,
      ),
    );
    await until(() => [copy, ...traders].every(({ lines }) => lines.includes("logon")));
    const numbers = Array.from({ length: 300 }, (_, at) => at);
    const terms = `55=BTC-USD 54=1 60=${writeTime(Date.now())} 38=0.01 40=2`;
    for (const nth of numbers) {
      for (const trader of traders) {
        trader.command(`buy new-${nth} 0.01 100`);
        trader.command(`send G 11=dearer-${nth} 41=new-${nth} ${terms} 44=200`);
        trader.command(`cancel end-${nth} dearer-${nth}`);
      }
    }
    await until(() => copy.reports.length > 300, "some of the reports");
    await cluster.kill(leader);
    await until(
      () => copy.reports.length >= 2_700 && traders.every(({ reports }) => reports.length >= 900),
      () =>
        `all reports; ${[copy, ...traders].map(({ reports, lines }) => `${reports.length}, ${lines.at(-1)}`).join("; ")}`,
    );
    const answers = numbers.flatMap((nth) => [`new-${nth} 0`, `dearer-${nth} 5`, `end-${nth} 4`]);
    for (const [at, { reports }] of traders.entries()) {
      expect(reports.map(({ id, execType }) => `${id} ${execType}`).toSorted()).toEqual(answers.toSorted());
      const copies = copy.reports.filter(({ account }) => account === String(GROUP[at]));
      expect(copies.map(({ execId }) => execId)).toEqual(reports.map(({ execId }) => execId));
    }
    await until(() => copy.lines.filter((line) => line === "logon").length > 1);
    expect([copy, ...traders].flatMap(({ faults }) => faults)).toEqual([]);
    await cluster.startNodes(leader);
  },
);

test.skipIf(withoutQuickfix !== undefined)(
  "QuickFIX accepts the answers to all other requests by the standard dictionary",
  async () => {
    const client = connect("CERTIFIED", portsFrom(await cluster.leader()), "SenderSubID=2");
    await until(() => client.lines.includes("logon"));
    const time = `60=${writeTime(Date.now())}`;
    const buy = `55=BTC-USD 54=1 ${time} 38=0.02`;
    const bracket = `11=b-1 67=1 ${buy} 40=2 44=100 11=b-2 67=2 55=BTC-USD 54=2 38=0.02 40=2 44=9000 11=b-3 67=3 55=BTC-USD 54=2 38=0.02 40=3 99=50`;
    await send("exchange/place-order", {
      accountId: 1,
      marketId: 1,
      side: "sell",
      priceTicks: 6_000,
      quantityLots: 9,
    });
    const steps: readonly (readonly [request: string, answer: string])[] = [
      [`D 11=cash ${time} 55=BTC-USD 54=1 152=70 40=1`, "report cash F 2"],
      [`D 11=trailing ${buy} 40=P 18=a 211=100 5002=200 1107=1`, "report trailing 0 0"],
      [`D 11=twap ${buy} 40=1 847=1000 5003=2 5004=2`, "report twap D 2 0.02"],
      [`D 11=unfilled ${buy} 40=2 44=100 847=1000 5003=2 5004=2`, "report unfilled 3 3"],
      [`D 11=ladder ${buy} 40=2 44=200 847=1001 5003=2 5005=100`, "report ladder 0 0"],
      [`D 11=brief ${buy} 40=2 44=100 59=6 126=${writeTime(Date.now() - 60_000)}`, "report brief 8 8"],
      [`E 66=list 394=3 1385=2 68=3 73=3 ${bracket}`, "data N"],
      [`K 66=list ${time}`, "report b-3 4 4"],
      ["AF 584=mass 585=7", "report ladder I 0"],
      ["AF 584=none 585=7 54=7", "report - I 8"],
      ["M 66=never", "refused j there is no list"],
      ["S 117=quote 55=BTC-USD 132=100 134=0.01", "data AI -"],
      ["H 11=trailing 55=BTC-USD 54=1 790=why", "report trailing I 0"],
      [`F 11=late 41=cash ${buy}`, "refused 9 ORDER_CLOSED"],
      ["V 262=none 263=0 264=1 267=1 269=0 146=1 55=NONE", "refused Y"],
      [`q 11=some 530=3 ${time}`, "data r MassCancelRequestType"],
      [`q 11=all 530=7 ${time}`, "data r -"],
    ];
    for (const [request, answer] of steps) {
      client.command(`send ${request}`);
      await until(
        () => client.lines.some((line) => line.startsWith(answer)),
        () => `${answer}; there is ${client.lines.slice(-5).join("; ")}`,
      );
    }
    expect(client.faults.map((line) => line.slice(0, 9))).toEqual(["refused j", "refused 9", "refused Y"]);
  },
);

test.skipIf(withoutQuickfix !== undefined)("QuickFIX follows a symbol that is listed again", async () => {
  const watcher = connect("RELISTED", portsFrom(1));
  const count = (line: string): number => watcher.lines.filter((each) => each === line).length;
  const has = (line: string, times: number): Promise<void> =>
    until(
      () => count(line) >= times,
      () => `${line} ${times} times; there is ${watcher.lines.slice(-5).join("; ")}`,
    );
  await has("logon", 1);
  for (const request of ["send e 324=status-1 55=BTC-USD 263=1", "book book-1"]) watcher.command(request);
  for (const line of ["data f open", "data W -"]) await has(line, 1);
  await send("exchange/delist-market", { marketId: 1 });
  await has("data f delisted", 1);
  await send("exchange/create-market", { ...MARKET, tickSize: 5 });
  for (const line of ["data f open", "data W -"]) await has(line, 2);
  const before = count("data X -");
  await send("exchange/place-order", {
    accountId: 1,
    market: "BTC-USD",
    side: "buy",
    price: "150",
    quantity: "1",
  });
  await has("data X -", before + 1);
  expect([count("logon"), watcher.faults]).toEqual([1, []]);
});
