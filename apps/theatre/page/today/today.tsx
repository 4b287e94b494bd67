import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { beginningOf, shows } from "../box-office/show-feed.ts";
import { answer } from "../tickets/office.ts";
import { siteHome } from "../venue-brand.ts";
import { type DayFacts, type Fact, loadDayFacts } from "./day-facts.ts";

const LOOK_MS = 15_000;

/** The day at a glance: its shows and their sales, money that is due or owed, and what needs attention. */
export function Today(): JSX.Element {
  const loaded = useSignal<DayFacts | string>("");
  useEffect(() => {
    let isCurrent = isOnline.value;
    const load = async (): Promise<void> => {
      if (!isCurrent) return;
      const facts = await loadDayFacts(client.peek()!).catch((error: Error) => error.message);
      if (isCurrent) loaded.value = facts;
    };
    void load();
    const timer = setInterval(() => !document.hidden && void load(), LOOK_MS);
    return () => {
      isCurrent = false;
      clearInterval(timer);
    };
  }, [isOnline.value, shows.value, assets.value, answer.value]);
  return (
    <section class="panel today" aria-label="At a glance">
      {typeof loaded.value === "string" ? (
        <p class="dim">{loaded.value}</p>
      ) : (
        <Overview facts={loaded.value} />
      )}
      <div>
        <h2>For guests</h2>
        {siteHome.value === undefined ? (
          <a href="/manual/open-a-theatre" target="_blank">
            Set up the public site
          </a>
        ) : (
          <a href={siteHome.value} target="_blank">
            Public site
          </a>
        )}
      </div>
    </section>
  );
}

function Overview({ facts }: { readonly facts: DayFacts }): JSX.Element {
  return (
    <>
      <div>
        <h2>{facts.isToday ? "On today" : "Coming up"}</h2>
        {facts.shows.length === 0 && <p class="dim">No show is scheduled.</p>}
        {facts.shows.map((show) => (
          <p key={show.showId}>
            {show.name} <span class="dim">{beginningOf(show)}</span> <span>{show.sales}</span>
          </p>
        ))}
      </div>
      {facts.money !== undefined && <Facts title="Outstanding" facts={facts.money} />}
      {facts.money !== undefined && <Facts title="Needs attention" facts={facts.attention} />}
    </>
  );
}

function Facts({ title, facts }: { readonly title: string; readonly facts: readonly Fact[] }): JSX.Element {
  return (
    <div>
      <h2>{title}</h2>
      {facts.length === 0 && <p class="dim">Nothing.</p>}
      {facts.map(({ text, href }) => (
        <a key={text} href={href}>
          {text}
        </a>
      ))}
    </div>
  );
}
