/*
 * The names and addresses of principals that can be erased. Staff get no key, so that an operator's access does not depend on
 * one.
 *
 * A text by which somebody is looked up has a key of its own, since the request names no principal. That key is apart from the
 * one that other services have for the same address, so erasing a guest locks no trader out. All other texts have the principal's key.
 */
import type { VariableField } from "../contract/contract.ts";
import { Role } from "../contract/context.ts";
import { personal, utf8 } from "../contract/fields.ts";
import { PERSONAL_DATA } from "./access-versions.ts";

export const IDENTITY_KEY = "access.identity";

/** `Access.beforeEncryption` chooses its key. */
export const personalText = (bytesMax: number, doc: string): VariableField<"utf8"> =>
  personal(utf8(bytesMax, doc), { since: PERSONAL_DATA });

/** Staff must be able to sign in while the keyring is repaired. */
export const signInText = (bytesMax: number, doc: string): VariableField<"utf8"> => ({
  ...utf8(bytesMax, doc),
  personal: { since: PERSONAL_DATA, of: [], isDispensable: true },
});

export const isStaff = (roles: number = 0): boolean => (roles & ~(Role.Trader | Role.MarketMaker)) !== 0;
