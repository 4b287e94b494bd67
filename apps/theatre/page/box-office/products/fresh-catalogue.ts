import { useEffect } from "preact/hooks";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";
import { client, isOnline } from "@lockstep/web/page/session/session.ts";
import type { ShowFeed } from "../show-feed.ts";
import { type Catalogue, catalogueOf } from "./catalogue.ts";

const LOOK_MS = 5_000;

/**
 * Keeps the free places of a show's catalogue up to date. It polls, because a connection cannot follow 200 quotas.
 *
 * @param revision loads it at once when it changes
 */
export function useFreshCatalogue(feed: ShowFeed, revision?: unknown): Catalogue {
  useEffect(() => {
    if (!isOnline.value) return undefined;
    const load = (): void => void showingFailure("the products", reloadCatalogue(feed));
    load();
    const timer = setInterval(() => !document.hidden && load(), LOOK_MS);
    return () => clearInterval(timer);
  }, [feed, revision, isOnline.value]);
  return feed.catalogue.value;
}

export async function reloadCatalogue(feed: ShowFeed): Promise<void> {
  feed.catalogue.value = await catalogueOf(client.peek()!, feed.show.showId);
}
