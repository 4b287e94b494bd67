import {
  duplicateFields,
  entryId,
  entryStatusFields,
  journalEnums,
  knownEntriesFields,
  knownEntriesReply,
  listEntriesFields,
  listEntriesReply,
  recordBalanceFields,
  recordEntryFields,
  reportedFields,
  targetFields,
} from "../../bank/journal-fields.ts";
import {
  ascii,
  bool,
  enumeration,
  enumOf,
  group,
  i53,
  id,
  optional,
  since,
  u32,
  u53,
  whenAbsent,
} from "../../contract/fields.ts";
import { MOMENT } from "../../contract/values/moment.ts";
import { addedIn } from "../messages/contract-part.ts";
import { recipient } from "../messages/personal-fields.ts";
import { office } from "../ticketing-roles.ts";
import { BANK_JOURNAL, DIFFERENCE_TIMES } from "../ticketing-versions.ts";
import { targetEnum } from "./order-target.ts";

export const listedDifferencesMax = 50;
export const listedCurrenciesMax = 100;
export const candidatesMax = 30;

const { assetId, day, amount, isReturn, partCount, named, purpose } = reportedFields;
const money = (doc: string) => i53(doc, "minor units");
const orderId = id("the order; 0 for none");
const cause = enumOf("BankCause", "kind of the difference");
const byOffice = { roles: office, movesMoney: true } as const;

/** Bank journal part of the contract: the entries of statements, what each is for, and the books against the bank. */
export const journalPart = addedIn(BANK_JOURNAL, {
  enums: {
    ...journalEnums,
    Target: targetEnum,
    BankCause: enumeration("u8", {
      Unassigned: [1, "an entry that matches nothing"],
      PossibleDuplicate: [
        2,
        "an entry that may repeat another, or contradicts a closing balance; it does not count yet",
      ],
      UnconfirmedPayment: [3, "a transfer that a clerk has recorded, and no statement has shown"],
      UnconfirmedRefund: [4, "a refund, or its return, that the books have and no statement has shown"],
      BankGap: [5, "part of the balance without entries: the opening balance, or a missing statement"],
      LedgerGap: [6, "unconfirmed payments and refunds that have left memory"],
    }),
  },
  commands: {
    RecordBankEntry: {
      id: 1900,
      doc: "Adds a row of a statement to the bank journal. Uploading a statement sends these.",
      ...byOffice,
      reply: "BankEntryStatus",
      fields: recordEntryFields,
    },
    RecordBankBalance: {
      id: 1901,
      doc: "Records the closing balance of a statement.",
      ...byOffice,
      reply: "BankBalanceNoted",
      fields: recordBalanceFields,
    },
    AssignBankEntry: {
      id: 1902,
      doc: "Books a waiting entry as one of its BankCandidates, or on an order without an open invoice. What a returned refund lacks is booked as the bank's fee.",
      ...byOffice,
      reply: "BankEntryStatus",
      fields: { entryId, ...targetFields, amount },
    },
    UndoBankEntry: {
      id: 1903,
      doc: "Reverses what an entry was booked as. It then waits for a clerk again.",
      ...byOffice,
      reply: "BankEntryStatus",
      fields: { entryId },
    },
    DecideBankDuplicate: {
      id: 1904,
      doc: "Says whether a waiting entry repeats money that other entries have. Either answer can be changed.",
      ...byOffice,
      reply: "BankEntryStatus",
      fields: duplicateFields,
    },
    AcceptBankGap: {
      id: 1905,
      doc: "Books a gap, such as the opening balance, as the venue's own money.",
      ...byOffice,
      reply: "BankBalanceNoted",
      fields: { assetId, cause, amount: money("the gap as BankReconciliation lists it: bank less ledger") },
    },
  },
  queries: {
    KnownBankEntries: {
      id: 1910,
      doc: "Lists what an upload needs to recognise the entries of a period.",
      roles: office,
      reply: "KnownBankEntryList",
      fields: knownEntriesFields,
    },
    BankEntries: {
      id: 1911,
      doc: "Lists the bank's entries, with what each was booked as, and by whom.",
      roles: office,
      reply: "BankEntryList",
      fields: listEntriesFields,
    },
    BankMatch: {
      id: 1912,
      doc: "Tells what a new entry would be booked as.",
      roles: office,
      reply: "BankMatchDetails",
      fields: { assetId, day, amount, isReturn, partCount, named },
    },
    BankCandidates: {
      id: 1913,
      doc: "Lists what a waiting entry can be, other than a payment of an open invoice, the closest amounts first.",
      roles: office,
      reply: "BankCandidateList",
      fields: { entryId },
    },
    BankReconciliation: {
      id: 1914,
      doc: "Compares the transfers in the books with the bank's balance, and lists each difference.",
      roles: office,
      reply: "BankComparison",
      fields: { skipCount: whenAbsent(0, u32("differences to skip")) },
    },
  },
  replies: {
    BankEntryStatus: {
      id: 1920,
      doc: "State of a bank entry.",
      fields: {
        ...entryStatusFields,
        isLate: bool("true if this request has paid for seats that are gone"),
      },
    },
    BankBalanceNoted: { id: 1921, doc: "The command was applied.", fields: { assetId } },
    KnownBankEntryList: { id: 1922, doc: "Entries as an upload compares them.", fields: knownEntriesReply },
    BankEntryList: { id: 1923, doc: "A page of the bank journal.", fields: listEntriesReply },
    BankMatchDetails: {
      id: 1924,
      doc: "The match of an entry.",
      fields: { target: optional(enumOf("Target", "absent if it would wait for a clerk")) },
    },
    BankCandidateList: {
      id: 1925,
      doc: "What an entry can be assigned to.",
      fields: {
        candidates: group(candidatesMax, "the candidates", {
          ...targetFields,
          amount,
          orderId,
          name: recipient,
        }),
      },
    },
    BankComparison: {
      id: 1926,
      doc: "The books against the bank.",
      fields: {
        differenceCount: u32("number of open differences"),
        currencies: group(listedCurrenciesMax, "for each, the bank's amount is the sum of the other three", {
          assetId,
          bankAmount: money("the last reported balance, plus later entries"),
          ledgerAmount: money("transfers in the books, less the refunds paid by transfer"),
          acceptedAmount: money("money that is not for tickets"),
          differenceAmount: money("sum of the open differences"),
          balanceDay: ascii(10, "day of that balance; empty if none was reported"),
        }),
        differences: group(listedDifferencesMax, "open differences; debits that match nothing come last", {
          cause,
          assetId,
          day,
          bankAmount: money("change at the bank"),
          ledgerAmount: money("change in the books"),
          heldAmount: money("amount of a possible duplicate"),
          entryId: id("the entry; 0 for none"),
          orderId,
          name: recipient,
          purpose,
          recordedAtUs: since(
            DIFFERENCE_TIMES,
            optional(
              u53("time of a payment or refund that the bank has not shown; `day` is its day in UTC", MOMENT),
            ),
          ),
        }),
      },
    },
  },
  timers: {
    BankTextsExpire: {
      id: 1930,
      doc: "Erases the texts of an assigned entry.",
      key: "the entry",
      fields: {},
    },
  },
});
