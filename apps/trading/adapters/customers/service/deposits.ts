/*
 *     Pending -> Held -> Credited -> Reversed
 *
 * A deposit may skip steps, but never goes back, so reports may come twice and in any order. Money that has arrived cannot be
 * refused: what the customer's level does not allow is held.
 */
import { enumOf, group, id, optional, type Refusal, u32, utf8 } from "@lockstep/host/index";
import { legacy } from "./added-legacy.ts";
import { addToTotals, book, close } from "./books.ts";
import { dayOf, keptSince, startOfDay, timeOf } from "./days.ts";
import {
  assetOf,
  BY_STAFF,
  type Changing,
  command,
  query,
  type Reading,
  record,
  type Row,
  type Values,
  type Writing,
} from "./handlers.ts";
import {
  accountId,
  address,
  assetId,
  Cause,
  depositFields,
  depositId,
  DepositStatus,
  holder,
  note,
  PAGE_ROWS,
  ROWS_MAX,
} from "./model.ts";
import { depositReference } from "./references.ts";
import { debtsOf, freeMoney } from "./debts.ts";
import { levelOf } from "./levels.ts";
import { notifyOfRecall } from "./notices.ts";
import { isClosed, settle } from "./standing.ts";
import { SHARED_FACTS } from "./versions.ts";

const { Pending, Held, Credited, Reversed } = DepositStatus;
type Deposit = Row<"deposits">;
type Payment = Pick<Deposit, "accountId" | "assetId" | "amount" | "reference">;
type Wallet = Pick<Deposit, "accountId" | "assetId">;

const instructions = {
  accountId,
  assetId,
  address: utf8(200, "IBAN or address to pay to; empty until the provider has given one"),
  holder,
  reference: utf8(40, "reference that a bank transfer must have; empty for an address"),
  problem: utf8(300, "reason why the provider has given no address"),
};

export const depositCommands = {
  RequestDepositAddress: command({
    doc: "Asks the provider for the account's address, unless it has one.",
    movesMoney: false,
    fields: { accountId, assetId },
    handle(wallet, context) {
      const { state, start } = context;
      const refusal = checkMayDeposit(context, wallet);
      if (refusal !== undefined || state.methods.get(wallet.assetId)!.iban !== "") return refusal;
      if (state.addresses.get(keyOf(wallet))?.problem === "") return;
      state.addresses.set(keyOf(wallet), wallet);
      start("CreateAddress", { ...wallet, assetCode: assetOf(context, wallet.assetId)?.code ?? "" });
    },
  }),

  ReportDeposit: command({
    doc: "Takes a provider's report of a deposit. Reports may be repeated and come in any order.",
    fields: {
      accountId: optional(u32("the account; absent to find it by the address")),
      address,
      assetId,
      amount: depositFields.amount,
      reference: depositFields.reference,
      status: enumOf("DepositStatus", "pending, credited or reversed"),
    },
    reply: { depositId, ...depositFields },
    handle({ address, assetId, amount, reference, status, ...named }, context) {
      const { state, now, nextId, reject } = context;
      const method = state.methods.get(assetId);
      if (method?.iban !== "") return reject(method === undefined ? "NoFundingMethod" : "OtherFundingMethod");
      if (amount === 0 || status === Held || reference === "" || reference !== reference.trim()) {
        return reject("BadDepositReport");
      }
      const accountId =
        address === ""
          ? named.accountId
          : state.addresses.find("byAddress", { assetId, address }).at(0)?.[1].accountId;
      if (accountId === undefined || accountId !== (named.accountId ?? accountId)) {
        return reject("UnknownDepositAddress");
      }
      if (!state.customers.has(accountId)) return reject("NotEnrolled", accountId);

      const [depositId = nextId(), known] = state.deposits.find("byReference", { reference }).at(0) ?? [];
      if (known === undefined && !makeRoom(context)) return reject("FundingRecordsFull", ROWS_MAX);
      const deposit = known ?? addDeposit(context, depositId, { accountId, assetId, amount, reference });
      if (deposit.accountId !== accountId || deposit.assetId !== assetId || deposit.amount !== amount) {
        return reject("DepositConflict");
      }
      if (status === Credited && deposit.status === Pending) receive(context, depositId, dayOf(now));
      if (status === Reversed && deposit.status !== Reversed) reverse(context, depositId, dayOf(now));
      return { depositId, ...deposit };
    },
  }),

  ReleaseDeposit: command({
    ...BY_STAFF,
    doc: "Credits a held deposit, whatever the customer's level.",
    fields: { depositId, note },
    handle({ depositId, note }, context) {
      const deposit = context.state.deposits.get(depositId);
      if (deposit?.status !== Held) return context.reject("DepositNotHeld");
      if (isClosed(context, deposit.accountId)) return context.reject("DepositToClosedAccount");
      record(context, deposit.accountId, `Released deposit ${deposit.reference}`, note);
      release(context, depositId, deposit.accountId);
    },
  }),
};

export const depositQueries = {
  DepositInstructions: query({
    doc: "Tells a customer where to pay.",
    fields: { accountId, assetId },
    reply: instructions,
    handle: (wallet, context) => checkMayDeposit(context, wallet) ?? instructionsOf(context, wallet),
  }),

  CustomerDeposits: query({
    doc: "Lists an account's deposits of the last 400 days.",
    fields: { accountId, beforeId: optional(id("last deposit of the previous page")) },
    reply: {
      accountId,
      deposits: group(PAGE_ROWS, "deposits, newest first", { depositId, ...depositFields }),
    },
    handle({ accountId, beforeId = Infinity }, { state }) {
      const rows = state.deposits.find(
        "byAccount",
        { accountId },
        { reverse: true, keys: { lt: beforeId }, limit: PAGE_ROWS },
      );
      return {
        accountId,
        deposits: rows.map(([depositId, row]) => ({ depositId, ...row })),
      };
    },
  }),
};

/** Stores the provider's answer. An address that two customers had would credit the wrong one. */
export function storeAddress({ state }: Changing, wallet: Wallet, address: string): void {
  const isUsable =
    address !== "" && state.addresses.find("byAddress", { assetId: wallet.assetId, address }).length === 0;
  const row = state.addresses.get(keyOf(wallet))!;
  if (row.address !== "") return;
  Object.assign(
    row,
    isUsable ? { address, problem: "" } : { problem: "The provider has given no address. Try again later." },
  );
}

/** Forgets old deposits. @returns false if there is no room for another one */
export function makeRoom({ state: { deposits }, now }: Changing): boolean {
  for (const status of [Pending, Credited, Reversed]) {
    for (const [key, { seenAtUs }] of deposits.find("byStatus", { status }, { limit: 2 })) {
      if (seenAtUs < keptSince(now)) deposits.delete(key);
    }
  }
  return deposits.size < ROWS_MAX;
}

export function addDeposit(context: Writing, depositId: number, payment: Payment): Deposit {
  context.state.deposits.set(depositId, { seenAtUs: context.now, ...payment });
  return change(context, depositId, { status: Pending });
}

/** Books a pending deposit that has become final. */
export function receive(context: Changing, depositId: number, day: string): void {
  const deposit = context.state.deposits.get(depositId)!;
  const { accountId, assetId, amount, reference: text } = deposit;
  book(context, `deposit-${depositId}`, {
    assetId,
    day,
    cause: Cause.HeldDeposit,
    bankAmount: amount,
    accountId,
    text,
  });
  if (!isAllowed(context, deposit)) change(context, depositId, { status: Held });
  else release(context, depositId, accountId);
}

/** Credits a deposit that has arrived, whatever the customer's level. */
export function release(context: Changing, depositId: number, accountId: number): void {
  credit(context, depositId);
  settle(context, accountId);
}

export function creditHeldDeposits(context: Changing, accountId: number): void {
  const held = context.state.deposits.find("byAmount", { accountId, status: Held }, { limit: PAGE_ROWS });
  for (const [depositId, deposit] of held) {
    if (isAllowed(context, deposit)) credit(context, depositId);
  }
}

export function reverse(context: Changing, depositId: number, day: string): void {
  const { status } = context.state.deposits.get(depositId)!;
  const deposit = change(context, depositId, { status: Reversed, reversedAtUs: context.now });
  if (status === Credited) charge(context, `reversal-${depositId}`, deposit, day);
  if (status !== Held) return;
  notifyOfRecall(context, depositId, deposit);
  close(context, `deposit-${depositId}`);
  addToTotals(context, { assetId: deposit.assetId, day, bankAmount: -deposit.amount, ledgerAmount: 0 });
}

/** Takes from a customer what the bank has taken from the venue. Money in orders and unpaid withdrawals is not spent yet. */
export function charge(context: Changing, differenceId: string, payment: Payment, day: string): void {
  if (context.version < SHARED_FACTS) return legacy.chargeOwnDebt(context, differenceId, payment, day);
  const { accountId, assetId, amount, reference } = payment;
  freeMoney(context, payment, "A deposit was reversed");
  const debt = { accountId, assetId, amount, reference, label: differenceId, dueAtUs: timeOf(day) };
  notifyOfRecall(context, context.commit("accounts.charge-account", debt).debtId, payment);
}

function credit(context: Changing, depositId: number): void {
  const { accountId, assetId, amount, reference } = change(context, depositId, {
    status: Credited,
    creditedAtUs: context.now,
  });
  const { isRepeated } = context.commit("accounts.credit-deposit", { accountId, assetId, amount, reference });
  book(context, `deposit-${depositId}`, { assetId, cause: Cause.HeldDeposit, ledgerAmount: amount });
  if (!isRepeated) return;
  // An operator has credited this reference by hand, which is now explained.
  const direct = context.state.differences.find("byAccount", { accountId, cause: Cause.Direct });
  const [differenceId = `repeat-${depositId}`] = direct.find(([, { text }]) => text === reference) ?? [];
  book(context, differenceId, {
    assetId,
    cause: Cause.Direct,
    ledgerAmount: -amount,
    accountId,
    text: reference,
  });
}

const isAllowed = (context: Changing, payment: Payment): boolean =>
  (!isClosed(context, payment.accountId) && isWithinLevel(context, payment)) || isRepayment(context, payment);

function isRepayment(context: Changing, { accountId, assetId, amount }: Payment): boolean {
  const debts = debtsOf(context, accountId).filter((debt) => debt.assetId === assetId);
  return amount <= debts.reduce((sum, debt) => sum + debt.amount, 0);
}

function isWithinLevel(context: Changing, { accountId, assetId, amount }: Payment): boolean {
  const { mayDeposit, limits } = levelOf(context, accountId);
  const limit = limits.find((each) => each.assetId === assetId)?.depositAmount;
  if (!mayDeposit || limit === undefined) return mayDeposit;
  const today = context.state.deposits.find("byCredit", {
    accountId,
    assetId,
    creditedAtUs: { gte: startOfDay(context.now) },
  });
  return today.reduce((sum, [, row]) => sum + row.amount, amount) <= limit;
}

function change({ state, publish }: Changing, depositId: number, changes: Partial<Deposit>): Deposit {
  const deposit = Object.assign(state.deposits.get(depositId)!, changes);
  publish("DepositChanged", { depositId, ...deposit });
  return deposit;
}

function checkMayDeposit(context: Reading, { accountId, assetId }: Wallet): Refusal | undefined {
  const { state, reject } = context;
  if (!state.customers.has(accountId)) return reject("NotEnrolled", accountId);
  if (!state.methods.has(assetId)) return reject("NoFundingMethod");
  if (debtsOf(context, accountId).some((debt) => debt.assetId === assetId)) return undefined;
  if (isClosed(context, accountId)) return reject("CustomerBlocked");
  const { mayDeposit, limits } = levelOf(context, accountId);
  const isBarred = limits.some((each) => each.assetId === assetId && each.depositAmount === 0);
  return mayDeposit && !isBarred ? undefined : reject("LevelTooLow");
}

function instructionsOf({ state }: Reading, wallet: Wallet): Values<typeof instructions> {
  const { iban, holder } = state.methods.get(wallet.assetId)!;
  if (iban !== "") {
    return { ...wallet, address: iban, holder, reference: depositReference(wallet.accountId), problem: "" };
  }
  const { address = "", problem = "" } = state.addresses.get(keyOf(wallet)) ?? {};
  return { ...wallet, address, holder: "", reference: "", problem };
}

const keyOf = ({ accountId, assetId }: Wallet): string => `${accountId} ${assetId}`;
