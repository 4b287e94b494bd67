// The banks' rules for payees change over time, so gateways apply them, and no replayed handler does.
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { Problem } from "@lockstep/gateway/problem";
import type { SignatureKey } from "@lockstep/gateway/requests/idempotency";
import {
  checkPayee,
  type Party,
  type PartyCheck,
  type PartyProblem,
  type PostalAddress,
} from "@lockstep/host/features/bank/payee";
import type { Replied, Sent } from "../api.ts";
import type { Requests } from "./requests.ts";

type Destination = Sent<"customers.store-destination">;

/** Reads the venue's account from a funding method or a payment file. */
export function payerOf({
  iban,
  holder,
  street = "",
  postcode = "",
  town = "",
  country = "",
}: Party & Partial<PostalAddress>): Party {
  return { iban, holder, ...(country !== "" && { postalAddress: { street, postcode, town, country } }) };
}

/** @returns it with the holder as a payment file spells it. @throws Problem if no bank would pay it */
export async function checkedDestination(requests: Requests, destination: Destination): Promise<Destination> {
  const { assetId, address = "", holder = "" } = destination;
  // The service has rejections of its own for wrong check digits, and for a name without Latin letters.
  if (ibanIn(address) === undefined) return destination;
  const payee = await checkFor(requests, assetId, { iban: address, holder });
  if (!("problem" in payee)) return { ...destination, holder: payee.holder };
  if (!/[A-Za-z]/.test(holder)) return destination;
  throw problemOf(payee);
}

/** Checks the payee again, which may be unsaved or older than the rules, and requests the withdrawal. */
export async function startWithdrawal(
  requests: Requests,
  fields: Sent<"customers.start-withdrawal">,
  key: string | SignatureKey | undefined,
): Promise<Replied<"customers.start-withdrawal">> {
  const { accountId, assetId } = fields;
  const address = ibanIn(fields.address ?? "");
  if (address !== undefined) {
    const { destinations } = await requests.ask("customers.saved-destinations", { accountId });
    const holder =
      destinations.find((each) => each.assetId === assetId && each.address === address)?.holder ??
      (await requests
        .ask("customers.customer", { accountId })
        .then(({ isTrusted, name }) => (isTrusted ? name : "")));
    const payee = holder ? await checkFor(requests, assetId, { iban: address, holder }) : undefined;
    if (payee !== undefined && "problem" in payee) throw problemOf(payee);
  }
  return requests.send("customers.start-withdrawal", fields, key);
}

/** Passes any payee of an asset that is in no bank account. */
async function checkFor(requests: Requests, assetId: number, payee: Party): Promise<PartyCheck> {
  const { methods } = await requests.ask("customers.funding-methods", {});
  if (!methods.some((each) => each.assetId === assetId && each.iban !== "")) return payee;
  const method = await requests.methodOf(assetId);
  return checkPayee(payee, payerOf(method), method.code);
}

const problemOf = ({ field, problem }: PartyProblem): Problem =>
  new Problem("INVALID_PARAMETER", problem, { field: field === "holder" ? "holder" : "address" });
