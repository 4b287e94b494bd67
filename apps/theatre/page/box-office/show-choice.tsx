import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import {
  closeShow,
  comingShows,
  followAddress,
  followSelectedShow,
  followShows,
  selectedShowId,
  showFeed,
  type ShowFeed,
  titleOf,
} from "./show-feed.ts";

/** Follows the shows while a screen is open. @returns the selected one; undefined while it is loading */
export function useSelectedShow(): ShowFeed | undefined {
  useEffect(() => {
    const stops = [followAddress(), followShows(), followSelectedShow()];
    return () => {
      for (const stop of stops) stop();
      closeShow();
    };
  }, []);
  return showFeed.value;
}

/** List of the coming shows, for the choice of one. */
export function ShowChoice(): JSX.Element {
  return (
    <Choice
      label="Show"
      options={comingShows().map(
        (show) => [show.showId, titleOf(show) + (show.phase === "cancelled" ? " (cancelled)" : "")] as const,
      )}
      value={selectedShowId.value}
      onChange={(showId) => (selectedShowId.value = showId)}
    />
  );
}
