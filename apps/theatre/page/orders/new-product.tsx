import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { isAddOn, optionsIn, ownProducts } from "../box-office/products/catalogue.ts";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { type ExchangeProps, ExchangeQuote } from "./exchange-quote.tsx";
import type { LiveTicket } from "./open-order.ts";

/** Choice of the product and option for which tickets of a product are exchanged. */
export function NewProduct(props: ExchangeProps & { readonly feed: ShowFeed }): JSX.Element {
  const { feed, tickets } = props;
  const [first] = tickets as [LiveTicket];
  const catalogue = feed.catalogue.value;
  const [productNumber, sectionNumber] = [useSignal(first.priceType), useSignal(first.sectionNumber)];
  const offered = ownProducts(catalogue).filter(
    (each) =>
      isAddOn(each) === (first.parentTicketId !== undefined) &&
      (!each.isWithdrawn || each.productNumber === first.priceType),
  );
  const product = offered.find((each) => each.productNumber === productNumber.value) ?? offered[0];
  if (product === undefined) return <p class="warning">This {feed.noun} sells no such product.</p>;
  const option =
    product.options.find((each) => each.sectionNumber === sectionNumber.value) ?? product.options[0];
  const isSame = tickets.every(
    (ticket) =>
      ticket.showId === feed.show.showId &&
      ticket.priceType === product.productNumber &&
      ticket.sectionNumber === (option ?? ticket).sectionNumber,
  );
  return (
    <>
      <Choice
        label="Product"
        options={offered.map((each) => [each.productNumber, each.name] as const)}
        value={product.productNumber}
        onChange={(chosen) => (productNumber.value = chosen)}
      />
      {option !== undefined && (
        <Choice
          label="Option"
          options={optionsIn(catalogue, product)}
          value={option.sectionNumber}
          onChange={(chosen) => (sectionNumber.value = chosen)}
        />
      )}
      <ExchangeQuote
        {...props}
        target={isSame ? undefined : { productNumber: product.productNumber, ...option }}
        text={isSame ? "Choose another product, option or date." : ""}
      />
    </>
  );
}
