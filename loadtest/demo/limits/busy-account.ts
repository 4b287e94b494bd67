import { addMarket, type VenueOperator } from "@lockstep/exchange/testing/large-venue";
import { createKey, type Subject } from "./every-request.ts";

const PRINCIPAL_ID = 900;
const SHOW_ID = 800;
const AT_ONCE = 200;
/** For so many trades, the account has one more of each. */
const TRADES_PER = { deposit: 10, ticket: 10, openOrder: 100, market: 200, debt: 200 };

/**
 * Adds an account whose past grows with `tradeCount`: orders, trades, deposits, tickets of one show, and markets.
 *
 * @returns it with its busy market, and with the market and asset of only its very first trade
 */
export async function addBusyAccount(
  operator: VenueOperator,
  url: string,
  tradeCount: number,
): Promise<Record<"busy" | "quiet", Subject>> {
  const send = async (path: string, fields: object): Promise<Record<string, number>> =>
    (await operator.command(path, fields)) as Record<string, number>;
  const repeat = async (tradesPer: number, add: (nth: number) => Promise<unknown>): Promise<void> => {
    const count = Math.ceil(tradeCount / tradesPer);
    for (let from = 0; from < count; from += AT_ONCE) {
      await Promise.all(Array.from({ length: Math.min(AT_ONCE, count - from) }, (_, at) => add(from + at)));
    }
  };
  const principalId = PRINCIPAL_ID;
  await send("access.create-principal", { principalId, roles: ["trader"], name: "Broker" });
  const key = await createKey(url, principalId);
  const accountId = (await send("accounts.open-account", { ownerPrincipalId: principalId }))["accountId"]!;
  const otherId = (await send("accounts.open-account", { ownerPrincipalId: 1 }))["accountId"]!;
  await send("customers.enrol-customer", { accountId, level: 1, name: "Broker", mail: "broker@example.org" });

  const openMarket = async (symbol: string): Promise<Subject> => {
    const { marketId, assetId, baseAssetId } = await addMarket(operator, symbol, 2_000);
    await send("accounts.deposit", { accountId, assetId, amount: 1e12 });
    await send("accounts.deposit", { accountId: otherId, assetId: baseAssetId, amount: 1e12 });
    await trade(marketId, 0);
    return { ids: { accountId, assetId, marketId, principalId, showId: SHOW_ID }, symbol, key };
  };
  const place = (fields: object): Promise<unknown> =>
    send("exchange.place-order", { type: "limit", quantityLots: 1, ...fields });
  const trade = (marketId: number, nth: number): Promise<unknown> =>
    Promise.all([
      place({ accountId, marketId, side: "buy", priceTicks: 5_000, clientOrderName: `${marketId}-${nth}` }),
      place({ accountId: otherId, marketId, side: "sell", priceTicks: 5_000 }),
    ]);
  const quiet = await openMarket("QUIET-RARE");
  await repeat(TRADES_PER.market, (nth) => openMarket(`B${nth}-Q${nth}`));
  const busy = await openMarket("BUSY-CASH");
  const { marketId, assetId } = busy.ids;
  await repeat(1, (nth) => trade(marketId!, 1 + nth));
  await repeat(Math.max(TRADES_PER.openOrder, tradeCount / 1_000), (nth) =>
    place({ accountId, marketId, side: "buy", priceTicks: 1 + nth }),
  );

  await send("customers.set-funding-method", { assetId, delayS: 0 });
  await repeat(TRADES_PER.deposit, (nth) =>
    send("customers.report-deposit", {
      accountId,
      assetId,
      amount: 1,
      reference: `b/${nth}`,
      status: "credited",
    }),
  );
  await repeat(TRADES_PER.debt, async (nth) => {
    const debtor = await send("accounts.open-account", { ownerPrincipalId: 1 });
    await send("accounts.charge-account", {
      accountId: debtor["accountId"],
      assetId,
      amount: 1,
      reference: `${nth}`,
    });
  });
  const rowCount = Math.ceil(Math.min(tradeCount / TRADES_PER.ticket, 50_000) / 100) + 1;
  await send("ticketing.build-chart", {
    chartId: SHOW_ID,
    name: "Arena",
    plan: `Floor\n1-${rowCount}: 1-100`,
  });
  await send("ticketing.create-show", {
    showId: SHOW_ID,
    chartId: SHOW_ID,
    name: "Final",
    assetId,
    payeeAccountId: 1,
    startsAt: (Date.now() + 30 * 86_400_000) * 1_000,
    prices: [{ category: 1, price: 10 }],
  });
  for (let nth = 0; nth < 100 * (rowCount - 1); nth++) {
    const { holdId } = await send("ticketing.hold-best-available", {
      showId: SHOW_ID,
      accountId,
      seatCount: 1,
    });
    await send("ticketing.sell-hold", { holdId, guestName: `Guest ${nth}` });
  }
  return { busy, quiet };
}
