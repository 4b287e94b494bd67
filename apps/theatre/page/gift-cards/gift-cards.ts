import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import type { Requester, ticketing } from "../../client/index.ts";
import { shows } from "../box-office/show-feed.ts";
import { unless } from "../orders/show-titles.ts";

export interface SoldCard {
  readonly assetId: number;
  readonly amount: number;
  /** Empty for a moment after the sale. */
  readonly code: string;
}

/** A show that sells cards: its products, or the price types of the hall that an earlier release has built for it. */
export interface CardShow extends ticketing.ShowDetails {
  readonly products: ticketing.ProductList["products"];
}

/** The requests of `extensions/gift-cards.ts` that the screens use. An application may lack the extension, so the page cannot import it. */
interface GiftCardsApi {
  readonly commands: {
    "gift-cards.sell-cards-as": { fields: { showId: number }; reply: object };
    "gift-cards.resend-card": { fields: { ticketId: string }; reply: object };
    "gift-cards.pay-with-card": {
      fields: { orderId: string; code: string };
      reply: { assetId: number; amount: number; dueAmount: number };
    };
  };
  readonly queries: {
    "gift-cards.card-balance": { fields: { code: string }; reply: { assetId: number; balance: number } };
    "gift-cards.card-shows": { fields: object; reply: { shows: { showId: number }[] } };
    "gift-cards.sold-card": { fields: { ticketId: string }; reply: SoldCard };
  };
  readonly channels: Record<string, never>;
}

export const giftCards = (): Requester<GiftCardsApi> => client.peek() as unknown as Requester<GiftCardsApi>;

/** True once the page knows that the extension is active. */
export function useHasGiftCards(): boolean {
  const isActive = useSignal(false);
  useEffect(() => {
    if (!isOnline.value) return;
    client
      .peek()!
      .query("ticketing.custom-fields", {})
      .then(
        ({ fields }) => (isActive.value = fields.some(({ name }) => name === "giftCardCode")),
        console.warn,
      );
  }, [isOnline.value]);
  return isActive.value;
}

/**
 * Lists the shows that sell gift cards now.
 *
 * @param revision loads them again when it changes
 * @returns undefined while they are loading, and until version 2 of the extension is active
 */
export function useCardShows(revision: number = 0): readonly CardShow[] | undefined {
  const found = useSignal<readonly CardShow[] | undefined>(undefined);
  useEffect(() => {
    if (isOnline.value) loadCardShows().then((list) => (found.value = list), console.warn);
  }, [isOnline.value, shows.value, revision]);
  return found.value;
}

async function loadCardShows(): Promise<CardShow[] | undefined> {
  const list = await giftCards()
    .query("gift-cards.card-shows", {})
    .catch(unless("UNSUPPORTED", "INVALID_MESSAGE", "NOT_FOUND"));
  if (list === undefined) return undefined;
  const all = list.shows.map(({ showId }) =>
    client.peek()!.query("ticketing.show", { showId }).catch(unless("UNKNOWN_SHOW")),
  );
  const selling = (await Promise.all(all)).flatMap((show) => (show?.phase === "onSale" ? show : []));
  return Promise.all(
    selling.map(async (show) => {
      const { products = [] } =
        show.chartId === 0 ? await client.peek()!.query("ticketing.products", { showId: show.showId }) : {};
      return { ...show, products: products.filter(({ status }) => status === "onSale") };
    }),
  );
}
