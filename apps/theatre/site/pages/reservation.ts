import { type Html, html } from "@lockstep/host/features/pages/html";
import type { Visit } from "../layout.ts";
import type { Reservation } from "../reservations.ts";

/** Lists the shows and seats of a reservation. */
export function reservedSeats({ language }: Visit, { holds }: Reservation): Html[] {
  return holds.map(({ seatCount: count, places, startsAt, performance: { show, timeZone } }) => {
    const when = startsAt === undefined ? "" : `, ${language.moment(startsAt, timeZone)}`;
    return html`<p>
      ${language.say("invoiceTickets", { count, show: `${show.name}${when}` })}<br />
      <span class="hint">${places.join(" · ")}</span>
    </p>`;
  });
}
