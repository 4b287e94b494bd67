// Versions of exchange-versions.ts on which the core depends.

/** The newest version whose messages the core has. */
export const RELEASE_7 = 7;

/** It has the reply to an amendment that the core writes. */
export const CHANGED_TRIGGERS = 3;
export const STATED_ORDERS = RELEASE_7;
export const NAMED_ORDERS = RELEASE_7;
export const GUARDED_MARKETS = RELEASE_7;
export const WHOLE_REPLIES = RELEASE_7;
