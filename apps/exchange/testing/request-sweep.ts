// Sends every command and query of a node's services, and measures the work that each does in one turn.
import { setTimeout } from "node:timers/promises";
import { Role } from "@lockstep/domain/contract/context";
import type { Contract, FieldDefinition, Fields } from "@lockstep/domain/contract/contract";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { ApplicationNode } from "@lockstep/host/application-node";

/** Returns the cost of `act`, such as the rows that it reads. */
export type Meter = (act: () => void) => number;

const EVERYBODY = { principalId: 1, roles: Object.values(Role).reduce((all: number, role) => all | role, 0) };
const FIRST_PRINCIPAL_ID = 1_000;
const AT_ONCE = 250;
/** Customers with something unfinished: at most 25,000 withdrawals are open. */
const OPEN_MAX = 24_000;
/** The tables have room for 1,000,000 deposits, with the pending ones. */
const DEPOSITS_MAX = 950_000;
const SHOW_ID = 900;

/** Gives a node with the demo its customers, each with a sign-in, money, a deposit, a withdrawal, an order and a ticket. */
export async function addCustomers(node: ApplicationNode, count: number): Promise<Record<string, number>> {
  const { cluster } = node.gateway.app;
  const send = async (path: string, fields: object): Promise<Record<string, number>> =>
    (await cluster.send(EVERYBODY, path, fields)).body as Record<string, number>;
  const { assetId } = await send("accounts.create-asset", { code: "SWEEP", decimals: 0 });
  const { assetId: baseAssetId } = await send("accounts.create-asset", { code: "SHARE", decimals: 0 });
  await send("customers.set-funding-method", { assetId, delayS: 0 });
  await send("accounts.set-withdrawal-limit", { assetId, amount: 0 });
  const { marketId } = await send("exchange.create-market", {
    symbol: "SHARE-SWEEP",
    baseAssetId,
    quoteAssetId: assetId,
    feeAccountId: 1,
    lotSize: 1,
    tickSize: 1,
    referencePriceTicks: 0,
    priceBandPpm: 0,
    minimumQuantityLots: 1,
    maximumQuantityLots: 1_000,
    minimumNotional: 0,
    maximumNotional: 1e9,
    openOrdersMax: 100,
    makerFeePpm: 0,
    takerFeePpm: 0,
  });
  await send("ticketing.build-chart", { chartId: SHOW_ID, name: "Hall", plan: "Stalls\nA-T: 1-50" });
  const addShow = (showId: number): Promise<object> =>
    send("ticketing.create-show", {
      showId,
      chartId: SHOW_ID,
      name: "Othello",
      assetId,
      payeeAccountId: 1,
      startsAt: (Date.now() + 30 * 86_400_000) * 1_000,
      prices: [{ category: 1, price: 10 }],
    });
  const payoutOf = (accountId: number): object => ({ accountId, assetId, address: `wallet-${accountId}` });
  const withdraw = async (accountId: number): Promise<void> => {
    // A destination is usable once its email is sent.
    for (;;) {
      const { body } = await cluster.query(EVERYBODY, "customers.saved-destinations", { accountId });
      if ((body as { destinations: object[] }).destinations.every((each) => "usableAtUs" in each)) break;
      await setTimeout(50);
    }
    await send("customers.start-withdrawal", { ...payoutOf(accountId), amount: 10 });
  };
  const addCustomer = async (nth: number, showId: number): Promise<number> => {
    const principalId = FIRST_PRINCIPAL_ID + nth;
    const [name, mail] = [`Customer ${nth}`, `customer${nth}@example.org`];
    await send("access.create-principal", { principalId, name, roles: ["trader"] });
    await send("access.link-identity", { principalId, kind: "mail", identity: mail });
    const { accountId } = await send("accounts.open-account", { ownerPrincipalId: principalId });
    await send("customers.enrol-customer", { accountId, name, mail, level: 1 });
    const deposit = { accountId, assetId, amount: 10_000, reference: `bank/${nth}`, status: "credited" };
    await (nth < DEPOSITS_MAX
      ? send("customers.report-deposit", deposit)
      : send("accounts.deposit", { accountId, assetId, amount: 10_000 }));
    const order = { accountId, marketId, side: "buy", type: "limit", quantityLots: 1 };
    await send("exchange.place-order", { ...order, priceTicks: 1 + (nth % 50) });
    const { holdId } = await send("ticketing.hold-best-available", { showId, accountId, seatCount: 1 });
    if (nth % 2 === 0 || nth >= OPEN_MAX) await send("ticketing.sell-hold", { holdId, guestName: name });
    if (nth < OPEN_MAX) await send("customers.store-destination", { ...payoutOf(accountId!), holder: name });
    if (nth < OPEN_MAX) {
      await send("customers.report-deposit", { ...deposit, reference: `later/${nth}`, status: "pending" });
    }
    return accountId!;
  };
  let accountId = 0;
  for (let from = 0; from < count; from += AT_ONCE) {
    const showId = SHOW_ID + from / AT_ONCE;
    await addShow(showId);
    const all = Array.from({ length: Math.min(AT_ONCE, count - from) }, (_, at) =>
      addCustomer(from + at, showId),
    );
    const accountIds = await Promise.all(all);
    if (from < OPEN_MAX) await Promise.all(accountIds.map(withdraw));
    accountId ||= accountIds[0]!;
  }
  return { accountId, assetId: assetId!, marketId: marketId!, showId: SHOW_ID, chartId: SHOW_ID };
}

/**
 * Sends the queries, and then the commands, each with and without its optional fields.
 *
 * @param ids values of the fields with these names; other numbers are 1
 * @returns the highest cost of a turn, by request. Commands that the compiled core executes, or a gateway refuses, are absent.
 */
export async function sweep(
  node: ApplicationNode,
  protocols: readonly Protocol[],
  ids: Readonly<Record<string, number>>,
  meter: Meter,
): Promise<Map<string, number>> {
  const { machine } = node.node.node.applier;
  const costs = new Map<string, number>();
  const note = (name: string, cost: number): void =>
    void costs.set(name, Math.max(cost, costs.get(name) ?? 0));
  const requests = (kind: "commands" | "queries") =>
    protocols.flatMap((protocol) =>
      Object.entries(protocol.contract[kind]).flatMap(([name, { fields }]) =>
        [false, true].map((isFull) => {
          const message = protocol.named(name)!;
          const buffer = new MessageBuffer();
          message.encode(sampleOf(protocol.contract, fields, ids, isFull), buffer);
          const path = `${protocol.contract.name}.${kebab(name)}`;
          return { path, message, bytes: buffer.copy(), schemaId: protocol.contract.schemaId };
        }),
      ),
    );
  for (const { path, bytes } of requests("queries")) {
    let progress: Uint8Array | (() => typeof progress) = () =>
      machine.queries.begin(viewOf(bytes), 0, bytes.length, EVERYBODY.principalId, EVERYBODY.roles);
    const step = (): void => void (progress = (progress as () => typeof progress)());
    while (typeof progress === "function") note(path, meter(step));
  }
  // What removes the subject of other commands comes last.
  const commands = requests("commands").sort((one, other) => rankOf(one.path) - rankOf(other.path));
  for (const { path, message, bytes, schemaId } of commands) {
    const { service } = machine.services.find(schemaId)!;
    const onCommand = service.onCommand.bind(service);
    service.onCommand = (view, offset, ...rest) =>
      view.getUint16(offset + 2, true) === message.templateId
        ? note(
            path,
            meter(() => onCommand(view, offset, ...rest)),
          )
        : onCommand(view, offset, ...rest);
    // Many samples are rejected, which also is work.
    await Promise.allSettled([
      node.gateway.app.cluster.send(EVERYBODY, path, message.toJson(viewOf(bytes), 0)),
    ]);
    service.onCommand = onCommand;
  }
  return costs;
}

const rankOf = (path: string): number =>
  /\.(disable|update-principal|delist|retire|erase|remove|delete|archive)/.test(path)
    ? 2
    : Number(/\.(cancel|close|suspend|halt|block|set-market|call-off|end)/.test(path));

function sampleOf(
  contract: Contract,
  fields: Fields,
  ids: Readonly<Record<string, number>>,
  isFull: boolean,
): Record<string, unknown> {
  const valueOf = (name: string, field: FieldDefinition): unknown => {
    if ("format" in field) return "";
    switch (field.kind) {
      case "bool":
        return isFull;
      case "enum":
        return Object.values(contract.enums[field.of]!.values).at(isFull ? -1 : 0);
      case "set":
        return 0;
      case "ascii":
        return "Q";
      case "utf8":
        return isFull ? "q" : "";
      case "data":
        return new Uint8Array(0);
      case "group":
        return isFull ? [sampleOf(contract, field.fields, ids, isFull)] : [];
      case "u64":
        return 1n;
      default:
        return ids[name] ?? (name === "principalId" ? FIRST_PRINCIPAL_ID : 1);
    }
  };
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, field]) =>
      field.optional === true && !isFull ? [] : [[name, valueOf(name, field)]],
    ),
  );
}
