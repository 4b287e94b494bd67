/*
 * Whether a customer may act. The accounts service keeps the blocks, and this extension sets and lifts only its own.
 *
 * Invariant: a customer whose level may not trade has a block for it. A `beforeOrder` hook would be simpler, but would run for the
 * orders of all accounts.
 */
import type { ChangedBlock } from "@lockstep/domain/accounts/accounts-hooks";
import { legacy } from "./added-legacy.ts";
import { type Changing, type Looking, record } from "./handlers.ts";
import { levelOf } from "./levels.ts";
import { NAME } from "./model.ts";
import { notify } from "./notices.ts";
import { SHARED_FACTS } from "./versions.ts";

type OwnReason = "level" | "suspended" | "closed";
/** "other" stands for the blocks of operators and of other extensions. */
type Reason = OwnReason | "debt" | "other";

export function blocksOf({ ask }: Looking, accountId: number): Reason[] {
  return ask("accounts.account-blocks", { accountId }).blocks.map(({ extension, reason }) =>
    extension === NAME || (extension === undefined && reason === "debt") ? (reason as Reason) : "other",
  );
}

/** True for a customer who is suspended, closed or in debt. */
export function isBlocked(context: Looking, accountId: number): boolean {
  if (context.version < SHARED_FACTS) return legacy.hasOwnBlock(context, accountId);
  return blocksOf(context, accountId).some((reason) => reason !== "level" && reason !== "other");
}

export const isClosed = (context: Looking, accountId: number): boolean =>
  context.version >= SHARED_FACTS && blocksOf(context, accountId).includes("closed");

/** Sets a block and cancels the account's orders, or lifts it. */
export function setBlock(context: Changing, accountId: number, reason: OwnReason, isSet: boolean): void {
  // @before customers 2
  legacy.handOver(context, accountId);
  context.commit("accounts.set-block", { accountId, reason, isSet });
  if (isSet) context.commit("exchange.cancel-all-orders", { accountId });
}

/** Pays debts from free money, and sets or lifts the level's block. Call it after each change of a customer's level or money. */
export function settle(context: Changing, accountId: number): void {
  if (context.version < SHARED_FACTS) return legacy.settleOwnDebts(context, accountId);
  // @before customers 2
  legacy.handOver(context, accountId);
  const [blocks, { mayTrade }] = [blocksOf(context, accountId), levelOf(context, accountId)];
  if (blocks.includes("level") === mayTrade) setBlock(context, accountId, "level", !mayTrade);
  if (blocks.includes("debt")) context.commit("accounts.pay-debts", { accountId });
}

export function afterBlock(changed: ChangedBlock, context: Changing): void {
  const { accountId, extension, reason, isSet, wasSuspended, changedBy } = changed;
  const customer = context.state.customers.get(accountId);
  if (customer === undefined) return;
  if (changedBy !== context.self && (extension !== "" || reason !== "debt")) {
    record(context, accountId, isSet ? "Halted the account" : "Ended a halt", extension);
  }
  if (!isSet) return;
  if (extension === NAME && reason === "closed") return notify(context, accountId, "closed");
  const isJoining = reason === "level" && customer.joinedAtUs === context.now;
  // A debt may have been paid within the same command.
  if (!wasSuspended && !isJoining && blocksOf(context, accountId).length > 0) {
    notify(context, accountId, "blocked");
  }
}
