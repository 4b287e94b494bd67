import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import type { RowKey } from "@lockstep/domain/contract/projection";
import { readU53 } from "@lockstep/domain/contract/values/integers";
import { checksum } from "../checksum.ts";
import type { SortedValues } from "./history-store.ts";

/** The positions behind `after`, up to and including `through`. */
export interface PositionRange {
  readonly after: number;
  readonly through: number;
}

/**
 * Digest of the events that a history has stored for a range of positions. Stored events never change, so two nodes can
 * compare a range at any time, wherever each of them is and whatever each has committed together.
 */
export interface EventsDigest extends PositionRange {
  readonly events: number;
  /** CRC-32 of the events, list by list. */
  readonly checksum: number;
}

const SLICE_STRETCHES = 1_000;
const SLICE_BYTES = 8 * 1_048_576;

/** @param pause called between two slices, while no cursor of the store is open */
export async function digestEvents(
  stored: SortedValues<Uint8Array>,
  channels: readonly string[],
  { after, through }: PositionRange,
  pause: () => Promise<void>,
): Promise<EventsDigest> {
  const digest = { after, through, events: 0, checksum: 0 };
  let slice = { stretches: 0, bytes: 0 };
  for (const channel of channels) {
    for (const stretch of stretchesAround(stored, channel, digest)) {
      const { from, to, count } = eventsWithin(viewOf(stretch), digest);
      digest.events += count;
      digest.checksum = checksum(stretch.subarray(from, to), digest.checksum);
      slice.bytes += stretch.length;
      if (++slice.stretches < SLICE_STRETCHES && slice.bytes < SLICE_BYTES) continue;
      slice = { stretches: 0, bytes: 0 };
      await pause();
    }
  }
  return digest;
}

/** Finds the stretches of a channel's lists that may have events of the range (their keys: event-lists.ts). */
function* stretchesAround(
  stored: SortedValues<Uint8Array>,
  channel: string,
  { after, through }: PositionRange,
): Iterable<Uint8Array> {
  for (let list = 0; ; list++) {
    const [first] = stored.range({ from: [channel, list], to: [channel, Infinity] });
    if (first === undefined) return;
    list = first.key[1] as number;
    const [begun] = stored.range({ from: [channel, list], to: [channel, list, after + 1], isReverse: true });
    for (let from: RowKey = begun?.key ?? first.key; ;) {
      const [next] = stored.range({ from, to: [channel, list, through + 1] });
      if (next === undefined) break;
      from = [channel, list, next.key[2], (next.key[3] as number) + 1];
      yield next.value;
    }
  }
}

/** Finds the bytes of a stretch's events in the range (their form: gathered-events.ts). */
function eventsWithin(
  stretch: DataView,
  { after, through }: PositionRange,
): { from: number; to: number; count: number } {
  const isAtMost = (offset: number, position: number): boolean =>
    offset < stretch.byteLength && readU53(stretch, offset + 8) <= position;
  let from = 0;
  while (isAtMost(from, after)) from += stretch.getUint32(from, true);
  let [to, count] = [from, 0];
  for (; isAtMost(to, through); count++) to += stretch.getUint32(to, true);
  return { from, to, count };
}
