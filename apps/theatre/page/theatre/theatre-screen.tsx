import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { picked, togglePicked } from "../box-office/hall/seat-status.ts";
import { SeatMap } from "../box-office/hall/seat-map.tsx";
import { LiveQuotaTable } from "../box-office/products/quota-table.tsx";
import { ShowChoice, useSelectedShow } from "../box-office/show-choice.tsx";
import { areShowsListed, shows } from "../box-office/show-feed.ts";
import { chosenInto } from "@lockstep/web/page/controls/bound.ts";
import { later } from "@lockstep/web/page/controls/later.tsx";
import { optionsOf, Segments } from "@lockstep/web/page/controls/segments.tsx";
import { keepTrying } from "@lockstep/web/page/session/keep-trying.ts";
import { isOperator } from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { answer } from "../tickets/office.ts";
import { HallForm, plan } from "./hall-form.tsx";
import { halls, loadHalls } from "./halls.ts";
import { NewShowForm } from "./new-show-form.tsx";
import { PeopleForm } from "./people-form.tsx";
import { SeriesForm } from "./series-form.tsx";
import { VenueForm, VenuePreview } from "./site/site-forms.tsx";
import { ShowParts } from "./show/show-parts.tsx";
import "../box-office/box-office.css";
import "../tickets/tickets.css";
import "./theatre.css";
import { Today } from "../today/today.tsx";
import { SettingsForms } from "./settings-forms.tsx";

const PARTS = {
  show: "Show",
  newShow: "New show",
  newEvent: "New event",
  halls: "Halls",
  series: "Series",
  people: "People",
  site: "Website",
  settings: "Settings",
};

const VIEWS = { plan: "Preview", grid: "Draw the hall" };

const view = signal<keyof typeof VIEWS>("plan");
/** Keeps the chosen part over a reload. */
const KEPT_PART = "lockstep.theatre-part";
const part = signal((sessionStorage.getItem(KEPT_PART) ?? "show") as keyof typeof PARTS);

function openPart(name: keyof typeof PARTS): void {
  [part.value, answer.value] = [name, undefined];
  sessionStorage.setItem(KEPT_PART, name);
}

/** The reader of hall texts comes with the codecs of the box office, which no other screen needs. */
const HallPreview = later(import("./hall-preview.tsx").then((preview) => preview.HallPreview));
const HallGrid = later(import("./drawing/hall-grid.tsx").then((grid) => grid.HallGrid));
const NewEventForm = later(import("./products/new-event-form.tsx").then((form) => form.NewEventForm));

/** Screen of the organiser: halls, shows, series and staff. */
export function TheatreScreen(): JSX.Element {
  const feed = useSelectedShow();
  useEffect(() => {
    const from = client.value;
    if (from === undefined) return;
    void keepTrying(from, async () => {
      await loadHalls(from);
      // A new theatre begins with its hall, and then with its first show. An event needs no hall.
      if ((await from.query("ticketing.shows", {})).shows.length > 0 || part.peek() === "newEvent") return;
      if (halls.peek().length === 0) part.value = "halls";
      else if (part.peek() === "show") part.value = "newShow";
    });
  }, [client.value]);
  // The counter shows the same signal.
  useLayoutEffect(() => {
    answer.value = undefined;
    return () => void (answer.value = undefined);
  }, []);
  const result = useRef<HTMLParagraphElement>(null);
  // A form may be longer than the screen.
  useEffect(
    () => void (answer.value?.isRefusal && result.current!.scrollIntoView({ block: "nearest" })),
    [answer.value],
  );
  const parts = optionsOf({ ...PARTS, ...(feed?.hasHall === false && { show: "Event" }) }).filter(
    ([name]) => !["people", "site", "settings"].includes(name) || isOperator.value !== false,
  );
  const isOfShow = part.value === "show";
  return (
    <main class="tickets-screen theatre">
      {isOperator.value === false && <Today />}
      <section class="panel form-column scroll" aria-label="Theatre">
        <h1>Theatre</h1>
        <Segments label="Part" options={parts} value={part.value} onChange={openPart} />
        <p
          ref={result}
          role="status"
          class={`result ${answer.value?.isRefusal === true ? "complaint" : "buy"}`}
        >
          {answer.value?.text}
        </p>
        {isOfShow && shows.value.length > 0 && <ShowChoice />}
        {isOfShow && shows.value.length === 0 && (
          <p>
            {areShowsListed.value
              ? "Announce the first show under “New show”, or an event under “New event”."
              : "Loading…"}
          </p>
        )}
        {isOfShow && feed !== undefined && <ShowParts key={feed.show.showId} feed={feed} />}
        {part.value === "newShow" && <NewShowForm onAnnounced={() => openPart("show")} />}
        {part.value === "newEvent" && <NewEventForm onAnnounced={() => openPart("show")} />}
        {part.value === "halls" && <HallForm />}
        {part.value === "series" && <SeriesForm />}
        {part.value === "people" && <PeopleForm />}
        {part.value === "site" && <VenueForm />}
        {part.value === "settings" && <SettingsForms />}
      </section>
      <section class="panel hall" aria-label="Plan">
        {part.value === "halls" ? (
          <>
            <Segments label="View" options={optionsOf(VIEWS)} {...chosenInto(view)} />
            {view.value === "plan" ? <HallPreview plan={plan.value} /> : <HallGrid />}
          </>
        ) : part.value === "site" ? (
          <VenuePreview />
        ) : feed?.hasHall === false ? (
          <LiveQuotaTable feed={feed} revision={answer.value} />
        ) : (
          feed !== undefined && (
            <SeatMap feed={feed} picking={{ picked: picked.value, onPick: togglePicked }} />
          )
        )}
      </section>
    </main>
  );
}
