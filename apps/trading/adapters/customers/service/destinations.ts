// Saved destinations. The wait for a new one begins when its email is sent, so that a mail outage does not help a thief.
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { isEncrypted } from "@lockstep/domain/contract/values/personal";
import { group } from "@lockstep/host/index";
import {
  assetOf,
  BY_GATEWAY,
  command,
  query,
  type Changing,
  type Looking,
  record,
  type Row,
} from "./handlers.ts";
import { accountId, assetId, destinationFields, destinationId, payeeFields } from "./model.ts";
import { levelOf } from "./levels.ts";
import { mailOf } from "./notices.ts";
import { findDestination, stopUnpaid } from "./payout-check.ts";
import { isClosed } from "./standing.ts";
import { NOTICES, PAYOUT_CHECKS, PERSONAL_DATA, SHARED_FACTS } from "./versions.ts";

const DESTINATIONS_MAX = 20;

export const destinationCommands = {
  StoreDestination: command({
    ...BY_GATEWAY,
    doc: "Saves a destination for a customer who has just signed in, and emails them.",
    fields: { accountId, assetId, ...payeeFields },
    reply: { destinationId, ...destinationFields },
    handle({ accountId, assetId, ...given }, context) {
      const { state, nextId, start, reject } = context;
      const [customer, method] = [state.customers.get(accountId), state.methods.get(assetId)];
      if (customer === undefined) return reject("NotEnrolled", accountId);
      if (method === undefined) return reject("NoFundingMethod");
      if (isClosed(context, accountId)) return reject("CustomerBlocked");
      if (!levelOf(context, accountId).mayWithdraw) return reject("LevelTooLow");
      const [address, holder] = [storedAddress(context, given.address, method), given.holder.trim()];
      if (address === undefined) return reject(method.iban === "" ? "BadPayoutAddress" : "BadPayoutIban");
      if (method.iban !== "" && holder === "") return reject("NoAccountHolder");
      if (method.iban !== "" && !isInLatin(holder)) return reject("HolderNotInLatin");
      if (mailOf(context, customer) === "") return reject("NoEmailForNotices");
      const known = findDestination(context, { accountId, assetId, address });
      if (known !== undefined && known[1].holder === holder) return { destinationId: known[0], ...known[1] };
      if (known !== undefined) state.destinations.delete(known[0]);
      if (state.destinations.find("byAccount", { accountId }).length >= DESTINATIONS_MAX) {
        return reject("TooManySavedDestinations");
      }

      const destinationId = nextId();
      const assetCode = assetOf(context, assetId)?.code ?? "";
      start("AnnounceDestination", {
        destinationId,
        ...(context.version < SHARED_FACTS
          ? { mail: customer.mail }
          : { mail: "", principalId: customer.principalId }),
        assetCode,
        address,
        delayS: method.delayS,
      });
      record(context, accountId, `Saved a destination for ${assetCode}`, recorded(context, address));
      if (known !== undefined) stopPayoutsTo(context, known[1]);
      return {
        destinationId,
        ...state.destinations.set(destinationId, { accountId, assetId, address, holder }),
      };
    },
  }),

  RemoveDestination: command({
    doc: "Removes a saved destination, and ends the withdrawals to it that await their approval or their payment file.",
    fields: { accountId, destinationId },
    handle({ accountId, destinationId }, context) {
      const destination = context.state.destinations.get(destinationId);
      if (destination?.accountId !== accountId) return context.reject("DestinationNotSaved");
      record(context, accountId, "Removed a destination", recorded(context, destination.address));
      context.state.destinations.delete(destinationId);
      stopPayoutsTo(context, destination);
    },
  }),
};

export const destinationQueries = {
  SavedDestinations: query({
    doc: "Lists an account's saved destinations.",
    fields: { accountId },
    reply: {
      accountId,
      destinations: group(DESTINATIONS_MAX, "destinations, oldest first", {
        destinationId,
        ...destinationFields,
      }),
    },
    handle: ({ accountId }, { state }) => ({
      accountId,
      destinations: state.destinations
        .find("byAccount", { accountId })
        .map(([destinationId, row]) => ({ destinationId, ...row })),
    }),
  }),
};

/** Reads an address as it is stored. Only the provider knows the format of its own. */
export function addressIn(text: string, { iban }: Readonly<Row<"methods">>): string | undefined {
  return iban === "" ? /^[!-~]+$/.exec(text.trim())?.[0] : ibanIn(text);
}

/** Reads the address of a request. The node has done so before it encrypted it. */
export const storedAddress = (
  { version }: Looking,
  text: string,
  method: Readonly<Row<"methods">>,
): string | undefined => (version >= PERSONAL_DATA && isEncrypted(text) ? text : addressIn(text, method));

/** A token has such letters, too. */
export const isInLatin = (holder: string): boolean => /[A-Za-z]/.test(holder);

/** The record of actions is kept for ever, so it gets only the end of an address that no erasure would reach. */
export const recorded = ({ version }: Looking, address: string): string =>
  version < NOTICES || (version >= PERSONAL_DATA && isEncrypted(address)) ? address : `…${address.slice(-4)}`;

function stopPayoutsTo(context: Changing, { accountId, assetId, address }: Row<"destinations">): void {
  if (context.version < PAYOUT_CHECKS) return;
  const method = context.state.methods.get(assetId)!;
  stopUnpaid(
    context,
    accountId,
    "Its destination was removed",
    (each) =>
      each.assetId === assetId && (addressIn(each.destination, method) ?? each.destination) === address,
  );
}
