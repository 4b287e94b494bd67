import { HttpClient } from "@lockstep/gateway/client";
import { access, accounts, email } from "@lockstep/host/features";
import type { Random } from "@lockstep/test-kit/drawing/random";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { attempt, checkConservation } from "@lockstep/test-kit/system/checkers/money";
import { openMail } from "@lockstep/test-kit/system/mail";
import type { AnyApi, SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import { trading } from "@lockstep/trading/feature";
import { Bank, bankProvider } from "@lockstep/trading/testing/system/bank";
import { openVenue, type Venue } from "@lockstep/trading/testing/system/exchange";
import type { Replied } from "../../api.ts";
import { customers } from "../../feature.ts";
import { BankAccount, type Booking, CUSTOMER_IBAN, FORMATS, sumOf, VENUE_IBAN } from "../bank-account.ts";
import { Mailbox } from "../visitor.ts";
import { haltForAMoment } from "./halts.ts";
import { Leavers } from "./leavers.ts";

export const BOOKS = "our books equal the provider's";
const FEE_CENTS = 100;
const DAY_MS = 86_400_000;

interface Customer {
  readonly accountId: number;
  readonly reference: string;
  readonly bot: HttpClient<AnyApi>;
}

/**
 * Customers sign up, pay in, trade and withdraw: euros through a bank's files, and gold through a provider. Both reverse
 * deposits, the bank returns payouts, and staff upload overlapping statements in any format and order. Others leave, and are erased.
 */
export const customersScenario: Actor = defineActor({
  name: "customers",
  features: [accounts, email, trading, access, customers, bankProvider],
  builtIn: ["mail", "sign-in"],
  mustSee: ["payouts by bank file", "customers erased"],
  async act(stage) {
    const [mailbox, custodian] = [new Mailbox(), stage.shared(Bank.open)];
    const { mail, args } = await stage.shared(openMail);
    mail.onEmail = ({ to: [to], text }) => {
      const [, subject = ""] = /^Subject: (.*)/m.exec(text) ?? [];
      mailbox.emails.push({ to, subject, text: text.slice(text.indexOf("\r\n\r\n") + 4) });
    };
    const cluster = await stage.start({ args: [...args, "--sign-up"] });
    const { world } = cluster;
    const business = new Business(await openVenue(cluster), mailbox, custodian);
    await business.open();
    const [ofStaff, ofBank, ofVisitor] = [world.newRandom(), world.newRandom(), world.newRandom()];
    const users = business.customers.map((customer) =>
      business.act.bind(business, customer, world.newRandom()),
    );
    const [leavers, ofLeavers] = [new Leavers(cluster), world.newRandom()];
    await stage.trouble({
      seconds: 10,
      users: [
        ...users,
        () => business.work(ofStaff),
        () => business.disturb(ofBank),
        () => business.visit(ofVisitor),
        () => leavers.turnOver(ofLeavers),
        haltForAMoment.bind(undefined, cluster, business.customers, world.newRandom()),
      ],
    });
    await leavers.turnOver(ofLeavers); // An upgrade may have taken until now.
    await business.finish();
    await business.checkCustomers();
    await business.checkReports();
    for (const node of cluster.nodes) await leavers.check(node);
  },
});

class Business {
  readonly customers: Customer[] = [];
  readonly #bank = new BankAccount();
  /** Bookings that the bank may still take back. */
  readonly #revocable: Booking[] = [];
  /** The provider's deposits with their final status, and the reports that it has not delivered yet. */
  readonly #gold: { accountId: number; amount: number; status: string }[] = [];
  readonly #reports: object[] = [];
  readonly #days: readonly string[] = [3, 2, 1, 0].map((ago) =>
    new Date(Date.now() - ago * DAY_MS).toISOString().slice(0, 10),
  );
  readonly #operator: HttpClient<AnyApi>;
  readonly #world: SystemCluster["world"];
  #visitCount = 0;

  constructor(
    private readonly venue: Venue,
    private readonly mailbox: Mailbox,
    private readonly custodian: Bank,
  ) {
    ({ operator: this.#operator, world: this.#world } = venue.cluster);
    this.#bank.day = this.#days[0]!;
  }

  async open(): Promise<void> {
    const {
      cluster: { urls },
      euro,
      gold,
      feeAccountId,
    } = this.venue;
    const bank = { iban: VENUE_IBAN, holder: "Venue", feeAmount: FEE_CENTS, feeAccountId };
    await this.#operator.command("customers.set-funding-method", { assetId: euro, delayS: 1, ...bank });
    await this.#operator.command("customers.set-funding-method", { assetId: gold, delayS: 0 });
    for (const name of ["ann", "ben", "cem"]) {
      const browser = new HttpClient<AnyApi>({
        urls,
        ...(await this.mailbox.signIn(urls[0]!, `${name}@example.org`, name)),
      });
      const [{ accountId }] = (await browser.query("accounts.my-accounts", {})).accounts;
      await this.#operator.command("customers.set-level", { accountId, level: 1 });
      await browser.command("customers.save-destination", {
        accountId,
        assetId: euro,
        address: CUSTOMER_IBAN,
        holder: name,
      });
      await browser.command("customers.save-destination", {
        accountId,
        assetId: gold,
        address: `vault-${accountId}`,
      });
      const { keyId: key, secret } = await browser.command("customers.create-key", {
        accountId,
        rights: ["read", "trade", "moveMoney"],
      });
      const { reference } = await browser.query("customers.deposit-instructions", {
        accountId,
        assetId: euro,
      });
      this.customers.push({
        accountId,
        reference,
        bot: new HttpClient({ urls, key, secret, timeoutMs: 120_000 }),
      });
      this.#revocable.push(this.#bank.book(100_000, reference));
    }
    await this.#upload("camt");
  }

  async act({ accountId, reference, bot }: Customer, random: Random): Promise<void> {
    const { marketId, euro, gold } = this.venue;
    if (random.chance(0.3)) {
      this.#revocable.push(this.#bank.book(random.pick([5_000, 5_000, 40_000]), reference));
    }
    if (random.chance(0.3)) {
      const deposit = {
        accountId,
        assetId: gold,
        amount: random.between(1, 9),
        reference: `vault/${this.#gold.length}`,
      };
      const steps = random.pick([
        ["pending", "credited", "credited"],
        ["credited"],
        ["pending", "credited", "reversed"],
      ]);
      this.#gold.push({ ...deposit, status: steps.at(-1)! });
      this.#reports.push(...steps.map((status) => ({ ...deposit, status })));
    }
    const order = {
      accountId,
      marketId,
      side: random.pick(["buy", "sell"]),
      priceTicks: random.between(98, 102),
      quantityLots: 2,
    };
    const payout = random.chance(0.7)
      ? { assetId: euro, amount: random.pick([2_000, 20_000, 60_000]), address: CUSTOMER_IBAN }
      : { assetId: gold, amount: 2, address: `vault-${accountId}` };
    await attempt(this.#world, bot, "exchange.place-order", order);
    await attempt(this.#world, bot, "customers.withdraw", { accountId, ...payout });
    await this.#world.sleep(random.exponential(700));
  }

  /** A round of the back office. */
  async work(random: Random): Promise<void> {
    for (const { withdrawalId, accountId, status } of (
      await this.#operator.query("accounts.waiting-withdrawals", {})
    ).withdrawals) {
      if (status !== "awaitingApproval" || !this.customers.some((each) => each.accountId === accountId)) {
        continue;
      }
      if (random.chance(0.7)) await this.#try("accounts.approve-withdrawal-request", { withdrawalId });
      else await this.#try("accounts.cancel-withdrawal", { accountId, withdrawalId });
    }
    await this.#try("customers.set-level", {
      accountId: random.pick(this.customers).accountId,
      level: random.pick([0, 1, 1, 1, 1]),
    });
    if (random.chance(0.15)) {
      const {
        postings,
      }: Pick<Replied<"customers.journal-entries">, "postings"> = await this.#operator
        .query("customers.journal-entries", {})
        .catch((error: { readonly code?: string }) => {
          if (error.code === "UNSUPPORTED") return { postings: [] }; // Version 2 is not active yet.
          throw error;
        });
      const deposit = postings.find(({ target, amount }) => target === "payment" && amount > 0);
      if (deposit !== undefined) await this.#try("customers.undo-entry", { entryId: deposit.entryId });
    }
    if (random.chance(0.6)) await this.#sendFiles();
    const day = random.pick(this.#bank.bookings).day;
    await Promise.all(
      [day, this.#bank.bookings.at(-1)!.day].map((each) => this.#upload(random.pick(FORMATS), each, each)),
    );
    await this.#world.sleep(random.exponential(800));
  }

  /** What the bank and the provider do by themselves. */
  async disturb(random: Random): Promise<void> {
    const bank = this.#bank;
    if (random.chance(0.15)) bank.day = this.#days[this.#days.indexOf(bank.day) + 1] ?? bank.day;
    if (random.chance(0.1)) bank.book(-250, "Account fee");
    if (random.chance(0.25) && this.#revocable.length > 0) {
      bank.takeBack(this.#revocable.splice(random.below(this.#revocable.length), 1)[0]!);
    }
    if (this.#reports.length > 0) {
      await this.#operator.command(
        "customers.report-deposit",
        this.#reports.splice(random.below(this.#reports.length), 1)[0]!,
      );
    }
    await this.#world.sleep(random.exponential(400));
  }

  /** One visitor signs up again and again, and may be cut off at any step. */
  async visit(random: Random): Promise<void> {
    await this.#world.sleep(random.exponential(2_000));
    if (++this.#visitCount > 4) return; // The limit of codes for one address.
    await this.mailbox
      .signIn(random.pick(this.venue.cluster.urls), "dee@example.org", "dee")
      .catch(() => this.#world.count("sign-ups interrupted")); // Nodes are killed on purpose.
  }

  /** Delivers everything that is under way, and decides what waits for staff by the bank's and the provider's books. */
  async finish(): Promise<void> {
    const operator = this.#operator;
    await this.mailbox.signIn(this.venue.cluster.urls[0]!, "dee@example.org", "dee");
    for (const report of this.#reports) await operator.command("customers.report-deposit", report);
    for (const { accountId } of this.customers) {
      await operator.command("customers.set-level", { accountId, level: 1 });
    }
    await this.#sendFiles();
    await this.#upload("camt");
    const { differences } = await this.#report(this.venue.euro);
    for (const { differenceId, cause, text } of differences.toSorted((a, b) => b.bankAmount - a.bankAmount)) {
      // A deposit that staff have undone, or a reversal that found no deposit.
      const { accountId } = this.customers.find(({ reference }) => reference === text) ?? {};
      if (cause === "unassigned" && accountId !== undefined) {
        await operator.command("customers.assign-entry", { differenceId, accountId });
      }
    }
    const payouts = async (): Promise<
      { id: number; state: string; idempotencyKey: string; fields: string }[]
    > =>
      (await operator.query("cluster.effects", { kind: "PayWithdrawal" })).effects.filter(
        ({ fields }: { fields: string }) => /"(GOLD|EUR)"/.test(fields),
      );
    await this.#world.within(60_000, async () => (await payouts()).every(({ state }) => state === "unknown"));
    for (const { id, idempotencyKey, fields } of await payouts()) {
      const status = this.custodian.payouts.has(idempotencyKey) ? "completed" : "failed";
      await operator.command("cluster.effects/abandon", { id });
      await operator.command("accounts.resolve-withdrawal", {
        withdrawalId: JSON.parse(fields).withdrawalId,
        status,
      });
    }
  }

  async checkCustomers(): Promise<void> {
    const world = this.#world;
    const found = (await this.#operator.query("customers.find-customers", {})).customers.filter(
      ({ name }: { name: string }) => name !== "Developer" && name !== "",
    );
    world.check(
      "a sign-up makes one customer",
      found.length === 4,
      () => `4 visitors have ${found.length} accounts`,
    );
    for (const { accountId, reference, bot } of this.customers) {
      const { deposits }: Replied<"customers.customer-deposits"> = await bot.query(
        "customers.customer-deposits",
        { accountId },
      );
      const credited = total(
        deposits.filter(({ assetId, status }) => assetId === this.venue.euro && status === "credited"),
      );
      const paidIn = sumOf(this.#bank.bookings.filter(({ text }) => text === reference));
      world.check(
        BOOKS,
        credited === paidIn,
        () => `account ${accountId} was credited ${credited} of ${paidIn} cents`,
      );

      const { withdrawals }: Replied<"customers.customer-withdrawals"> = await bot.query(
        "customers.customer-withdrawals",
        { accountId },
      );
      for (const { withdrawalId, amount, status } of withdrawals.filter(
        ({ assetId }) => assetId === this.venue.euro,
      )) {
        const booked = this.#bank.bookings
          .filter(({ text }) => Number(/^WD(\d+)/.exec(text)?.[1]) === Number(withdrawalId))
          .map(({ cents }) => cents)
          .join();
        const due =
          status === "completed" ? `-${amount}` : status === "returned" ? `-${amount},${amount}` : "";
        world.check(
          BOOKS,
          booked === due,
          () => `withdrawal ${withdrawalId} is ${status}, and the bank has booked [${booked}]`,
        );
        world.count(`withdrawals ${status}`);
        if (booked !== "") world.count("payouts by bank file");
      }
      const { debts } = await bot.query("customers.customer", { accountId });
      const { suspended } = await bot.query("accounts.account", { accountId });
      world.check(
        "exactly the debtors are blocked",
        suspended === debts.length > 0,
        () => `account ${accountId} has ${debts.length} debts`,
      );
      world.count("debts", debts.length);
    }
  }

  /** The ledger has what the bank has, apart from its fees and the customers' debts, and the report lists exactly those. */
  async checkReports(): Promise<void> {
    const { cluster, euro, gold } = this.venue;
    const inVault =
      total(this.#gold.filter(({ status }) => status === "credited")) -
      total(
        [...this.custodian.payouts.values()].filter(({ destination }) => destination.startsWith("vault-")),
      );
    const bankFees = sumOf(this.#bank.bookings.filter(({ text }) => text === "Account fee"));
    await this.#operator.command("customers.report-balance", {
      assetId: gold,
      day: this.#days.at(-1),
      balance: inVault,
    });
    const totals = await checkConservation(cluster, {});
    for (const [assetId, held, fees] of [
      [euro, this.#bank.balance, bankFees],
      [gold, inVault, 0],
    ] as const) {
      const { differences, bankAmount } = await this.#report(assetId);
      const debts = differences.reduce(
        (sum, each) => sum + (each.cause === "debt" ? each.ledgerAmount - each.bankAmount : 0),
        0,
      );
      const others = differences.filter(({ cause, text }) => cause !== "debt" && text !== "Account fee");
      const isEqual =
        bankAmount === held && totals.get(assetId)! - debts + fees === held && others.length === 0;
      this.#world.check(
        BOOKS,
        isEqual,
        () => `asset ${assetId}: ${held} held, ${totals.get(assetId)} owed, ${JSON.stringify(differences)}`,
      );
      for (const { differenceId } of differences) {
        await this.#operator.command("customers.accept-difference", {
          assetId,
          differenceId,
          note: "checked",
        });
      }
      const after = await this.#report(assetId);
      this.#world.check(BOOKS, after.differenceAmount === 0 && after.acceptedAmount === fees - debts, () =>
        JSON.stringify(after),
      );
    }
  }

  /** Takes each open file to the bank, also those that it already has. */
  async #sendFiles(): Promise<void> {
    const assetId = this.venue.euro;
    await this.#try("customers.export-withdrawals", { assetId });
    for (const { batchId } of (await this.#operator.query("customers.payment-files", { assetId })).files) {
      // An upload that its sender has given up may end the file meanwhile.
      const download = { command: (path: string, fields: object) => this.#operator.query(path, fields) };
      const file = await attempt<{ xml: string }>(this.#world, download, "customers.payment-file", {
        assetId,
        batchId,
      });
      if (file !== undefined) this.#revocable.push(...this.#bank.pay(file.xml));
    }
  }

  async #upload(...period: Parameters<BankAccount["statement"]>): Promise<void> {
    const file = Buffer.from(this.#bank.statement(...period)).toString("base64");
    const { entries } = await this.#operator.command("customers.upload-statement", {
      assetId: this.venue.euro,
      file,
    });
    for (const { booking } of entries) this.#world.count(`entries booked as ${booking}`);
  }

  #report(assetId: number): Promise<Replied<"customers.reconciliation">> {
    return this.#operator.query("customers.reconciliation", { assetId });
  }

  #try(path: string, fields: object): Promise<unknown> {
    return attempt(this.#world, this.#operator, path, fields);
  }
}

const total = (payments: readonly { readonly amount: number }[]): number =>
  payments.reduce((sum, { amount }) => sum + amount, 0);
