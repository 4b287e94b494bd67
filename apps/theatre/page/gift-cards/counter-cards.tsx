import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { ticketing } from "../../client/index.ts";
import { hallOf } from "../box-office/hall/hall.ts";
import { selectedShowId } from "../box-office/show-feed.ts";
import { money } from "../orders/order-texts.ts";
import { ANYWHERE } from "../box-office/hall/seat-map.tsx";
import { act, chooseGuests, findPlaces, holdLines, offer, reloadOffer } from "../tickets/office.ts";
import { type CardShow, giftCards, useCardShows } from "./gift-cards.ts";

/** Starts the sale of a gift card, and looks up a balance. */
export function CounterCards(): JSX.Element {
  const cardShows = useCardShows();
  const code = useSignal("");
  const lookUp = (): void =>
    void act(async () => {
      const { assetId, balance } = await giftCards().query("gift-cards.card-balance", {
        code: code.peek().trim(),
      });
      return `This gift card has ${money(balance, assetId)}.`;
    });
  const isServing = offer.value?.showId === selectedShowId.value;
  return (
    <details class="fold">
      <summary>Gift cards</summary>
      <form class="form-column" onSubmit={submitted(lookUp)}>
        {cardShows?.length === 0 && (
          <p class="dim">None are on sale. An operator sets them up under Theatre, Settings.</p>
        )}
        <div class="button-row">
          {cardShows?.flatMap((show) =>
            show.products.map(({ productNumber, price = 0 }) => (
              <SmallButton
                key={`${show.showId} ${productNumber}`}
                disabled={isServing}
                onClick={() => void act(() => holdProductCard(show, productNumber))}
              >
                Sell {money(price, show.assetId)}
              </SmallButton>
            )),
          )}
          {cardShows?.flatMap((show) =>
            show.prices.map(({ category, price, priceType = 1 }) => (
              <SmallButton
                key={`${show.showId} ${category} ${priceType}`}
                disabled={isServing}
                onClick={() => void act(() => holdCard(show, category, priceType))}
              >
                Sell {money(price, show.assetId)}
              </SmallButton>
            )),
          )}
        </div>
        <TextField label="Card to look up" placeholder="code" {...typedInto(code)} />
        <SmallButton type="submit" disabled={code.value.trim() === ""}>
          Show balance
        </SmallButton>
      </form>
    </details>
  );
}

/** Holds one card, which the guest then pays for like a ticket. */
async function holdProductCard(show: CardShow, productNumber: number): Promise<string> {
  await holdLines(show, [{ productNumber, ticketCount: 1, addOns: [] }]);
  selectedShowId.value = show.showId;
  return "";
}

/** The same for a card that is a price type. */
async function holdCard(show: ticketing.ShowDetails, category: number, priceType: number): Promise<string> {
  const hall = await hallOf(client.peek()!, show.chartId);
  const sectionNumber = hall.sections.find((section) => section.category === category)?.number ?? ANYWHERE;
  await findPlaces({ show, hall }, { seatCount: 1, wheelchairCount: 0, sectionNumber });
  await chooseGuests(offer.peek()!, [{ priceType }]);
  await reloadOffer(offer.peek()!);
  selectedShowId.value = show.showId;
  return "";
}
