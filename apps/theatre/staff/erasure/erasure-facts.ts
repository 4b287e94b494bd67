// What the erasure screen reads. All requests need an operator's role.
import { listedContactsMax } from "@lockstep/domain/ticketing/customers/erasure-part";
import type { ticketing, ticketingHistory } from "../../client/index.ts";
import { type Office, unlessRejected } from "../../site/office.ts";
import { allOwedMoney } from "../../client/whole-lists.ts";

export type Contact = ticketing.GuestRecordList["contacts"][number];
type KeyUse = ticketingHistory.KeyUseList["uses"][number];

export interface ListedOrder {
  readonly orderId: string;
  readonly placedAtUs: number | undefined;
  readonly name: string;
  readonly mail: string;
  readonly invoices: readonly KeyUse[];
}

export interface Records {
  readonly orders: readonly ListedOrder[];
  readonly contacts: readonly Contact[];
  /** False if there are more. */
  readonly isWhole: boolean;
}

export interface Found extends Records {
  /** True if the text has a key, although no order or contact has it any more. */
  readonly isOnlyInLog: boolean;
}

/** What the clerk has ticked. */
export interface Choice {
  readonly orderIds: readonly string[];
  readonly accountIds: readonly number[];
  /** An address or name that only the log has. */
  readonly loggedText: string | undefined;
}

export interface Review {
  readonly erased: Records;
  /** Others that share a key with those, which is therefore kept. */
  readonly sharers: Records;
  /** The same of invoices that have no order. */
  readonly invoiceNumbers: readonly number[];
  /** True if such a key encrypts some of the erased data. Otherwise the others only have an equal address or name. */
  readonly isAnyKept: boolean;
  /** Orders for which money is still to pay, which needs their name or bank account. */
  readonly owedOrderIds: readonly string[];
  /** Paid invoices, which keep their recipient. */
  readonly keptInvoices: ticketing.ErasureDetails["keptInvoices"];
  readonly command: ticketing.EraseOrders;
}

export const CHOSEN_MAX = 100;

/** Finds orders by parts of their buyer, and everything that has or had exactly this address or name. */
export async function search(office: Office, guest: string): Promise<Found> {
  const [exact, page] = await Promise.all([
    office.query("ticketing.guest-records", { guest }),
    office.query("ticketing.find-orders", { text: guest }),
  ]);
  const { keyNumber, contacts } = exact;
  const { uses } = await office.query("ticketing.key-uses", {
    keys: keyNumber === undefined ? [] : [{ keyNumber }],
  });
  const orderIds = [...page.orders, ...exact.orders, ...uses].flatMap(({ orderId }) => orderId ?? []);
  const found = await recordsOf(office, orderIds, contacts);
  const isOnlyInLog = keyNumber !== undefined && exact.orders.length + contacts.length + uses.length === 0;
  const isCut = page.cursor !== undefined || contacts.length === listedContactsMax;
  return { ...found, isWhole: found.isWhole && !isCut, isOnlyInLog };
}

/** Plans an erasure. A key of an earlier release is destroyed only if the history has no other order or invoice under it. */
export async function review(office: Office, { orderIds, accountIds, loggedText }: Choice): Promise<Review> {
  const orders = orderIds.map((orderId) => ({ orderId }));
  const chosen = { orders, contacts: accountIds.map((accountId) => ({ accountId })) };
  const own = await keyUsesOf(office, orderIds);
  const logged =
    loggedText === undefined ? [] : [await office.query("ticketing.guest-records", { guest: loggedText })];
  const archivedKeys = keysOf([...own, ...logged]);
  const { keys } = await office.query("ticketing.erasure-plan", { ...chosen, earlierKeys: archivedKeys });
  const earlier = keysOf(keys.filter(({ isEarlier }) => isEarlier));
  const { uses, isLast } = await office.query("ticketing.key-uses", { keys: earlier });
  const others = uses.filter(({ orderId }) => orderId === undefined || !orderIds.includes(orderId));
  const shared = keysOf(isLast ? others : earlier).map(({ keyNumber }) => keyNumber);
  const earlierKeys = keysOf([...earlier, ...archivedKeys]).filter(
    ({ keyNumber }) => !shared.includes(keyNumber),
  );
  const command = { ...chosen, earlierKeys };
  const plan = await office.query("ticketing.erasure-plan", command);

  const otherAccountIds = new Set(plan.sharers.flatMap(({ accountId }) => accountId ?? []));
  const otherContacts = await Promise.all(
    [...otherAccountIds]
      .slice(0, CHOSEN_MAX)
      .map((accountId) => office.query("ticketing.contact", { accountId })),
  );
  const otherOrderIds = [...plan.sharers, ...others].flatMap(({ orderId }) => orderId ?? []);
  const lookups = plan.keys.flatMap(({ keyNumber, isLookup }) => (isLookup ? keyNumber : []));
  const { refunds } = await allOwedMoney(office);
  const byHand = refunds.filter(({ way, isRefused }) => way !== "card" || isRefused);
  return {
    erased: await recordsOf(office, orderIds, plan.contacts),
    sharers: await recordsOf(office, otherOrderIds, otherContacts),
    invoiceNumbers: others.flatMap(({ orderId, invoiceNumber }) =>
      orderId === undefined ? invoiceNumber! : [],
    ),
    isAnyKept: shared.some((keyNumber) => !lookups.includes(keyNumber)) || plan.keys.some(keepsData),
    keptInvoices: plan.keptInvoices,
    owedOrderIds: orderIds.filter(
      (orderId) => orderId === plan.unsettledOrderId || byHand.some((refund) => refund.orderId === orderId),
    ),
    // The service refuses such an order without that field, from the version on in which its plan names one.
    command: plan.unsettledOrderId === undefined ? command : { ...command, erasesUnsettled: true },
  };
}

export const keepsData = ({
  isDestroyed,
  isLookup,
  isOfInvoice,
}: ticketing.ErasureDetails["keys"][number]): boolean => !isDestroyed && !isLookup && isOfInvoice !== true;

const keysOf = (rows: readonly { readonly keyNumber?: number | undefined }[]): { keyNumber: number }[] =>
  Array.from(new Set(rows.flatMap(({ keyNumber }) => keyNumber ?? [])), (keyNumber) => ({ keyNumber }));

/** Asks for fewer orders at a time until the reply has room for all their keys. */
async function keyUsesOf(office: Office, orderIds: readonly string[]): Promise<readonly KeyUse[]> {
  const orders = orderIds.map((orderId) => ({ orderId }));
  const { uses, isLast } = await office.query("ticketing.key-uses", { orders });
  if (isLast) return uses;
  if (orderIds.length === 1) throw new RangeError(`order ${orderIds[0]} has too many invoices to list`);
  const half = orderIds.length >> 1;
  return [
    ...(await keyUsesOf(office, orderIds.slice(0, half))),
    ...(await keyUsesOf(office, orderIds.slice(half))),
  ];
}

async function recordsOf(
  office: Office,
  orderIds: readonly string[],
  contacts: readonly Contact[],
): Promise<Records> {
  const all = [...new Set(orderIds)].toSorted((one, other) => Number(other) - Number(one));
  const listed = all.slice(0, CHOSEN_MAX);
  const uses = await keyUsesOf(office, listed);
  const orders = await Promise.all(
    listed.map(async (orderId): Promise<ListedOrder> => {
      const record = await unlessRejected(
        office.query("ticketing.order-record", { orderId }),
        "UNKNOWN_ORDER",
      );
      const { placedAtUs, name = "", mail = "" } = record ?? {};
      const invoices = uses.filter((use) => use.orderId === orderId && use.invoiceNumber !== undefined);
      return { orderId, placedAtUs, name, mail, invoices };
    }),
  );
  return { orders, contacts, isWhole: listed.length === all.length };
}
