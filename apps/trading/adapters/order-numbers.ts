import { hash } from "node:crypto";

/**
 * The exchange knows orders by numbers. From this number on, each stands for a text; below it, for the number itself.
 */
const TEXTS_FROM = 2 ** 52;
const NUMBER = /^[1-9][0-9]{0,14}$/;

/**
 * Converts a client's id for an order into its number. An id of digits is the number itself, as in the exchange's own
 * API.
 */
export function orderNumberOf(text: string): string {
  if (NUMBER.test(text)) return text;
  const digest = hash("sha256", text);
  return String(TEXTS_FROM + Number.parseInt(digest[13]! + digest.slice(0, 12), 16));
}

/** True if the number stands for a text, which an event of the channel `exchange.order-names` reports. */
export const standsForText = (number: string | undefined): number is string =>
  Number(number ?? 0) >= TEXTS_FROM;

/** Returns the number of an order from the reply to a JSON query, which shows the text in its place. */
export function numberOfListed(order: {
  clientOrderId?: string;
  clientOrderName?: string;
}): string | undefined {
  const { clientOrderId: id, clientOrderName: name } = order;
  return id !== undefined && id === name ? orderNumberOf(id) : id;
}
