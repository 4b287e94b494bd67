// Features by the version that switches them on in the log: `context.version >= FEATURE`.

/** Blocks and debts are in the accounts service, and email addresses in the access service. */
export const SHARED_FACTS = 2;
/** A withdrawal is checked again at its approval and export, and ends with its destination. */
export const PAYOUT_CHECKS = 2;
/** A payment file never changes, and outlives its withdrawals. */
export const FIXED_FILES = 2;
/** Customers get emails about their money, and the record of actions has no addresses. */
export const NOTICES = 2;
/** Statements go through the bank journal. */
export const BANK_JOURNAL = 2;
/** What people enter about a customer is encrypted, and her erasure destroys the keys. */
export const PERSONAL_DATA = 3;
/** A duplicate gives nothing to the entry that it may repeat, which is a guess. */
export const PLAIN_DUPLICATES = 4;
/** A customer's account cannot get the withdrawal fees. */
export const VENUE_FEE_ACCOUNTS = 5;
/** An erasure looks at all accounts of the owner, not only at the first page. */
export const ALL_ACCOUNTS = 5;
