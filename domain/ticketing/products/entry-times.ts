import type { Show } from "../halls/show.ts";
import type { Hold } from "../holds/hold.ts";
import type { ProductChoice } from "./product.ts";

// A match of a season or a time slot has its own date, which takes the place of the show's.

/** Finds the times between which a product admits. It begins no earlier than the show. @returns undefined without opening times */
export function entryTimesOf(
  show: Show,
  { productNumber, area }: ProductChoice,
): { beginsAt: number; endsAt: number } | undefined {
  const quotas = show
    .areasOf(productNumber, area)
    .filter((each) => show.admitsTo(each))
    .map((each) => show.quotaAt(each)!);
  if (quotas.length === 0) return undefined;
  return {
    beginsAt: Math.max(show.terms.startsAt, Math.min(...quotas.map(({ opensAt }) => opensAt))),
    endsAt: Math.max(...quotas.map(({ closesAt }) => closesAt)),
  };
}

export function beginningOf(show: Show, choice: ProductChoice): number {
  return entryTimesOf(show, choice)?.beginsAt ?? show.terms.startsAt;
}

/** Returns the time at which unpaid places are free again: when the first of them begins or, if it has begun by `now`, when it ends. */
export function unpaidUntil({ show, note }: Hold, now: number): number {
  if (note.lines.length === 0) return show.terms.startsAt;
  const times = note.lines
    .flatMap((line) => entryTimesOf(show, line) ?? [])
    .map(({ beginsAt, endsAt }) => (beginsAt > now ? beginsAt : endsAt));
  const coming = times.filter((time) => time > now);
  return coming.length === 0 ? show.terms.startsAt : Math.min(...coming);
}
