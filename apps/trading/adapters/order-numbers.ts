// The exchange knows an order by a number and an optional name. A client knows it by one id, the same in every protocol.
// `storedIdOf` and `givenIdOf` convert between the two, and no protocol has a rule of its own.
import { hash } from "node:crypto";
import { RecentValues } from "./recent-values.ts";

/** An order's id as the exchange's messages have it. */
export interface StoredId {
  readonly clientOrderId?: string | undefined;
  readonly clientOrderName?: string | undefined;
}

/** Ids that a client may give. */
export const CLIENT_ID: RegExp = /^[!-~]{1,36}$/;

/** Every number that stands for a text is at least this. A client's own number may be, too. */
const TEXTS_FROM = 2 ** 52;
const NUMBER = /^[1-9][0-9]{0,15}$/;

/** True for an id that the exchange stores as it is. */
export const isNumericId = (id: string): boolean =>
  NUMBER.test(id) && (id.length < 16 || Number.isSafeInteger(Number(id)));

/** Converts a client's id into the fields of a new order. A text becomes its hash, and the order's name. */
export function storedIdOf(id: string): {
  readonly clientOrderId: string;
  readonly clientOrderName?: string;
} {
  return isNumericId(id) ? { clientOrderId: id } : { clientOrderId: hashOf(id), clientOrderName: id };
}

/** Returns the id that the client gave an order. A name that it gave beside a number is not the id. */
export function givenIdOf({ clientOrderId: number, clientOrderName: name }: StoredId): string | undefined {
  return name && standsForText(number) && hashOf(name) === number ? name : number;
}

/** Like `givenIdOf`, for a reader of all events: it seldom meets an id again soon, so the cache would cost more than it saves. */
export function uncachedGivenIdOf({
  clientOrderId: number,
  clientOrderName: name,
}: StoredId): string | undefined {
  return name && computeHash(name) === Number(number) ? name : number;
}

/** Returns the number by which a request finds an order. */
export const orderNumberOf = (id: string): string => storedIdOf(id).clientOrderId;

/**
 * Returns the number under which FIX and the Binance API stored an id up to release 7, if that was another one: they took
 * 16 digits for a text. Such an order may still be open, so both look for it before they use the id.
 */
export const formerNumberOf = (id: string): string | undefined =>
  id.length === 16 && isNumericId(id) ? hashOf(id) : undefined;

/** True if the number may stand for a text. Before version 7, only the channel `exchange.order-names` has that text. */
export const standsForText = (number: string | undefined): number is string =>
  Number(number ?? 0) >= TEXTS_FROM;

/** Returns the number of an order from the reply to a JSON query, which shows the text in its place. */
export function numberOfListed({ clientOrderId: id, clientOrderName: name }: StoredId): string | undefined {
  return id !== undefined && id === name ? orderNumberOf(id) : id;
}

/** An order's request, its reply and each of its events need the same hash. */
const hashes = new RecentValues<string>(2_048);

function hashOf(text: string): string {
  let number = hashes.get(text);
  if (number === undefined) {
    number = String(computeHash(text));
    hashes.set(text, number);
  }
  return number;
}

function computeHash(text: string): number {
  const digest = hash("sha256", text);
  return TEXTS_FROM + Number.parseInt(digest[13]! + digest.slice(0, 12), 16);
}
