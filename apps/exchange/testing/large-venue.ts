import { setTimeout } from "node:timers/promises";

/** Sends an operator's requests. @throws if one is rejected */
export interface VenueOperator {
  command(path: string, fields: object): Promise<unknown>;
  query(path: string, fields: object): Promise<unknown>;
}

export const VENUE_SYMBOL = "SHARE-SWEEP";
export const FIRST_PRINCIPAL_ID = 1_000;
const AT_ONCE = 250;
/** Customers with something unfinished: at most 25,000 withdrawals are open. */
export const OPEN_MAX = 24_000;
/** The tables have room for 1,000,000 deposits, with the pending ones. */
const DEPOSITS_MAX = 950_000;
const SHOW_ID = 900;

/**
 * Adds customers, each with a sign-in, money, a deposit, a withdrawal, an order and a ticket. Account 1 must exist.
 *
 * @param onAdded gets the number of customers so far, and the result
 * @returns ids of the first customer's account, and of what it uses
 */
export async function addCustomers(
  operator: VenueOperator,
  count: number,
  openCount: number = OPEN_MAX,
  onAdded?: (count: number, ids: Record<string, number>) => void,
): Promise<Record<string, number>> {
  const send = async (path: string, fields: object): Promise<Record<string, number>> =>
    (await operator.command(path, fields)) as Record<string, number>;
  const { marketId, assetId } = await addMarket(operator, VENUE_SYMBOL, 100);
  await send("customers.set-funding-method", { assetId, delayS: 0 });
  await send("accounts.set-withdrawal-limit", { assetId, amount: 0 });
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
      const body = await operator.query("customers.saved-destinations", { accountId });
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
    if (nth % 2 === 0 || nth >= openCount) await send("ticketing.sell-hold", { holdId, guestName: name });
    await send("ticketing.store-contact", { accountId, name, mail });
    if (nth < openCount) await send("customers.store-destination", { ...payoutOf(accountId!), holder: name });
    if (nth < openCount) {
      await send("customers.report-deposit", { ...deposit, reference: `later/${nth}`, status: "pending" });
    }
    return accountId!;
  };
  const ids = { accountId: 0, assetId, marketId, showId: SHOW_ID, chartId: SHOW_ID };
  for (let from = 0; from < count; from += AT_ONCE) {
    const showId = SHOW_ID + from / AT_ONCE;
    await addShow(showId);
    const all = Array.from({ length: Math.min(AT_ONCE, count - from) }, (_, at) =>
      addCustomer(from + at, showId),
    );
    const accountIds = await Promise.all(all);
    await Promise.all(accountIds.filter((_id, at) => from + at < openCount).map(withdraw));
    ids.accountId ||= accountIds[0]!;
    onAdded?.(from + all.length, ids);
  }
  return ids;
}

/** Creates a market and its two assets. @param symbol `BASE-QUOTE` @returns the ids of the market, of its quote asset and of its base asset */
export async function addMarket(
  operator: VenueOperator,
  symbol: string,
  openOrdersMax: number,
): Promise<{ marketId: number; assetId: number; baseAssetId: number }> {
  const addAsset = async (code: string): Promise<number> =>
    ((await operator.command("accounts.create-asset", { code, decimals: 0 })) as { assetId: number }).assetId;
  const [base, quote] = symbol.split("-");
  const assetId = await addAsset(quote!);
  const baseAssetId = await addAsset(base!);
  const created = await operator.command("exchange.create-market", {
    symbol,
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
    openOrdersMax,
    makerFeePpm: 0,
    takerFeePpm: 0,
  });
  return { marketId: (created as { marketId: number }).marketId, assetId, baseAssetId };
}
