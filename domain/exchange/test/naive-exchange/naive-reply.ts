export type Fields = Record<string, unknown>;

/** A reply: a rejection with its value, or the fields of the real reply with serial numbers for order ids. */
export type NaiveReply = { [field: string]: unknown };
