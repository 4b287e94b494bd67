import type { ticketing } from "../../../client/index.ts";
import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useRef } from "preact/hooks";
import { client } from "@lockstep/web/page/session/session.ts";
import { NORMAL_PRICE } from "./price-types.ts";
import { ticketsText } from "../../orders/order-texts.ts";
import { familiesOf } from "../products/add-ons.ts";
import { moneyText } from "./money.ts";
import type { ShowFeed } from "../show-feed.ts";
import { PlainChoice } from "@lockstep/web/page/controls/choice.tsx";

export type Guests = NonNullable<ticketing.ChoosePriceTypes["guests"]>;

interface HeldPlacesProps {
  readonly feed: ShowFeed;
  readonly hold: ticketing.HoldDetails;
  /** Undefined when the guests can no longer be changed. */
  readonly onChoose: ((guests: Guests) => Promise<void>) | undefined;
}

interface Place {
  readonly name: string;
  readonly category: number;
  /** Undefined in a general-admission section: a hold has only the total price of its places. */
  readonly price?: number;
}

/**
 * The places of a hold with their prices, and a choice of guests where children and others have prices of their own.
 */
export function HeldPlaces(props: HeldPlacesProps): JSX.Element {
  return props.hold.lines.length > 0 ? <HeldProducts {...props} /> : <PlacesInHall {...props} />;
}

function HeldProducts({ feed, hold }: HeldPlacesProps): JSX.Element {
  const lines = hold.lines.map((line, at) => ({
    ...line,
    ticketId: String(at + 1),
    parentTicketId: line.parentLineNumber?.toString(),
  }));
  return (
    <table>
      <tbody>
        {familiesOf(lines)
          .flat()
          .map(({ ticketId, parentTicketId, productName, price }) => (
            <tr key={ticketId}>
              <td class={`product-name ${parentTicketId === undefined ? "" : "add-on"}`}>
                <span>{productName}</span>
              </td>
              <td>{moneyText(feed, price)}</td>
            </tr>
          ))}
      </tbody>
    </table>
  );
}

function PlacesInHall({ feed, hold, onChoose }: HeldPlacesProps): JSX.Element {
  const places = placesOf(feed, hold);
  // Keeps the choice until the hold includes it, because the next choice may come before that.
  const chosen: Signal<Guests | undefined> = useSignal(undefined);
  const pendingCount = useRef(0);
  const priceTypeAt = (nth: number): number => (chosen.value ?? hold.guests)[nth]?.priceType ?? NORMAL_PRICE;
  const choose = async (changed: number, priceType: number): Promise<void> => {
    chosen.value = places.map((_, nth) => ({ priceType: nth === changed ? priceType : priceTypeAt(nth) }));
    pendingCount.current++;
    await onChoose?.(chosen.value);
    if (--pendingCount.current === 0) chosen.value = undefined;
  };
  return (
    <table>
      <tbody>
        {places.map(({ name, category, price }, nth) => {
          const priceTypes = feed.priceTypesOf(category);
          return (
            <tr key={name}>
              <td>{name}</td>
              {priceTypes.length > 1 && (
                <td>
                  <PlainChoice
                    label={`Price type for ${name}`}
                    options={priceTypes.map((type) => [type.priceType, type.name] as const)}
                    value={priceTypeAt(nth)}
                    disabled={onChoose === undefined}
                    onChange={(type) => void choose(nth, type)}
                  />
                </td>
              )}
              <td>{price !== undefined && moneyText(feed, price)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function placesOf(
  feed: ShowFeed,
  { seats, seatCount, sectionNumber, amount }: HeldPlacesProps["hold"],
): Place[] {
  const area = feed.hall.sections.find(({ number }) => number === sectionNumber);
  if (area === undefined) {
    return seats.map(({ seat, price }) => {
      feed.look(client.peek()!, seat);
      const { category = 0, hasRestrictedView = false } = feed.seatAt(seat)?.seat ?? {};
      return { name: feed.nameOf(seat) + (hasRestrictedView ? " (restricted view)" : ""), category, price };
    });
  }
  const { name, category } = area;
  if (feed.priceTypesOf(category).length < 2) {
    return [{ name: `${name}, ${ticketsText(seatCount)}`, category, price: amount }];
  }
  return Array.from({ length: seatCount }, (_, nth) => ({ name: `${name}, ticket ${nth + 1}`, category }));
}
