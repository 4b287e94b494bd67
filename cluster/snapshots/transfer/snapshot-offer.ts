import { block, encode, type ValueOf } from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53 } from "@lockstep/domain/contract/fields";
import type { Snapshot } from "../../raft/storage.ts";
import type { SnapshotInfo } from "../snapshot-store.ts";

/** Offer of a snapshot by a leader, beside its index, term and configuration: the `data` of the Raft core's Snapshot. */
export type SnapshotOffer = ValueOf<typeof snapshotOffer>;
export const snapshotOffer = block(
  {
    hash: u32("of the batch at the index"),
    checksum: u32("identifies the content of the snapshot"),
    bytes: u53("size of the snapshot"),
    position: u53("of its last command"),
    logFirstIndex: u53("of the leader's log: a member that has the index before it needs no snapshot"),
    version: u32("of the services"),
  },
  40,
);

/** Converts a snapshot for the Raft core. @param logFirstIndex first index of the log that goes on behind it */
export function describeSnapshot(snapshot: SnapshotInfo, logFirstIndex: number): Snapshot {
  const { index, term, membership } = snapshot;
  const data = encode(snapshotOffer, { ...snapshot, logFirstIndex });
  return { index, term, configuration: membership.configuration, data };
}

/** Decodes an offer; `undefined` if the bytes are none. */
export function decodeOffer(data: Uint8Array): SnapshotOffer | undefined {
  if (data.byteLength !== snapshotOffer.bytes) return undefined;
  return snapshotOffer.read(new DataView(data.buffer, data.byteOffset), 0);
}
