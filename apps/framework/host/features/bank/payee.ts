// The EPC's rules for the parties of a credit transfer. Countries join SEPA, and the libraries' tables change, so a replayed
// handler must not call these checks: a route does, and logs their result.
import { type BankAccount, ibanIn } from "@lockstep/domain/contract/values/iban";
import { countrySpecs, isQRIBAN } from "ibantools";
import { sepaName, sepaText } from "./sepa-text.ts";

export interface PostalAddress {
  /** With the building's number. */
  readonly street: string;
  /** Empty where there is none. */
  readonly postcode: string;
  readonly town: string;
  /** ISO 3166 code, such as `DE`. */
  readonly country: string;
}

export interface Party extends BankAccount {
  readonly postalAddress?: PostalAddress | undefined;
}

export interface PartyProblem {
  /** What has to be corrected. `payerAddress` is the paying account's address, which the payee cannot give. */
  readonly field: "iban" | "holder" | "postalAddress" | "payerAddress";
  /** Cause and remedy, for the person who entered it. */
  readonly problem: string;
}

/** The party as a payment file names it. Checking that again changes nothing. */
export type PartyCheck = Party | PartyProblem;

export const NAME_LENGTH_MAX = 70;

/** Countries by the first letters of their IBANs. Territories such as Jersey and Réunion use those of GB and FR. */
const EEA = new Set(
  "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IS IT LI LT LU LV MT NL NO PL PT RO SE SI SK".split(" "),
);
const SEPA = new Set([...EEA, ..."AD AL CH GB GI MC MD ME MK RS SM VA".split(" ")]);

/** Checks that an account in this currency can pay a payee. */
export function checkPayee(payee: Party, from: Omit<Party, "holder">, currency: string = "EUR"): PartyCheck {
  const to = checkAccount(payee);
  if ("problem" in to) return to;
  if (isQRIBAN(to.iban)) {
    return { field: "iban", problem: "A QR-IBAN only receives QR-bills. Enter the account's ordinary IBAN." };
  }
  if (!isSepaAccount(from, currency)) return to;
  if (!SEPA.has(countryOf(to))) {
    return {
      field: "iban",
      problem: `SEPA transfers do not reach ${countryName(to)}. Enter an account in a SEPA country.`,
    };
  }
  const outside = [from, to].find((each) => each.iban !== "" && !EEA.has(countryOf(each)));
  if (outside === undefined || from.postalAddress !== undefined) return to;
  return {
    field: "payerAddress",
    problem: `A transfer to or from ${countryName(outside)} must name our postal address. Staff have to add it to our bank details first.`,
  };
}

/** Checks any account by itself, such as the one that pays. */
export function checkAccount(account: Party): PartyCheck {
  const iban = ibanIn(account.iban);
  const length = iban && countrySpecs[countryOf({ iban })]?.chars;
  // 00, 01 and 99 pass the division in place of 97, 98 and 02.
  if (!iban || !length || /^..(0[01]|99)/.test(iban)) {
    return { field: "iban", problem: "This is not a valid IBAN. Check it for typing errors." };
  }
  if (iban.length !== length) {
    return {
      field: "iban",
      problem: `An IBAN of ${countryName({ iban })} has ${length} characters, and this one has ${iban.length}.`,
    };
  }
  const holder = sepaName(account.holder, NAME_LENGTH_MAX);
  if (holder === undefined) {
    return {
      field: "holder",
      problem: "Enter the account holder's name in Latin letters, as the bank spells it.",
    };
  }
  if (account.postalAddress === undefined) return { iban, holder };
  const postalAddress = checkAddress(account.postalAddress);
  return "problem" in postalAddress ? postalAddress : { iban, holder, postalAddress };
}

/** True if the account pays by SEPA. One whose IBAN is still empty is taken to be in the EEA. */
export const isSepaAccount = (account: Pick<Party, "iban">, currency: string): boolean =>
  currency === "EUR" && (account.iban === "" || SEPA.has(countryOf(account)));

function checkAddress(address: PostalAddress): PostalAddress | PartyProblem {
  const [street, town] = [sepaName(address.street, 70), sepaName(address.town, 35)];
  if (street === undefined || town === undefined) {
    return { field: "postalAddress", problem: "Enter the street and the town in Latin letters." };
  }
  const country = address.country.trim().toUpperCase();
  if (!Object.hasOwn(countrySpecs, country)) {
    return {
      field: "postalAddress",
      problem: "Enter the country as its code of two letters, such as DE or GB.",
    };
  }
  return { street, postcode: sepaText(address.postcode, 16), town, country };
}

const countryOf = ({ iban }: Pick<Party, "iban">): string => iban.slice(0, 2);
const countryName = (account: Pick<Party, "iban">): string =>
  new Intl.DisplayNames("en", { type: "region" }).of(countryOf(account))!;
