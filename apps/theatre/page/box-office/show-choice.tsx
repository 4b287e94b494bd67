import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { Choice } from "@lockstep/web/page/controls/choice.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import {
  closeShow,
  comingShows,
  followAddress,
  followSelectedShow,
  followShows,
  openShow,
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

/** Follows any show while a component needs it. @returns undefined while it is loading */
export function useShowFeed(showId: number): ShowFeed | undefined {
  const feed = useSignal<ShowFeed | undefined>(undefined);
  useEffect(() => {
    const giveUp = client.value && openShow(client.value, showId, (opened) => (feed.value = opened));
    return () => {
      giveUp?.();
      feed.peek()?.close();
      feed.value = undefined;
    };
  }, [showId, client.value]);
  return feed.value?.show.showId === showId ? feed.value : undefined;
}

/** List of the coming shows, for the choice of one. */
export function ShowChoice(): JSX.Element {
  return (
    <Choice
      label={showFeed.value?.hasHall === false ? "Event" : "Show"}
      options={comingShows().map(
        (show) => [show.showId, titleOf(show) + (show.phase === "cancelled" ? " (cancelled)" : "")] as const,
      )}
      value={selectedShowId.value}
      onChange={(showId) => (selectedShowId.value = showId)}
    />
  );
}
