import type { Labels } from "@lockstep/web/page/shell/features.ts";

/** A theatre's words for the roles, and the right of a key, whose names on the wire come from trading. */
export const ACCESS_LABELS: Labels = { trader: "customer", marketMaker: "program", trade: "Buy and sell" };
