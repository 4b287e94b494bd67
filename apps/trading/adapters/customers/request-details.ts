import type { RequestDetails } from "@lockstep/gateway/documentation/api-groups";

/** Edge cases of the customers' requests, for `/docs` and `lockstep contract NAME`. */
export const customersDetails: RequestDetails = {
  "customers.define-level": [
    "A limit of 0 bars the asset.",
    "The accounts of a level that may not trade are suspended, so their orders get `ACCOUNT_SUSPENDED`, and the level" +
      " cannot have `mayWithdraw`.",
    "Only a level with `isTrusted` may transfer to other accounts, withdraw to unsaved destinations, or send " +
      "`accounts/request-withdrawal`. That command bypasses the fee, the level's limit and the fresh sign-in of " +
      "ordinary withdrawals. For an asset in a bank account it is rejected with `PAID_BY_FILE`, whoever sends it, " +
      "unless the funding method has `hasPayoutProvider` to say that a provider pays such withdrawals.",
    "A level's `instructions` tell its customers how to get verified. Set them for level 0 under Settings: links can " +
      "be clicked, and `{account}` becomes the account's number.",
  ],
  "customers.report-verification": [
    "`timestamp` is the time of the decision, and only a decision later than the last one counts. If staff set level " +
      "0 at 12:05, this request changes nothing, even if it arrives at 12:10. Any other `type`, such as " +
      "`verification.declined`, is ignored.",
  ],
  "customers.find-customers": [
    "An account number, a deposit reference or a whole email address is looked up directly. If that names no " +
      "customer, the node searches names and addresses for every word of the text. It reads ten customers in a turn, so" +
      " trading goes on.",
    "It reads on until it has 50 matches, and is answered with `OVERLOADED` if its deadline comes first. A node keeps" +
      " up to 500,000 searched names and addresses decrypted in memory, so a retry gets further.",
  ],
  "customers.search-customers": ["Repeat it with `nextBeforeId` as `beforeId`."],
  "customers.set-level": ["It credits up to 50 held deposits."],
  "customers.customer-deposits": [
    [
      "| Status | Meaning |",
      "|--|--|",
      "| `pending` | The provider has seen it, or a bank statement (camt file) lists it as pending. A bank's pending deposit expires after 14 days |",
      "| `held` | It has arrived, but exceeds what the level allows |",
      "| `credited` | The account has the money |",
      "| `reversed` | The bank or provider has recalled it |",
    ].join("\n"),
    "A reversal takes the money from the customer's free balance. If that is not enough, the exchange cancels their " +
      "orders, and then their withdrawals that await approval or export. It does not sell other assets. What is still " +
      "missing becomes a debt, and the account is blocked until deposits have paid it or staff write it off.",
    "For example, a deposit of 1,000.00 is reversed when the customer has 300.00 free and 200.00 in an open order. " +
      "The exchange cancels the order and takes 500.00, and the customer owes the other 500.00.",
  ],
  "customers.withdraw": [
    "In a browser it needs a fresh sign-in, and with an API key the right `move-money`. A repeated `clientId` returns" +
      " the first withdrawal.",
    "The fee is deducted from the amount: with a fee of 1.00, a withdrawal of 50.00 pays out 49.00. The fee is " +
      "refunded if the withdrawal fails or is cancelled, but not if it *bounces*, that is, comes back after it was " +
      "paid. Account statements show the fee as a transfer.",
    "The exchange checks a withdrawal when it is requested, and again when it is approved and when it is exported to a " +
      "payment file. Each check covers blocks on the account, a disabled user, the level, limits, the minimum, the " +
      "destination, the funding method and the rules of other extensions. A withdrawal that fails a later check waits " +
      "until it passes or staff stop it.",
  ],
  "customers.save-destination": [
    "It needs a fresh sign-in in a browser: no API key may send it. Someone who signed up by passkey must add an " +
      "email address first.",
    "A bank account must pass the rules for payees, when it is saved and with each request. To pay one outside the " +
      "EEA, enter the venue's postal address under Settings, or post it to `set-postal-address`.",
  ],
  "customers.remove-destination": [
    "Removing a destination, or changing its holder, ends the withdrawals to it that are not yet in a payment file or" +
      " with the provider.",
  ],
  "customers.enrol-customer": [
    "Emails go to the address that staff gave here, or else to the oldest one with which the customer signs in. " +
      "The exchange looks it up for each attempt to send, so an address that has been unlinked gets nothing more.",
  ],
  "customers.erase-customer": [
    "The erasure destroys the customer's keys. From then on, these read as empty in every query, the history, the " +
      "time machine, the log, snapshots and a restore of the continuous backup:",
    "- their names, present and former email addresses, and the labels of their passkeys",
    "- their destinations with the holders, the client ids of their withdrawals, and the IP networks from which they " +
      "signed in",
    "- the notes and reasons that staff have written about their account, deposits, withdrawals, debts and bank " +
      "entries",
    "- the texts of the bank entries that are booked to them, or that wait and have their reference",
    "It also ends their sessions, revokes their API keys, and deletes the emails to them from the development outbox." +
      " Payment files with that payee can no longer be downloaded. Balances and the reconciliation do not change, and a" +
      " statement that you upload again credits nothing again.",
    "Some data remains, beside the copies outside the cluster:",
    "- Amounts, times, orders, the references of payments, and deposit addresses.",
    "- Destinations, if a hook of yours reads them.",
    "- The client ids and custom fields of orders, and in the log the ids of passkeys and the networks to which an " +
      "API key was limited.",
    "- The text of a waiting bank entry without their reference, and a note about such an entry. Assign the entry to " +
      "them before you erase them.",
    "- In the log, the name and addresses that were entered while they had a role of staff.",
    "- An address that they once signed in with and that is now another user's. If they signed up with it, the log " +
      "also keeps the name that they gave then.",
    "- **Texts that were stored before they were encrypted.** The erasure removes them from the state and from new " +
      "snapshots. The earlier log, snapshots and backups have them in plain text until you delete them, and so does the" +
      " time machine. The history keeps the destinations, networks and notes of that time. An email address, a " +
      "destination or a withdrawal's client id of that time stays plain text in later commands too, because it could " +
      "not be found otherwise.",
  ],
};
