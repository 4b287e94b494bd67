import { signal, useSignal, useSignalEffect } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton, SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { clusterNowUs, useClusterNow } from "@lockstep/web/page/session/cluster-clock.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { type PriceSplit, priceSplitOf } from "../../client/price-split.ts";
import { useLineAnswers } from "../box-office/products/line-answers.tsx";
import { ProductPicker } from "../box-office/products/product-picker.tsx";
import { wantedLinesOf } from "../box-office/products/wanted-lines.ts";
import { HeldPlaces } from "../box-office/purchase/held-places.tsx";
import { QuestionInputs, useHoldQuestions } from "../box-office/purchase/hold-questions.tsx";
import { moneyText } from "../box-office/purchase/money.ts";
import { type ShowFeed, zoneOf } from "../box-office/show-feed.ts";
import { chosenHallTime, hallTimeValue } from "../hall-time.ts";
import { moneyLink } from "../money/money-link.ts";
import { type Buyer, complaintsAbout } from "../orders/buyer.ts";
import { counterGuest, keepCounterGuest } from "./counter-guest.ts";
import { HoldTerms } from "./hold-terms.tsx";
import {
  act,
  chooseGuests,
  clicks,
  type Hold,
  holdProducts,
  release,
  reloadOffer,
  reserve,
  sell,
} from "./office.ts";

const RESERVED_US = 3 * DAY_US;
const BEFORE_VERSION_6 =
  "To pay with this gift card, clear its code, reserve the seats, and redeem it on the order’s page.";

/** True from a key that asks for the payment until its button can take the focus. */
const isAwaited = signal(false);

/** Moves the focus to the button that takes cash, as soon as the price is known. */
export function focusPayment(): void {
  isAwaited.value = true;
}

interface PaymentProps {
  readonly feed: ShowFeed;
  readonly hold: Hold;
}

/** Second step of a sale: the guest pays for held places, or has them reserved or invoiced. Give it the hold's id as its key. */
export function PaymentForm({ feed, hold }: PaymentProps): JSX.Element {
  const leftUs = hold.deadline - useClusterNow();
  const [name, mail] = [useSignal(counterGuest()?.name ?? ""), useSignal(counterGuest()?.mail ?? "")];
  useSignalEffect(() => {
    const guest = { holdId: hold.holdId, name: name.value, mail: mail.value };
    if (counterGuest()?.holdId === hold.holdId) keepCounterGuest(guest);
  });
  const questions = useHoldQuestions(hold.holdId);
  const { split, complaint } = useSplit(hold);
  const changeCount = useSignal(0);
  const typedCode = useSignal("");
  /** Bars the payment until the form has the new price. */
  const change = async (work: () => Promise<unknown>): Promise<void> => {
    changeCount.value++;
    await act(() => work().then(() => reloadOffer(hold)));
    changeCount.value--;
  };
  const answers = useLineAnswers(feed, hold, change);
  const isPicking = useSignal(false);
  const held = hold.lines.length > 0 ? "tickets" : "seats";
  const isChanging =
    isPicking.value ||
    answers.isChanged ||
    clicks.isBusy ||
    changeCount.value > 0 ||
    questions.isChanged ||
    typedCode.value.trim() !== "";
  const isBarred = !isOnline.value || leftUs <= 0 || isChanging || split === undefined;
  const form = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (isBarred || !isAwaited.value) return;
    isAwaited.value = false;
    // The clerk may have begun to type meanwhile.
    if (!(document.activeElement instanceof HTMLInputElement)) form.current!.querySelector("button")!.focus();
  }, [isBarred, isAwaited.value]);
  const dueAmount = split?.dueAmount ?? hold.amount;
  const isFinishing = useRef(false);
  /** Ignores a second press, whose rejection would hide that the first has sold the seats. */
  const finish = (work: (buyer: Buyer) => Promise<string>): void => {
    if (isFinishing.current) return;
    isFinishing.current = true;
    void act(async () => {
      const buyer = { name: name.peek().trim(), mail: mail.peek().trim() };
      const complaints = complaintsAbout(buyer);
      if (complaints.name ?? complaints.mail) throw new Error(complaints.name ?? complaints.mail);
      return work(buyer);
    }).then(() => (isFinishing.current = false));
  };
  const take = (isByCard: boolean): void => finish((buyer) => sell(feed, hold, split!, buyer, isByCard));
  return (
    <div class="form-column" role="form" aria-label="Payment">
      <div class="offered-places">
        <HeldPlaces feed={feed} hold={hold} onChoose={(guests) => change(() => chooseGuests(hold, guests))} />
      </div>
      {hold.lines.length > 0 && (
        <p>
          <SmallButton aria-expanded={isPicking.value} onClick={() => (isPicking.value = !isPicking.value)}>
            {isPicking.value ? "Keep the products" : "Change the products…"}
          </SmallButton>
        </p>
      )}
      {isPicking.value && (
        <ProductPicker
          feed={feed}
          held={wantedLinesOf(feed.catalogue.value, hold.lines)}
          onSubmit={(lines) => change(() => holdProducts(feed, lines).then(() => (isPicking.value = false)))}
        />
      )}
      <p class="field">
        <span>Held for the guest</span>
        <b class="warning countdown">{countdownText(leftUs)}</b>
      </p>
      <HoldTerms
        feed={feed}
        hold={hold}
        typed={typedCode}
        onChange={(work) => void change(() => work(client.peek()!))}
      />
      {answers.form}
      <QuestionInputs questions={questions} onStore={() => void change(questions.store)} />
      {complaint !== undefined && (
        <p role="alert" class="complaint">
          {complaint}
        </p>
      )}
      {split !== undefined && split.prepaidAmount > 0 && (
        <GiftCardShare feed={feed} hold={hold} split={split} />
      )}
      {/* Not a form, in which Enter in a field would take the money. */}
      <div ref={form} class="form-column">
        <TextField label="Guest" placeholder="name (optional)" {...typedInto(name)} />
        <TextField label="Email" placeholder="optional" {...typedInto(mail)} />
        <ActionButton class="buying" disabled={isBarred} onClick={() => take(false)}>
          {hold.amount === 0 ? "Issue free of charge" : `Take ${moneyText(feed, dueAmount)} in cash`}
        </ActionButton>
        {hold.amount > 0 && (
          <ActionButton class="quiet" disabled={isBarred} onClick={() => take(true)}>
            Paid at card terminal
          </ActionButton>
        )}
      </div>
      {dueAmount > 0 && (
        <ReservationForm
          feed={feed}
          isBarred={isBarred}
          onReserve={(until) =>
            finish((buyer) => reserve(feed, hold, buyer, chosenHallTime(until, zoneOf(feed))))
          }
        />
      )}
      <ActionButton class="quiet" onClick={() => void act(() => release().then(() => ""))}>
        Release {held}
      </ActionButton>
      {!isBarred && hold.amount > 0 && (
        <a href={moneyLink(`?hold=${hold.holdId}`)}>Create an invoice for these {held}</a>
      )}
    </div>
  );
}

interface Quote {
  readonly split?: PriceSplit;
  /** Reason why the hold cannot be paid as it is. */
  readonly complaint?: string;
}

/** Asks for the split each time the hold is loaded. It is empty meanwhile, so no button takes an outdated amount. */
function useSplit(hold: Hold): Quote {
  const known = useSignal<Quote & { readonly hold?: Hold }>({});
  useEffect(() => {
    if (!isOnline.value) return undefined;
    let isCurrent = true;
    void priceSplitOf(client.peek()!, [hold])
      .then(
        (split): Quote =>
          split.isBinding || split.prepaidAmount === 0 ? { split } : { complaint: BEFORE_VERSION_6 },
        ({ message }: Error): Quote => ({ complaint: message }),
      )
      .then((quote) => isCurrent && (known.value = { ...quote, hold }));
    return () => void (isCurrent = false);
  }, [hold, isOnline.value]);
  return known.value.hold === hold ? known.value : {};
}

function GiftCardShare({ feed, hold, split }: PaymentProps & { readonly split: PriceSplit }): JSX.Element {
  const { balance, prepaidAmount, dueAmount } = split;
  return (
    <table class="price-split">
      <tbody>
        <tr>
          <td>Total</td>
          <td>{moneyText(feed, hold.amount)}</td>
        </tr>
        <tr>
          <td>
            Gift card <span class="dim">({moneyText(feed, balance - prepaidAmount)} stays on it)</span>
          </td>
          <td>−{moneyText(feed, prepaidAmount)}</td>
        </tr>
        <tr>
          <td>Left to pay</td>
          <td>{moneyText(feed, dueAmount)}</td>
        </tr>
      </tbody>
    </table>
  );
}

interface ReservationProps {
  readonly feed: ShowFeed;
  readonly isBarred: boolean;
  /** @param until value of the date field */
  readonly onReserve: (until: string) => void;
}

function ReservationForm({ feed, isBarred, onReserve }: ReservationProps): JSX.Element {
  const { startsAt = Infinity, endsAt = startsAt } = feed.show;
  const suggestedUs = Math.min(clusterNowUs() + RESERVED_US, startsAt > clusterNowUs() ? startsAt : endsAt);
  const until = useSignal(hallTimeValue(suggestedUs, zoneOf(feed)));
  return (
    <div class="form-column fold" role="form" aria-label="Reservation">
      <TextField label="Pay by" type="datetime-local" {...typedInto(until)} />
      <ActionButton class="quiet" disabled={isBarred} onClick={() => onReserve(until.peek())}>
        Reserve, to pay later
      </ActionButton>
    </div>
  );
}

/** Formats the time until a deadline: `4:12`, or `1:04:12` above an hour; `0:00` after it. */
function countdownText(remainingUs: number): string {
  const seconds = Math.max(0, Math.ceil(remainingUs / 1_000_000));
  const [hours, minutes] = [Math.floor(seconds / 3_600), Math.floor(seconds / 60) % 60];
  const rest = String(seconds % 60).padStart(2, "0");
  return hours === 0 ? `${minutes}:${rest}` : `${hours}:${String(minutes).padStart(2, "0")}:${rest}`;
}
