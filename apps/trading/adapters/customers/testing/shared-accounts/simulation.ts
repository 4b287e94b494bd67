// Customers, margin lending, the prediction market and operators act on the same accounts, in one process. The checks compare the
// services with what the actors have done, and with the sums of the ledger.
import { WithdrawalStatus } from "@lockstep/domain/accounts/accounts-messages";
import { Side } from "@lockstep/domain/exchange/exchange-messages";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { Message } from "@lockstep/test-kit/drawing/vocabulary";
import type { World } from "@lockstep/test-kit/system/world";
import { DepositStatus } from "../../service/model.ts";
import {
  type Customer,
  EUR,
  GOLD,
  HOUSE,
  IBANS,
  INSURANCE,
  limitOrder,
  POOL,
  RELEASED,
  type Scenario,
  scenario,
  staff,
  Venue,
  YES_MARKET,
} from "./venue.ts";

export const BLOCKS = "a block ends only by its owner";
export const DEBTS = "a debt ends only by payment or a recorded write-off";
export const PAYOUTS = "no withdrawal is paid that a new request would be refused";

const STEPS = 150;

export type Judge = Pick<World, "check" | "count">;

interface Person extends Customer {
  /** Those that their owners have set and not lifted. */
  readonly blocks: Set<string>;
  /** Ids by asset and address. */
  readonly destinations: Map<string, number>;
  readonly recallable: number[];
}

/** Plays one seed, and repeats it with restarts from snapshots. A third of the seeds begin in version 5 of the ledger. */
export function simulateSharedAccounts(random: Random, judge: Judge): void {
  const isUpgraded = random.chance(1 / 3);
  scenario(
    (steps) => {
      const run = new Run(steps, random, judge);
      // @before exchange 7
      if (isUpgraded) run.upgrade();
      run.play();
    },
    {
      variants: ["snapshots"],
      snapshotSteps: random.between(300, 600),
      // @before exchange 7
      ...(isUpgraded && { versions: RELEASED }),
    },
  );
}

class Run {
  private readonly venue: Venue;
  private readonly people: Person[];
  private isChecked = false;
  /** Euros that the bank has for credited deposits, less completed withdrawals. */
  private atBank = 0;
  private penalties = 0;
  private readonly writtenOff = { byVenue: 0, byLenders: 0 };

  constructor(
    private readonly steps: Scenario,
    private readonly random: Random,
    private readonly judge: Judge,
  ) {
    this.venue = new Venue(steps);
    this.people = ["ann", "ben"].map((name) => ({
      ...this.venue.join(name),
      blocks: new Set(),
      destinations: new Map(),
      recallable: [],
    }));
    for (const person of this.people) {
      this.deposit(person);
      for (const assetId of [EUR, GOLD]) this.save(person, assetId, IBANS[0]);
    }
  }

  /** Activates the services in any order that a node allows, between steps. */
  upgrade(): void {
    const { steps, random, venue, people } = this;
    for (let step = 0; step < 30; step++) this.step();
    for (const [version, left] of [
      [6, ["accounts", "access"]],
      [2, ["customers", "margin-lending", "prediction-market"]],
    ] as [number, string[]][]) {
      while (left.length > 0) {
        const owed = (): number =>
          steps.answer(staff, "Reconciliation", { assetId: EUR, offset: 0 }).differenceAmount +
          this.ledgerTotal();
        const before = owed();
        if (people.some((person) => venue.debtsOf(person).length > 0)) {
          this.judge.count("activations with debts");
        }
        this.note(steps.activate(version, left.splice(random.below(left.length), 1)[0]));
        this.judge.check(
          DEBTS,
          owed() === before,
          () => `an activation has changed the books from ${before} to ${owed()}`,
        );
        for (let step = 0; step < 3; step++) this.step();
      }
    }
  }

  play(): void {
    const { judge, venue } = this;
    const start = this.sums();
    this.isChecked = true;
    for (let step = 0; step < STEPS; step++) {
      this.step();
      const sums = this.sums();
      judge.check(DEBTS, sums === start, () => `step ${step}: ${sums}; at first ${start}`);
      for (const person of this.people) {
        const [due, found] = [this.blocksDue(person).join(), venue.blocksOf(person).join()];
        judge.check(
          BLOCKS,
          due === found,
          () => `step ${step}: account ${person.accountId} has [${found}], not [${due}]`,
        );
        if (due.includes(",")) judge.count("steps with several blocks");
      }
    }
  }

  private step(): void {
    const { random, steps } = this;
    const person = random.pick(this.people);
    random.pick([...this.ofCustomer(person), ...this.ofStaff(person)])();
    this.note(steps.after("1s"));
    for (const payment of steps.effects("PayWithdrawal")) payment.succeed({ reference: "paid" });
  }

  private ofCustomer(person: Person): (() => unknown)[] {
    const {
      random,
      venue,
      steps: { when },
    } = this;
    const { accountId } = person;
    const [assetId, address] = [random.pick([EUR, EUR, GOLD]), random.pick([IBANS[0], ...IBANS])];
    const pairs = { accountId, questionId: 1, pairs: random.between(1, 5) };
    const withdraw = (): unknown =>
      venue.withdraw(person, Math.ceil(venue.free(accountId, assetId) / 4), address, assetId);
    const whenFree = (outcome: () => { readonly reply: Message | undefined }) => (): void => {
      const blocks = this.isChecked ? this.blocksDue(person) : [];
      this.judge.check(
        BLOCKS,
        !isAccepted(outcome()) || blocks.length === 0,
        () => `account ${accountId} acts despite ${blocks.join()}`,
      );
    };
    return [
      () => this.deposit(person),
      () => this.deposit(person),
      withdraw,
      withdraw,
      withdraw,
      () => this.save(person, assetId, address),
      () => {
        when(person, "RemoveDestination", {
          accountId,
          destinationId: person.destinations.get(`${assetId} ${address}`) ?? 0,
        });
        person.destinations.delete(`${assetId} ${address}`);
      },
      whenFree(() => {
        const loan = when(person, "Borrow", { accountId, amount: Math.max(100, venue.free(accountId)) });
        when(
          person,
          "PlaceOrder",
          limitOrder(accountId, Side.Buy, Math.floor(venue.free(accountId) / 110), 101),
        );
        return loan;
      }),
      () => when(person, "Repay", { accountId }),
      whenFree(() => when(person, "PlaceOrder", limitOrder(accountId, Side.Sell, random.between(1, 20), 90))),
      whenFree(() => when(person, "MintPairs", pairs)),
      () => when(person, "RedeemPairs", pairs),
      whenFree(() =>
        when(
          person,
          "PlaceOrder",
          limitOrder(accountId, random.pick([Side.Buy, Side.Sell]), 2, 50, YES_MARKET),
        ),
      ),
    ];
  }

  private ofStaff(person: Person): (() => unknown)[] {
    const {
      random,
      venue,
      steps: { given, when },
    } = this;
    const { accountId, blocks, recallable } = person;
    const isSet = random.chance(0.2);
    const mark = (reason: string): unknown => (isSet ? blocks.add(reason) : blocks.delete(reason));
    const ofAllVersions = [
      () =>
        recallable.length > 0 &&
        this.note(venue.book(person, -recallable.splice(random.below(recallable.length), 1)[0]!)),
      () => venue.quote(random.pick([20, 70, 100, 100])).map((outcome) => this.note(outcome)),
      () => {
        mark("level");
        this.note(when(staff, "SetLevel", { accountId, level: isSet ? 0 : 1, note: "" }));
      },
      () => {
        mark("suspended");
        given(staff, "SuspendCustomer", { accountId, isSuspended: isSet, note: "" });
      },
      () => this.approve(),
      () => this.exportAndPay(),
      () => given(staff, "Transfer", { accountId: HOUSE, toAccountId: accountId, assetId: EUR, amount: 300 }),
      () => random.chance(0.1) && when(staff, "ResolveQuestion", { questionId: 1, outcome: 1 }),
    ];
    const halt = (): void => {
      mark("operator");
      if (isSet && random.chance(0.5)) given(staff, "HaltAccount", { accountId });
      else given(staff, "SuspendAccount", { accountId, suspended: isSet });
    };
    return this.isChecked ? [...ofAllVersions, halt, () => this.writeOff(person)] : ofAllVersions;
  }

  private deposit(person: Person): void {
    const amount = this.random.between(1_000, 9_000);
    person.recallable.push(amount);
    this.note(this.venue.book(person, amount));
  }

  private save(person: Person, assetId: number, address: string): void {
    const destinationId = this.venue.save(person, address, assetId);
    if (destinationId !== undefined) person.destinations.set(`${assetId} ${address}`, destinationId);
  }

  private approve(): void {
    const { answer, when } = this.steps;
    for (const withdrawal of answer(staff, "WaitingWithdrawals", {}).withdrawals) {
      if (isAccepted(when(staff, "ApproveWithdrawalRequest", withdrawal))) this.checkPayout(withdrawal);
      else this.judge.count("approvals refused");
    }
  }

  private exportAndPay(): void {
    const { answer, given, when } = this.steps;
    const batchId = when(staff, "ExportWithdrawals", { assetId: EUR }).reply!["batchId"] as
      | number
      | undefined;
    if (batchId === undefined) return;
    const all = this.people.flatMap(
      ({ accountId }) => answer(staff, "Withdrawals", { accountId }).withdrawals,
    );
    const { transfers } = answer(staff, "PaymentFileTransfers", { assetId: EUR, batchId });
    for (const { withdrawalId } of transfers) {
      this.checkPayout(all.find((each) => each.withdrawalId === withdrawalId)!);
    }
    for (const { withdrawalId, amount } of transfers) {
      given(staff, "ResolveWithdrawal", { withdrawalId, status: WithdrawalStatus.Completed, note: "" });
      this.atBank -= amount;
      this.judge.count("payouts by file");
    }
  }

  private checkPayout({
    accountId,
    assetId,
    destination,
  }: {
    accountId: number;
    assetId: number;
    destination: string;
  }): void {
    if (!this.isChecked) return;
    const person = this.people.find((each) => each.accountId === accountId)!;
    const { levelPercent = Infinity, initialPercent } = this.steps.answer(staff, "Margin", { accountId });
    const obstacles = [
      ...this.blocksDue(person),
      ...(person.destinations.has(`${assetId} ${destination}`) ? [] : ["a removed destination"]),
      ...(levelPercent < initialPercent ? [`a margin of ${levelPercent}%`] : []),
    ];
    this.judge.check(
      PAYOUTS,
      obstacles.length === 0,
      () => `account ${accountId} is paid despite ${obstacles.join()}`,
    );
  }

  private writeOff({ accountId }: Person): void {
    for (const { debtId, toAccountId, amount, paidAmount } of this.steps.answer(staff, "Debts", { accountId })
      .debts) {
      this.steps
        .when(staff, "WriteOffDebt", { debtId, note: "Gone" })
        .expect("DebtWrittenOff", { debtId, principalId: 1 });
      this.writtenOff[toAccountId === undefined ? "byVenue" : "byLenders"] += amount - paidAmount;
      this.judge.count("write-offs");
    }
  }

  private note({ events }: { readonly events: readonly Message[] }): void {
    for (const { template, status, amount, creditedAtUs, penalty, shortfall } of events) {
      if (template === "DepositChanged" && creditedAtUs !== undefined) {
        this.atBank += status === DepositStatus.Credited ? Number(amount) : -Number(amount);
        if (status === DepositStatus.Reversed) this.judge.count("recalls");
      }
      if (template !== "Liquidated") continue;
      this.penalties += Number(penalty);
      this.judge.count(shortfall === 0 ? "liquidations" : "shortfalls");
    }
  }

  private blocksDue(person: Person): string[] {
    return [...person.blocks, ...(this.venue.debtsOf(person).length > 0 ? ["debt"] : [])].toSorted();
  }

  private ledgerTotal(): number {
    return this.steps.answer(staff, "Conservation", {}).assets[0]!.deposited;
  }

  /** Returns two sums that no step may change: whatever the venue or the lenders lack is owed, or was written off. */
  private sums(): string {
    const {
      steps: { answer },
      venue,
      writtenOff,
    } = this;
    let ofVenue = this.atBank - this.ledgerTotal() + writtenOff.byVenue;
    let ofLenders = venue.free(POOL) + venue.free(INSURANCE) - this.penalties + writtenOff.byLenders;
    for (const { accountId } of this.people) ofLenders += answer(staff, "Margin", { accountId }).debt;
    for (const { toAccountId, amount, paidAmount } of answer(staff, "AllDebts", {}).debts) {
      if (toAccountId === undefined) ofVenue += amount - paidAmount;
      else ofLenders += amount - paidAmount;
    }
    return `the venue has ${ofVenue}, and the lenders ${ofLenders}`;
  }
}

const isAccepted = ({ reply }: { readonly reply: Message | undefined }): boolean =>
  reply!.template !== "Rejected";
