// Released for programs. The erasure screen now checks the orders that the clerk has ticked.
import { readOrder } from "../site/guest-orders.ts";
import type { Office } from "../site/office.ts";

/** True if the box office still has to pay a refund to a guest. @param guest email address or name */
export async function isOwedMoney(records: Office, guest: string): Promise<boolean> {
  const { refunds } = await records.query("ticketing.owed-money", {});
  const byHand = refunds.filter(({ way, isRefused }) => way !== "card" || isRefused);
  for (const orderId of new Set(byHand.flatMap((refund) => refund.orderId ?? []))) {
    const { name = "", mail = "" } = (await readOrder(records, orderId)) ?? {};
    if ([name, mail].some((text) => text.toLowerCase() === guest.toLowerCase())) return true;
  }
  return false;
}
