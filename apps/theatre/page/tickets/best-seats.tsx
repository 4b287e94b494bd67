import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { ANYWHERE } from "../box-office/hall/seat-map.tsx";
import { Wheelchairs } from "../box-office/hall/wheelchairs.tsx";
import { PartySize } from "../box-office/purchase/party-size.tsx";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { act, findPlaces } from "./office.ts";

/** Greatest number of guests in one hold. */
const GUESTS_MAX = 200;

/** Section that is chosen below the counter's seat map. */
export const sectionNumber: Signal<number> = signal(ANYWHERE);
const seatCount = signal(2);
const wheelchairCount = signal(0);

interface BestSeatsProps {
  readonly feed: ShowFeed;
  readonly onHeld: () => void;
}

/** Form that holds the best places for a party. */
export function BestSeats({ feed, onHeld }: BestSeatsProps): JSX.Element {
  const section = feed.hall.sections.find(({ number }) => number === sectionNumber.value);
  const count = seatCount.value;
  const submit = (): void =>
    void act(async () => {
      const party = { seatCount: count, wheelchairCount: wheelchairCount.peek() };
      await findPlaces(feed, { ...party, sectionNumber: sectionNumber.peek() });
      wheelchairCount.value = 0; // The next guest usually needs none.
      onHeld();
      return "";
    });
  return (
    <form class="form-column" aria-label="Sale" onSubmit={submitted(submit)}>
      <p class="dim">
        {(section ?? feed.hall).seatCount > 0 ? "Select seats on the map, or find" : "Find"} the best places
        in {section === undefined ? "the whole hall" : <b>{section.name}</b>}.
      </p>
      <PartySize size={seatCount} max={GUESTS_MAX} />
      <Wheelchairs count={wheelchairCount} />
      <ActionButton type="submit" disabled={!isOnline.value || count === 0}>
        Find {count === 1 ? "1 seat" : `${count} seats`}
      </ActionButton>
    </form>
  );
}
