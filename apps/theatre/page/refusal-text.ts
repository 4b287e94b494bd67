import type { LockstepError } from "../client/index.ts";

/** What the screens call the fields that staff type into. */
const FIELDS: Readonly<Partial<Record<string, string>>> = {
  name: "name",
  guestName: "name",
  holder: "account holder",
  priceName: "price type",
  mail: "email address",
  code: "code",
  iban: "IBAN",
  plan: "seating plan",
  subject: "subject",
  text: "text",
  description: "description",
  label: "question",
  choices: "list of choices",
};

/** Sentences in place of those that name the API's fields. */
const STAFF_SENTENCES: Readonly<Partial<Record<string, string>>> = {
  NOT_EXTENDABLE: "This show gives a hold no more time. Sell the seats now, or reserve them for a guest.",
  PRODUCT_IN_USE:
    "This product has holds or tickets, so its quotas, its tax rate and whether it is an add-on must stay. Withdraw it and add another, or correct the rate under “Tax”.",
};

/** Returns the sentence of an error, without the field path and byte count that the gateway gives to developers. */
export function refusalText(error: unknown): string {
  const {
    message,
    code = "",
    problem: { field, value, expected } = {},
  } = error as Error & Partial<LockstepError>;
  if (typeof field !== "string") return STAFF_SENTENCES[code] ?? message;
  const name = FIELDS[field.split(".").at(-1)!] ?? (typeof value === "string" ? "entry" : "number");
  const lengthMax = Number(/at most (\d+) bytes/.exec(String(expected))?.[1]);
  const isTooLong = typeof value === "string" && lengthMax > 0;
  return isTooLong
    ? `The ${name} is too long. It may have ${lengthMax} plain letters, or fewer with accents.`
    : `The ${name} is not valid. Check what you have typed.`;
}
