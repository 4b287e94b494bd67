import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect, useMemo } from "preact/hooks";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { LockstepClient, ticketing } from "../../client/index.ts";
import { SeatClicks } from "../box-office/hall/seat-clicks.ts";
import { SeatMap } from "../box-office/hall/seat-map.tsx";
import { namedRefusal } from "../box-office/products/catalogue.ts";
import { useLineAnswers } from "../box-office/products/line-answers.tsx";
import { ProductPicker } from "../box-office/products/product-picker.tsx";
import { wantedLinesOf } from "../box-office/products/wanted-lines.ts";
import { HeldPlaces } from "../box-office/purchase/held-places.tsx";
import { useShowFeed } from "../box-office/show-choice.tsx";
import { type ShowFeed, zoneOf } from "../box-office/show-feed.ts";
import { chosenHallTime, hallTimeValue } from "../hall-time.ts";
import { HoldTerms } from "../tickets/hold-terms.tsx";
import { act, complain, isBusy } from "./open-order.ts";
import { ticketsText } from "./order-texts.ts";
import { deadlineText, showTitle } from "./show-titles.ts";

interface ReservedSeatsProps {
  readonly order: ticketing.OrderDetails;
  readonly reserved: ticketing.OrderDetails["holds"][number];
}

/** The seats that an order has reserved in one show, which the clerk can change on the seat map. Give it the hold's id as its key. */
export function ReservedSeats({ order, reserved }: ReservedSeatsProps): JSX.Element {
  const { holdId, showId, seatCount, deadline } = reserved;
  /** An invoice fixes the seats and their prices. */
  const isInvoiced = order.invoiceNumber !== undefined;
  const feed = useShowFeed(showId);
  const hold = useSignal<ticketing.HoldDetails | undefined>(undefined);
  const isChanging = useSignal(false);
  const typedCode = useSignal("");
  const load = async (from: LockstepClient): Promise<void> => {
    hold.value = await from.query("ticketing.hold", { holdId });
  };
  useEffect(() => void load(client.peek()!).catch(complain), [reserved]);
  const change = async (work: (from: LockstepClient) => Promise<unknown>): Promise<void> => {
    await act(async (from) => {
      await work(from);
      await load(from);
      const isIssued = hold.peek()!.firstTicketId !== undefined;
      return `The reservation is changed.${isIssued ? " Nothing is left to pay, so the tickets are issued." : ""}`;
    });
  };
  const exchange = (wanted: Omit<ticketing.ExchangeHold, "holdId">): Promise<void> =>
    change(async (from) => {
      if ((wanted.seatCount ?? wanted.seats?.length) === 0) {
        throw new Error("To give up the last seat, cancel the order.");
      }
      await from.command("ticketing.exchange-hold", { holdId, ...wanted });
    });
  const clicks = useMemo(
    () =>
      new SeatClicks(
        () => hold.value?.seats.map(({ seat }) => seat) ?? [],
        (seats) => exchange({ seats: seats.map((seat) => ({ seat })) }),
      ),
    [],
  );
  const details = hold.value;
  const isShown = feed !== undefined && details?.status === "pending";
  return (
    <div class="reserved-seats" role="group" aria-label="Reserved seats">
      <p>
        {ticketsText(seatCount)} for {showTitle(showId)}, reserved until {deadlineText(showId, deadline)}
      </p>
      {isShown && (
        <HeldPlaces
          feed={feed}
          hold={details}
          onChoose={
            isInvoiced
              ? undefined
              : (guests) => change((from) => from.command("ticketing.choose-price-types", { holdId, guests }))
          }
        />
      )}
      {isShown && <Answers feed={feed} hold={details} onStore={change} />}
      {isShown && <Deadline key={deadline} feed={feed} reserved={reserved} />}
      {isInvoiced ? (
        <p class="dim">
          To change these {details?.lines.length ? "tickets" : "seats"}, first{" "}
          <a href="#money">cancel the invoice</a>.
        </p>
      ) : (
        <div class="button-row">
          <SmallButton
            aria-expanded={isChanging.value}
            onClick={() => (isChanging.value = !isChanging.value)}
          >
            Change the reservation…
          </SmallButton>
        </div>
      )}
      {isShown && isChanging.value && !isInvoiced && (
        <div class="ticket-form">
          {order.depositAmount > 0 && (
            <p class="warning">
              Add seats before you remove any: once the deposit covers the price, the tickets are issued.
            </p>
          )}
          {details.lines.length > 0 ? (
            <ProductPicker
              feed={feed}
              held={wantedLinesOf(feed.catalogue.value, details.lines)}
              onSubmit={(lines) =>
                change((from) =>
                  from.command("ticketing.change-products", { holdId, lines }).catch((error: unknown) => {
                    throw namedRefusal(error, feed.catalogue.peek());
                  }),
                )
              }
            />
          ) : details.sectionNumber === undefined ? (
            <SeatMap
              feed={feed}
              picking={{ picked: clicks.picked, onPick: (seat) => void clicks.toggle(seat) }}
            />
          ) : (
            <div class="button-row">
              <SmallButton onClick={() => void exchange({ seatCount: seatCount + 1 })}>
                One more ticket
              </SmallButton>
              <SmallButton onClick={() => void exchange({ seatCount: seatCount - 1 })}>One fewer</SmallButton>
            </div>
          )}
          <HoldTerms feed={feed} hold={details} typed={typedCode} onChange={(work) => void change(work)} />
        </div>
      )}
    </div>
  );
}

interface AnswersProps {
  readonly feed: ShowFeed;
  readonly hold: ticketing.HoldDetails;
  readonly onStore: (work: () => Promise<void>) => Promise<void>;
}

/** Answers change no price, so an invoice does not fix them. */
function Answers({ feed, hold, onStore }: AnswersProps): JSX.Element | null {
  return useLineAnswers(feed, hold, onStore).form;
}

/** Gives the guest more or less time to pay. */
function Deadline({
  feed,
  reserved,
}: Pick<ReservedSeatsProps, "reserved"> & { readonly feed: ShowFeed }): JSX.Element {
  const { holdId, showId } = reserved;
  const stored = hallTimeValue(reserved.deadline, zoneOf(feed));
  const until = useSignal(stored);
  const save = (): void =>
    void act(async (from) => {
      const payBy = chosenHallTime(until.peek(), zoneOf(feed));
      if (payBy === undefined) throw new Error("Enter the time by which the guest pays.");
      const { deadline } = await from.command("ticketing.reserve-hold", { holdId, payBy });
      until.value = hallTimeValue(deadline, zoneOf(feed));
      return `The ${feed.hasHall ? "seats" : "tickets"} are reserved until ${deadlineText(showId, deadline)}${deadline < payBy ? `, when the ${feed.noun} begins` : ""}.`;
    });
  return (
    <div class="button-row">
      <TextField label="Pay by" type="datetime-local" {...typedInto(until)} />
      <SmallButton disabled={until.value === stored || isBusy.value} onClick={save}>
        Move the deadline
      </SmallButton>
    </div>
  );
}
