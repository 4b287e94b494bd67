import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Page, Visit } from "../layout.ts";
import type { Performance } from "../programme.ts";

interface Exchange {
  /** Evening of the new places. */
  readonly performance: Performance;
  /** Time from which they admit; undefined without a date. */
  readonly startsAt: number | undefined;
  /** Present places, such as `Stalls A 12`. */
  readonly old: readonly string[];
  /** New seats; none in an area that is sold by the head. */
  readonly places: readonly string[];
  /** Name of the area or the product, unless the new places are seats. */
  readonly section: string | undefined;
  /** Names and values of the form that confirms the exchange. */
  readonly fields: readonly [name: string, value: string][];
  /** Amount in minor units that the guest pays, below 0 for money back. */
  readonly difference: number;
  /** False if the venue has no payment service. */
  readonly takesMoney: boolean;
  readonly said: Html | undefined;
}

/** Page on which a guest reads the difference in price, and then confirms the exchange. */
export function confirmPage({ language }: Visit, exchange: Exchange): Page {
  const { performance, startsAt, old, places, section, fields, difference, said } = exchange;
  const { show, asset, timeZone } = performance;
  const when = startsAt === undefined ? language.say("withoutDate") : language.moment(startsAt, timeZone);
  const amount = language.money(Math.abs(difference), asset);
  const [sentence, button] =
    difference > 0
      ? [language.say("exchangePay", { amount }), language.say("pay", { amount })]
      : [
          difference < 0 ? language.say("exchangeBack", { amount }) : language.say("exchangeSame"),
          language.say("exchange"),
        ];
  const isUnpayable = difference > 0 && !exchange.takesMoney;
  const query = new URLSearchParams([...fields]);
  return {
    title: language.say("exchange"),
    body: html`${said}
      <form class="cart" method="post" action="/shows/${show.showId}/exchange">
        ${fields.map(([name, value]) => html`<input type="hidden" name="${name}" value="${value}" />`)}
        <p>${language.say("exchangeOld", { places: old.join("; ") })}</p>
        <p>
          ${language.say("exchangeNew", { places: section ?? places.join("; ") })}<br />
          <b>${show.name}</b>, ${when}
        </p>
        <p><b>${sentence}</b></p>
        ${difference > 0 && html`<p>${language.say(isUnpayable ? "noCardPayments" : "exchangeKept", { amount })}</p>`}
        ${!isUnpayable && html`<button name="difference" value="${difference}">${button}</button>`}
        <p><a href="/shows/${show.showId}?${query.toString()}#plan">${language.say("exchangeOther")}</a></p>
      </form>`,
  };
}
