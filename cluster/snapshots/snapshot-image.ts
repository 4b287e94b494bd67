import type { StateMachine } from "../state-machine/state-machine.ts";
import { type SnapshotSource, writeSnapshot } from "./snapshot-format.ts";
import type { SnapshotPlace } from "./snapshot-store.ts";

/** Snapshot in memory, with the same bytes as its file. */
export class SnapshotImage implements SnapshotSource {
  readonly createdMs = 0;

  constructor(
    readonly name: string,
    readonly image: Uint8Array,
  ) {}

  /** Takes a snapshot of the state at the end of a batch. */
  static of(machine: StateMachine, place: SnapshotPlace): SnapshotImage {
    const pieces: { offset: number; bytes: Uint8Array }[] = [];
    const { bytes } = writeSnapshot(machine, place, {
      write: (offset, piece) => pieces.push({ offset, bytes: piece.slice() }),
    });
    const image = new Uint8Array(bytes);
    for (const piece of pieces) image.set(piece.bytes, piece.offset);
    return new SnapshotImage(nameOf(machine.appliedIndex), image);
  }

  get bytes(): number {
    return this.image.byteLength;
  }

  read(offset: number, length: number): Uint8Array {
    return this.image.slice(offset, offset + length);
  }
}

function nameOf(index: number): string {
  return `snapshot ${index} in memory`;
}
