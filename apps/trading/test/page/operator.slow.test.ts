import type { Credentials } from "@lockstep/gateway/client";
import { LockstepClient } from "@lockstep/trading/client";
import type { Locator } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { command, query, rawCommand } from "@lockstep/test-kit/processes/node-request";
import { stopProcesses } from "@lockstep/test-kit/processes/program";
import { hasBrowser, PageInBrowser, signInWithKey, signOut } from "../../../framework/web/test/browser.ts";

describe.skipIf(!hasBrowser)("the operator's screen", () => {
  let exchange: PageInBrowser;
  beforeAll(async () => {
    exchange = await PageInBrowser.start("apps/trading/dist/main.js");
  });
  afterAll(async () => {
    await exchange.close();
    await stopProcesses();
  });

  test("lists a market, and delists it", async () => {
    const page = await exchange.open("markets");
    const form = page.getByRole("region", { name: "New market" });
    await form.getByLabel("Base asset").selectOption("AAPL");
    await form.getByLabel("Quote asset").selectOption("BTC");
    const list = form.getByRole("button", { name: "List AAPL-BTC" });
    expect(await list.isDisabled()).toBe(true);
    await form.getByLabel("Fee account").selectOption("House, account 3");
    await list.click();
    const market = page.getByRole("button", { name: "AAPL-BTC", exact: true });
    await market.click();
    await page.getByRole("heading", { name: "AAPL-BTC" }).waitFor();
    const feeAccount = page
      .getByRole("form", { name: "Rules" })
      .getByLabel("Fee account")
      .locator(":checked");
    expect(await feeAccount.textContent()).toBe("House, account 3");
    await page.getByRole("button", { name: "Delist AAPL-BTC", exact: true }).click();
    await page.getByRole("button", { name: "Cancel all orders and delist AAPL-BTC?" }).click();
    await page.getByText("AAPL-BTC was delisted.").waitFor();
    await expect.poll(() => market.count()).toBe(0);
  });

  test("shows a market's present phase, and a rule that is off as an empty field", async () => {
    const page = await exchange.open("markets");
    await page.getByRole("button", { name: "AAPL-USD", exact: true }).click();
    await page.getByRole("region", { name: "Phase" }).getByText("open · 0 open orders").waitFor();
    expect(await page.getByLabel("New phase").inputValue()).toBe("");
    expect(await page.getByText("minutes", { exact: true }).count()).toBe(0);

    const [maximum, save] = [
      page.getByLabel("Max quantity"),
      page.getByRole("button", { name: "Save rules" }),
    ];
    const client = new LockstepClient({ urls: [exchange.url], key: "dev" });
    onTestFinished(() => client.close());
    const stored = async (): Promise<number> =>
      (await client.query("exchange.market", { marketId: 1 })).maximumQuantityLots;
    expect(await maximum.inputValue()).toBe("");
    await maximum.fill("500");
    await save.click();
    await page.getByText("The rules of AAPL-USD were saved.").waitFor();
    expect(await stored()).toBe(500);
    await maximum.fill("");
    await save.click();
    await expect.poll(stored).toBe(2 ** 31 - 1);
  });

  test("names a rejected rule by its label, in sight on a phone, and on that screen only", async () => {
    const page = await exchange.open("markets", { viewport: { width: 390, height: 720 } });
    await page.getByLabel("Taker fee").fill("200");
    await page.getByRole("button", { name: "Save rules" }).click();
    const rejection = page.getByRole("status").getByText("The market's taker fee is out of range");
    const box = (await rejection.boundingBox())!;
    const bar = (await page.getByRole("navigation", { name: "Screens" }).boundingBox())!;
    expect(box.y + box.height).toBeLessThanOrEqual(bar.y + 1);
    await page.getByRole("link", { name: "Keys" }).click();
    await page.getByText("An API key lets a client act").waitFor();
    await page.getByText("taker fee 200%").waitFor();
  });

  test("makes a key with fewer rights, and shows its secret", async () => {
    const page = await exchange.open("keys");
    const keys = page.getByRole("region", { name: "API keys" });
    await keys.getByLabel("Owner").selectOption("House");
    await keys.getByLabel("Allowed IPs").fill("10.0.0.0/8");
    await keys.getByRole("button", { name: "Create key" }).click();
    const key = keys.getByRole("listitem");
    await key.filter({ hasText: /^key-[0-9a-f]{16} read, trade · from 10\.0\.0\.0\/8/ }).waitFor();
    expect(await keys.getByText(/secret/).innerText()).toMatch(/secret [0-9a-f]{64}$/);
  });

  test("restricts a key from its stored limits, and never gives it everything for an empty choice", async () => {
    const limits = { rights: ["read"], accounts: "1", addresses: "192.0.2.7", expiresAtUs: "2099-01-01" };
    await command(exchange.url, "keys", { principalId: 1, keyId: "reader", ...limits });
    const page = await exchange.open("keys");
    const key = page
      .getByRole("region", { name: "API keys" })
      .getByRole("listitem")
      .filter({ hasText: /^reader/ });
    const save = async (): Promise<void> => {
      await key.getByRole("button", { name: "Save limits" }).click();
      await key.getByRole("button", { name: "Apply these limits?" }).click();
    };
    await key.getByRole("button", { name: "Restrict" }).click();
    await key.getByLabel("Read", { exact: true }).uncheck();
    expect(await key.getByRole("button", { name: "Save limits" }).isDisabled()).toBe(true);
    await key.getByLabel("Read", { exact: true }).check();
    await key.getByLabel("Accounts").fill("");
    await save();
    await page.getByText("cannot lose that limit").waitFor();
    await key.getByLabel("Accounts").fill("2");
    await save();
    await key.getByText(/^read · accounts 2 · from 192\.0\.2\.7 · until/).waitFor();
  });

  test("shows who did what, and what was rejected", async () => {
    await rawCommand(exchange.url, "accounts/withdraw", { accountId: 1, assetId: 1, amount: 2 ** 50 });
    const page = await exchange.open("keys");
    const actions = page.getByRole("region", { name: "Audit trail" }).getByRole("listitem");
    const limited = actions.filter({ hasText: /Developer Limit API key/ }).last();
    await limited.waitFor();
    expect(await limited.innerText()).toContain("10.0.0.0/8");
    expect(await limited.innerText()).not.toMatch(/rejected|unknown/i);
    expect(await actions.first().innerText()).toMatch(
      /Withdraw[^]*Rejected: The account has insufficient funds\./,
    );
    await actions.first().getByRole("link").click();
    await page
      .getByRole("region", { name: "Result" })
      .getByText("The account has insufficient funds.")
      .waitFor();
  });

  test("offers an operator's key without the right to operate none of the operator's screens", async () => {
    const { keyId, secret } = (await command(exchange.url, "keys", { principalId: 1, rights: ["read"] }))
      .body;
    const page = await exchange.open("sign-in");
    await signInWithKey(page, { key: String(keyId), secret: String(secret) });
    await page.getByRole("button", { name: "Account 1" }).waitFor();
    await expect
      .poll(() => page.getByRole("link", { name: /^(Keys|Markets|Time machine)$/ }).count())
      .toBe(0);
  });

  test("shows the next user of a tab nothing of the previous one, after a sign-out or a revoked key", async () => {
    const keyOf = async (principalId: number, roles: readonly string[]): Promise<Credentials> => {
      await command(exchange.url, "access/create-principal", {
        principalId,
        roles,
        name: `User ${principalId}`,
      });
      const { keyId, secret } = (await command(exchange.url, "keys", { principalId })).body;
      return { key: String(keyId), secret: String(secret) };
    };
    const [olga, tom, uma] = [
      await keyOf(71, ["operator"]),
      await keyOf(72, ["trader"]),
      await keyOf(73, ["trader"]),
    ];
    const { accountId } = (await command(exchange.url, "accounts/open-account", { ownerPrincipalId: 72 }))
      .body;
    await command(exchange.url, "accounts/deposit", { accountId, assetId: 1, amount: 4_321_00 });
    const page = await exchange.open("keys");
    const secret = page.getByText(/secret [0-9a-f]{64}/);
    await page.getByRole("button", { name: "Create key" }).click();
    await secret.waitFor();
    await signOut(page);
    await signInWithKey(page, { ...olga, secret: "mistyped" });
    await page.getByText("This is not the secret of that key.").waitFor();
    expect(await page.getByLabel("Secret").isVisible()).toBe(true);
    await signInWithKey(page, olga);
    await page.getByRole("region", { name: "Audit trail" }).getByRole("listitem").first().waitFor();
    expect(await secret.count()).toBe(0);

    await signOut(page);
    await signInWithKey(page, tom);
    await page.getByRole("link", { name: "Trade", exact: true }).click();
    await page.getByText("4,321.00").first().waitFor();
    await command(exchange.url, "access/revoke-api-key", { keyId: tom.key });
    await signInWithKey(page, uma);
    await page.getByText("You have no account to trade with.").waitFor();
    expect(await page.getByText("4,321.00").count()).toBe(0);
  });

  test("takes a busted trade off the tape of a screen that is open", async () => {
    const client = new LockstepClient({ urls: [exchange.url], key: "dev" });
    onTestFinished(() => client.close());
    const tape = (await exchange.open("trade/BTC-USD")).getByRole("region", { name: "Trades" });
    await tape.getByText("No trades yet.").waitFor();
    const order = {
      accountId: 1,
      marketId: 2,
      side: "buy",
      type: "market",
      selfTradePrevention: "none",
    } as const;
    for (const quantityLots of [3, 4]) {
      await client.command("exchange.place-order", { ...order, quantityLots });
    }
    const sizes = (): Promise<string[]> => tape.locator("td:nth-child(2)").allInnerTexts();
    await expect.poll(sizes).toEqual(["0.04", "0.03"]);
    await client.command("exchange.bust-trade", { marketId: 2, tradeId: "2" });
    await expect.poll(sizes).toEqual(["0.03"]);
  });

  test("busts a trade that is chosen from a list, and tells its owner", async () => {
    const page = await exchange.open("markets");
    await page.getByRole("button", { name: "BTC-USD", exact: true }).click();
    const corrections = page.getByRole("region", { name: "Corrections" });
    await corrections.getByRole("combobox").selectOption("1");
    await corrections.getByRole("button", { name: "Bust" }).click();
    await corrections
      .getByRole("button", { name: "Bust trade 1 of BTC-USD, 0.03 BTC at 65,010.00 USD?" })
      .click();
    await page.getByRole("log").getByText("busted your trade, and reversed it: Bought 0.03 BTC").waitFor();
    await page.getByRole("link", { name: "Trade", exact: true }).click();
    await page.getByRole("tab", { name: "History" }).click();
    await page.getByRole("cell", { name: "filled, 0.03 busted" }).waitFor();
    await page.getByRole("tab", { name: "Fills" }).click();
    await expect.poll(() => page.getByRole("cell", { name: "Buy, busted" }).count()).toBe(2);
  });

  test("warns of a take profit that the price band has rejected", async () => {
    const band = { marketId: 2, priceBandPpm: 100_000 };
    await command(exchange.url, "exchange/change-market", { ...band, referencePrice: "65000" });
    const page = await exchange.open("trade/BTC-USD", { viewport: { width: 1_280, height: 800 } });
    const form = page.getByRole("form", { name: "Order" });
    await form.getByRole("radio", { name: "Market" }).click();
    await form.getByLabel("Quantity").fill("0.01");
    await form.getByLabel("Bracket").check();
    await form.getByLabel("Take profit").fill("90000");
    await form.getByLabel("Stop loss").fill("64000");
    await form.getByRole("button", { name: "Buy 0.01 BTC" }).click();
    await form.getByText(/^Bought 0\.01 BTC .* but without take profit/).waitFor();
    const buttons = page.getByRole("tabpanel").getByRole("button", { name: "Cancel" });
    await expect.poll(() => buttons.count()).toBe(1); // The list may be drawn a frame after the reply.
    const cancel = (await buttons.boundingBox())!;
    const list = (await page.getByRole("tabpanel").boundingBox())!;
    expect(cancel.x + cancel.width).toBeLessThanOrEqual(list.x + list.width);
    await page.getByRole("tabpanel").getByRole("cell", { name: "0.01", exact: true }).click({ trial: true });
  });

  test("says that a market whose sessions are over is closed, and reopens it", async () => {
    const session = { marketId: 1, opensAtUs: "2099-01-01" };
    await command(exchange.url, "exchange/schedule-trading-hours", { ...session, closesAtUs: "2099-01-02" });
    await command(exchange.url, "exchange/cancel-trading-hours", session);
    const page = await exchange.open("markets");
    await page.getByRole("button", { name: "AAPL-USD", exact: true }).click();
    await page.getByText("Closed: no session is left.").waitFor();
    await page.getByRole("button", { name: "Resume", exact: true }).click();
    await page.getByText("AAPL-USD: closed, because it is outside its trading hours.").waitFor();
    await page.getByRole("button", { name: "Reopen without a schedule" }).click();
    await page.getByRole("button", { name: "Delete all trading hours?" }).click();
    await page.getByText("AAPL-USD: open.").waitFor();
    expect((await query(exchange.url, "exchange/market?marketId=1")).body["phase"]).toBe("open");
  });

  test("finds a moment by its time, and keeps it in the address", async () => {
    const { body } = await query(exchange.url, "past/actions");
    const [last] = body["actions"] as { position: number; timeUs: number }[];
    const positionAt = async (timeUs: number): Promise<unknown> =>
      (await query(exchange.url, `past?at=${timeUs}`)).body["position"];
    expect(await positionAt(last!.timeUs)).toBeGreaterThanOrEqual(last!.position);
    expect(await positionAt(last!.timeUs - 1)).toBeLessThan(last!.position);
    const page = await exchange.open("time-machine");
    await page.getByLabel("Go to a time").fill("2001-01-01T12:00");
    await page.waitForURL(/#time-machine\/\d$/);
    const heading = `Position ${page.url().at(-1)}`;
    await page.reload();
    await page.getByRole("heading", { name: heading, exact: true }).waitFor();
  });

  test("does not undo with the second click of a double click what the first did", async () => {
    const client = new LockstepClient({ urls: [exchange.url], key: "dev" });
    onTestFinished(() => client.close());
    const page = await exchange.open("markets");
    await page.getByRole("button", { name: "Halt BTC-USD" }).hover();
    await page.mouse.down();
    await page.mouse.up();
    await page.getByRole("button", { name: "Resume BTC-USD" }).hover();
    await page.mouse.down({ clickCount: 2 });
    await page.mouse.up({ clickCount: 2 });
    await page.waitForTimeout(500);
    expect(await client.query("exchange.market", { marketId: 2 })).toMatchObject({ phase: "halted" });
  });
});

test.skipIf(!hasBrowser)(
  "an operator opens an empty production node on its screens alone, up to a first trade",
  async () => {
    const venue = await PageInBrowser.start("apps/trading/dist/main.js", ["--production"]);
    onTestFinished(async () => {
      await venue.close();
      await stopProcesses();
    });
    const [, setup] = /#(sign-in-setup\/\S+)/.exec(venue.banner)!;
    const page = await venue.open("", { viewport: { width: 1_280, height: 800 } });
    await page.getByRole("heading", { name: "Sign in" }).waitFor();
    await page.goto(`${venue.url}/#${setup}`);
    const press = (name: string | RegExp): Promise<void> => page.getByRole("button", { name }).click();
    const form = (name: string): Locator => page.getByRole("form", { name, exact: true });
    const goTo = (name: string): Promise<void> => page.getByRole("link", { name, exact: true }).click();
    const order = async (side: string): Promise<void> => {
      await page.getByRole("radio", { name: side, exact: true }).click();
      await page.getByRole("textbox", { name: /^Price/ }).fill("100");
      await page.getByRole("textbox", { name: /^Quantity/ }).fill("2");
      await press(`${side} 2 GOLD at 100.00`);
    };
    await page.getByLabel("Your name").fill("Olga");
    await page.getByLabel("Email address").fill("olga@example.org");
    await press("Create and sign in");
    await page.getByText("A market needs two assets").waitFor();
    for (const [code, places] of Object.entries({ EUR: "2", GOLD: "0" })) {
      await page.getByLabel("Code").fill(code);
      await page.getByLabel("Decimal places").fill(places);
      await press("Create asset");
      await page.getByText(`${code} was created.`).waitFor();
    }
    await form("New user").getByLabel("Name").fill("Ben");
    await form("New user").getByLabel("Email address").fill("ben@example.org");
    await press("Add user");
    await page.getByText("Ben can sign in").waitFor();
    for (const [owner, account, code, amount] of [
      ["Olga", "Olga, account 1", "GOLD", "5"],
      ["Ben", "Ben, account 2", "EUR", "300.00"],
    ] as const) {
      await form("New account").getByLabel("Owner").selectOption(owner);
      await press("Open account");
      await page.getByText(`${owner} has a new account.`).waitFor();
      await form("Deposit").getByLabel("Account").selectOption(account);
      await form("Deposit").getByLabel("Asset").selectOption(code);
      await form("Deposit").getByLabel("Amount").fill(amount);
      await press("Book deposit");
      await press(`Credit ${amount} ${code} to ${account}?`);
      await page.getByText(`Credited ${amount} ${code}`).waitFor();
    }
    await page.getByLabel("Fee account").selectOption("Olga, account 1");
    await press("List GOLD-EUR");
    await form("Rules").waitFor();
    await goTo("Trade");
    await order("Sell");
    await page.getByText("Order placed: 2 GOLD.").waitFor();
    await goTo("Keys");
    await page.getByRole("region", { name: "API keys" }).getByLabel("Owner").selectOption("Ben");
    await press("Create key");
    const [, key, secret] = /Key (\S+), secret (\S+)/.exec(
      await page.getByText(/^Key \S+, secret/).innerText(),
    )!;

    await signOut(page);
    await page.evaluate("location.hash = 'sign-in/used-before'");
    await press("Continue with the email link");
    await page.getByLabel("Email address").waitFor();
    await signInWithKey(page, { key: key!, secret: secret! });
    await order("Buy");
    await page.getByText("Bought 2 GOLD for 200.00 EUR.").waitFor();
    expect(await page.getByRole("link", { name: /^(Keys|Markets|Time machine)$/ }).count()).toBe(0);
  },
);
