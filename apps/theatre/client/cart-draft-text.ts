/** Browsers keep cookies of up to 4,096 bytes. */
const DRAFT_BYTES_MAX = 3_800;

const OF_BUYER = /^(name$|mail$|way$|company$|address$|answer-)/;
const OF_TICKETS = /^(lines|q)-/;

/**
 * Writes the typed fields of the cart as the text of a cookie. If the answers of its tickets do not fit, it has none of
 * them, because older ones would hide those that the holds have since got.
 *
 * @returns empty if nothing is typed, or nothing fits
 */
export function cartDraftText(fields: readonly [name: string, value: string][]): string {
  const ofBuyer = fields.filter(([name]) => OF_BUYER.test(name));
  const ofTickets = fields.filter(([name, value]) => OF_TICKETS.test(name) && value !== "");
  const texts = [[...ofBuyer, ...ofTickets], ofBuyer].map((each) => new URLSearchParams(each).toString());
  return texts.find((text) => text.length <= DRAFT_BYTES_MAX) ?? "";
}
