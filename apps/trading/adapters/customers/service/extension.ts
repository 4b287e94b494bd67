import { defineExtension, EffectFailed } from "@lockstep/host/index";
import { addLegacy } from "./added-legacy.ts";
import { journalOf } from "./bank-books.ts";
import { closureCommands } from "./closure.ts";
import { customerCommands, customerQueries } from "./customers.ts";
import { afterDebt } from "./debts.ts";
import { depositCommands, depositQueries, storeAddress } from "./deposits.ts";
import { destinationCommands, destinationQueries } from "./destinations.ts";
import { announceDestination, notifyCustomer } from "./emails.ts";
import * as legacy from "./legacy/legacy.ts";
import {
  address,
  channels,
  effectFields,
  enums,
  events,
  NAME,
  rejections,
  state,
  timerFields,
  uses,
} from "./model.ts";
import { notify } from "./notices.ts";
import { paymentFileCommands, paymentFileQueries } from "./payment-files.ts";
import { beforePayout, checkOutflow } from "./payout-check.ts";
import { expirePending } from "./pending-transfers.ts";
import { beforeEncryption } from "./personal-texts.ts";
import { product } from "./product.ts";
import { afterFunding, reconciliationCommands, reconciliationQueries } from "./reconciliation.ts";
import { searchQueries } from "./search.ts";
import { settingCommands, settingQueries } from "./settings.ts";
import { afterWithdrawalLimit, recordFunding, recordTransfer } from "./staff-actions.ts";
import { afterBlock, settle } from "./standing.ts";
import { statementCommands, statementQueries } from "./statements.ts";
import { afterWithdrawal, withdrawalCommands, withdrawalQueries } from "./withdrawals.ts";

addLegacy(legacy);

export const customersExtension = defineExtension(product, {
  name: NAME,
  doc: "Customers with verification levels, their deposits and withdrawals, and the comparison with the bank.",
  module: import.meta.url,
  version: 5,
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
    ...closureCommands,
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
    ...searchQueries,
    ...depositQueries,
    ...destinationQueries,
    ...withdrawalQueries,
    ...paymentFileQueries,
    ...statementQueries,
    ...reconciliationQueries,
  },
  beforeEncryption,
  migrations: {
    // @before customers 2
    KeepFiles: { table: "batches", handle: ({ key }, context) => legacy.keepFile(context, key) },
    // @before customers 2
    HandOverFacts: { table: "customers", handle: ({ key }, context) => settle(context, key) },
    // @before customers 2
    MoveUnassigned: {
      table: "differences",
      handle: ({ key }, context) => legacy.moveUnassigned(context, key),
    },
    // @before customers 2
    MoveFingerprints: {
      table: "entries",
      handle: ({ key }, context) => legacy.moveFingerprints(context, key),
    },
  },
  timers: {
    RecallNoticeDue: {
      fields: timerFields.RecallNoticeDue,
      handle: (recall, context) => notify(context, recall.accountId, "recalled", recall),
    },
    EntryTextsExpire: { handle: ({ key }, context) => journalOf(context).dropTexts(key) },
    PendingDepositExpires: { handle: (timer, context) => expirePending(timer, context) },
  },
  effects: {
    CreateAddress: {
      doc: "Has the provider make a customer's deposit address.",
      fields: effectFields.CreateAddress,
      result: { address },
      run: () => Promise.reject(new EffectFailed("this venue has no provider of deposit addresses")),
      handle: (outcome, context) =>
        storeAddress(context, outcome.fields, outcome.status === "succeeded" ? outcome.result.address : ""),
    },
    NotifyCustomer: {
      doc: "Emails a customer about a withdrawal, a reversal or a block.",
      fields: effectFields.NotifyCustomer,
      run: (fields, call) => notifyCustomer(fields, call),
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
  beforeTransfer: (transfer, context) => checkOutflow(transfer, context) ?? recordTransfer(transfer, context),
  beforeWithdrawal: checkOutflow,
  afterWithdrawal,
  beforePayout,
  afterBlock,
  afterDebt,
  afterWithdrawalLimit,
  afterFunding(movement, context) {
    afterFunding(movement, context);
    recordFunding(movement, context);
  },
});
