// Versions of exchange-versions.ts on which the core depends.

/** It has the reply to an amendment that the core writes. */
export const CHANGED_TRIGGERS = 3;
export const STATED_ORDERS = 7;
export const GUARDED_MARKETS = 7;
