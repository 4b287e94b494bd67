import type { LockstepClient, ticketing } from "../../client/index.ts";
import { type Signal, signal } from "@preact/signals";
import { hallOf, NO_HALL } from "../box-office/hall/hall.ts";

export type HallEntry = ticketing.HallList["halls"][number];

/** Name of the hall whose places are gift cards. */
export const GIFT_CARD_HALL = "Gift cards";

/** Halls for new shows, the newest last. A hall that was changed is there once, as it is now. */
export const halls: Signal<readonly HallEntry[]> = signal([]);
export const areHallsListed: Signal<boolean> = signal(false);

/** Lists the halls, and loads their time zones and that of the venue. */
export async function loadHalls(from: LockstepClient): Promise<void> {
  const list: HallEntry[] = [];
  for (let isLast = false; !isLast;) {
    const afterChartId = list.at(-1)?.chartId;
    const page = await from.query("ticketing.halls", afterChartId === undefined ? {} : { afterChartId });
    list.push(...page.halls);
    ({ isLast } = page);
  }
  await Promise.all([...list.map(({ chartId }) => chartId), NO_HALL].map((chartId) => hallOf(from, chartId)));
  halls.value = list.filter(({ name }, at) => list.findLastIndex((other) => other.name === name) === at);
  areHallsListed.value = true;
}

/** Lists the price categories of a hall. */
export function categoriesOf({ categoryBits }: HallEntry): readonly number[] {
  return Array.from({ length: 32 }, (_, at) => at + 1).filter(
    (category) => (categoryBits >>> (category - 1)) & 1,
  );
}
