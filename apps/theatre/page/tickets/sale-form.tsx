import { signal } from "@preact/signals";
import type { JSX } from "preact";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { HeldPlaces } from "../box-office/purchase/held-places.tsx";
import { moneyText } from "../box-office/purchase/money.ts";
import { PartySize } from "../box-office/purchase/party-size.tsx";
import type { ShowFeed } from "../box-office/show-feed.ts";
import { Wheelchairs } from "../box-office/hall/wheelchairs.tsx";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { useClusterNow } from "@lockstep/web/page/session/cluster-clock.ts";
import { isOnline } from "@lockstep/web/page/session/session.ts";
import { countdownText } from "@lockstep/web/page/units/time.ts";
import {
  act,
  chooseGuests,
  findPlaces,
  handOver,
  type Hold,
  offer,
  release,
  reloadOffer,
  sell,
} from "./office.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { QuestionInputs, useHoldQuestions } from "../box-office/purchase/hold-questions.tsx";
import { moneyLink } from "../money/money-link.ts";

const ANYWHERE = 0;
/** Greatest number of guests in one hold. */
const GUESTS_MAX = 200;

const seatCount = signal(2);
const sectionNumber = signal(ANYWHERE);
const wheelchairCount = signal(0);
const seatNames = signal("");
const guestName = signal("");

/** Form for a sale in two steps: the guest first gets seats and price, then pays. */
export function SaleForm({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const hold = offer.value;
  return hold?.showId === feed.show.showId ? <Payment feed={feed} hold={hold} /> : <Search feed={feed} />;
}

function Search({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const section = feed.hall.sections.find(({ number }) => number === sectionNumber.value);
  const count = seatCount.value;
  const areNamed = seatNames.value.trim() !== "";
  const submit = (): void => {
    const names = seatNames.peek().trim();
    const wish = { seatCount: count, wheelchairCount: wheelchairCount.peek(), section, seatNames: names };
    void act(async () => {
      const text = await findPlaces(feed, wish);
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

function Payment({ feed, hold }: { readonly feed: ShowFeed; readonly hold: Hold }): JSX.Element {
  const leftUs = hold.deadline - useClusterNow();
  const take = (isByCard: boolean): Promise<void> =>
    act(async () => {
      const text = await sell(feed, hold, guestName.peek().trim(), isByCard);
      guestName.value = "";
      return text;
    });
  const questions = useHoldQuestions(hold.holdId);
  const storeAnswers = (): Promise<void> => act(() => questions.store().then(() => reloadOffer(hold)));
  const isBarred = !isOnline.value || leftUs <= 0 || questions.isChanged;
  return (
    <form class="form-column" aria-label="Payment" onSubmit={submitted(() => void take(false))}>
      <div class="offered-places">
        <HeldPlaces feed={feed} hold={hold} onChoose={(guests) => act(() => chooseGuests(hold, guests))} />
      </div>
      <p class="field">
        <span>Held for the guest</span>
        <b class="warning countdown">{countdownText(leftUs)}</b>
      </p>
      <QuestionInputs questions={questions} onStore={() => void storeAnswers()} />
      <TextField label="Guest" placeholder="name (optional)" {...typedInto(guestName)} />
      <ActionButton type="submit" class="buying" disabled={isBarred}>
        Take {moneyText(feed, hold.amount)} in cash
      </ActionButton>
      <ActionButton class="quiet" disabled={isBarred} onClick={() => void take(true)}>
        Paid at card terminal
      </ActionButton>
      <ActionButton class="quiet" onClick={() => void act(() => release(hold))}>
        Release seats
      </ActionButton>
      <a href={moneyLink(`?hold=${hold.holdId}`)} onClick={handOver}>
        Create an invoice for these seats
      </a>
    </form>
  );
}
