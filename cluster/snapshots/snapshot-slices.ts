import { checksum } from "../checksum.ts";
import { SnapshotCorruptError } from "./snapshot-errors.ts";
import { HEAD_BYTES, readHead, type SnapshotSource } from "./snapshot-format.ts";

const SLICE_BYTES = 262_144;

/**
 * Reads a whole snapshot in slices that fit between a node's turns. Only the end of the iteration proves them intact.
 *
 * @throws SnapshotCorruptError
 */
export function* checkedSlices(source: SnapshotSource): Generator<Uint8Array> {
  const { sections } = readHead(source);
  yield source.read(0, HEAD_BYTES);
  for (const section of sections) {
    let sum = 0;
    for (let at = 0; at < section.length; at += SLICE_BYTES) {
      const slice = source.read(section.offset + at, Math.min(SLICE_BYTES, section.length - at));
      sum = checksum(slice, sum);
      yield slice;
    }
    if (sum !== section.checksum) {
      throw new SnapshotCorruptError(source.name, section.name, "the section does not match its checksum");
    }
  }
}
