// Saved destinations. The wait for a new one begins when its email is sent, so that a mail outage does not help a thief.
import { ibanIn } from "@lockstep/domain/contract/values/iban";
import { type EffectCall, group } from "@lockstep/host/index";
import {
  assetOf,
  BY_GATEWAY,
  command,
  query,
  type Reading,
  record,
  type Row,
  type Values,
} from "./handlers.ts";
import {
  accountId,
  address,
  assetId,
  destinationFields,
  destinationId,
  type effectFields,
  holder,
} from "./model.ts";
import { levelOf } from "./standing.ts";

const DESTINATIONS_MAX = 20;

export const destinationCommands = {
  StoreDestination: command({
    ...BY_GATEWAY,
    doc: "Saves a destination for a customer who has just signed in, and emails them.",
    fields: { accountId, assetId, address, holder },
    reply: { destinationId, ...destinationFields },
    handle({ accountId, assetId, ...given }, context) {
      const { state, nextId, start, reject } = context;
      const [customer, method] = [state.customers.get(accountId), state.methods.get(assetId)];
      if (customer === undefined) return reject("NotEnrolled", accountId);
      if (method === undefined) return reject("NoFundingMethod");
      if (!levelOf(context, accountId).mayWithdraw) return reject("LevelTooLow");
      const [address, holder] = [addressIn(given.address, method), given.holder.trim()];
      if (address === undefined) return reject(method.iban === "" ? "BadPayoutAddress" : "BadPayoutIban");
      if (method.iban !== "" && holder === "") return reject("NoAccountHolder");
      if (method.iban !== "" && !/[A-Za-z]/.test(holder)) return reject("HolderNotInLatin");
      if (customer.mail === "") return reject("NoEmailForNotices");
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
        mail: customer.mail,
        assetCode,
        address,
        delayS: method.delayS,
      });
      record(context, accountId, `Saved a destination for ${assetCode}`, address);
      return {
        destinationId,
        ...state.destinations.set(destinationId, { accountId, assetId, address, holder }),
      };
    },
  }),

  RemoveDestination: command({
    doc: "Removes a saved destination.",
    fields: { accountId, destinationId },
    handle({ accountId, destinationId }, context) {
      const destination = context.state.destinations.get(destinationId);
      if (destination?.accountId !== accountId) return context.reject("DestinationNotSaved");
      record(context, accountId, "Removed a destination", destination.address);
      context.state.destinations.delete(destinationId);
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

export function findDestination(
  { state }: Reading,
  { accountId, assetId, address }: Pick<Row<"destinations">, "accountId" | "assetId" | "address">,
): [number, Readonly<Row<"destinations">>] | undefined {
  return state.destinations
    .find("byAccount", { accountId })
    .find(([, row]) => row.assetId === assetId && row.address === address);
}

export function announceDestination(
  { mail, assetCode, address, delayS }: Values<typeof effectFields.AnnounceDestination>,
  { sendEmail }: EffectCall,
): Promise<void> {
  const wait =
    delayS >= 7_200
      ? `${Math.floor(delayS / 3_600)} hours`
      : delayS >= 120
        ? `${Math.floor(delayS / 60)} minutes`
        : `${delayS} seconds`;
  const text = `A destination for ${assetCode} withdrawals was added to your account:

${address}

It can be used ${delayS === 0 ? "now" : `in ${wait}`}. If you did not add it, remove it on the Wallet screen, sign out on all devices, and contact us.
`;
  return sendEmail({ to: mail, subject: "New withdrawal destination", text });
}
