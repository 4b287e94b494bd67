import { randomBytes } from "node:crypto";
import { HttpClient } from "@lockstep/gateway/client";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import { until } from "@lockstep/test-kit/until";
import { trading } from "@lockstep/trading/feature";
import { access, accounts, type ApplicationNode, defineApplication, Role } from "lockstep";
import { Webhook } from "standardwebhooks";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { startNodeInProcess } from "../../../../framework/host/test/node-in-process.ts";
import { customers, depositAddresses } from "../feature.ts";
import { BankAccount, CUSTOMER_IBAN, VENUE_IBAN } from "../testing/bank-account.ts";
import { Mailbox } from "../testing/visitor.ts";

const [EUR, BTC] = [1, 2];
const SECRET = randomBytes(32).toString("base64");
const mailbox = new Mailbox();
const provider = depositAddresses(async ({ accountId, assetCode }) => `${assetCode}-${accountId}`);
const features = [accounts, mailbox.feature, trading, access, customers, provider];
const application = defineApplication({ name: "test", description: "", module: import.meta.url, features });

let node: ApplicationNode;
let operator: HttpClient<AnyApi>;
const connect = (key: string, secret?: string) =>
  new HttpClient<AnyApi>({ urls: [node.url], key, ...(secret && { secret }) });
const codeOf = (request: Promise<unknown>): Promise<string> =>
  request.then(
    () => "OK",
    ({ code }: { code: string }) => code,
  );

beforeAll(async () => {
  vi.stubEnv("LOCKSTEP_VERIFICATION_SECRET", SECRET);
  node = await startNodeInProcess(application, { demo: false, history: false, signUp: true });
  operator = connect("dev");
  await operator.command("access.create-principal", { principalId: 1, name: "Staff", roles: ["operator"] });
  for (const code of ["EUR", "BTC"]) await operator.command("accounts.create-asset", { code, decimals: 2 });
  await operator.command("accounts.open-account", { ownerPrincipalId: 2 });
  await operator.command("customers.set-funding-method", {
    assetId: EUR,
    iban: VENUE_IBAN,
    holder: "Venue",
    delayS: 0,
  });
  await operator.command("customers.set-funding-method", { assetId: BTC });
});
afterAll(async () => {
  vi.unstubAllEnvs();
  await node.stop();
  await stopProcesses();
});

async function signUp(name: string, level = 1) {
  const { key, secret } = await mailbox.signIn(node.url, `${name}@example.org`, name);
  const browser = connect(key, secret);
  const own: { accountId: number }[] = (await browser.query("accounts.my-accounts", {})).accounts;
  const { accountId } = own[0]!;
  if (level > 0) await operator.command("customers.set-level", { accountId, level });
  const newKey = async (...rights: string[]) => {
    const made = await browser.command("customers.create-key", { accountId, rights });
    return Object.assign(connect(made.keyId, made.secret), { keyId: made.keyId as string });
  };
  return {
    browser,
    accountId,
    own,
    newKey,
    destination: { accountId, assetId: EUR, address: CUSTOMER_IBAN },
  };
}

test("a visitor gets one new account, however often they sign up, and no account that waits for its owner", async () => {
  const [first, again] = [await signUp("ann", 0), await signUp("ANN", 0)];
  expect([first.own, again.own]).toEqual([[{ accountId: 2, suspended: true }], first.own]);
});

test("without the option, nobody signs up", async () => {
  const closed = await startNodeInProcess(application, { demo: false, history: false });
  onTestFinished(() => closed.stop());
  await expect(mailbox.signIn(closed.url, "eve@example.org", "Eve")).rejects.toThrow(
    /does not take sign-ups/,
  );
});

test("users sign in and add passkeys before the extension is activated", async () => {
  const data = makeDirectory();
  const before = await startNodeInProcess(
    defineApplication({ ...application, features: features.slice(0, 4) }),
    { data, demo: false, history: false },
  );
  await new HttpClient({ urls: [before.url], key: "dev" }).command("access.add-user", {
    name: "Ida",
    mail: "ida@example.org",
    roles: ["trader"],
  });
  await new HttpClient({ urls: [before.url], key: "dev" }).command("accounts.open-account", {
    ownerPrincipalId: 2,
  });
  await before.stop();
  const upgraded = await startNodeInProcess(application, {
    data,
    demo: false,
    history: false,
    activate: "asked",
  });
  onTestFinished(() => upgraded.stop());
  const browser = new HttpClient<AnyApi>({
    urls: [upgraded.url],
    ...(await mailbox.signIn(upgraded.url, "ida@example.org")),
  });
  expect(await codeOf(browser.query("customers.funding-methods", {}))).toBe("UNKNOWN_SCHEMA");
  expect(await codeOf(browser.command("passkeys.challenge", {}))).toBe("OK");
});

test("a trader who is no customer adds passkeys as before", async () => {
  const { principalId } = await operator.command("access.add-user", {
    name: "Jo",
    mail: "jo@example.org",
    roles: ["trader"],
  });
  await operator.command("accounts.open-account", { ownerPrincipalId: principalId });
  const { key, secret } = await mailbox.signIn(node.url, "jo@example.org");
  expect(await codeOf(connect(key, secret).command("passkeys.challenge", {}))).toBe("OK");
});

test("an old session can neither withdraw nor add a destination, key or passkey", async () => {
  const { browser, accountId, destination } = await signUp("ben");
  const clock = vi
    .spyOn(node.gateway.app.authenticator, "nowMs", "get")
    .mockReturnValue(Date.now() + 301_000);
  onTestFinished(() => clock.mockRestore());
  const requests = [
    browser.command("customers.withdraw", { ...destination, amount: 100 }),
    browser.command("customers.save-destination", { ...destination, holder: "Thief" }),
    browser.command("customers.create-key", { accountId, rights: ["moveMoney"] }),
    browser.command("passkeys.challenge", {}),
  ];
  expect(new Set(await Promise.all(requests.map(codeOf)))).toEqual(new Set(["SIGN_IN_AGAIN"]));
});

test("a key withdraws only with that right, and adds no destination or key", async () => {
  const [{ browser, accountId, destination, newKey }, other] = [await signUp("cem"), await signUp("dee")];
  const [trader, payer] = [await newKey("read", "trade"), await newKey("moveMoney")];
  const requests = [
    trader.command("customers.withdraw", { ...destination, amount: 100 }),
    payer.command("customers.withdraw", { ...other.destination, amount: 100 }),
    payer.command("customers.save-destination", { ...destination, holder: "Thief" }),
    payer.command("customers.create-key", { accountId, rights: ["read"] }),
    other.browser.command("customers.create-key", { accountId, rights: ["read"] }),
    browser.command("customers.set-level", { accountId, level: 1 }),
    browser.command("mails.code", { mail: "thief@example.org" }),
  ];
  expect(new Set(await Promise.all(requests.map(codeOf)))).toEqual(new Set(["FORBIDDEN"]));
  expect(await codeOf(other.browser.command("customers.revoke-key", { keyId: payer.keyId }))).toBe(
    "INVALID_PARAMETER",
  );
  expect(await codeOf(payer.command("customers.withdraw", { ...destination, amount: 100 }))).toBe(
    "NOT_ENOUGH_TO_WITHDRAW",
  );
  await browser.command("customers.revoke-key", { keyId: payer.keyId });
  expect(await codeOf(payer.command("customers.withdraw", { ...destination, amount: 100 }))).toBe(
    "UNKNOWN_KEY",
  );
});

test("a provider's key reports deposits to its addresses, and changes no setting", async () => {
  const { browser, accountId } = await signUp("fay");
  const wallet = { accountId, assetId: BTC };
  const { keyId, secret } = await operator.command("keys", { principalId: 1, rights: ["moveMoney"] });
  const [custodian, address] = [connect(keyId, secret), `BTC-${accountId}`];
  await browser.command("customers.request-deposit-address", wallet);
  await until(
    async () => (await browser.query("customers.deposit-instructions", wallet)).address === address,
    "the address",
  );
  await custodian.command("customers.report-deposit", {
    address,
    assetId: BTC,
    amount: 5,
    reference: "tx",
    status: "credited",
  });
  expect(await browser.query("accounts.balance", wallet)).toMatchObject({ free: 5 });
  expect(await codeOf(custodian.command("customers.set-funding-method", { assetId: EUR }))).toBe("FORBIDDEN");
});

test("emails follow a changed address, and an erased customer's session and key end", async () => {
  const { browser, accountId, destination, newKey } = await signUp("kim");
  const { principalId } = await browser.query("customers.customer", { accountId });
  const bot = await newKey("read");
  await operator.command("access.link-identity", { principalId, kind: "mail", identity: "kim@example.net" });
  await operator.command("access.unlink-identity", { kind: "mail", identity: "kim@example.org" });
  const { key, secret } = await mailbox.signIn(node.url, "kim@example.net");
  const [again, before] = [connect(key, secret), mailbox.emails.length];
  await again.command("customers.save-destination", { ...destination, holder: "Kim" });
  for (const status of ["credited", "reversed"]) {
    await operator.command("customers.report-deposit", {
      accountId,
      assetId: BTC,
      amount: 150,
      reference: "kim",
      status,
    });
  }
  await operator.command("customers.close-customer", { accountId });
  await until(() => mailbox.emails.length === before + 3, "three emails");
  expect(new Set(mailbox.emails.slice(before).map(({ to }) => to))).toEqual(new Set(["kim@example.net"]));
  expect(mailbox.emails.findLast(({ subject }) => subject === "Deposit reversed")!.text).toContain(
    "1.50 BTC",
  );
  await operator.command("customers.erase-customer", { accountId });
  for (const client of [again, bot]) {
    expect(await codeOf(client.query("customers.customer", { accountId }))).toBe("UNKNOWN_KEY");
  }
});

test("a payee is checked by SEPA's rules, saved or not, and its file never changes", async () => {
  const rights = { mayDeposit: true, mayTrade: true, mayWithdraw: true, isTrusted: true, limits: [] };
  await operator.command("customers.define-level", { level: 2, name: "Firm", ...rights });
  const { browser, accountId } = await signUp("lou", 2);
  const [wallet, turkish, swiss] = [
    { accountId, assetId: EUR },
    "TR330006100519786457841326",
    "CH9300762011623852957",
  ];
  const save = (address: string, holder: string) =>
    browser.command("customers.save-destination", { ...wallet, address, holder });
  const withdraw = (address: string) =>
    browser.command("customers.withdraw", { ...wallet, address, amount: 100 });
  const move = (street: string, country = "de") =>
    operator.command("customers.set-postal-address", {
      assetId: EUR,
      street,
      postcode: "1",
      town: "Köln",
      country,
    });
  await operator.command("accounts.deposit", { ...wallet, amount: 300 });
  await expect(save(turkish, "Lou")).rejects.toThrow(/do not reach/);
  await expect(withdraw(turkish)).rejects.toThrow(/do not reach/);
  await expect(save(swiss, "Lou")).rejects.toThrow(/postal address/);
  await expect(move("Ring 1", "Germany")).rejects.toThrow(/two letters/);
  expect(await codeOf(save(CUSTOMER_IBAN, "李"))).toBe("HOLDER_NOT_IN_LATIN");
  expect(await save(CUSTOMER_IBAN, "Иван")).toMatchObject({ holder: "Ivan" });
  await move("Ring 1");
  const { withdrawalId } = await withdraw(swiss);
  // Sends it without the check of a gateway.
  const unchecked = { ...wallet, address: turkish, amount: 100 };
  await node.gateway.app.cluster.send(
    { principalId: 1, roles: Role.Operator | Role.Gateway },
    "customers.start-withdrawal",
    unchecked,
  );
  const { batchId } = await operator.command("customers.export-withdrawals", { assetId: EUR });
  const file = await operator.query("customers.payment-file", { assetId: EUR, batchId });
  expect([/Ring 1[^]*CH93/.test(file.xml), file.xml.includes(turkish), file.leftOut.length]).toEqual([
    true,
    false,
    1,
  ]);
  await move("Wall 2");
  await operator.command("accounts.resolve-withdrawal", { withdrawalId, status: "completed" });
  expect((await operator.query("customers.payment-file", { assetId: EUR, batchId })).xml).toBe(file.xml);
});

test("the verification provider's newest signed decision sets the level", async () => {
  const { browser, accountId } = await signUp("gil", 0);
  const decide = async (
    level: number,
    agoMs: number,
    secret = SECRET,
    sent = new Date(),
    type = "verification.decided",
  ): Promise<unknown[]> => {
    const body = JSON.stringify({
      type,
      timestamp: new Date(Date.now() - agoMs),
      data: { accountId, level },
    });
    const headers = {
      "content-type": "application/json",
      "webhook-id": "case-1",
      "webhook-timestamp": String(Math.floor(sent.getTime() / 1_000)),
      "webhook-signature": new Webhook(secret).sign("case-1", sent, body),
    };
    const { status } = await fetch(`${node.url}/v1/customers/verification`, {
      method: "POST",
      headers,
      body,
    });
    return [status, (await browser.query("customers.customer", { accountId })).level];
  };
  expect(await decide(1, 0, randomBytes(32).toString("base64"))).toEqual([401, 0]);
  expect(await decide(1, 0, SECRET, new Date(0))).toEqual([401, 0]);
  expect(await decide(1, 0, SECRET, new Date(), "verification.declined")).toEqual([200, 0]);
  expect(await decide(1, 0)).toEqual([200, 1]);
  expect(await decide(0, 60_000)).toEqual([200, 1]);
});

test("equal transfers are each credited once, from overlapping statements in all formats at the same time", async () => {
  const { browser, accountId } = await signUp("hal");
  const [wallet, bank] = [{ accountId, assetId: EUR }, new BankAccount()];
  const { reference } = await browser.query("customers.deposit-instructions", wallet);
  const files = (["csv", "camt", "csv", "mt940", "camt"] as const).map((format) => {
    bank.book(100, reference);
    return Buffer.from(bank.statement(format)).toString("base64");
  });
  await Promise.all(
    files.map((file) => operator.command("customers.upload-statement", { assetId: EUR, file })),
  );
  expect(await browser.query("accounts.balance", wallet)).toMatchObject({ free: 500 });
});
