import type { FastifyInstance } from "fastify";
import { RejectedError } from "@lockstep/gateway/problem";
import type { Guest } from "../guests.ts";
import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Visit } from "../layout.ts";
import {
  complaintOf,
  type Contact,
  contactFields,
  contactIn,
  isComplete,
  NO_CONTACT,
} from "../pages/contact.ts";
import {
  addOnsFor,
  includedCount,
  listedProducts,
  nameWithOption,
  openOptionsOf,
  type Product,
} from "../products/catalogue.ts";
import { answerProved } from "../proved-request.ts";
import type { Performance } from "../programme.ts";
import { FORM, GUEST_FORM } from "../route-options.ts";
import type { Site } from "../site.ts";

interface ListRoute {
  readonly Params: { readonly showId: string };
  readonly Body: URLSearchParams;
}

/** A guest's place on the waiting list of a sold-out show. */
export interface Waiting {
  /** Place from 1; undefined if the guest is not on the list. */
  readonly place: number | undefined;
  readonly contact: Contact;
}

/** The same, with what the guest can wait for. */
export interface WaitingChoice extends Waiting {
  readonly lacksSeats: boolean;
  readonly scarce: readonly Scarce[];
}

/** A product, or one of its options, that has too few places. */
interface Scarce {
  /** Its number, and that of the option: `9` or `9-3`. */
  readonly value: string;
  readonly name: string;
}

/** @param refusedNumber a product of which the guest has asked for more than is left; 0 for none */
export function scarceProducts(performance: Performance, nowUs: number, refusedNumber: number): Scarce[] {
  // The list cannot choose the option of a required add-on, and nobody waits for an early bird whose successor is on sale.
  const isAwaitable = ({ productNumber, status }: Product): boolean =>
    (status === "onSale" || status === "soldOut") &&
    !addOnsFor(performance, productNumber).some(
      (addOn) => includedCount(addOn) > 0 && addOn.options.length > 0,
    ) &&
    !performance.products.some(
      (each) => each.afterProductNumber === productNumber && each.status === "onSale",
    );
  return listedProducts(performance)
    .filter(isAwaitable)
    .flatMap((product) => {
      const { productNumber, name, status, options } = product;
      const isShort = status === "soldOut" || productNumber === refusedNumber;
      if (options.length === 0) return isShort ? [{ value: `${productNumber}`, name }] : [];
      return openOptionsOf(performance, product, nowUs)
        .filter(({ freeCount }) => isShort || freeCount === 0)
        .map(({ sectionNumber }) => ({
          value: `${productNumber}-${sectionNumber}`,
          name: nameWithOption(performance, product, sectionNumber),
        }));
    });
}

export async function waitingOf(
  guest: Guest | undefined,
  { show: { showId } }: Performance,
): Promise<Waiting> {
  if (guest === undefined) return { place: undefined, contact: NO_CONTACT };
  const { accountId, office } = guest;
  const { place } = await office.query("ticketing.waiting-list", { showId, accountId });
  return { place, contact: await office.query("ticketing.contact", { accountId }) };
}

/** Form by which a guest joins or leaves the waiting list. */
export function waitingForm(
  visit: Visit,
  { show }: Performance,
  { place, contact, lacksSeats, scarce }: WaitingChoice,
): Html {
  const { language } = visit;
  const { showId, accountSeatsMax } = show;
  if (place !== undefined) {
    return html`<form class="cart" method="post" action="/shows/${showId}/leave-list">
      <h2>${language.say("waitTitle")}</h2>
      <p role="status">${language.say("waiting", { place })} ${language.say("waitText")}</p>
      <button class="quiet">${language.say("waitLeave")}</button>
    </form>`;
  }
  return html`<form class="cart" method="post" action="/shows/${showId}/join-list">
    <h2>${language.say("waitTitle")}</h2>
    <p>${language.say("waitText")}</p>
    ${
      scarce.length > 0 &&
      html`<label>
        ${language.say("waitFor")}
        <select name="product">
          ${lacksSeats && html`<option value="">${language.say("hallSeats")}</option>`}
          ${scarce.map(({ value, name }) => html`<option value="${value}">${name}</option>`)}
        </select>
      </label>`
    }
    <label>
      ${language.say("seatCount")}
      <input
        type="number"
        name="count"
        value="${lacksSeats ? 2 : 1}"
        min="1"
        max="${accountSeatsMax}"
        required
      />
    </label>
    ${contactFields(visit, contact)}
    <button>${language.say("waitJoin")}</button>
  </form>`;
}

export function waitingListRoutes(app: FastifyInstance, site: Site): void {
  app.post<ListRoute>("/shows/:showId/join-list", GUEST_FORM, async (request, reply) => {
    const { body: form, params } = request;
    const page = `/shows/${params.showId}`;
    const contact = contactIn(form);
    if (!isComplete(contact)) return reply.redirect(`${page}?refused=${complaintOf(contact)}`, 303);
    const guest = await site.guests.welcome(request, reply);
    await site.introduce(request, guest, contact);
    const [, product, section] = /^([1-9]\d?|1\d\d)(?:-(\d{1,3}))?$/.exec(form.get("product") ?? "") ?? [];
    const fields = {
      ...(product !== undefined && { productNumber: Number(product) }),
      ...(section !== undefined && { sectionNumber: Number(section) }),
      showId: Number(params.showId),
      accountId: guest.accountId,
      seatCount: Number(form.get("count")),
    };
    return answerProved(site, request, reply, guest, {
      async act() {
        const { holdId } = await guest.office.command("ticketing.join-waiting-list", fields);
        return holdId === undefined ? page : "/cart";
      },
      refused: (query) => `${page}?${query.toString()}`,
    });
  });

  app.post<ListRoute>("/shows/:showId/leave-list", FORM, async (request, reply) => {
    const showId = Number(request.params.showId);
    const guest = await site.guests.find(request);
    if (guest !== undefined) {
      await guest.office
        .command("ticketing.leave-waiting-list", { showId, accountId: guest.accountId })
        .catch((error: unknown) => {
          if (!(error instanceof RejectedError)) throw error; // The guest has left already.
        });
    }
    return reply.redirect(`/shows/${showId}`, 303);
  });
}
