import { trading } from "@lockstep/trading/feature";
import { defineExtension, EffectFailed } from "@lockstep/host/index";
import { customerCommands, customerQueries } from "./customers.ts";
import { depositCommands, depositQueries, storeAddress } from "./deposits.ts";
import { announceDestination, destinationCommands, destinationQueries } from "./destinations.ts";
import { address, channels, effectFields, enums, events, rejections, state, uses } from "./model.ts";
import { paymentFileCommands, paymentFileQueries } from "./payment-files.ts";
import { afterFunding, reconciliationCommands, reconciliationQueries } from "./reconciliation.ts";
import { settingCommands, settingQueries } from "./settings.ts";
import { expirePending, statementCommands } from "./statements.ts";
import { afterWithdrawal, checkOutflow, withdrawalCommands, withdrawalQueries } from "./withdrawals.ts";

export const customersExtension = defineExtension(trading, {
  name: "customers",
  doc: "Customers with verification levels, their deposits and withdrawals, and the comparison with the bank.",
  module: import.meta.url,
  uses,
  enums,
  state,
  channels,
  events,
  rejections,
  history: { Actions: "Acted", SignIns: "SignedIn", DepositSteps: "DepositChanged" },
  access: {
    FundingMethods: "everyone",
    Customer: "owner",
    RequestDepositAddress: "owner",
    DepositInstructions: "owner",
    CustomerDeposits: "owner",
    deposits: "owner",
    StoreDestination: "owner",
    RemoveDestination: "owner",
    SavedDestinations: "owner",
    StartWithdrawal: "owner",
    CustomerWithdrawals: "owner",
  },
  commands: {
    ...settingCommands,
    ...customerCommands,
    ...depositCommands,
    ...destinationCommands,
    ...withdrawalCommands,
    ...paymentFileCommands,
    ...statementCommands,
    ...reconciliationCommands,
  },
  queries: {
    ...settingQueries,
    ...customerQueries,
    ...depositQueries,
    ...destinationQueries,
    ...withdrawalQueries,
    ...paymentFileQueries,
    ...reconciliationQueries,
  },
  timers: { PendingDepositExpires: { handle: (timer, context) => expirePending(timer, context) } },
  effects: {
    CreateAddress: {
      doc: "Has the provider make a customer's deposit address.",
      fields: effectFields.CreateAddress,
      result: { address },
      async run({ accountId, assetCode }, { options }) {
        if (options.production || !options.demo) {
          throw new EffectFailed("this venue has no provider of deposit addresses");
        }
        return { address: `simulated-${assetCode.toLowerCase()}-${accountId}` };
      },
      handle: (outcome, context) =>
        storeAddress(context, outcome.fields, outcome.status === "succeeded" ? outcome.result.address : ""),
    },
    AnnounceDestination: {
      doc: "Emails a customer about a new destination.",
      fields: effectFields.AnnounceDestination,
      run: (fields, call) => announceDestination(fields, call),
      handle({ fields, status }, { state: { destinations }, now }) {
        const destination = destinations.get(fields.destinationId);
        if (destination !== undefined && status === "succeeded") {
          destination.usableAtUs = now + fields.delayS * 1_000_000;
        }
      },
    },
  },
  beforeTransfer: checkOutflow,
  beforeWithdrawal: checkOutflow,
  afterWithdrawal,
  afterFunding,
});
