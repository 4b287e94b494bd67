// The fields of the journal's messages. Each product puts them into its own contract.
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
  u32,
  u53,
  utf8,
} from "../contract/fields.ts";

export const EntryState = { Open: 1, Held: 2, Decided: 3, Settled: 4, Duplicate: 5 } as const;
export type EntryState = (typeof EntryState)[keyof typeof EntryState];
export const Target = { Payment: 1, Claim: 2, Payout: 3, File: 4, Own: 5 } as const;
export type Target = (typeof Target)[keyof typeof Target];

/** Most references of ours in one entry. */
export const NAMED_MAX = 50;
export const TRAITS_BYTES_MAX = 700;
export const KNOWN_PAGE_MAX = 400;
export const LISTED_ENTRIES_MAX = 40;
export const LISTED_POSTINGS_MAX = 8;
export const CLOSED_PERIODS_MAX = 400;
export const PAYER_BYTES_MAX = 140;
export const PURPOSE_BYTES_MAX = 400;

export const journalEnums = {
  EntryState: enumeration("u8", {
    Open: [EntryState.Open, "some of its money waits for staff"],
    Held: [
      EntryState.Held,
      "it may be a duplicate, or contradicts a closing balance, and does not count yet",
    ],
    Decided: [EntryState.Decided, "staff have assigned all of it; its texts are kept for 30 days"],
    Settled: [EntryState.Settled, "all of it is explained, and its texts are erased"],
    Duplicate: [EntryState.Duplicate, "staff have found that other entries already have this money"],
  }),
  Target: enumeration("u8", {
    Payment: [Target.Payment, "money from a customer or for an invoice; money out is its recall"],
    Claim: [Target.Claim, "a transfer that staff have recorded by hand"],
    Payout: [Target.Payout, "a withdrawal or refund; money in is its return"],
    File: [Target.File, "all unconfirmed transfers of a payment file"],
    Own: [Target.Own, "the venue's own money, such as a bank fee"],
  }),
};

export const entryId = id("the entry of the bank journal");
const assetId = u32("the asset");
const day = ascii(10, "booking day, such as 2027-01-31");
const amount = i53("negative for money out", "minor units of the asset");
const openAmount = i53("part that is not explained", "minor units of the asset");
const state = enumOf("EntryState", "state of the entry");
const number = u53("grows with each new entry");
const originalId = id("entry that it may repeat; 0 for none");
const revision = u53("counts the changes that uploads have made");

export const targetFields = {
  target: enumOf("Target", "what the money is for"),
  targetId: id("the account or invoice, recorded payment, withdrawal or refund, or payment file"),
};
export const postingFields = {
  ...targetFields,
  amount,
  bookingId: id("the product's own record of it: the deposit or the order; 0 for none"),
  isInForce: bool("false for a posting that was undone, and for the one that undid it"),
  principalId: u32("who made it; 0 for an automatic match"),
  postedAtUs: u53("time of the posting", "microseconds since 1970"),
};
const identity = {
  day,
  amount,
  twinId: originalId,
  sumId: id("collective booking of which it is a part; 0 for none"),
  contentId: u53("fingerprint of its content, as a client that books single entries gives it"),
  bankId: u53("the same of the bank's reference; 0 without one"),
  traits: utf8(TRAITS_BYTES_MAX, "fingerprints of all its references and details, by file format"),
};
const texts = {
  payer: personal(utf8(PAYER_BYTES_MAX, "name of the other party"), { of: "entryId" }),
  purpose: personal(utf8(PURPOSE_BYTES_MAX, "text of the transfer"), { of: "entryId" }),
};

/** What files say about an entry. */
export const reportedFields = {
  assetId,
  isReturn: bool("true if the bank marks it as a return or reversal"),
  partCount: u32("number of its transfers, if it is a sum and the bank tells; else 0"),
  ...identity,
  named: group(NAMED_MAX, "what its references name", targetFields),
  ...texts,
  iban: personal(utf8(34, "the other party's account, for refunds")),
  holder: personal(utf8(PAYER_BYTES_MAX, "holder of that account"), { of: "iban" }),
};
export const progressFields = { number, state, openAmount };

export const uploadFields = { uploadId: u53("fingerprint of the upload"), revision };
export const recordEntryFields = {
  ...uploadFields,
  entryId,
  isHeld: bool("true if it may be a duplicate, or contradicts a closing balance"),
  ...reportedFields,
};
export const entryStatusFields = {
  entryId,
  state,
  openAmount,
  target: optional(enumOf("Target", "what its last posting in force is for")),
};

export const balanceFields = {
  closesFrom: ascii(10, "first day of which the statement has all entries; empty if it closes none"),
  isInterim: bool("true if the day may get further entries"),
};
export const recordBalanceFields = {
  ...uploadFields,
  assetId,
  day,
  balance: i53("balance after the statement's last entry", "minor units of the asset"),
  ...balanceFields,
};

export const knownEntriesFields = {
  assetId,
  fromDay: day,
  afterNumber: u53("leaves out the entries of the first day up to this number"),
  toDay: day,
};
export const knownEntriesReply = {
  revision,
  forgottenDay: ascii(10, "last day of which the journal has forgotten an entry"),
  nextDay: ascii(10, "`fromDay` of the next page"),
  nextNumber: u53("`afterNumber` of the next page; 0 after the last"),
  closed: group(CLOSED_PERIODS_MAX, "periods that statements have closed; only on the first page", {
    fromDay: day,
    toDay: day,
  }),
  entries: group(KNOWN_PAGE_MAX, "entries by day", {
    entryId,
    state,
    openAmount,
    isPosted: bool("true if a posting is in force"),
    payoutId: id("a withdrawal or refund that it is booked as; 0 for none"),
    isDescribed: bool("true if it has a payer or purpose"),
    ...identity,
  }),
};

export const listEntriesFields = {
  entryId: optional(id("lists only this entry")),
  assetId: optional(assetId),
  toDay: optional(ascii(10, "last day to list")),
  beforeNumber: optional(u53("leaves out the entries of the last day from this number on")),
};
export const listEntriesReply = {
  nextDay: ascii(10, "`toDay` of the next page"),
  nextNumber: u53("`beforeNumber` of the next page; 0 after the last"),
  entries: group(LISTED_ENTRIES_MAX, "entries, the latest first", {
    entryId,
    assetId,
    day,
    amount,
    state,
    openAmount,
    twinId: originalId,
    itemisedAmount: i53("part that other entries itemise", "minor units of the asset"),
    postingCount: u32("number of its postings"),
    ...texts,
  }),
  postings: group(LISTED_ENTRIES_MAX * LISTED_POSTINGS_MAX, "the last eight postings of each entry", {
    entryId,
    ...postingFields,
  }),
};
export const duplicateFields = {
  entryId,
  isDuplicate: bool("true if other entries already have this money, false if it is a transfer of its own"),
};
