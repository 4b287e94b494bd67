import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { PartySize } from "../box-office/purchase/party-size.tsx";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { Wheelchairs } from "../box-office/hall/wheelchairs.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { act, ANYWHERE, findPlaces, offer } from "./office.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { PaymentForm } from "./payment-form.tsx";

/** Greatest number of guests in one hold. */
const GUESTS_MAX = 200;

const seatCount = signal(2);
const sectionNumber = signal(ANYWHERE);
const wheelchairCount = signal(0);
const seatNames = signal("");

/** Form for a sale in two steps: the guest first gets seats and price, then pays. */
export function SaleForm({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const hold = offer.value;
  return hold?.showId === feed.show.showId ? (
    <PaymentForm key={hold.holdId} feed={feed} hold={hold} />
  ) : (
    <Search feed={feed} />
  );
}

function Search({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const section = feed.hall.sections.find(({ number }) => number === sectionNumber.value);
  const count = seatCount.value;
  const areNamed = seatNames.value.trim() !== "";
  const submit = (): void => {
    const names = seatNames.peek().trim();
    const request = {
      seatCount: count,
      wheelchairCount: wheelchairCount.peek(),
      sectionNumber: sectionNumber.peek(),
      seatNames: names,
    };
    void act(async () => {
      const text = await findPlaces(feed, request);
      seatNames.value = "";
      wheelchairCount.value = 0; // The next guest usually needs none.
      return text;
    });
  };
  return (
    <form class="form-column" aria-label="Sale" onSubmit={submitted(submit)}>
      <PartySize size={seatCount} max={GUESTS_MAX} />
      <Choice
        label="Section"
        options={[
          [ANYWHERE, "Best available"],
          ...feed.sections.map(
            ({ section: { number, name }, freeCount }) =>
              [number, `${name}, ${freeCount.value} free`] as const,
          ),
        ]}
        value={section?.number ?? ANYWHERE}
        onChange={(value) => (sectionNumber.value = value)}
      />
      <Wheelchairs count={wheelchairCount} />
      <TextField label="Specific seats" placeholder="F 12, F 13" {...typedInto(seatNames)} />
      <ActionButton type="submit" disabled={!isOnline.value || (count === 0 && !areNamed)}>
        {areNamed ? `Hold ${seatNames.value.trim()}` : `Find ${count === 1 ? "1 seat" : `${count} seats`}`}
      </ActionButton>
    </form>
  );
}
