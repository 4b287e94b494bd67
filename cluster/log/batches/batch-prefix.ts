import { assert } from "../../assert.ts";
import { type Batch, BATCH_HEADER_BYTES, RUN_HEADER_BYTES } from "./batch.ts";

/** Copies a batch with only its first commands. The header is that of the whole batch: seal the copy before use. */
export function batchPrefix({ bytes, view, count: all }: Batch, count: number): Uint8Array {
  assert(count > 0 && count <= all);
  let run = BATCH_HEADER_BYTES;
  let left = count;
  while (left > view.getUint32(run + 4, true)) {
    left -= view.getUint32(run + 4, true);
    run += view.getUint32(run, true);
  }
  let end = run + RUN_HEADER_BYTES;
  for (let nth = 0; nth < left; nth++) end += view.getUint16(end, true) * 8;
  const prefix = Uint8Array.from(bytes.subarray(0, end));
  const prefixView = new DataView(prefix.buffer);
  prefixView.setUint32(run, end - run, true);
  prefixView.setUint32(run + 4, left, true);
  return prefix;
}
