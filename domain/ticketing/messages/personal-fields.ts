import type { VariableField } from "../../contract/contract.ts";
import { personal, utf8 } from "../../contract/fields.ts";
import { PERSONAL_DATA } from "../ticketing-versions.ts";

const since = PERSONAL_DATA;

// Personal data of guests. Handlers see tokens in their place.

type Text = VariableField<"utf8">;

export const emailAddress = (doc: string): Text => personal(utf8(254, doc), { since });

/** Name of a guest. @param of fields whose key encrypts it; without any, it has its own, as at the window */
export const guestName = (doc: string, ...of: string[]): Text => personal(utf8(100, doc), { since, of });

/** The first line has the same key as that name at the window. */
export const recipient: Text = personal(utf8(400, "name and address of the school or group"), {
  since,
  byFirstLine: true,
});

export const iban: Text = personal(utf8(34, "IBAN for refunds, without spaces; empty if unknown"));
export const holder: Text = personal(utf8(140, "name of the holder of that account"), { of: "iban" });
