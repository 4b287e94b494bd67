import type { Context } from "../../contract/context.ts";
import { Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import type { Hold } from "../holds/hold.ts";
import { type Buyer, isStaff } from "../office/permissions.ts";
import { ProductStatus, RejectionCode } from "../ticketing-messages.ts";
import { isMissed, statusOf, type WantedCounts } from "./availability.ts";
import { checkBounds } from "./lines.ts";
import { isAddOn, type Line, type Product } from "./product.ts";

type Moment = Pick<Context, "now" | "roles">;

/**
 * Checks that the buyer may have lines now. `ProductSoldOut` comes last, so it means that nothing else is wrong.
 *
 * @param added those of the lines that the buyer does not hold already
 */
export function checkLines(
  show: Show,
  buyer: Buyer,
  lines: readonly Line[],
  added: readonly Line[],
  context: Moment,
): Rejection | undefined {
  const wanted = countsOf(show, lines);
  for (const productNumber of new Set(added.map((line) => line.productNumber))) {
    const rejection = checkProduct(show, buyer, show.productOf(productNumber), context, wanted);
    if (rejection) return rejection;
  }
  const late = isStaff(buyer, context) ? undefined : lines.find((line) => isMissed(show, line, context.now));
  if (late !== undefined) return new Rejection(RejectionCode.ProductNotOnSale, late.productNumber);
  const own = lines.map(({ productNumber }) => productNumber);
  return (
    (isStaff(buyer, context) ? undefined : checkOrderBounds(show, own)) ?? checkRoom(show, lines, wanted)
  );
}

/** Checks the sale period and the voucher of a product. Staff sell whatever is not withdrawn. */
export function checkProduct(
  show: Show,
  buyer: Buyer,
  product: Product,
  context: Moment,
  wanted?: WantedCounts,
): Rejection | undefined {
  const { productNumber, isStaffOnly, isWithdrawn } = product;
  if (isWithdrawn) return new Rejection(RejectionCode.ProductNotOnSale, productNumber);
  if (isStaff(buyer, context)) return undefined;
  if (isStaffOnly) return new Rejection(RejectionCode.StaffOnlyPrice, productNumber);
  if (isLocked(show, product, buyer.accountId)) {
    return new Rejection(RejectionCode.ProductNeedsCode, productNumber);
  }
  const status = statusOf(show, product, context.now, wanted);
  const isOnSale = status === ProductStatus.OnSale || status === ProductStatus.SoldOut;
  return isOnSale ? undefined : new Rejection(RejectionCode.ProductNotOnSale, productNumber);
}

export function isLocked(show: Show, { allocation }: Product, accountId: number | undefined): boolean {
  if (allocation === 0) return false;
  return accountId === undefined || show.vouchers.of(show.customerOf(accountId))?.allocation !== allocation;
}

/** Checks that no quota would be exceeded. Every way to a product's place passes it, whoever asks. */
export function checkRoom(
  show: Show,
  lines: readonly Line[],
  wanted: WantedCounts = countsOf(show, lines),
): Rejection | undefined {
  const short = lines.find(({ productNumber, area }) =>
    show.areasOf(productNumber, area).some((each) => show.sectionFree[each] < wanted.get(each)!),
  );
  return short && new Rejection(RejectionCode.ProductSoldOut, short.productNumber);
}

/** Checks the bounds of products over all holds of one purchase. */
export function checkPurchaseBounds(holds: readonly Hold[]): Rejection | undefined {
  const bounded = holds.filter((hold) => hold.show.products.size > 0 && !hold.isByOffice);
  for (const [show, own] of Map.groupBy(bounded, (hold) => hold.show)) {
    const rejection = checkOrderBounds(
      show,
      own.flatMap((hold) => hold.productNumbers),
    );
    if (rejection) return rejection;
  }
  return undefined;
}

/** The bounds of an add-on are for one ticket, and `checkAddOns` has them. */
function checkOrderBounds(show: Show, productNumbers: readonly number[]): Rejection | undefined {
  return checkBounds(
    show,
    productNumbers.filter((each) => !isAddOn(show.productOf(each))),
  );
}

function countsOf(show: Show, lines: readonly Line[]): WantedCounts {
  const counts = new Map<number, number>();
  for (const { productNumber, area } of lines) {
    for (const each of show.areasOf(productNumber, area)) counts.set(each, (counts.get(each) ?? 0) + 1);
  }
  return counts;
}
