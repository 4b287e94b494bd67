import type { VariableField } from "../contract/contract.ts";
import { personal, utf8 } from "../contract/fields.ts";
import { PERSONAL_DATA } from "./accounts-versions.ts";

/** Names the key of all texts about a principal's accounts, in any service: `erase({ [OWNER_KEY]: principalId })`. */
export const OWNER_KEY = "accounts.ownerId";

/** `AccountsOffice.beforeEncryption` chooses its key. */
export const ownersText = (bytesMax: number, doc: string): VariableField<"utf8"> =>
  personal(utf8(bytesMax, doc), { since: PERSONAL_DATA });

export const DESTINATION = "destination";

/**
 * Lists the texts that an extension's hooks must get unencrypted. A rule about a destination would let every token pass, so it
 * keeps its plain text, unless the extension declares `beforeEncryption` and thereby shows that it expects tokens.
 */
export function plainTextsOf(extension: object): string[] {
  const { beforePayout, afterWithdrawal, beforeEncryption } = extension as Record<
    string,
    (() => void) | undefined
  >;
  const isRead = [beforePayout, afterWithdrawal].some((hook) => hook?.toString().includes(DESTINATION));
  return isRead && beforeEncryption === undefined ? [DESTINATION] : [];
}
