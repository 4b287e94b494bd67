import type { ChannelEvents, EventCursor, KeptEvent } from "../projection.ts";

/** Step behind all events of a command. */
const STEP_LAST = 65_535;

/**
 * Finds the place from which to read a list for its first event that is not early. The function halves the
 * log, because early events precede all others. Early events of one command may still follow the place.
 */
export function findPlace(
  events: Pick<ChannelEvents, "newest" | "oldest">,
  key: number,
  isEarly: (event: KeptEvent) => boolean,
): EventCursor {
  const [newest] = events.newest(key);
  let from = 0;
  let to = newest?.position ?? 0;
  while (from < to) {
    const middle = Math.ceil((from + to) / 2);
    const [next] = events.oldest(key, { position: middle, step: STEP_LAST });
    if (next !== undefined && isEarly(next)) from = middle;
    else to = middle - 1;
  }
  return { position: from, step: STEP_LAST };
}
