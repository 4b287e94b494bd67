import type { LockstepClient } from "../../../client/index.ts";
import { type Signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { moneyText } from "../../box-office/purchase/money.ts";
import { type ShowFeed, zoneOf } from "../../box-office/show-feed.ts";
import { submitted, typedInto } from "@lockstep/web/page/controls/bound.ts";
import { ActionButton } from "@lockstep/web/page/controls/buttons.tsx";
import { TextField } from "@lockstep/web/page/controls/text-field.tsx";
import { assets } from "@lockstep/web/page/session/reference-data.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { act } from "../../tickets/office.ts";
import { chosenHallTime } from "../../hall-time.ts";
import { hallDateText } from "../../hall-date.ts";
import { type PriceRow, readPrices, rowsOf } from "../price-rows.ts";
import { PriceTable } from "../price-table.tsx";

type Step = Reply<"ticketing.next-prices">;

/** Prices of a show: from now on, or from a later time. */
export function Prices({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const { showId, prices, assetId } = feed.show;
  const asset = assets.value.get(assetId)!;
  const rows: Signal<readonly PriceRow[]> = useSignal(rowsOf(prices, asset));
  const from = useSignal("");
  const steps: Signal<readonly Step[]> = useSignal([]);
  const load = async (): Promise<void> => void (steps.value = await stepsOf(client.peek()!, showId));
  useEffect(() => void showingFailure("the price changes", load()), [feed]);
  const categories = [...new Set(prices.map(({ category }) => category))];
  const submit = (): Promise<void> =>
    act(async () => {
      const read = readPrices(rows.peek(), categories, asset);
      if (typeof read === "string") throw new Error(read);
      const fromUs = chosenHallTime(from.peek(), zoneOf(feed));
      const time = fromUs === undefined ? {} : { fromUs };
      await client.peek()!.command("ticketing.change-prices", { showId, ...time, prices: read });
      from.value = "";
      await load();
      return fromUs === undefined
        ? "The new prices apply now. Held seats and sold tickets keep their prices."
        : `The new prices apply from ${hallDateText(fromUs, zoneOf(feed))}.`;
    });
  return (
    <form class="form-column" aria-label="Prices" onSubmit={submitted(submit)}>
      {steps.value.length > 0 && (
        <ul class="plain-list" aria-label="Scheduled prices">
          {steps.value.map((step) => (
            <li key={step.fromUs}>
              From {hallDateText(step.fromUs!, zoneOf(feed))}:{" "}
              {step.prices
                .map(({ price, priceName = "", name }) =>
                  `${moneyText(feed, price)} ${name || priceName}`.trim(),
                )
                .join(", ")}
            </li>
          ))}
        </ul>
      )}
      <PriceTable rows={rows} categories={categories} currency={asset.code} />
      <TextField label="Valid from (optional)" type="datetime-local" {...typedInto(from)} />
      <ActionButton type="submit" class="quiet" disabled={!isOnline.value}>
        Save prices
      </ActionButton>
    </form>
  );
}

/** Lists the changes of a show's prices to come. */
async function stepsOf(from: LockstepClient, showId: number): Promise<Step[]> {
  const steps: Step[] = [];
  for (;;) {
    const afterUs = steps.at(-1)?.fromUs;
    const step = await from.query("ticketing.next-prices", {
      showId,
      ...(afterUs === undefined ? {} : { afterUs }),
    });
    if (step.fromUs === undefined) return steps;
    steps.push(step);
  }
}
