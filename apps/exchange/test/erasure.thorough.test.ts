// Plants a marker in every personal text of both products, erases the people, and searches every answer and every file.
import { join } from "node:path";
import { customers } from "@lockstep/customers/feature";
import { BankAccount, CUSTOMER_IBAN, VENUE_IBAN } from "@lockstep/customers/testing/bank-account";
import { Activation } from "@lockstep/cluster/members/activation";
import { PersonalMessages } from "@lockstep/cluster/personal/personal-messages";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { HttpClient } from "@lockstep/gateway/client";
import { allProtocolsOf, type Application } from "@lockstep/host/application";
import { EmailOutbox } from "@lockstep/host/features/email/outbox";
import { access, accounts, defineApplication, defineExtension, email, Role } from "@lockstep/host/index";
import type { NodeOptions } from "@lockstep/host/node/options/options";
import { filesWith } from "@lockstep/test-kit/files-with";
import { historyCaughtUp } from "@lockstep/test-kit/processes/node-request";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import type { AnyApi } from "@lockstep/test-kit/system/system-cluster";
import { trading } from "@lockstep/trading/feature";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { startNodeInProcess } from "../../framework/host/test/node-in-process.ts";
import { application } from "../application.ts";
import { enteredTexts } from "./entered-texts.ts";

afterAll(stopProcesses);

const OTHER_IBAN = "GB29NWBK60161331926819";
const HERS = new RegExp(`zwetschge|${CUSTOMER_IBAN}|127\\.0\\.0\\.0/24`, "i");
const MAIL = "zwetschge@example.org";
const WAIT = { timeout: 30_000 };
const GATEWAY = { principalId: 0, roles: Role.Gateway };

/** Starts a node with a bank account, in which each withdrawal needs an approval. */
async function venue(options: Partial<NodeOptions> = {}, started: Application = application) {
  const data = makeDirectory();
  const logs = { logFile: join(data, "node.log"), logLevel: "info" } as const;
  const node = await startNodeInProcess(started, {
    data,
    ...(started === application && { site: makeDirectory() }),
    demo: false,
    signUp: true,
    ...logs,
    ...options,
  });
  onTestFinished(() => node.stop());
  const connect = (key: string, secret?: string) =>
    new HttpClient<AnyApi>({ urls: [node.url], key, ...(secret && { secret }) });
  const staff = connect("dev");
  const { app } = node.gateway;
  const send = async (path: string, fields: object) => staff.command(path, fields);
  const sendAsGateway = async (path: string, fields: object) =>
    (await app.cluster.send(GATEWAY, path, fields)).body;
  const { assetId } = await send("accounts.create-asset", { code: "CHF", decimals: 2 });
  await send("customers.set-funding-method", { assetId, iban: VENUE_IBAN, holder: "Venue", delayS: 0 });
  await send("accounts.set-withdrawal-limit", { assetId, amount: 0 });
  const bank = new BankAccount();
  const upload = () =>
    send("customers.upload-statement", {
      assetId,
      file: btoa(bank.statement("camt").replaceAll("EUR", "CHF")),
    });

  const outbox = new EmailOutbox(join(data, "outbox"));
  /** Signs in with an emailed code. @param name signs up */
  const signIn = async (mail: string, name?: string) => {
    let cookie = "";
    const ask = async (path: string, payload?: object) => {
      const answer = await app.inject({
        url: `/v1/session${path}`,
        headers: { cookie },
        ...(payload && { method: "POST", payload }),
      });
      cookie = [answer.headers["set-cookie"] ?? cookie].flat()[0]!.split(";", 1)[0]!;
      return answer.json();
    };
    const before = outbox.names();
    await ask("/code", { mail, name, isSignUp: name !== undefined });
    const sent = () =>
      outbox
        .names()
        .filter((each) => !before.includes(each))
        .map((each) => outbox.read(each)!)
        .find(({ subject }) => subject.endsWith("code"));
    await expect.poll(sent, WAIT).toBeDefined();
    await ask("/mail", { code: sent()!.text.split(" ", 1)[0] });
    const { key, secret, principalId } = (await ask("")).session;
    const browser = connect(key, secret);
    const [{ accountId = 0 } = {}] = (await browser.query("accounts.my-accounts", {})).accounts;
    return { browser, principalId: principalId as number, accountId: accountId as number };
  };
  /** Signs a customer up, who then has 100.00 and a saved destination. */
  const customer = async (mail: string, name: string, address: string) => {
    const { browser, principalId, accountId } = await signIn(mail, name);
    await send("customers.set-level", { accountId, level: 1, note: `passport of ${name}` });
    const { reference } = await browser.query("customers.deposit-instructions", { accountId, assetId });
    bank.book(10_000, `${reference} ${name}`);
    await upload();
    await browser.command("customers.save-destination", { accountId, assetId, address, holder: name });
    const saved = async () =>
      (await browser.query("customers.saved-destinations", { accountId })).destinations[0].usableAtUs;
    await expect.poll(saved, WAIT).toBeDefined();
    const withdraw = (amount: number, more: object = {}) =>
      browser.command("customers.withdraw", { accountId, assetId, amount, address, ...more });
    return { browser, principalId, accountId, reference: reference as string, withdraw };
  };
  const erase = async (accountId: number, note: string = ""): Promise<void> => {
    await send("customers.close-customer", { accountId, note });
    // On a busy machine, an email may be postponed by a minute for an earlier one to its address.
    await expect
      .poll(async () => (await staff.query("cluster.effects", {})).effects, { timeout: 100_000 })
      .toEqual([]);
    await send("customers.erase-customer", { accountId });
  };

  const get = async (url: string): Promise<string> =>
    (await app.inject({ url, headers: { "x-lockstep-key": "dev" } })).body;
  const firstPosition = node.node.status().appliedPosition;
  /** Asks every query, now and at a position, and reads every page and every moment after `fromPosition`. */
  const answers = async (
    values: Record<string, string | number>,
    fromPosition: number = firstPosition,
  ): Promise<Map<string, string>> => {
    await historyCaughtUp(node.url);
    const queries = allProtocolsOf(application).flatMap(({ contract }) =>
      Object.entries(contract.queries).map(([name, { fields }]) => {
        const given = Object.entries(fields).flatMap(([field, { kind, optional }]) =>
          values[field] !== undefined || (optional !== true && /^(id|u\d+)$/.test(kind))
            ? `${field}=${values[field] ?? 1}`
            : [],
        );
        return `${contract.name}/${kebab(name)}?${given.join("&")}`;
      }),
    );
    const pages = app.declaredRoutes.flatMap(({ method, url }) =>
      method === "GET" && !url.endsWith("/ws")
        ? url.replaceAll(/:(\w+)/g, (_, name: string) => `${values[name] ?? 1}`)
        : [],
    );
    const moments = Array.from(
      { length: node.node.status().appliedPosition - fromPosition },
      (_, at) => `/v1/past/${fromPosition + at + 1}`,
    );
    const found = new Map<string, string>();
    for (const url of [
      ...queries.flatMap((query) => [`/v1/${query}`, `/v1/past/${values["position"]}/${query}`]),
      ...pages,
      ...moments,
    ]) {
      found.set(url, await get(url));
    }
    return found;
  };
  const position = (): number => node.node.status().appliedPosition;
  return {
    node,
    data,
    staff,
    send,
    sendAsGateway,
    assetId,
    bank,
    upload,
    signIn,
    customer,
    erase,
    answers,
    position,
  };
}
type Venue = Awaited<ReturnType<typeof venue>>;

const having = (answers: Map<string, string>, wanted: RegExp): string[] =>
  [...answers].filter(([, text]) => wanted.test(text)).map(([url]) => url.split("?", 1)[0]!);

/** Lives a customer's life until her account is empty. @returns her ids, and a position at which the state has all her data */
async function liveAsCustomer(at: Venue) {
  const { send, staff, assetId, bank, upload } = at;
  const her = await at.customer("Zwetschge@example.org", "Quirina Zwetschge", CUSTOMER_IBAN);
  const { accountId, principalId, reference } = her;
  const note = "about Zwetschge";
  const former = { principalId, kind: "mail", identity: "zwetschge@example.net" };
  await send("access.link-identity", { ...former, label: "Zwetschge's work" });
  await send("access.unlink-identity", { kind: former.kind, identity: former.identity });
  await send("access.set-notice-address", { principalId, mail: "zwetschge@example.com" });
  await send("access.change-principal", {
    principalId,
    roles: ["trader"],
    isEnabled: true,
    name: "Q. Zwetschge",
    subject: "zwetschge",
  });
  await at.sendAsGateway("customers.report-verification", {
    accountId,
    level: 0,
    note,
    decidedAtUs: Date.now() * 1_000 + 1_000_000,
  });
  bank.book(500, reference);
  await upload();
  const [{ depositId }] = (await staff.query("customers.customer-deposits", { accountId })).deposits;
  await send("customers.release-deposit", { depositId, note });
  await send("customers.enrol-customer", {
    accountId,
    level: 1,
    name: "Quirina Zwetschge-Berg",
    mail: "zwetschge@example.eu",
  });
  for (const isSuspended of [true, false]) {
    await send("customers.suspend-customer", { accountId, isSuspended, note });
  }

  await send("customers.stop-withdrawal", {
    accountId,
    note,
    withdrawalId: (await her.withdraw(100)).withdrawalId,
  });
  await send("accounts.cancel-withdrawal", {
    accountId,
    note,
    withdrawalId: (await her.withdraw(100)).withdrawalId,
  });
  const { assetId: goldId } = await send("accounts.create-asset", { code: "ZINC", decimals: 0 });
  await send("accounts.set-withdrawal-limit", { assetId: goldId, amount: 0 });
  await send("accounts.deposit", { accountId, assetId: goldId, amount: 1 });
  const direct = await send("accounts.request-withdrawal", {
    accountId,
    assetId: goldId,
    amount: 1,
    destination: "vault-zwetschge",
  });
  await send("accounts.cancel-withdrawal", { accountId, withdrawalId: direct.withdrawalId });
  const { debtId } = await send("accounts.charge-account", {
    accountId,
    assetId: goldId,
    amount: 2,
    reference: "R1",
    label: note,
  });
  await send("accounts.write-off-debt", { debtId, note });

  const single = { assetId, day: bank.day, amount: 700, text: "from Zwetschge", contentId: 77 };
  for (const _ of ["new", "known"]) await send("customers.book-statement-entry", single);
  const waiting = async () => (await staff.query("customers.reconciliation", { assetId })).differences;
  const { differenceId } = (await waiting()).find(({ cause }: { cause: string }) => cause === "unassigned");
  await send("customers.assign-entry", { differenceId, accountId, note });
  await send("customers.undo-entry", { entryId: differenceId.slice("entry-".length), note });
  await send("customers.assign-entry", { differenceId, accountId });

  const { withdrawalId } = await her.withdraw(11_200, { clientId: "zwetschge-1" });
  await send("accounts.approve-withdrawal-request", { withdrawalId });
  const { batchId } = await send("customers.export-withdrawals", { assetId });
  const { xml } = await staff.query("customers.payment-file", { assetId, batchId });
  expect(xml).toMatch(new RegExp(`Quirina Zwetschge[^]*${CUSTOMER_IBAN}`));
  await send("accounts.resolve-withdrawal", { withdrawalId, status: "completed", note });
  bank.pay(xml);
  bank.book(-10_000, reference, true);
  bank.book(-3, `${reference} fee of Zwetschge`); // It waits for staff.
  await upload();
  const debt = (await waiting()).find(({ cause }: { cause: string }) => cause === "debt");
  await send("customers.accept-difference", { assetId, differenceId: debt.differenceId, note });
  return { accountId, principalId, reference, withdrawalId, batchId, assetId, position: at.position() };
}

/** Adds the customers whom staff enter or who use a passkey. @returns their accounts */
async function otherWaysIn({ send, sendAsGateway }: Venue): Promise<number[]> {
  const roles = ["trader"];
  const passkey = { kind: "passkey", identity: "AAAA", publicKey: "AQID", label: "Zwetschge's phone" };
  const principals = [
    await send("access.create-principal", {
      principalId: 700,
      roles,
      name: "Bot of Zwetschge",
      subject: "zwetschge-bot",
    }),
    await send("access.add-user", { roles, name: "Udo Zwetschge", mail: "udo.zwetschge@example.org" }),
    await sendAsGateway("access.sign-up", { ...passkey, name: "Pia Zwetschge" }),
  ];
  const accountIds: number[] = [];
  for (const { principalId } of principals) {
    const { accountId } = await send("accounts.open-account", { ownerPrincipalId: principalId });
    await send("customers.enrol-customer", { accountId, level: 1, name: "A Zwetschge" });
    accountIds.push(accountId);
  }
  return accountIds;
}

/** Buys tickets online, at the window and by invoice. @returns the erasures */
async function liveAsGuest({ send, staff, bank }: Venue): Promise<() => Promise<void>> {
  const { accountId } = await send("accounts.open-account", { ownerPrincipalId: 1 });
  await send("accounts.deposit", { accountId, assetId: 1, amount: 1_000_000 });
  const guest = { name: "Gina Zwetschge", mail: "gina.zwetschge@example.org" };
  await send("ticketing.store-contact", { accountId, ...guest });
  const { holdId } = await send("ticketing.hold-best-available", { showId: 1, accountId, seatCount: 2 });
  const { orderId } = await send("ticketing.buy-hold", { holdId });
  await send("ticketing.change-order", { orderId, ...guest });
  await send("ticketing.send-tickets-again", { mail: guest.mail });
  // The demo's conference. Her first ticket is named in the cart, and her second one later.
  const passes = await send("ticketing.hold-products", {
    showId: 99,
    accountId,
    lines: [{ productNumber: 9, ticketCount: 2 }],
  });
  const answers = [{ questionNumber: 1, text: guest.name }];
  await send("ticketing.set-answers", { holdId: passes.holdId, lineNumber: 1, answers });
  const bought = await send("ticketing.buy-hold", { holdId: passes.holdId });
  await send("ticketing.set-answers", { ticketId: String(Number(bought.firstTicketId) + 1), answers });

  const { payeeAccountId } = await staff.query("ticketing.show", { showId: 1 });
  const hold = async (): Promise<string> =>
    (await send("ticketing.hold-best-available", { showId: 1, accountId: payeeAccountId, seatCount: 2 }))
      .holdId;
  await send("ticketing.sell-hold", { holdId: await hold(), guestName: guest.name });
  const invoice = { payBy: (Date.now() + 3_600_000) * 1_000, recipient: `${guest.name}\nZwetschgenweg 4` };
  const payer = { payer: guest.name, purpose: "for Zwetschge", iban: CUSTOMER_IBAN, holder: guest.name };
  const first = await send("ticketing.write-invoice", { ...invoice, holdId: await hold() });
  const { paymentId, amount, assetId } = first;
  await send("ticketing.record-transfer", {
    ...payer,
    transferId: "7",
    contentId: "7",
    assetId,
    amount,
    bookedOn: bank.day,
    invoices: [{ paymentId }],
  });
  const second = await send("ticketing.write-invoice", { ...invoice, holdId: await hold() });
  const { revision } = await staff.query("ticketing.known-bank-entries", {
    assetId,
    fromDay: bank.day,
    toDay: bank.day,
    afterNumber: 0,
  });
  await send("ticketing.record-bank-entry", {
    uploadId: 1,
    revision,
    entryId: "8",
    isHeld: false,
    isReturn: false,
    partCount: 0,
    twinId: "0",
    sumId: "0",
    contentId: 0,
    bankId: 0,
    ...payer,
    assetId,
    day: bank.day,
    amount: second.amount,
    named: [
      {
        target: "payment",
        targetId: second.paymentId,
      },
    ],
  });
  const invoiced = (await staff.query("ticketing.invoice", { paymentId })).orderId;
  const order = () => staff.query("ticketing.order", { orderId: invoiced });
  const { tickets } = await order();
  await send("ticketing.return-tickets", {
    tickets: tickets.map(({ ticketId }: { ticketId: string }) => ({ ticketId })),
  });
  const [{ refundId, amount: owed }] = (await staff.query("ticketing.owed-money", {})).refunds;
  const account = { iban: CUSTOMER_IBAN, holder: "G. Zwetschge" };
  await send("ticketing.set-refund-account", { orderId: invoiced, refundId, ...account });
  await send("ticketing.create-refund-file", {
    refunds: [{ refundId, amount: owed, ...account }],
    iban: VENUE_IBAN,
    holder: "Venue",
  });
  await send("ticketing.pay-refund", { refundId, isByTransfer: true });
  return async () => {
    await send("ticketing.forget-customer", { mail: guest.mail, erasesInvoices: true });
    await send("ticketing.forget-guest", {
      name: guest.name,
      erasesNamesakes: true,
      erasesUnsettled: true,
      erasesInvoices: true,
    });
  };
}

test("after their erasure, no answer and no file has a text that was entered about customers and guests", async () => {
  const planted = new Set<string>();
  const rewrite = Reflect.get(PersonalMessages.prototype, "rewrite");
  const spy = vi.spyOn(PersonalMessages.prototype, "rewrite").mockImplementation(function (
    this: PersonalMessages,
    message,
    replace,
  ) {
    for (const { path, text } of this.textsOf(message)) if (HERS.test(text)) planted.add(path);
    return rewrite.call(this, message, replace);
  });
  onTestFinished(() => spy.mockRestore());
  const at = await venue({ demo: true });
  const { staff, assetId } = at;
  const forgetGuest = await liveAsGuest(at);
  const others = await otherWaysIn(at);
  const her = await liveAsCustomer(at);
  await at.sendAsGateway("customers.note-sign-in", { principalId: her.principalId, mail: MAIL });
  const shown = having(await at.answers(her, her.position - 1), HERS);
  const paths = [
    "customers/customer",
    "customers/actions",
    "customers/sign-ins",
    "customers/reconciliation",
    "access/principal",
    "accounts/withdrawals",
    "accounts/statement",
  ];
  expect(shown).toEqual(
    expect.arrayContaining([
      ...paths.map((path) => `/v1/${path}`),
      `/v1/past/${her.position}/customers/saved-destinations`,
      `/v1/past/${her.position}`,
    ]),
  );
  const books = async (): Promise<unknown> => {
    const report = await staff.query("customers.reconciliation", { assetId });
    const differences = report.differences.map((each: object) => ({ ...each, text: "" }));
    return [{ ...report, differences }, await staff.query("accounts.balances", { accountId: her.accountId })];
  };
  const before = await books();

  for (const accountId of [her.accountId, ...others]) await at.erase(accountId, "Zwetschge has asked");
  await forgetGuest();
  // The theatre's own test of erasure has the data from before an upgrade, and an extension with a personal custom field.
  const isElsewhere = (path: string): boolean =>
    path.startsWith("EncryptPlainData.") || path.endsWith(".customFields");
  expect(enteredTexts(true).filter((path) => !planted.has(path) && !isElsewhere(path))).toEqual([]);
  await at.upload();
  expect(await books()).toEqual(before);
  const { reference } = her;
  const respelt = `Date,Payer,Purpose,Amount\n${at.bank.day},Zwetschge Quirina,${reference},100.00`;
  await at.send("customers.upload-statement", { assetId, file: btoa(respelt) });
  const after = await at.answers(her);
  expect(after.get(`/v1/past/${her.position}/customers/customer?accountId=${her.accountId}`)).toContain(
    '"name":""',
  );
  expect(having(after, HERS)).toEqual([]);
  expect(having(after, /~pii:/).filter((url) => !/^\/v1\/past\/\d+$/.test(url))).toEqual([]);
  expect(filesWith(at.data, HERS)).toEqual([]);
});

test("an erasure leaves other customers their data, also an address that was hers, and she can sign up again", async () => {
  const at = await venue();
  const her = await at.signIn(MAIL, "Quirina Zwetschge");
  const ben = await at.customer("ben@example.org", "Ben Okafor", OTHER_IBAN);
  const shared = { kind: "mail", identity: "family@example.org" };
  await at.send("access.link-identity", { ...shared, principalId: her.principalId });
  await at.send("access.unlink-identity", shared);
  await at.send("access.link-identity", { ...shared, principalId: ben.principalId });
  await at.send("ticketing.forget-customer", { mail: "ben@example.org" });
  await at.erase(her.accountId, "passport of Ben Okafor");

  for (const mail of ["BEN@example.org", shared.identity]) {
    expect(await at.signIn(mail)).toMatchObject({ accountId: ben.accountId });
  }
  const found = async (text: string) =>
    (await at.staff.query("customers.find-customers", { text })).customers;
  expect([await found("zwetsch"), await found("okaf ben@")]).toMatchObject([
    [],
    [{ name: "Ben Okafor", mail: "ben@example.org" }],
  ]);
  expect(await ben.withdraw(100)).toMatchObject({ address: OTHER_IBAN, holder: "Ben Okafor" });
  expect((await at.signIn(MAIL, "Quirina")).accountId).toBeGreaterThan(ben.accountId);
});

test("a hook that reads destinations still gets them in plain text", async () => {
  const embargo = defineExtension(trading, {
    name: "embargo",
    doc: "Pays nothing to one country.",
    module: import.meta.url,
    rejections: { Embargoed: "no payments to this country" },
    beforePayout: (payout, { reject }) =>
      payout.destination.startsWith("GB") ? reject("Embargoed") : undefined,
  });
  const features = [accounts, email, trading, access, customers, embargo];
  const started = defineApplication({ name: "embargo", description: "", module: import.meta.url, features });
  const at = await venue({ history: false }, started);
  const ben = await at.customer("ben@example.org", "Ben Okafor", OTHER_IBAN);
  await expect(ben.withdraw(100)).rejects.toMatchObject({ code: "EMBARGOED" });
  const her = await at.customer(MAIL, "Quirina Zwetschge", CUSTOMER_IBAN);
  expect(await her.withdraw(100)).toMatchObject({ address: CUSTOMER_IBAN });
});

test("staff sign in without a personal key, and cannot take a customer's address", async () => {
  const at = await venue();
  await at.send("access.add-user", { roles: ["operator"], name: "Olga", mail: "olga@example.org" });
  await at.signIn("olga@example.org");
  expect(at.node.node.node.applier.machine.keys.count).toBe(0);
  await at.signIn(MAIL, "Quirina");
  const taken = at.send("access.add-user", { roles: ["operator"], name: "Olga", mail: MAIL.toUpperCase() });
  await expect(taken).rejects.toMatchObject({ code: "IDENTITY_TAKEN" });
});

test("a customer from before the upgrade signs in, withdraws and repeats a withdrawal as before, and is erased from the state", async () => {
  const original = Object.defineProperties({}, Object.getOwnPropertyDescriptors(Activation.prototype));
  const { schemaId } = customers.protocols[0]!.contract;
  const spy = vi.spyOn(Activation.prototype, "initialSteps", "get").mockImplementation(function (
    this: Activation,
  ) {
    const steps: Activation["initialSteps"] = Reflect.get(original, "initialSteps", this);
    return steps.map((step) => ({
      ...step,
      version: Math.min(step.version, step.schemaId === schemaId ? 2 : 6),
    }));
  });
  onTestFinished(() => spy.mockRestore());
  const at = await venue({ activate: "asked" });
  const her = await at.customer(MAIL, "Quirina Zwetschge", CUSTOMER_IBAN);
  const { accountId } = her;
  const first = await her.withdraw(100, { clientId: "one" });
  expect(filesWith(at.data, new RegExp(CUSTOMER_IBAN)).join()).toContain("node-1");

  const admin = at.node.node.connect({ owner: { principalId: 0, roles: 0 } });
  await admin.ask({ ask: "activateVersion", version: 7 }, "leader");
  await admin.ask({ ask: "activateVersion", service: "customers", version: 3 }, "leader");
  admin.stop();
  expect(await at.signIn(MAIL, "Quirina again")).toMatchObject({ accountId });
  expect(await her.withdraw(100, { clientId: "one" })).toEqual(first);
  const second = await her.withdraw(200, { clientId: "Mirabelle" });
  for (const { withdrawalId } of [first, second]) {
    await at.send("customers.stop-withdrawal", { accountId, withdrawalId });
  }
  at.bank.book(-10_000, her.reference, true);
  await at.upload();
  await at.erase(accountId, "Mirabelle");
  expect(filesWith(at.data, /Mirabelle/)).toEqual([]);
  const sections: Uint8Array[] = [];
  at.node.node.node.applier.machine.save(
    ({ name, bytes }) => /^(access|accounts|customers)$/.test(name) && sections.push(bytes),
  );
  expect(sections).toHaveLength(3);
  expect(Buffer.concat(sections).toString("latin1")).not.toMatch(HERS);
});
