import { assetWithId } from "@lockstep/gateway/client/units/all-rows";
import { type Office, unlessUnknown } from "../../site/office.ts";

/** Facts about a payment that a guest reads on the page of the payment service. */
export interface Order {
  readonly paymentId: string;
  /** Minor units of the currency. */
  readonly amount: number;
  /** ISO code of the currency in small letters, such as `eur`. */
  readonly currency: string;
  /** Names of the shows. */
  readonly title: string;
  /** Email address of the guest; undefined if the office has none. */
  readonly mail: string | undefined;
  /** Holds that the payment is for. */
  readonly holdIds: readonly string[];
  /** True if the payment was requested before a restore. */
  readonly isRestored: boolean;
}

const WITHOUT_DECIMALS: readonly string[] =
  "BIF CLP DJF GNF JPY KMF KRW MGA PYG RWF VND VUV XAF XOF XPF".split(" ");
const WITH_THREE_DECIMALS: readonly string[] = "BHD JOD KWD OMR TND".split(" ");

/**
 * Reads an order from the log.
 *
 * @param office requests of an operator
 * @throws RangeError if the payment service counts the currency in other units than the log
 */
export async function readOrder(office: Office, paymentId: string): Promise<Order> {
  const { accountId, assetId, amount, holds, isRestored } = await office.query("ticketing.payment", {
    paymentId,
  });
  const { code, decimals } = await assetWithId(office, assetId);
  const expected = WITHOUT_DECIMALS.includes(code) ? 0 : WITH_THREE_DECIMALS.includes(code) ? 3 : 2;
  if (!/^[A-Z]{3}$/.test(code) || decimals !== expected) {
    throw new RangeError(`cards pay in currencies: ${code} needs an ISO code and ${expected} decimals`);
  }
  const showIds = [...new Set(holds.map(({ showId }) => showId))];
  const names = showIds.map(async (showId) => {
    const show = await unlessUnknown(office.query("ticketing.show", { showId }));
    return show?.name ?? "";
  });
  const { mail } = await office.query("ticketing.contact", { accountId });
  return {
    paymentId,
    amount,
    currency: code.toLowerCase(),
    title: [...new Set(await Promise.all(names))].filter(Boolean).join(", ") || "Tickets",
    mail: mail === "" ? undefined : mail,
    holdIds: holds.map(({ holdId }) => holdId),
    isRestored,
  };
}

/** True if all seats of an order are free again or sold. Orders without seats, such as for a resold ticket, wait. */
export async function isOver(office: Office, { holdIds }: Pick<Order, "holdIds">): Promise<boolean> {
  const held = holdIds.filter((holdId) => Number(holdId) > 0);
  const holds = held.map((holdId) => unlessUnknown(office.query("ticketing.hold", { holdId })));
  return held.length > 0 && (await Promise.all(holds)).every((hold) => hold?.status !== "pending");
}

/** True if nobody should pay on a page of this payment any more. */
export async function isClosed(office: Office, paymentId: string): Promise<boolean> {
  const payment = await unlessUnknown(office.query("ticketing.payment", { paymentId }));
  if (payment?.status !== "requested" && payment?.status !== "authorised") return true;
  return isOver(office, { holdIds: payment.holds.map(({ holdId }) => holdId) });
}
