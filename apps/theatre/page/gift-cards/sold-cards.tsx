import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { type Answer, answered } from "@lockstep/web/page/session/answered.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { money } from "../orders/order-texts.ts";
import { unless } from "../orders/show-titles.ts";
import { codeOf, printedGiftCard, printSheet } from "../tickets/ticket-sheet.tsx";
import { giftCards, type SoldCard, useHasGiftCards } from "./gift-cards.ts";
import { wholeOrder } from "../../client/whole-lists.ts";

const AGAIN_MS = 500;

interface Card extends SoldCard {
  readonly ticketId: string;
  readonly balance: number;
}

/** The gift cards that an order has bought, with their codes and balances. Give it a key that changes with its tickets and buyer. */
export function SoldCards({ orderId }: { readonly orderId: string }): JSX.Element | null {
  const isReady = useHasGiftCards() && isOnline.value;
  const sold = useSignal({ mail: "", cards: [] as Card[] });
  const answer = useSignal<Answer | undefined>(undefined);
  useEffect(() => {
    let isShown = isReady;
    const load = async (): Promise<string> => {
      if (!isShown) return "";
      sold.value = await cardsOf(orderId);
      if (sold.peek().cards.some(({ code }) => code === "")) {
        setTimeout(() => void answered(answer, load), AGAIN_MS);
      }
      return "";
    };
    void answered(answer, load);
    return () => void (isShown = false);
  }, [isReady]);
  const { mail, cards } = sold.value;
  if (cards.length === 0 && answer.value?.isRefusal !== true) return null;
  const email = async (): Promise<string> => {
    for (const { ticketId } of cards) await giftCards().command("gift-cards.resend-card", { ticketId });
    return `The email is on its way to ${mail}.`;
  };
  const isWaiting = cards.some(({ code }) => code === "");
  return (
    <section class="form-column" aria-label="Gift cards sold">
      {cards.map(({ ticketId, code, amount, balance, assetId }) => (
        <p key={ticketId}>
          Gift card <b>{code === "" ? "(waiting for its code)" : grouped(code)}</b>, {money(amount, assetId)}
          {balance !== amount && `, ${money(balance, assetId)} left`}
        </p>
      ))}
      <div class="button-row">
        <SmallButton disabled={isWaiting} onClick={() => void answered(answer, () => print(cards))}>
          Print gift card
        </SmallButton>
        <SmallButton disabled={isWaiting || mail === ""} onClick={() => void answered(answer, email)}>
          Email the code
        </SmallButton>
      </div>
      <p aria-live="polite" class={answer.value?.isRefusal === true ? "complaint" : "buy"}>
        {answer.value?.text}
      </p>
    </section>
  );
}

async function cardsOf(orderId: string): Promise<{ mail: string; cards: Card[] }> {
  const from = client.peek()!;
  const { mail, tickets } = await wholeOrder(from, orderId);
  const cards: Card[] = [];
  for (const showId of new Set(tickets.map((ticket) => ticket.showId))) {
    if ((await from.query("ticketing.show", { showId })).startsAt !== undefined) continue;
    for (const { ticketId } of tickets.filter((ticket) => ticket.showId === showId)) {
      const card = await giftCards()
        .query("gift-cards.sold-card", { ticketId })
        .catch(unless("UNKNOWN_GIFT_CARD"));
      if (card === undefined) continue;
      const { code, amount } = card;
      const balance =
        code === "" ? amount : (await giftCards().query("gift-cards.card-balance", { code })).balance;
      cards.push({ ...card, ticketId, balance });
    }
  }
  return { mail, cards };
}

async function print(cards: readonly Card[]): Promise<string> {
  const sections = cards.map(async ({ ticketId, balance, assetId }) =>
    printedGiftCard(await codeOf(ticketId), money(balance, assetId)),
  );
  await printSheet(await Promise.all(sections));
  return "";
}

const grouped = (code: string): string => code.replaceAll(/.{4}(?=.)/g, "$&-");
