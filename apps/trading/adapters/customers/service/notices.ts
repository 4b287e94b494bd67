/*
 * When customers get an email, and at which address. emails.ts has the texts.
 *
 * Invariant: no command fails for a notice. Only timers and after-hooks start one, as their last step, so a full queue loses only the email.
 */
import type { Collection } from "@lockstep/domain/accounts/accounts-hooks";
import type { Topic } from "./emails.ts";
import type { Changing, Looking, Row } from "./handlers.ts";
import { NOTICES, SHARED_FACTS } from "./versions.ts";

type Addressee = Pick<Row<"customers">, "principalId" | "mail">;

export function notify(
  { state, version, start }: Changing,
  accountId: number,
  topic: Topic,
  { assetId = 0, amount = 0 }: Partial<Collection> = {},
): void {
  if (version < NOTICES) return;
  start("NotifyCustomer", {
    principalId: state.customers.get(accountId)!.principalId,
    topic,
    assetId,
    amount,
  });
}

/** @param key id of the deposit or debt */
export function notifyOfRecall(
  { version, now, schedule }: Changing,
  key: number,
  { accountId, assetId, amount }: Collection,
): void {
  if (version >= NOTICES) schedule("RecallNoticeDue", now, key, { accountId, assetId, amount });
}

/** Returns addresses by principal. */
export function mailsOf({ ask, version }: Looking, customers: readonly Addressee[]): Map<number, string> {
  const principals = customers.map(({ principalId }) => ({ principalId }));
  const found =
    version < SHARED_FACTS ? customers : ask("access.notice-addresses", { principals, words: "" }).addresses;
  return new Map(found.map(({ principalId, mail }) => [principalId, mail]));
}

export const mailOf = (context: Looking, customer: Addressee): string =>
  mailsOf(context, [customer]).get(customer.principalId) ?? "";
