import type { Context } from "../../contract/context.ts";
import { reject, Rejection } from "../../contract/rejection.ts";
import type { Show } from "../halls/show.ts";
import { areaPlaces } from "../holds/places.ts";
import type { Office } from "../office/office.ts";
import { feeOf, priceTypesMax } from "../prices/tariff.ts";
import { generalAdmissionPlacesMax, quotasMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, type Message, RejectionCode } from "../ticketing-messages.ts";
import { freeCountOf, statusOf } from "./availability.ts";
import { isLocked } from "./line-checks.ts";
import { isPriceType, type Product, showsTax } from "./product.ts";
import { changesClaims, checkTimes, readProduct } from "./product-terms.ts";

type Listed = Message<"ProductList">;

/** Sets up and lists the quotas and products of shows. Cold path. */
export class ProductHandlers {
  constructor(
    private readonly office: Pick<
      Office,
      | "catalogue"
      | "limits"
      | "shows"
      | "holds"
      | "tickets"
      | "payments"
      | "permissions"
      | "events"
      | "showArchive"
      | "waitingListHandlers"
    >,
  ) {}

  onSetQuota(command: Decoder<"SetQuota">, context: Context): void {
    const { catalogue, events, showArchive } = this.office;
    const given = command.toObject();
    const show = this.office.permissions.findUncancelled(given.showId, context);
    if (show === undefined) return;
    const {
      showId,
      sectionNumber = show.capacity.length + 1,
      capacity,
      opensAt = 0,
      closesAt = 0,
      name,
    } = given;
    const rejection = this.checkQuota(show, given, context);
    if (rejection) return reject(rejection, context);

    const area = sectionNumber - 1;
    show.setQuota(area, { name: name.trim(), opensAt, closesAt });
    show.changeCapacity(area, capacity);
    catalogue.noteChange();
    showArchive.plan(show, context);
    new encoders.QuotaStored().reply(context).set({ showId, sectionNumber });
    events.seats(show, areaPlaces(area, capacity), context);
    this.announce(show, context);
  }

  onSetProduct(command: Decoder<"SetProduct">, context: Context): void {
    const given = command.toObject();
    const show = this.office.permissions.findUncancelled(given.showId, context);
    if (show === undefined) return;
    const product = readProduct(show, given, context.now);
    if (product instanceof Rejection) return reject(product, context);
    const { productNumber } = product;
    if (changesClaims(show, show.productOf(productNumber), product) && this.isInUse(show, productNumber)) {
      return context.reject(RejectionCode.ProductInUse, productNumber);
    }

    show.setProduct(product);
    new encoders.ProductStored().reply(context).set({ showId: given.showId, productNumber });
    this.announce(show, context);
  }

  /** Queries see the time of the latest entry in the log, so each change of a product's status needs one. */
  planNextChange({ terms, quotas, products }: Show, context: Context): void {
    const times = [
      ...quotas.map(({ closesAt }) => closesAt),
      ...products.values().flatMap(({ onSaleAt, saleEndsAt }) => [onSaleAt, saleEndsAt]),
    ].filter((time) => time > context.now);
    if (times.length > 0) new encoders.ProductsChange().schedule(context, Math.min(...times), terms.id);
  }

  onProductsChange({ key }: Decoder<"ProductsChange">, context: Context): void {
    const show = this.office.shows.get(key);
    if (show !== undefined) this.announce(show, context);
  }

  onProducts(query: Decoder<"Products">, context: Context): void {
    const { showId, accountId } = query.toObject();
    const show = this.office.shows.get(showId);
    if (show === undefined) return context.reject(RejectionCode.UnknownShow, showId);
    const code = accountId === undefined ? 0 : this.office.permissions.mayRead(accountId, context);
    if (code !== 0) return context.reject(code, accountId);

    const priceTypes = Array.from({ length: priceTypesMax }, (_, nth) => nth + 1).filter((each) =>
      show.tariff.has(each),
    );
    const productNumbers = [...new Set([...priceTypes, ...show.products.keys()])].sort((a, b) => a - b);
    new encoders.ProductList().reply(context).set({
      showId,
      quotas: [...show.capacity.keys()]
        .filter((area) => show.isArea(area))
        .map((area) => describeQuota(show, area)),
      products: productNumbers.map((each) =>
        describeProduct(show, show.productOf(each), accountId, context.now),
      ),
    });
  }

  private announce(show: Show, context: Context): void {
    this.office.events.sale(show, context);
    this.office.waitingListHandlers.offerFreed(show, context);
    this.planNextChange(show, context);
  }

  private checkQuota(show: Show, given: Message<"SetQuota">, { now }: Context): Rejection | undefined {
    const { sectionNumber, capacity, opensAt = 0, closesAt = 0, name } = given;
    const area = (sectionNumber ?? 0) - 1;
    const before = show.quotaAt(area);
    if (sectionNumber !== undefined && before === undefined) {
      return new Rejection(RejectionCode.UnknownSection, sectionNumber);
    }
    const { sectionsPerChartMax } = this.office.limits;
    if (before === undefined && show.quotas.length >= quotasMax) {
      return new Rejection(RejectionCode.LimitReached, quotasMax);
    }
    if (before === undefined && show.capacity.length >= sectionsPerChartMax) {
      return new Rejection(RejectionCode.LimitReached, sectionsPerChartMax);
    }
    if (name.trim() === "") return new Rejection(RejectionCode.NameEmpty);
    if (capacity > generalAdmissionPlacesMax) {
      return new Rejection(RejectionCode.CapacityOutOfRange, capacity);
    }
    const taken = before === undefined ? 0 : show.capacity[area] - show.sectionFree[area];
    if (capacity < taken) return new Rejection(RejectionCode.SeatsInUse, taken);
    if (opensAt === 0 ? closesAt !== 0 : closesAt <= opensAt) {
      return new Rejection(RejectionCode.OpeningTimesUnclear);
    }
    return checkTimes(
      [opensAt, closesAt],
      before === undefined ? [] : [before.opensAt, before.closesAt],
      now,
    );
  }

  /** A refunded ticket counts too, because reports take its tax from the product. */
  private isInUse(show: Show, productNumber: number): boolean {
    const { holds, tickets, payments } = this.office;
    const { id: showId } = show.terms;
    if (!show.products.has(productNumber) && !isPriceType(productNumber)) return false;
    const paidFor = payments.open
      .values()
      .flatMap(({ places }) => places.filter((each) => each.showId === showId));
    return (
      holds.listPending("showId", showId).some((hold) => hold.productNumbers.includes(productNumber)) ||
      tickets.of("showId", showId).some(({ priceType }) => priceType === productNumber) ||
      paidFor.some(({ lines }) => lines.some((line) => line.productNumber === productNumber))
    );
  }
}

function describeQuota(show: Show, area: number): Listed["quotas"][number] {
  const quota = show.quotaAt(area);
  return {
    sectionNumber: area + 1,
    capacity: show.capacity[area],
    opensAt: quota?.opensAt || undefined,
    closesAt: quota?.closesAt || undefined,
    freeCount: Math.max(0, show.sectionFree[area]),
    heldCount: show.generalAdmissionHeld[area],
    soldCount: show.generalAdmissionSold[area],
    isOfHall: quota === undefined,
    name: show.areaName(area),
  };
}

function describeProduct(
  show: Show,
  product: Product,
  accountId: number | undefined,
  now: number,
): Listed["products"][number] {
  const { productNumber, price, taxPpm } = product;
  const { tariff } = show;
  const sections = (areas: readonly number[]) => areas.map((area) => ({ sectionNumber: area + 1 }));
  const priced = isPriceType(productNumber)
    ? { price: undefined, name: tariff.nameOf(productNumber) }
    : {
        freeCount: freeCountOf(show, product, now),
        feeAmount: feeOf(price, tariff.lists[tariff.at(now)].fee),
      };
  return {
    ...product,
    ...priced,
    taxPpm: taxPpm === showsTax ? undefined : taxPpm,
    onSaleAt: product.onSaleAt || undefined,
    saleEndsAt: product.saleEndsAt || undefined,
    countMin: product.countMin || undefined,
    countMax: product.countMax || undefined,
    allocation: product.allocation || undefined,
    afterProductNumber: product.afterProductNumber || undefined,
    status: statusOf(show, product, now),
    isLocked: isLocked(show, product, accountId),
    quotas: sections(product.quotas),
    options: sections(product.options),
    needs: product.needs.map((each) => ({ productNumber: each })),
  };
}
