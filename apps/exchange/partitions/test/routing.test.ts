import { Role, type Service } from "@lockstep/domain/contract/context";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { hasPersonalFields } from "@lockstep/domain/contract/wire/schema/personal-rules";
import { Catalog } from "@lockstep/gateway/catalog";
import { type ClusterPort, Outcome } from "@lockstep/gateway/cluster-port";
import { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { defaultLimits } from "@lockstep/gateway/limits";
import { PartitionedPort } from "@lockstep/gateway/partitions/partitioned-port";
import { allProtocolsOf } from "@lockstep/host/application";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { MemoryCluster } from "../../../../gateway/test/memory-cluster.ts";
import { application } from "../application.ts";
import { exchangeRules } from "../exchange-rules.ts";
import { Register } from "../register.ts";

const OPERATOR = { principalId: 1, roles: Role.Operator };
const USD = 1;
const ACCOUNT = 1;

const partitions = [0, 1].map(() => new MemoryCluster(...(application.services() as Service[])));
const register = new Register(partitions);
const protocols = allProtocolsOf(application);
const port = new PartitionedPort(partitions, protocols, exchangeRules(register));
const clusterOf = (behind: ClusterPort): GatewayCluster =>
  new GatewayCluster({
    port: behind,
    protocols,
    limits: defaultLimits,
    forward: true,
    monotonicNow: () => 0,
  });
const gateway = clusterOf(port);
const alone = partitions.map(clusterOf);
afterAll(() => register.stop());

const send = async (name: string, body: object) => (await gateway.send(OPERATOR, name, body)).body;
const ask = async (name: string, body: object = {}) => (await gateway.query(OPERATOR, name, body)).body;
const order = { accountId: ACCOUNT, side: "buy", priceTicks: 10, quantityLots: 1 };

beforeAll(async () => {
  await register.found();
  for (const code of ["USD", "BTC"]) await send("accounts.create-asset", { code, decimals: 2 });
  await send("accounts.open-account", { ownerPrincipalId: 1 });
  for (const [at, symbol] of ["ONE", "TWO", "THREE"].entries()) {
    const rules = {
      symbol,
      baseAssetId: 2,
      quoteAssetId: USD,
      feeAccountId: ACCOUNT,
      lotSize: 1,
      tickSize: 1,
    };
    const quantities = { minimumQuantityLots: 1, maximumQuantityLots: 100, maximumNotional: 100_000 };
    const others = { referencePriceTicks: 0, priceBandPpm: 0, minimumNotional: 0, openOrdersMax: 10, makerFeePpm: 0, takerFeePpm: 0 }; // prettier-ignore
    const { marketId } = await send("exchange.create-market", { ...rules, ...quantities, ...others });
    expect(marketId).toBe([1, 101, 2][at]);
  }
  // Does the work of a transfer, because clusters in memory have no link.
  await alone[1]!.send(OPERATOR, "accounts.deposit", { accountId: ACCOUNT, assetId: USD, amount: 500 });
  await send("accounts.deposit", { accountId: ACCOUNT, assetId: USD, amount: 1_000 });
});

describe("a gateway in front of two partitions", () => {
  test("sends an order where its market is, and finds it again by either of its ids", async () => {
    const one = await send("exchange.place-order", { ...order, marketId: 1, clientOrderId: "7" });
    const two = await send("exchange.place-order", { ...order, marketId: 101, clientOrderId: "8" });
    expect(one["orderId"]).not.toBe(two["orderId"]);
    const open = (await ask("exchange.open-orders", { accountId: ACCOUNT }))["orders"] as {
      marketId: number;
    }[];
    expect(open.map(({ marketId }) => marketId)).toEqual([1, 101]);
    const { orderId } = two;
    expect(await ask("exchange.order", { accountId: ACCOUNT, orderId })).toMatchObject({ marketId: 101 });
    await send("exchange.cancel-order", { accountId: ACCOUNT, orderId });
    await send("exchange.cancel-order", { accountId: ACCOUNT, clientOrderId: "7" });
    expect(await ask("exchange.open-orders", { accountId: ACCOUNT })).toMatchObject({ orders: [] });
  });

  test("has one list of markets, and one balance of an asset", async () => {
    const markets = (await ask("exchange.markets"))["markets"] as { symbol: string }[];
    expect(markets.map(({ symbol }) => symbol)).toEqual(["ONE", "THREE", "TWO"]);
    const { balances } = await ask("accounts.balances", { accountId: ACCOUNT });
    expect(balances).toEqual([{ assetId: USD, free: 1_500, held: 0 }]);
  });

  test("refuses a symbol that another partition has", async () => {
    const [, , two] = (await ask("exchange.markets"))["markets"] as object[];
    const { marketId: _marketId, ...rules } = two as { marketId: number };
    await expect(send("exchange.create-market", rules)).rejects.toMatchObject({ code: "SYMBOL_TAKEN" });
  });

  test("sells tickets where the show is, and finds holds and tickets again by their numbers", async () => {
    const [chartId, showId] = [100_001, 100_002];
    await send("ticketing.create-chart", { chartId, focalX: 0, focalY: 0, name: "Hall" });
    const floor = {
      sectionNumber: 1,
      sectionKind: "generalAdmission",
      category: 1,
      capacity: 10,
      name: "Floor",
    };
    await send("ticketing.add-section", { chartId, ...floor });
    await send("ticketing.seal-chart", { chartId });
    const times = { onSaleAt: 0, holdDurationUs: 60_000_000, extensionUs: 0 };
    const terms = {
      assetId: USD,
      payeeAccountId: ACCOUNT,
      accountSeatsMax: 4,
      prices: [{ category: 1, price: 5 }],
    };
    await send("ticketing.create-show", { showId, chartId, ...times, ...terms, name: "Play" });
    const places = { showId, accountId: ACCOUNT, sectionNumber: 1, seatCount: 2 };
    const { holdId } = await send("ticketing.hold-places", places);
    await send("ticketing.buy-hold", { holdId });
    const { tickets } = await ask("ticketing.tickets", { accountId: ACCOUNT });
    expect(tickets).toMatchObject([{ ticketId: "1000000001" }, { ticketId: "1000000002" }]);
    expect(await ask("ticketing.ticket", { ticketId: "1000000002" })).toMatchObject({ showId, holdId });
    await expect(
      send("ticketing.create-show", { showId: 7, chartId, ...times, ...terms, name: "Play" }),
    ).rejects.toThrow("showId 7 is in partition 1, and chartId 100001 is in partition 2");
  });

  test("refuses what touches both, and names them", async () => {
    const { orderId } = await send("exchange.place-order", { ...order, marketId: 101 });
    const wish = { ...order, marketId: 1, insteadOfOrderId: orderId };
    await expect(send("exchange.place-order", wish)).rejects.toThrow(
      `marketId 1 is in partition 1, and insteadOfOrderId ${String(orderId)} is in partition 2`,
    );
    expect(await send("exchange.cancel-all-orders", { accountId: ACCOUNT })).toMatchObject({ orderCount: 1 });
  });

  test("has accounts and assets with the same ids everywhere, which only the first partition makes", async () => {
    const { accountId } = await send("accounts.open-account", { ownerPrincipalId: 9 });
    for (const each of alone) {
      const { body } = await each.query(OPERATOR, "accounts.account", { accountId });
      expect(body).toMatchObject({ ownerPrincipalId: 9 });
    }
    await expect(
      alone[1]!.send(OPERATOR, "accounts.open-account", { ownerPrincipalId: 9 }),
    ).rejects.toMatchObject({ code: "UNSUPPORTED" });
  });
});

describe("no request has a default route", () => {
  const rules = exchangeRules(register);
  const requests = protocols.flatMap(({ contract, messages }) =>
    messages
      .filter(({ kind }) => kind === "command" || kind === "query")
      .map((message) => ({ path: `${contract.name}.${kebab(message.name)}`, message })),
  );

  test("every command and query has a field that places it, or a rule", () => {
    expect(requests.length).toBeGreaterThan(150);
    expect(port.unrouted).toEqual([]);
  });

  test("a request without a rule is refused", async () => {
    const bare = new PartitionedPort(partitions, protocols, { ...rules, ways: {} });
    expect(bare.unrouted).toContain("ticketing.forget-guest");
    const sent = clusterOf(bare).send(OPERATOR, "ticketing.forget-guest", { name: "Ida" });
    await expect(sent).rejects.toThrow("not supported with partitions");
  });

  test("every rule names a request, a channel or a service", () => {
    const channels = protocols.flatMap(({ contract: { name, channels: own } }) => [
      name,
      ...Object.keys(own).map((channel) => `${name}.${kebab(channel)}`),
    ]);
    const known = new Set([...channels, ...requests.map(({ path }) => path)]);
    const named = [...Object.keys(rules.ways), ...Object.keys(rules.joins), ...rules.onlyInFirst];
    expect(named.filter((path) => !known.has(path))).toEqual([]);
  });

  test("every channel of several logs joins their snapshots", () => {
    const catalog = new Catalog(protocols);
    const unjoined = catalog.channelPaths.filter((path) => {
      const entry = catalog.channel(path)!;
      const { image } = entry;
      return (
        image !== undefined &&
        port.logsOf(entry, "1").length > 1 &&
        !port.joinOf(`${image.service}.${image.name}`)
      );
    });
    expect(unjoined).toEqual([]);
  });

  test("every command that stores or erases a person without naming a partition reaches all, or none", async () => {
    const personal = requests.filter(
      ({
        path,
        message: {
          kind,
          definition: { fields },
        },
      }) => kind === "command" && hasPersonalFields(fields) && path in rules.ways,
    );
    const reached = new Map<string, number>();
    for (const { path } of personal) {
      const before = partitions.map(({ submits }) => submits.length);
      const fields = { ...new Catalog(protocols).request("command", path).example };
      await send(path, fields).catch((error: unknown) => error);
      reached.set(path, partitions.filter(({ submits }, at) => submits.length > before[at]!).length);
    }
    expect(reached.get("ticketing.forget-guest")).toBe(2);
    // Their lists, or one of their optional fields, name the partition.
    const placed = ["ticketing.encrypt-plain-data", "ticketing.create-refund-file", "ticketing.set-answers"];
    expect([...reached].filter(([path, count]) => count === 1 && !placed.includes(path))).toEqual([]);
  });
});

describe("a command for all partitions", () => {
  test("that only one has applied ends as unknown", async () => {
    partitions[1]!.nextOutcomes.push({ outcome: Outcome.Overloaded });
    await expect(send("exchange.cancel-all-orders", { accountId: ACCOUNT })).rejects.toMatchObject({
      code: "OUTCOME_UNKNOWN",
    });
  });

  test("sets the rate of idempotency keys in each, although the first has the rest of access", async () => {
    const before = partitions.map(({ submits }) => submits.length);
    const versions = partitions.map(({ version }) => version);
    for (const partition of partitions) partition.version = 8;
    await send("access.set-idempotency-rate", { keysPerSecond: 20_000 });
    for (const [at, partition] of partitions.entries()) partition.version = versions[at]!;
    expect(partitions.map(({ submits }, at) => submits.length - before[at]!)).toEqual([1, 1]);
  });

  test("lists the invoice that an erasure has kept in the second", async () => {
    for (const partition of partitions) partition.version = 9;
    const showId = 100_002;
    await send("ticketing.change-show", { showId, payLaterUs: 60_000_000 });
    const places = { showId, accountId: ACCOUNT, sectionNumber: 1, seatCount: 2 };
    const { holdId } = await send("ticketing.hold-places", places);
    const { orderId } = await send("ticketing.write-invoice", { holdId, payBy: 0, recipient: "School" });
    await send("ticketing.change-order", { orderId, name: "", mail: "ida@example.org" });
    await send("ticketing.pay-order", { orderId, way: "cash", amount: 10 });
    expect(await send("ticketing.forget-customer", { mail: "ida@example.org" })).toMatchObject({
      keptInvoiceCount: 1,
      keptInvoices: [{ orderId }],
      advice: expect.stringContaining("erasesInvoices") as unknown,
    });
  });

  test("halts an account in each", async () => {
    for (const partition of partitions) partition.version = 4;
    for (const marketId of [1, 101]) await send("exchange.place-order", { ...order, marketId });
    expect(await send("exchange.halt-account", { accountId: ACCOUNT })).toMatchObject({ orderCount: 2 });
  });
});

test("a bank transfer cannot pay an invoice of another partition", async () => {
  const assignment = { transferId: "1", paymentId: String(2 ** 49 + 1), amount: 5 };
  await expect(send("ticketing.assign-transfer", assignment)).rejects.toThrow("is in partition 2");
});
