import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { searchable } from "@lockstep/domain/ticketing/orders/searchable";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { allAttendees } from "../../../client/attendees.ts";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { saveFile } from "../../saved-file.ts";
import { staffFetch } from "../../staff-fetch.ts";
import { act } from "../../tickets/office.ts";
import { type Code, pictureOf, printSheet } from "../../tickets/ticket-sheet.tsx";
import { type Badge, badgesOf, nameSizePx } from "./badges.ts";

/** Exports the attendees of a show, and prints their badges. */
export function Attendees({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, name: title } = feed.show;
  const only = useSignal("");
  const download = (): Promise<void> =>
    act(async () => {
      const response = await fetchOfShow(showId, "attendees", "text/csv, application/json");
      saveFile(`attendees-${showId}.csv`, await response.blob());
      return "The file has personal data. Delete it when you no longer need it.";
    });
  const print = (): Promise<void> =>
    act(async () => {
      const wanted = searchable(only.peek()).trim();
      const badges = badgesOf(await allAttendees(client.peek()!, showId), feed.catalogue.peek()).filter(
        ({ name, company, product }) => searchable(`${name} ${company} ${product}`).includes(wanted),
      );
      if (badges.length === 0) {
        throw new Error(wanted === "" ? "No tickets are sold yet." : "No attendee matches.");
      }
      const [codes, { renderSVG }] = await Promise.all([codesOf(showId), import("uqr")]);
      const sections = badges.flatMap((badge) => {
        const code = codes.get(badge.ticketId); // A ticket may have been refunded meanwhile.
        return code === undefined
          ? []
          : printedBadge(title, badge, { code, svg: renderSVG(code, { ecc: "M" }) });
      });
      await printSheet(sections);
      return "";
    });
  return (
    <>
      <form class="form-column" aria-label="Attendee list" onSubmit={submitted(download)}>
        <ActionButton type="submit" class="quiet" disabled={!isOnline.value}>
          Download attendees (CSV)
        </ActionButton>
      </form>
      <form class="form-column" aria-label="Badges" onSubmit={submitted(print)}>
        <TextField label="Only badges with" placeholder="name, company or product" {...typedInto(only)} />
        <ActionButton type="submit" class="quiet" disabled={!isOnline.value}>
          Print badges
        </ActionButton>
        <p class="dim">
          A badge shows the name, the answer to the first text question, and the ticket’s code, which admits.
        </p>
      </form>
    </>
  );
}

/** Loads the codes of a show's tickets, by their ids. */
async function codesOf(showId: number): Promise<Map<string, string>> {
  const codes = new Map<string, string>();
  for (let path: string | undefined = "codes"; path !== undefined;) {
    const response = await fetchOfShow(showId, path, "application/json");
    const page = (await response.json()) as { readonly codes: [string, string][]; readonly after?: string };
    for (const [ticketId, code] of page.codes) codes.set(ticketId, code);
    path = page.after && `codes?after=${page.after}`;
  }
  return codes;
}

async function fetchOfShow(showId: number, path: string, accept: string): Promise<Response> {
  const response = await staffFetch(`/staff/shows/${showId}/${path}`, accept);
  if (!response.ok) throw new Error(`The attendees could not be loaded (status ${response.status}).`);
  return response;
}

function printedBadge(title: string, { ticketId, name, company, product }: Badge, code: Code): JSX.Element {
  return (
    <section key={ticketId} class="badge">
      <div>
        <p>{title}</p>
        <h2 style={{ fontSize: `${nameSizePx(name)}px` }}>{name}</h2>
        <h3>{company}</h3>
        <p>
          {product} · ticket {ticketId}
        </p>
      </div>
      <img alt="" src={pictureOf(code)} />
    </section>
  );
}
