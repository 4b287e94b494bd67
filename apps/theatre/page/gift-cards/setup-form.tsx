import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { type Asset, readTypedAmount } from "../../client/index.ts";
import { showFeed } from "../box-office/show-feed.ts";
import { money } from "../orders/order-texts.ts";
import { venueAccount } from "../theatre/payees.ts";
import { act } from "../tickets/office.ts";
import { giftCards, useCardShows } from "./gift-cards.ts";
import { generalAdmissionPlacesMax } from "@lockstep/domain/ticketing/ticketing-limits";

const VALUES_MAX = 20;

/** Puts gift cards on sale, in the currency of the selected show and for the theatre's account. */
export function GiftCardSetup(): JSX.Element | null {
  const [values, revision] = [useSignal("25; 50; 100"), useSignal(0)];
  const cardShows = useCardShows(revision.value);
  if (cardShows === undefined) return null;
  const like = showFeed.value?.show;
  const asset = assets.value.get(like?.assetId ?? 0);
  if (like === undefined || asset === undefined) {
    return <p class="dim">To sell gift cards, first announce a show.</p>;
  }
  const present = cardShows.find(({ assetId }) => assetId === like.assetId);
  const save = (): Promise<void> =>
    act(async () => {
      await announceCards(like.assetId, readValues(values.peek(), asset));
      revision.value++;
      return "Gift cards are on sale, at the counter and on the site.";
    });
  return (
    <form class="form-column" aria-label="Gift cards" onSubmit={submitted(save)}>
      <h2>Gift cards</h2>
      {present === undefined ? (
        <>
          <TextField label="Values" unit={asset.code} {...typedInto(values)} />
          <ActionButton type="submit" disabled={!isOnline.value}>
            Start selling gift cards
          </ActionButton>
        </>
      ) : (
        <p>
          They are on sale as the products of “{present.name}”. Change them or close their sale under “Show”.
        </p>
      )}
    </form>
  );
}

/** @returns minor units, in ascending order */
function readValues(text: string, asset: Asset): number[] {
  const values = text
    .split(/;|,\s/)
    .filter((each) => each.trim() !== "")
    .map((each) => {
      try {
        return readTyped(each.trim(), (decimal) => readTypedAmount(asset, decimal));
      } catch (cause) {
        throw new Error(`“${each.trim()}” ${(cause as Error).message}. Separate values with semicolons.`, {
          cause,
        });
      }
    });
  if (values.length === 0 || values.length > VALUES_MAX || values.includes(0)) {
    throw new Error(`Enter 1 to ${VALUES_MAX} values above zero, such as 25; 50; 100.`);
  }
  return [...new Set(values)].toSorted((one, other) => one - other);
}

async function announceCards(assetId: number, values: readonly number[]): Promise<void> {
  const from = client.peek()!;
  const payeeAccountId = await venueAccount(from);
  const { showId } = await from.query("ticketing.next-show-id", {});
  await from.command("ticketing.create-show", {
    showId,
    assetId,
    payeeAccountId,
    name: "Gift card",
    accountSeatsMax: 200,
  });
  // Before it has products, so that nobody buys one that is no card.
  await giftCards().command("gift-cards.sell-cards-as", { showId });
  const { sectionNumber } = await from.command("ticketing.set-quota", {
    showId,
    name: "Gift cards",
    capacity: generalAdmissionPlacesMax,
  });
  for (const price of values) {
    await from.command("ticketing.set-product", {
      showId,
      price,
      name: `Gift card ${money(price, assetId)}`,
      quotas: [{ sectionNumber }],
    });
  }
}
