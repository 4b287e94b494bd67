import { type Html, html } from "@lockstep/host/features/pages/html";
import type { GuestTicket, TicketsOfPerformance } from "../guest-tickets.ts";
import type { Visit } from "../layout.ts";
import type { Performance } from "../programme.ts";
import { addOnsFor, isPublic, listedProducts, type Product, productOf } from "./catalogue.ts";
import { optionList, priceText } from "./choice-fields.ts";
import { productFacts } from "./product-list.ts";

/** Tickets of products that a guest wants to exchange. */
export interface Exchanged {
  readonly from: TicketsOfPerformance;
  readonly tickets: readonly GuestTicket[];
}

/** Lists what tickets of a product can become: another option, or another product. Each form leads to the price. */
export function exchangeList(visit: Visit, performance: Performance, exchanged: Exchanged): Html {
  const { language } = visit;
  const { tickets } = exchanged;
  const places = tickets.map(({ place }) => place.name).join("; ");
  const form = (product: Product): Html => {
    const { productNumber, name, options, price = 0, feeAmount = 0 } = product;
    return html`<li>
      <form class="product" action="/shows/${performance.show.showId}/exchange">
        ${tickets.map(({ ticketId }) => html`<input type="hidden" name="ticket" value="${ticketId}" />`)}
        <div>
          <h3>${name}</h3>
          ${productFacts(visit, performance, product)}
        </div>
        <p class="offer"><b>${priceText(language, performance, price + feeAmount)}</b></p>
        ${
          options.length > 0 &&
          html`<label class="option">
            ${language.say("option")}
            <select name="section" required>
              <option value="">${language.say("pleaseChoose")}</option>
              ${optionList(visit, performance, product)}
            </select>
          </label>`
        }
        <button class="quiet" name="product" value="${productNumber}">${language.say("exchange")}</button>
      </form>
    </li>`;
  };
  const forms = targetsOf(performance, exchanged).map(form);
  return html`<section class="products box" id="plan">
    <h2>${language.say("exchange")}</h2>
    <p class="notice good">
      ${forms.length === 0 ? language.say("nothingToExchange") : language.say("exchangeProducts", { places })}
    </p>
    <ul>
      ${forms}
    </ul>
  </section>`;
}

/** A ticket may change its option also after the sale of its product has ended. */
function targetsOf(performance: Performance, { from, tickets }: Exchanged): Product[] {
  const isSameShow = from.performance.show.showId === performance.show.showId;
  const isOwn = ({ productNumber }: Product): boolean =>
    isSameShow && tickets.every((ticket) => ticket.productNumber === productNumber);
  const parent = from.tickets.find(({ ticketId }) => ticketId === tickets[0]!.parentTicketId);
  const isInPackage = tickets.some(
    ({ productNumber }) => productOf(from.performance, productNumber)?.isRequired,
  );
  const others =
    parent === undefined
      ? listedProducts(performance)
      : addOnsFor(performance, parent.productNumber).filter(
          (each) => isSameShow && !isInPackage && !each.isRequired && isPublic(each),
        );
  return [
    ...performance.products.filter((each) => isOwn(each) && each.options.length > 0),
    // A product that shares a full quota with the tickets has room once they have left it.
    ...others.filter(
      (each) => !isOwn(each) && (each.status === "onSale" || (isSameShow && each.status === "soldOut")),
    ),
  ];
}
