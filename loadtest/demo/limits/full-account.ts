import { addMarket, type VenueOperator } from "@lockstep/exchange/testing/large-venue";
import { OPEN_ORDERS_MAX } from "@lockstep/domain/exchange/markets/market-rules";
import { createKey, type Subject } from "./every-request.ts";
import { REQUESTS } from "./operators.ts";
import { isRefusal, type Trial } from "./trial.ts";

/** Something of which an account has as many as a limit allows. */
export interface Fullness {
  readonly path: string;
  readonly count: number;
  /** Code with which the next one was refused. */
  readonly refusal: string;
}

export interface FullAccount extends Subject {
  readonly fullness: readonly Fullness[];
}

const PRINCIPAL_ID = 900;
const SYMBOL = "FULL-CASH";
const AT_ONCE = 200;
/** The code of a refusal at a limit. Any other one means that the account was not filled. */
const AT_LIMIT = /^TOO_MANY_|_FULL$|^LIMIT_REACHED$/;

/**
 * Repeats each command that adds to an account until the node refuses it, with texts as long as the contract allows.
 *
 * @param assetCount balances have no limit but that of all assets
 */
export async function fillAccount(
  trial: Trial,
  operator: VenueOperator,
  url: string,
  assetCount: number,
): Promise<FullAccount> {
  const send = async (path: string, fields: object): Promise<Record<string, number>> =>
    (await operator.command(path, fields)) as Record<string, number>;
  const principalId = PRINCIPAL_ID;
  await send("access.create-principal", { principalId, roles: ["trader"], name: "Market maker" });
  const key = await createKey(url, principalId);
  const { accountId } = await send("accounts.open-account", { ownerPrincipalId: principalId });
  await send("customers.enrol-customer", {
    accountId,
    level: 1,
    name: "n".repeat(100),
    mail: "maker@example.org",
  });
  const { marketId, assetId } = await addMarket(operator, SYMBOL, OPEN_ORDERS_MAX);
  await send("accounts.deposit", { accountId, assetId, amount: 1e12 });
  await send("accounts.set-withdrawal-limit", { assetId, amount: 0 });
  await send("customers.set-funding-method", { assetId, delayS: 0 });
  const fullness: Fullness[] = [];
  const assetIds: number[] = [];
  await trial.step("fill the account: balances", async () => {
    const addBalance = async (nth: number): Promise<unknown> => {
      const asset = await send("accounts.create-asset", { code: `A${nth}`.padEnd(12, "X"), decimals: 8 });
      assetIds.push(asset["assetId"]!);
      return send("accounts.deposit", { accountId, assetId: asset["assetId"], amount: 1e12 });
    };
    fullness.push({ path: "accounts.deposit", ...(await untilRefused(addBalance, assetCount)) });
  });
  const money = { accountId, assetId, amount: 1 };
  const order = { accountId, marketId, side: "buy", quantityLots: 1 };
  const additions: Readonly<Record<string, (nth: number) => object>> = {
    "exchange.place-twap": () => ({
      ...order,
      quantityLots: 2,
      partCount: 2,
      durationUs: 864e8,
      priceTicks: 1,
    }),
    "exchange.place-order": (nth) => ({ ...order, type: "limit", priceTicks: 1 + nth }),
    "access.create-api-key": () => ({ principalId, encryptedSecret: Buffer.alloc(512).toString("base64") }),
    "access.link-identity": () => ({
      principalId,
      kind: "passkey",
      publicKey: Buffer.alloc(1_024).toString("base64"),
    }),
    "accounts.hold-funds": (nth) => ({ ...money, assetId: assetIds[nth] }),
    "accounts.request-withdrawal": () => money,
    "customers.store-destination": () => ({ accountId, assetId }),
  };
  for (const [path, fieldsOf] of Object.entries(additions)) {
    const add = (nth: number): Promise<unknown> =>
      send(path, { ...longestTexts(path, nth), ...fieldsOf(nth) });
    await trial.step(`fill the account: ${path}`, async () => {
      const { count, refusal } = await untilRefused(add, 2 * OPEN_ORDERS_MAX);
      fullness.push({ path, count, refusal });
      if (refusal === "") throw new Error(`no limit within ${count}`);
    });
  }
  return { ids: { accountId: accountId!, assetId, marketId, principalId }, symbol: SYMBOL, key, fullness };
}

async function untilRefused(
  add: (nth: number) => Promise<unknown>,
  countMax: number,
): Promise<Omit<Fullness, "path">> {
  let [sent, count, refusal] = [0, 0, ""];
  const work = async (): Promise<void> => {
    while (refusal === "" && sent < countMax) {
      try {
        await add(sent++);
        count++;
      } catch (error) {
        if (!isRefusal(error) || !AT_LIMIT.test(error.code)) throw error;
        refusal = error.code;
      }
    }
  };
  await Promise.all(Array.from({ length: AT_ONCE }, work));
  return { count, refusal };
}

/** Returns a value for each text field of a command, as long as it may be, and different for each `nth`. */
function longestTexts(path: string, nth: number): Record<string, string> {
  const { fields } = REQUESTS.get(path)!.message.definition;
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, field]) => {
      if ("format" in field || (field.kind !== "ascii" && field.kind !== "utf8")) return [];
      return [[name, `${nth}-`.padEnd(field.kind === "ascii" ? field.length : field.bytesMax, "x")]];
    }),
  );
}
