// Deposits and withdrawals, from the feature `customers`. Each asset has one network, which has the asset's name.
import { setTimeout as delay } from "node:timers/promises";
import type { Replied } from "@lockstep/customers/api";
import { startWithdrawal } from "@lockstep/customers/routes/payees";
import { INACTIVE, type Method, Requests, unless, vouchedFor } from "@lockstep/customers/routes/requests";
import { Role } from "@lockstep/domain/contract/context";
import { isSessionId } from "@lockstep/gateway/access/browser-sessions";
import { type Asset, readAmount, writeAmount } from "@lockstep/gateway/client";
import { allAssets, allBalances } from "@lockstep/gateway/client/units/all-rows";
import { Problem } from "@lockstep/gateway/problem";
import { BinanceError, illegal, missing } from "../requests/binance-error.ts";
import type { BinanceRequest } from "../requests/binance-request.ts";
import { mapInSlices } from "../requests/slices.ts";

type Deposit = Replied<"customers.customer-deposits">["deposits"][number];
type Withdrawal = Replied<"customers.customer-withdrawals">["withdrawals"][number];
type Customer = Replied<"customers.customer">;
type Coin = Asset & Partial<Method>;
/** Status of a coin's transaction, and of a fiat order. */
type Statuses<Of extends { status: string }> = Readonly<Record<Of["status"], readonly [number, string]>>;

const DEPOSIT_STATUSES: Statuses<Deposit> = {
  pending: [0, "Processing"],
  held: [0, "Processing"],
  credited: [1, "Successful"],
  reversed: [2, "Refunded"],
};
const WITHDRAWAL_STATUSES: Statuses<Withdrawal> = {
  awaitingApproval: [2, "Processing"],
  paying: [4, "Processing"],
  unknown: [4, "Processing"],
  completed: [6, "Successful"],
  failed: [5, "Failed"],
  cancelled: [1, "Refunded"],
  returned: [5, "Failed"],
};
/** Within ccxt's timeout of ten seconds. */
const ADDRESS_WAITS_MS = [20, 80, 200, 700, 1_000, 2_000, 3_000];

/** Lists all assets, because clients take this list for the exchange's currencies. It is empty if none has a funding method. */
export async function coins(request: BinanceRequest): Promise<object[]> {
  // Libraries ask when they start, also with a key that may not read or has no account.
  const own = requestsOf(request);
  const all = request.caller.limits?.may("read") === false ? [] : await coinsOf(request);
  if (all.length === 0 || (await own.ask("accounts.my-accounts", {})).accounts.length === 0) return [];
  const accountId = await request.accountId();
  const customer = await customerOf(request);
  const { canDeposit, canWithdraw } = rightsOf(customer);
  const { withdrawals } = await own.ask("accounts.withdrawals", { accountId });
  const balances = await allBalances((page) => own.ask("accounts.balances", { accountId, ...page }));
  const balanceOf = new Map(balances.map((each) => [each.assetId, each]));
  return mapInSlices(all, (asset) => {
    const { assetId, code: coin, iban, feeAmount = 0, minimumAmount = 0 } = asset;
    const { free = 0, held = 0 } = balanceOf.get(assetId) ?? {};
    const { depositAmount, withdrawalAmount = Number.MAX_SAFE_INTEGER } =
      customer?.limits.find((each) => each.assetId === assetId) ?? {};
    const depositEnable = iban !== undefined && canDeposit && depositAmount !== 0;
    const withdrawEnable = iban !== undefined && canWithdraw && withdrawalAmount > 0;
    const withdrawing = withdrawals
      .filter((each) => each.assetId === assetId && WITHDRAWAL_STATUSES[each.status][1] === "Processing")
      .reduce((sum, { amount }) => sum + amount, 0);
    const zero = writeAmount(asset, 0);
    const network = {
      network: coin,
      coin,
      name: coin,
      isDefault: true,
      depositEnable,
      withdrawEnable,
      withdrawFee: writeAmount(asset, feeAmount),
      withdrawMin: writeAmount(asset, Math.max(minimumAmount, feeAmount + 1)),
      withdrawMax: writeAmount(asset, withdrawalAmount),
      withdrawIntegerMultiple: writeAmount(asset, 1),
      addressRegex: iban ? "^[A-Z]{2}[0-9]{2}[A-Z0-9]{11,30}$" : "^[!-~]{1,200}$",
      memoRegex: "",
      depositDesc: depositEnable ? "" : "Deposits are not open to this account.",
      withdrawDesc: withdrawEnable ? "" : "Withdrawals are not open to this account.",
      specialTips: iban ? "A transfer must have the tag as its reference." : "",
      sameAddress: Boolean(iban),
      minConfirm: 1,
      unLockConfirm: 0,
    };
    return {
      coin,
      name: coin,
      trading: true,
      isLegalMoney: Boolean(iban),
      depositAllEnable: depositEnable,
      withdrawAllEnable: withdrawEnable,
      free: writeAmount(asset, free),
      locked: writeAmount(asset, Math.max(0, held - withdrawing)),
      withdrawing: writeAmount(asset, withdrawing),
      freeze: zero,
      ipoable: zero,
      ipoing: zero,
      storage: zero,
      networkList: [network],
    };
  });
}

/** @returns undefined unless the request's account is a customer's */
export async function customerOf(request: BinanceRequest): Promise<Customer | undefined> {
  if (request.exchange.cluster.catalog.protocol("customers") === undefined) return undefined;
  const accountId = await request.accountId();
  return unless([...INACTIVE, "NOT_ENROLLED"], requestsOf(request).ask("customers.customer", { accountId }));
}

/** As at Binance, these are the account's rights, whatever the key may do. */
export const rightsOf = (customer: Customer | undefined): { canDeposit: boolean; canWithdraw: boolean } => ({
  canDeposit: customer?.mayDeposit === true,
  canWithdraw: customer?.mayWithdraw === true && !customer.isSuspended && customer.debts.length === 0,
});

/** For a bank account, the address is its IBAN, and the tag is the reference that the transfer must have. */
export async function depositAddress(request: BinanceRequest): Promise<object> {
  const { assetId, code: coin } = await namedCoin(request);
  const wallet = { accountId: await request.accountId(), assetId };
  for (const [turn, waitMs] of ADDRESS_WAITS_MS.entries()) {
    const { address, reference, problem } = await requestsOf(request).ask(
      "customers.deposit-instructions",
      wallet,
    );
    if (address !== "") return { address, coin, tag: reference.replaceAll(" ", ""), url: "" };
    // At Binance, a key that may only read gets an address, too.
    if (turn === 0) {
      await new Requests(request.exchange.cluster, vouchedFor(request.caller)).report(
        "customers.request-deposit-address",
        wallet,
      );
    } else if (problem !== "") break;
    await delay(waitMs);
  }
  throw new BinanceError(-1001, "The provider has given no address yet. Please try again.", 503);
}

export async function withdraw(request: BinanceRequest): Promise<object> {
  const { parameters, caller, exchange } = request;
  const accountId = await request.accountId();
  const isTrader =
    ((caller.limits?.roles ?? caller.roles) & (Role.Trader | Role.MarketMaker | Role.Operator)) !== 0;
  // A browser's session is a key, too, and must not get round its fresh sign-in here.
  if (!isTrader || isSessionId(caller.keyId) || caller.limits?.may("moveMoney") === false) {
    throw new Problem("FORBIDDEN", "This needs an API key that may move money.");
  }
  const asset = await namedCoin(request);
  const [address, clientId = ""] = [parameters.required("address"), parameters.text("withdrawOrderId")];
  const amount = amountOf(asset, parameters.required("amount"));
  parameters.choice("walletType", { "0": "spot" });
  parameters.choice("transactionFeeFlag", { TRUE: true, FALSE: false }); // Only for transfers within Binance.
  parameters.text("name"); // A label in Binance's address book.
  parameters.end(); // A dropped addressTag would lose the money.
  const fields = { accountId, assetId: asset.assetId, amount, address, clientId };
  const { withdrawalId } = await startWithdrawal(
    new Requests(exchange.cluster, vouchedFor(caller)),
    fields,
    request.idempotencyKey(),
  );
  return { id: withdrawalId };
}

export async function depositHistory(request: BinanceRequest): Promise<object[]> {
  const [deposits, accountId] = [await depositsOf(request, "startTime"), await request.accountId()];
  const targets = new Map<number, Replied<"customers.deposit-instructions"> | undefined>();
  for (const assetId of new Set(deposits.map((each) => each.assetId))) {
    const asked = requestsOf(request).ask("customers.deposit-instructions", { accountId, assetId });
    targets.set(assetId, await unless(["LEVEL_TOO_LOW", "CUSTOMER_BLOCKED"], asked));
  }
  const rows = deposits.map(({ asset, timeMs, ...deposit }) => ({
    id: deposit.depositId,
    amount: writeAmount(asset, deposit.amount),
    coin: asset.code,
    network: asset.code,
    status: DEPOSIT_STATUSES[deposit.status][0],
    address: targets.get(asset.assetId)?.address ?? "",
    addressTag: targets.get(asset.assetId)?.reference.replaceAll(" ", "") ?? "",
    confirmTimes: deposit.status === "pending" ? "0/1" : "1/1",
    unlockConfirm: 0,
    txId: deposit.reference,
    insertTime: timeMs,
    ...(deposit.creditedAtUs !== undefined && { completeTime: Math.floor(deposit.creditedAtUs / 1_000) }),
    transferType: 0,
    walletType: 0,
  }));
  return pageOf(request, rows, ["coin", "status", "txId"]);
}

export async function withdrawalHistory(request: BinanceRequest): Promise<object[]> {
  const written = (timeUs: number): string =>
    new Date(timeUs / 1_000).toISOString().slice(0, 19).replace("T", " ");
  const ids = request.parameters.text("idList")?.split(",");
  const rows = (await withdrawalsOf(request, "startTime")).map(({ asset, status, note, ...withdrawal }) => ({
    id: withdrawal.withdrawalId,
    amount: writeAmount(asset, withdrawal.amount),
    transactionFee: writeAmount(asset, withdrawal.feeAmount),
    coin: asset.code,
    network: asset.code,
    status: WITHDRAWAL_STATUSES[status][0],
    address: withdrawal.address,
    applyTime: written(withdrawal.requestedAtUs),
    ...(status === "completed"
      ? { txId: note, completeTime: written(withdrawal.changedAtUs) }
      : { txId: "", info: note }),
    withdrawOrderId: withdrawal.clientId,
    confirmNo: status === "completed" ? 1 : 0,
    transferType: 0,
    walletType: 0,
  }));
  return pageOf(
    request,
    rows.filter(({ id }) => ids?.includes(id) ?? true),
    ["coin", "status", "withdrawOrderId"],
  );
}

/** ccxt asks here for currencies such as USD and EUR, by their codes and whoever holds them. */
export async function fiatOrders(request: BinanceRequest): Promise<object> {
  const { parameters } = request;
  const isDeposit = parameters.choice("transactionType", { "0": true, "1": false });
  if (isDeposit === undefined) throw missing("transactionType");
  const orders = isDeposit
    ? (await depositsOf(request, "beginTime")).map((each) => ({
        ...each,
        id: each.depositId,
        feeAmount: 0,
        status: DEPOSIT_STATUSES[each.status][1],
        changedAtUs: each.reversedAtUs ?? each.creditedAtUs ?? each.seenAtUs,
      }))
    : (await withdrawalsOf(request, "beginTime")).map((each) => ({
        ...each,
        id: each.withdrawalId,
        status: WITHDRAWAL_STATUSES[each.status][1],
      }));
  const currencies = new Set(Intl.supportedValuesOf("currency"));
  const all = orders.filter(({ asset }) => currencies.has(asset.code));
  const [page, size] = [parameters.whole("page") || 1, Math.min(parameters.whole("rows") || 100, 500)];
  const data = all
    .slice((page - 1) * size, page * size)
    .map(({ id, asset, amount, feeAmount, status, timeMs, changedAtUs }) => ({
      orderNo: id,
      fiatCurrency: asset.code,
      indicatedAmount: writeAmount(asset, amount + feeAmount),
      amount: writeAmount(asset, amount),
      totalFee: writeAmount(asset, feeAmount),
      method: "BankAccount",
      status,
      createTime: timeMs,
      updateTime: Math.floor(changedAtUs / 1_000),
    }));
  return { code: "000000", message: "success", data, total: all.length, success: true };
}

const requestsOf = ({ exchange, caller }: BinanceRequest): Requests => new Requests(exchange.cluster, caller);

async function coinsOf(request: BinanceRequest): Promise<Coin[]> {
  if (request.exchange.cluster.catalog.protocol("customers") === undefined) return [];
  const own = requestsOf(request);
  const { methods = [] } = (await unless(INACTIVE, own.ask("customers.funding-methods", {}))) ?? {};
  if (methods.length === 0) return [];
  const assets = await allAssets({ query: (path, fields) => own.ask(path, fields as never) });
  const methodOf = new Map(methods.map((each) => [each.assetId, each]));
  return assets.map((asset) => Object.assign({}, asset, methodOf.get(asset.assetId)));
}

async function namedCoin(request: BinanceRequest): Promise<Coin> {
  const name = request.parameters.required("coin").toUpperCase();
  const coin = (await coinsOf(request)).find(
    ({ code, iban }) => code.toUpperCase() === name && iban !== undefined,
  );
  if (coin === undefined) throw new BinanceError(-4018, "This asset cannot be deposited or withdrawn.");
  request.parameters.choice("network", { [name]: name });
  return coin;
}

function amountOf(asset: Asset, text: string): number {
  if (!/^\d{1,20}(\.\d{1,20})?$/.test(text)) throw illegal("amount", "^([0-9]{1,20})(\\.[0-9]{1,20})?$");
  try {
    return readAmount(asset, text);
  } catch (error) {
    throw new BinanceError(-4021, (error as Error).message);
  }
}

type Dated<Row> = Row & { readonly asset: Coin; readonly timeMs: number };
type Page = { readonly accountId: number; readonly beforeId?: string };

const depositsOf = (request: BinanceRequest, startName: string): Promise<Dated<Deposit>[]> =>
  inPeriod(request, startName, async (page) =>
    (await requestsOf(request).ask("customers.customer-deposits", page)).deposits.map((each) => [
      each.depositId,
      each.seenAtUs,
      each,
    ]),
  );

const withdrawalsOf = (request: BinanceRequest, startName: string): Promise<Dated<Withdrawal>[]> =>
  inPeriod(request, startName, async (page) =>
    (await requestsOf(request).ask("customers.customer-withdrawals", page)).withdrawals.map((each) => [
      each.withdrawalId,
      each.requestedAtUs,
      each,
    ]),
  );

/** Reads the rows of the request's period, newest first. As at Binance, that is 90 days by default. */
async function inPeriod<Row extends { readonly assetId: number }>(
  request: BinanceRequest,
  startName: string,
  read: (page: Page) => Promise<readonly (readonly [id: string, timeUs: number, row: Row])[]>,
): Promise<Dated<Row>[]> {
  const { parameters, exchange } = request;
  const endMs = parameters.time("endTime");
  const startMs = parameters.time(startName) ?? (endMs ?? exchange.nowMs()) - 90 * 86_400_000;
  const assets = new Map((await coinsOf(request)).map((coin) => [coin.assetId, coin]));
  const accountId = await request.accountId();
  const found: Dated<Row>[] = [];
  let rows = assets.size === 0 ? [] : await read({ accountId });
  while (rows.length > 0) {
    for (const [, timeUs, row] of rows) {
      const [asset, timeMs] = [assets.get(row.assetId), Math.floor(timeUs / 1_000)];
      if (timeMs < startMs) return found;
      if (asset !== undefined && timeMs <= (endMs ?? Infinity)) found.push({ ...row, asset, timeMs });
    }
    rows = await read({ accountId, beforeId: rows.at(-1)![0] });
  }
  return found;
}

/** @param filters parameters that select rows by the member of the same name */
function pageOf<Row extends object>(
  { parameters }: BinanceRequest,
  rows: readonly Row[],
  filters: readonly (keyof Row & string)[],
): Row[] {
  const wanted = rows.filter((row) =>
    filters.every((name) => [undefined, String(row[name])].includes(parameters.text(name))),
  );
  const offset = parameters.whole("offset") ?? 0;
  return wanted.slice(offset, offset + parameters.limit(1_000, 1_000));
}
