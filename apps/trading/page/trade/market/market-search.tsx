import type { JSX } from "preact";
import { typedInto } from "@lockstep/web/page/controls/bound.ts";
import { favourites, search } from "./market-filter.ts";
import "./market-search.css";

/** Field that shortens the list of markets. */
export function MarketSearch(): JSX.Element {
  const { value, onInput } = typedInto(search);
  return (
    <input
      type="search"
      class="market-search"
      placeholder="Search"
      aria-label="Search markets"
      value={value}
      onInput={({ currentTarget }) => onInput(currentTarget.value)}
    />
  );
}

/** Star that keeps a market at the top of the list. */
export function Star({
  marketId,
  symbol,
}: {
  readonly marketId: number;
  readonly symbol: string;
}): JSX.Element {
  const isFavourite = favourites.value.includes(marketId);
  const toggle = (): void => {
    const others = favourites.peek().filter((each) => each !== marketId);
    favourites.value = isFavourite ? others : [...others, marketId];
  };
  return (
    <button
      type="button"
      class="market-star"
      aria-label="Favourite"
      title={symbol}
      aria-pressed={isFavourite}
      onClick={toggle}
    >
      {isFavourite ? "★" : "☆"}
    </button>
  );
}
