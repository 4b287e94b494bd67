import { expect, onTestFinished, test } from "vitest";
import { application } from "../../../application.ts";
import { ALICE, BOB, OPERATOR, startExchangeInMemory } from "../../../test/exchange-in-memory.ts";
import { binance } from "../feature.ts";
import { BinanceClient, type Json } from "./binance-client.ts";

/** Members that Binance's OpenAPI file, spot_api.yaml, requires. */
const REQUIRED = {
  coin: "coin depositAllEnable free freeze ipoable ipoing isLegalMoney locked name networkList storage trading withdrawAllEnable withdrawing",
  network:
    "addressRegex coin depositDesc depositEnable isDefault memoRegex minConfirm name network specialTips unLockConfirm withdrawDesc withdrawEnable withdrawFee withdrawIntegerMultiple withdrawMax withdrawMin sameAddress",
  deposit:
    "amount coin network status address addressTag txId insertTime transferType unlockConfirm confirmTimes",
  withdrawal:
    "address amount applyTime coin id withdrawOrderId network transferType status transactionFee txId",
};

test("the wallet's answers have all members of Binance's schema, and the account's rights", async () => {
  const { gateway, run } = await startExchangeInMemory(6, await binance.plugins!(), application);
  onTestFinished(() => gateway.close());
  const client = new BinanceClient(gateway, () => Math.floor(run.nowUs / 1_000));
  const ask = async (request: string, values = {}, who = ALICE): Promise<Json> =>
    (await client.signed(who, request, values)).body;
  const send = (name: string, fields: object) =>
    gateway.app.cluster.send(OPERATOR, `customers.${name}`, fields);
  const { assets }: Json = (await gateway.app.cluster.query(OPERATOR, "accounts.assets", {})).body;
  const [{ assetId }, { uid: accountId }] = [
    assets.find(({ code }: Json) => code === "BTC"),
    await ask("GET account"),
  ];
  await send("define-level", {
    level: 1,
    name: "Firm",
    mayDeposit: true,
    mayTrade: true,
    mayWithdraw: true,
    isTrusted: true,
    limits: [],
  });
  await send("enrol-customer", { accountId, name: "Alice", level: 1 });
  await send("set-funding-method", { assetId });
  await send("report-deposit", { accountId, assetId, amount: 5, reference: "tx", status: "credited" });
  const payout = { coin: "BTC", address: "vault", amount: "1", transactionFeeFlag: "false" };
  expect(await ask("POST /sapi/v1/capital/withdraw/apply", payout)).toHaveProperty("id");

  const coin = (await ask("GET /sapi/v1/capital/config/getall")).find((each: Json) => each.coin === "BTC");
  const [[deposit], [withdrawal]] = [
    await ask("GET /sapi/v1/capital/deposit/hisrec"),
    await ask("GET /sapi/v1/capital/withdraw/history"),
  ];
  const answers: Json = { coin, network: coin.networkList[0], deposit, withdrawal };
  expect(
    Object.entries(REQUIRED).flatMap(([kind, names]) =>
      names.split(" ").filter((name) => !(name in answers[kind])),
    ),
  ).toEqual([]);
  expect([coin.withdrawing, coin.locked].map(Number)).toEqual([1, 0]);
  expect(await ask("GET account")).toMatchObject({ canDeposit: true, canWithdraw: true });
  expect(await ask("GET account", {}, BOB)).toMatchObject({ canDeposit: false, canWithdraw: false });
  await send("suspend-customer", { accountId });
  expect(await ask("GET account")).toMatchObject({ canDeposit: true, canWithdraw: false });
});
