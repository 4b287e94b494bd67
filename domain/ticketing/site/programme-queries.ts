import type { Context } from "../../contract/context.ts";
import { priceRange } from "../prices/shown-price.ts";
import { feeOf } from "../prices/tariff.ts";
import { type Decoder, encoders } from "../ticketing-messages.ts";
import { listed } from "../ticketing-queries.ts";
import type { Office } from "../office/office.ts";
import { advertised, requiredAddOnsOf } from "../products/availability.ts";

/** Answers the queries of each visit to the programme. Their work does not depend on the size of the season. */
export class ProgrammeQueries {
  constructor(private readonly office: Pick<Office, "catalogue" | "site">) {}

  onSiteRevisions(_query: Decoder<"SiteRevisions">, context: Context): void {
    const { catalogue, site } = this.office;
    new encoders.SiteRevisionDetails()
      .reply(context)
      .set({ contentRevision: site.lastRevision, seasonChecksum: catalogue.checksum() });
  }

  onAvailability(query: Decoder<"Availability">, context: Context): void {
    const shows = query.toObject().shows.flatMap(({ showId }) => {
      const show = this.office.catalogue.shows.get(showId);
      if (show === undefined) return [];
      const { listed: prices, fee } = show.tariff.lists[show.tariff.at(context.now)];
      // Each add-on is a ticket with a fee of its own.
      const withFee = ({ price }: { readonly price: number }): number => price + feeOf(price, fee);
      const ofProducts = advertised(show, context.now).map((product) => ({
        category: 0,
        price: requiredAddOnsOf(show, product.productNumber).reduce(
          (sum, addOn) => sum + Math.max(1, addOn.countMin) * withFee(addOn),
          withFee(product),
        ),
        priceType: product.productNumber,
      }));
      const inHall = prices.map((each) => ({ ...each, price: withFee(each) }));
      const { lowest, highest } = priceRange({ prices: [...inHall, ...ofProducts] });
      const { onSaleAt, phase, freeCount } = listed(show, context.now);
      const { assetId } = show.terms;
      return [{ showId, assetId, onSaleAt, lowestPrice: lowest, isFree: highest === 0, phase, freeCount }];
    });
    new encoders.AvailabilityList().reply(context).set({ shows });
  }
}
