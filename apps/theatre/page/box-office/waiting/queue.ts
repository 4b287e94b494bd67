import type { LockstepClient, ticketing } from "../../../client/index.ts";
import { computed, type ReadonlySignal, type Signal, signal } from "@preact/signals";
import { accountId } from "@lockstep/web/page/session/reference-data.ts";
import { client } from "@lockstep/web/page/session/session.ts";

export type Queue = ticketing.QueueChanged;
export type Place = ticketing.QueuePlaceDetails;

/** Queue of the selected show; undefined if it has none. */
export const queue: Signal<Queue | undefined> = signal(undefined);
/** The account's place; undefined until it joins. */
export const place: Signal<Place | undefined> = signal(undefined);
/** Counts the queries for a queue: one may be opened while the customer looks at the show. */
export const looks: Signal<number> = signal(0);

/** True if the show has a queue and does not admit the account now. */
export const mustWait: ReadonlySignal<boolean> = computed(
  () => queue.value !== undefined && place.value?.isAdmitted !== true,
);

export function lookForQueue(): void {
  looks.value++;
}

export async function joinQueue(showId: number): Promise<void> {
  const wish = { showId, accountId: accountId.peek() };
  place.value = await client.peek()!.command("ticketing.join-queue", wish);
}

/** Called when the time to choose has ended by the cluster's clock. */
export function leaveQueue(): void {
  if (place.peek() !== undefined) place.value = { ...place.peek()!, isAdmitted: false };
}

/** Follows a show's queue and the account's place in it. */
export function followQueue(from: LockstepClient, showId: number): () => void {
  queue.value = undefined;
  place.value = undefined;
  const ask = async (): Promise<void> => {
    const wish = { showId, accountId: accountId.peek() };
    const found = await from.query("ticketing.queue-place", wish).catch(() => undefined);
    if (queue.peek()?.showId === showId) place.value = found;
  };
  const subscription = from.subscribe(
    { channel: "ticketing.queue", key: showId, intervalMs: 500 },
    {
      onImage: (image) => {
        queue.value = image;
        void ask();
      },
      onEvent: ({ body }) => {
        if (queue.peek() !== undefined) queue.value = { ...queue.peek()!, ...body };
        void ask();
      },
      onError: () => undefined, // This show has no queue.
    },
  );
  return () => subscription.close();
}
