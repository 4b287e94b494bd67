import { DAY_US, HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import type { ticketing } from "../../client/index.ts";

type ShowSummary = ticketing.ShowList["shows"][number];

/** Time after its beginning in which guests still come for a show. */
const LATECOMERS_US = 1.5 * HOUR_US;

/** Chooses the show for which guests come next. Among shows without a date, that with the fewest free seats. */
export function nextShow(list: readonly ShowSummary[], nowUs: number): ShowSummary | undefined {
  const timeOf = ({ startsAt = Number.MAX_SAFE_INTEGER }: ShowSummary): number => startsAt;
  const isSelling = ({ phase, freeCount }: ShowSummary): boolean => phase === "onSale" && freeCount > 0;
  const isOver = (show: ShowSummary): boolean => (show.endsAt ?? timeOf(show) + LATECOMERS_US) <= nowUs;
  const coming = list
    .filter((show) => show.phase !== "cancelled" && !isOver(show))
    .toSorted((one, other) => timeOf(one) - timeOf(other) || one.freeCount - other.freeCount);
  // Tonight's show counts even if it is sold out, or its sale on the site has ended.
  return coming.find((show) => timeOf(show) < nowUs + DAY_US || isSelling(show)) ?? coming[0] ?? list[0];
}
