// The tables, events and rejections of the extension. The other files of this folder have their handlers.
import { balanceFields, journalEnums } from "@lockstep/domain/bank/journal-fields";
import { journalTables } from "@lockstep/domain/bank/journal-state";
import {
  ascii,
  bool,
  enumeration,
  enumOf,
  group,
  i53,
  id,
  optional,
  personal,
  table,
  u32,
  u53,
  u8,
  utf8,
  whenAbsent,
} from "@lockstep/host/index";
import { PERSONAL_DATA } from "./versions.ts";

export const NAME = "customers";
export const DAY_US = 86_400_000_000;
/** Deposits, ended withdrawals and the entries of statements stay in memory this long. */
export const KEPT_DAYS = 400;
/** Most rows in each of those tables. */
export const ROWS_MAX = 1_000_000;
export const DIFFERENCES_MAX = 100_000;
export const PAGE_ROWS = 50;
export const METHODS_MAX = 200;

export const DepositStatus = { Pending: 1, Held: 2, Credited: 3, Reversed: 4 } as const;
export const PayoutStatus = {
  AwaitingApproval: 0,
  Paying: 1,
  Unknown: 2,
  Completed: 3,
  Failed: 4,
  Cancelled: 5,
  Returned: 6,
} as const;
export const Cause = {
  Unassigned: 1,
  HeldDeposit: 2,
  Debt: 3,
  Payout: 4,
  Return: 5,
  Direct: 6,
  BankGap: 7,
  LedgerGap: 8,
  PossibleDuplicate: 9,
} as const;
export const Booking = {
  Known: 1,
  Deposit: 2,
  Reversal: 3,
  Payout: 4,
  Return: 5,
  Unassigned: 6,
  Pending: 7,
} as const;

export const enums = {
  ...journalEnums,
  DepositStatus: enumeration("u8", {
    Pending: [DepositStatus.Pending, "the bank or provider has seen it, but it is not final"],
    Held: [DepositStatus.Held, "it has arrived, but the customer's level does not allow it"],
    Credited: [DepositStatus.Credited, "the account has the money"],
    Reversed: [DepositStatus.Reversed, "it was taken back, or never became final"],
  }),
  PayoutStatus: enumeration("u8", {
    AwaitingApproval: [PayoutStatus.AwaitingApproval, "an operator must approve it"],
    Paying: [PayoutStatus.Paying, "it is with the provider, or waits for its payment file or statement"],
    Unknown: [PayoutStatus.Unknown, "the provider may have paid it"],
    Completed: [PayoutStatus.Completed, "it was paid"],
    Failed: [PayoutStatus.Failed, "it was not paid; amount and fee are back"],
    Cancelled: [PayoutStatus.Cancelled, "it was cancelled; amount and fee are back"],
    Returned: [PayoutStatus.Returned, "it bounced; the amount is back"],
  }),
  Cause: enumeration("u8", {
    Unassigned: [Cause.Unassigned, "a statement entry that matches no customer or withdrawal"],
    HeldDeposit: [Cause.HeldDeposit, "a deposit that has arrived and is not credited"],
    Debt: [Cause.Debt, "a reversed deposit that the customer had spent"],
    Payout: [Cause.Payout, "a withdrawal on which the statements and the ledger disagree"],
    Return: [Cause.Return, "a bounced withdrawal on which they disagree"],
    Direct: [Cause.Direct, "money that an operator has moved with the accounts service"],
    BankGap: [Cause.BankGap, "part of the reported balance without entries, as when a statement is missing"],
    LedgerGap: [Cause.LedgerGap, "other money in the ledger, such as card payments for tickets"],
    PossibleDuplicate: [
      Cause.PossibleDuplicate,
      "an entry that may repeat another, or contradicts a closing balance; it does not count yet",
    ],
  }),
  Booking: enumeration("u8", {
    Known: [Booking.Known, "it was booked before"],
    Deposit: [Booking.Deposit, "a customer's deposit, credited or held"],
    Reversal: [Booking.Reversal, "a reversed deposit"],
    Payout: [Booking.Payout, "a paid withdrawal"],
    Return: [Booking.Return, "a bounced withdrawal"],
    Unassigned: [Booking.Unassigned, "it waits for staff"],
    Pending: [Booking.Pending, "the bank has not booked it yet"],
  }),
};

export const money = (doc: string) => u53(doc, "minor units of the asset");
export const signedMoney = (doc: string) => i53(doc, "minor units of the asset");
export const time = (doc: string) => u53(doc, "microseconds since 1970");
export const accountId = u32("the account");
export const assetId = u32("the asset");
export const depositId = id("the deposit");
export const withdrawalId = id("the withdrawal");
export const destinationId = id("the saved destination");
export const batchId = id("the payment file");
export const differenceId = utf8(80, "the difference");
export const level = u8("verification level");
export const day = ascii(10, "booking day, such as 2027-01-31");
/** A text about a customer. personal-texts.ts chooses its key. */
export const personalText = (bytesMax: number, doc: string) =>
  personal(utf8(bytesMax, doc), { since: PERSONAL_DATA });
export const note = personalText(300, "reason, for the record");
export const address = utf8(200, "IBAN, or address in the provider's format");
export const holder = utf8(140, "name of the account holder");
export const payeeFields = {
  address: personalText(address.bytesMax, address.doc),
  holder: personalText(holder.bytesMax, holder.doc),
};
export const name = personalText(100, "name of the customer");
export const mail = personalText(254, "email address for notices; empty without one");

export const levelFields = {
  name: utf8(40, "name of the level"),
  mayDeposit: bool("true if deposits are credited"),
  mayTrade: bool("true if the customer may place orders"),
  mayWithdraw: bool("true if the customer may withdraw; needs mayTrade"),
  isTrusted: whenAbsent(
    false,
    bool("true to allow transfers, unsaved destinations and accounts/request-withdrawal"),
  ),
  limits: group(METHODS_MAX, "limits per UTC day; assets that are not listed have none", {
    assetId,
    depositAmount: optional(money("most deposits that are credited")),
    withdrawalAmount: optional(money("most withdrawals, with their fees")),
  }),
  instructions: utf8(500, "tells customers of this level how to get verified; may have links"),
};

/** The venue's own, which SEPA asks for outside the EEA. All are empty without one. */
export const postalFields = {
  street: utf8(70, "street and number of the venue"),
  postcode: utf8(16, "its postcode"),
  town: utf8(35, "its town"),
  country: utf8(2, "its country, such as DE"),
};

export const methodFields = {
  iban: utf8(60, "the venue's bank account; empty if a provider holds the asset"),
  holder,
  feeAmount: money("fee that is deducted from each withdrawal"),
  minimumAmount: money("smallest withdrawal, with its fee"),
  feeAccountId: u32("account that gets the fees"),
  delayS: u32("wait before a new destination can be used", "seconds"),
  hasPayoutProvider: bool("true if a provider pays accounts/request-withdrawal from the bank account"),
  ...postalFields,
};

export const customerFields = {
  principalId: u32("owner of the account"),
  name,
  mail,
  level,
  isSuspended: bool("true if staff have suspended the customer"),
  joinedAtUs: time("time of the sign-up"),
};

export const depositFields = {
  accountId,
  assetId,
  amount: money("the amount"),
  status: enumOf("DepositStatus", "state of the deposit"),
  reference: ascii(128, "unique id of the payment, as in the account's statement"),
  seenAtUs: time("time of the first report"),
  creditedAtUs: optional(time("time of the credit")),
  reversedAtUs: optional(time("time of the reversal")),
};

export const destinationFields = {
  accountId,
  assetId,
  ...payeeFields,
  usableAtUs: optional(time("end of the wait; absent until the customer was sent the email")),
};

export const withdrawalFields = {
  accountId,
  assetId,
  amount: money("amount that is paid out, after the fee"),
  feeAmount: money("the fee"),
  status: enumOf("PayoutStatus", "state of the withdrawal"),
  ...payeeFields,
  note: personalText(300, "reference of the payment, or the reason why it was not made"),
  clientId: personalText(64, "the client's own id for it; may be empty"),
  requestedAtUs: time("time of the request"),
  changedAtUs: time("time of the last change"),
};

const sides = {
  bankAmount: signedMoney("change at the bank or provider"),
  ledgerAmount: signedMoney("change in the ledger"),
};

export const differenceFields = {
  assetId,
  day,
  cause: enumOf("Cause", "kind of the difference"),
  ...sides,
  accountId: u32("the account; 0 for none"),
  text: utf8(300, "reference or text of the payment"),
};

/** A command copies and checks each row that it finds, so every search of a command has an index that narrows it. */
export const state = {
  levels: table(level, levelFields),
  methods: table(assetId, methodFields),
  customers: table(
    accountId,
    {
      ...customerFields, // Since version 2, mail, isSuspended and isLocked stay blank.
      levelAtUs: time("time of the last decision on the level"),
      isLocked: bool("true if this extension has suspended the account"),
    },
    { byPrincipal: ["principalId"], byLevel: ["level"], byKey: [] },
  ),
  addresses: table(
    utf8(30, "account and asset"),
    { accountId, assetId, address, problem: utf8(300, "reason why the provider has given none") },
    { byAddress: ["assetId", "address"] },
  ),
  deposits: table(depositId, depositFields, {
    byAccount: ["accountId"],
    byReference: ["reference"],
    byAmount: ["accountId", "status", "assetId", "amount"],
    byCredit: ["accountId", "assetId", "creditedAtUs"],
    byStatus: ["status"],
  }),
  destinations: table(destinationId, destinationFields, { byAccount: ["accountId"] }),
  withdrawals: table(
    withdrawalId,
    {
      ...withdrawalFields,
      feeAccountId: u32("account that has the fee"),
      isManual: bool("true if it is paid by file"),
      batchId,
    },
    {
      byAccount: ["accountId"],
      byStatus: ["status", "assetId", "isManual", "batchId"],
      byKey: [],
      byAge: ["status"],
      byExport: ["status", "isManual", "batchId"],
      byBatch: ["batchId"],
      byClientId: ["accountId", "clientId"],
      byRequest: ["accountId", "assetId", "requestedAtUs"],
      byOwnStatus: ["accountId", "assetId", "status"],
    },
  ),
  batches: table(batchId, {
    createdAtUs: time("time of the export"),
    assetId,
    count: u32("number of its withdrawals"),
    iban: methodFields.iban,
    holder,
    ...postalFields,
  }),
  ...journalTables,
  // Since version 2, this table is empty. It keeps its place in the stored state.
  entries: table(
    id("statement entry"),
    {
      day,
      contentId: u53("fingerprint of its content"),
      occurrence: u32("counts the entries with this content, from 1"),
      bankId: u53("fingerprint of the bank's reference, or 0"),
    },
    { byContent: ["contentId"], byBankId: ["contentId", "bankId"], byDay: ["day"] },
  ),
  differences: table(differenceId, differenceFields, {
    byAsset: ["assetId", "day"],
    byAccount: ["accountId", "cause", "bankAmount"],
  }),
  // The open debts from reversals, for the note of a write-off. The accounts service has their amounts.
  debtors: table(differenceId, { accountId }),
  writeOffs: table(
    differenceId,
    {
      day,
      amount: money("part of a reversal that the customer has not paid, and that an undo must not credit"),
    },
    { byDay: ["day"] },
  ),
  days: table(
    utf8(30, "asset and day"),
    {
      assetId,
      day,
      ...sides,
      balance: optional(signedMoney("closing balance that the bank or provider has reported")),
      ...balanceFields,
    },
    { byAsset: ["assetId", "day"] },
  ),
};

export const channels = {
  deposits: { doc: "Each step of an account's deposits.", key: "accountId" },
  records: {
    doc: "Actions and sign-ins that concern an account; 0 has those of no account.",
    key: "accountId",
  },
};

export const events = {
  DepositChanged: { channel: "deposits", fields: { depositId, ...depositFields } },
  Acted: {
    channel: "records",
    fields: {
      accountId,
      principalId: u32("who did it; 0 for the verification provider"),
      action: utf8(300, "what was done"),
      note,
    },
  },
  SignedIn: {
    channel: "records",
    fields: {
      accountId,
      method: utf8(20, "mail, passkey or provider"),
      network: personalText(60, "network of the client's address"),
    },
  },
};

export const rejections = {
  NotEnrolled:
    "[Account {value}|The account] is not a customer's. An operator can enrol it under Customer funds.",
  AlreadyEnrolled: "The owner of this account is already a customer[, with account {value}].",
  UnknownLevel: "[Level {value}|The level] is not defined.",
  LevelInUse: "Customers have this level, so its right to trade cannot change. Move them to another level.",
  BadLevel:
    "A level needs a name and a number up to 9. Withdrawing needs the right to trade, and trust the right to withdraw.",
  LevelTooLow: "Your verification level does not allow this.",
  OverLevelLimit: "This exceeds your daily withdrawal limit[, of which {value:amount} is left].",
  CustomerBlocked: "Your account is blocked. Contact the exchange.",
  OnlyFromWallet: "Customers cannot transfer money, and withdraw it on the Wallet screen.",
  NoFundingMethod: "This asset cannot be deposited or withdrawn.",
  OtherFundingMethod: "Statements are for assets in a bank account, and providers' reports for the others.",
  TooManyFundingMethods: "At most 200 assets can have a funding method.",
  NoBankCurrency:
    "A bank account needs an asset with a three-letter currency code and at most three decimals.",
  NoFeeAccount: "A fee needs an account that gets it. Choose one of the exchange's own, not a customer's.",
  BadPayoutIban: "This is not a valid IBAN. Check it for typing errors.",
  NoAccountHolder: "Enter the name of the account holder.",
  HolderNotInLatin: "Write the account holder in Latin letters, as banks need it.",
  BadPayoutAddress: "An address consists of letters, digits and punctuation, without spaces.",
  NoEmailForNotices: "Add an email address first: we tell you of each new destination.",
  TooManySavedDestinations: "You can save 20 destinations. Remove one first.",
  DestinationNotSaved: "This destination is not saved. Add it on the Wallet screen.",
  DestinationTooNew:
    "This destination is new, and cannot be used [before {value:time}|until we have sent you an email about it].",
  BelowPayoutMinimum: "The amount is below the minimum[ of {value:amount}].",
  NotEnoughToWithdraw: "You have [only {value:amount}|less than this] free.",
  PayoutIdTaken: "Another withdrawal of yours has this client id.",
  UnknownPayout: "There is no such withdrawal by bank transfer in this asset.",
  NothingToExport: "No approved withdrawal waits for a payment file.",
  UnknownPaymentFile: "This payment file does not exist, or is no longer kept.",
  PaidByFile: "This asset is paid out by bank transfer. Withdraw it as a customer, on the Wallet screen.",
  FundingMethodChanged: "The asset is paid out in another way than when this withdrawal was requested.",
  PayoutUnderWay: "The withdrawal has ended, or is already in a payment file or with the provider.",
  AccountNotEmpty: "The customer still has a balance, a debt, or a deposit that is not credited.",
  AccountNotClosed: "Close the account first.",
  CustomerErased: "The customer was erased. Enrol the account again to reopen it.",
  BadDepositReport:
    "A report needs an amount, a reference without outer spaces, and the status pending, credited or reversed.",
  UnknownDepositAddress: "No customer has this deposit address.",
  DepositConflict: "A deposit with another account, asset or amount already has this reference.",
  DepositNotHeld: "The deposit is not held.",
  BadBookingDay: "The day must be a date such as 2027-01-31, and for a booking within the last 400 days.",
  UnknownDifference: "This difference does not exist, or was resolved.",
  NotAssignable:
    "Assign an unassigned entry to one account, withdrawal or payment file, or a loss on a withdrawal to an account.",
  DepositStillHeld: "Release a held deposit, or send it back with the customer's reference.",
  ReasonNeeded: "Enter a reason.",
  DepositToClosedAccount:
    "The account is closed. Send the deposit back with its reference, or reopen the account.",
  EntryDoesNotFit: "The entry does not cover the unconfirmed withdrawals of this file.",
  EntryNotPosted: "This entry has no booking that can be undone.",
  EntryStillPosted: "Money of this entry is booked. Undo that first.",
  DepositAlreadyRecalled: "The bank has recalled this deposit. Undo the entry of the recall first.",
  UploadOvertaken: "The bank journal is busy with another upload or with its migration. Try again.",
  FundingRecordsFull: "The limit of[ {value}] records is reached.",
} as const;

export const uses = [
  "accounts.account",
  "accounts.assets",
  "accounts.balance",
  "accounts.conservation",
  "accounts.open-account",
  "accounts.suspend-account",
  "accounts.credit-deposit",
  "accounts.reverse-deposit",
  "accounts.transfer",
  "accounts.hold-funds",
  "accounts.release-funds",
  "accounts.request-withdrawal",
  "accounts.cancel-withdrawal",
  "accounts.resolve-withdrawal",
  "exchange.halt-account",
  "exchange.cancel-all-orders",
  "accounts.account-blocks",
  "accounts.set-block",
  "accounts.charge-account",
  "accounts.pay-debts",
  "accounts.write-off-debt",
  "accounts.debts",
  "accounts.all-debts",
  "accounts.balances",
  "accounts.my-accounts",
  "accounts.withdrawals",
  "accounts.check-withdrawal",
  "accounts.erase-destinations",
  "access.principal",
  "access.notice-addresses",
  "access.notice-recipients",
  "access.set-notice-address",
  "access.erase-principal",
] as const;

export const timerFields = {
  RecallNoticeDue: { accountId, assetId, amount: money("amount that was taken back") },
};

export const effectFields = {
  CreateAddress: { accountId, assetId, assetCode: ascii(12, "code of the asset, such as BTC") },
  AnnounceDestination: {
    destinationId,
    mail,
    assetCode: ascii(12, "code of the asset"),
    address: payeeFields.address,
    delayS: u32("the wait", "seconds"),
    principalId: optional(u32("whose present address gets it, in place of mail")),
  },
  NotifyCustomer: {
    principalId: customerFields.principalId,
    topic: ascii(20, "what has happened"),
    assetId: u32("the asset; 0 for none"),
    amount: money("the amount"),
  },
};
