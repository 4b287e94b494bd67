import {
  at,
  block,
  bytesAt,
  constant,
  type Layout,
  listOf,
  type ValueOf,
} from "@lockstep/domain/contract/wire/codec/layout";
import { u32, u53 } from "@lockstep/domain/contract/fields";
import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import { assert } from "../assert.ts";
import { BATCH_HEADER_BYTES } from "../log/batches/batch.ts";
import { checksum, seal } from "../checksum.ts";
import { decodeConfigurationEntry, encodeConfigurationEntry } from "../members/configuration-entry.ts";
import { OtherBuildError } from "../maintenance/other-build-error.ts";
import type { KnownConfiguration } from "../members/membership.ts";
import { LEAVE_JOINT } from "../raft/configuration.ts";
import { StateFormatError } from "../state-machine/state-bytes.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { StateSection } from "../state-machine/state-machine-snapshot.ts";
import { hex32 } from "../state-machine/tables/digest.ts";
import { SnapshotCorruptError } from "./snapshot-errors.ts";
import type { SnapshotInfo, SnapshotPlace } from "./snapshot-store.ts";

/*
 * A snapshot's bytes: a head of 4,096 bytes and the sections that it lists, without a gap. A snapshot has only the
 * state and its place in the log, so that it is the same on all nodes.
 *
 * The first section, "membership", is u53 index of the configuration entry, and that entry's payload
 * (configuration-entry.ts) with no changes. The others are the machine's (state-machine-snapshot.ts).
 */
export const HEAD_BYTES = 4_096;
const MAGIC = 0x4e53_534c;
const FORMAT = 1;
const SECTIONS_OFFSET = 128;
const NAME_BYTES_MAX = 32;
const MEMBERSHIP_VERSION = 1;

/** 16 hexadecimal digits. The first 8 are in the first 4 bytes. */
const digits: Layout<string> = {
  kind: "u64",
  bytes: 8,
  read: (view, offset) => hex32(view.getUint32(offset, true)) + hex32(view.getUint32(offset + 4, true)),
  write(view, offset, value) {
    view.setUint32(offset, Number.parseInt(value.slice(0, 8), 16), true);
    view.setUint32(offset + 4, Number.parseInt(value.slice(8), 16), true);
  },
};

const sectionName: Layout<string> = {
  bytes: 1 + NAME_BYTES_MAX,
  fields: [{ offset: 0, kind: "u8", name: "bytes" }],
  read: (view, offset) => new TextDecoder().decode(bytesAt(view, offset + 1, view.getUint8(offset))),
  write(view, offset, name) {
    const text = new TextEncoder().encode(name);
    assert(text.byteLength <= NAME_BYTES_MAX);
    view.setUint8(offset, text.byteLength);
    bytesAt(view, offset + 1, text.byteLength).set(text);
  },
};

/** Fields of the head, behind its checksum, which identifies the content: it covers the checksums of the sections. */
export const snapshotHead = block({
  magic: at(4, constant(MAGIC, u32('"LSSN"'))),
  format: constant(FORMAT, u32("of the file")),
  sections: u32("how many"),
  bytes: u53("size of the whole"),
  clusterId: u53("of the log"),
  index: u53("of the last batch in it"),
  term: u53("of that batch"),
  hash: u32("of that batch"),
  version: u32("of the services"),
  position: u53("of the last command in it"),
  clusterTimeUs: u53("of that batch"),
  logBytes: u53("of all batches up to it"),
  stateHash: digits,
  outputDigest: digits,
});

/** Entry of a section in the head. */
export type SectionHead = Readonly<ValueOf<typeof sectionHead>>;
export const sectionHead = block(
  {
    offset: u53("in the snapshot"),
    length: u53("in bytes"),
    checksum: u32("CRC-32 of the section"),
    version: u32("of its content; services give their own"),
    schemaId: u32("of the service; 0 for the cluster's own"),
    name: sectionName,
  },
  64,
);
const SECTIONS_MAX: number = (HEAD_BYTES - SECTIONS_OFFSET) / sectionHead.bytes;

/** Destination of a snapshot; offsets may come in any order. */
export interface SnapshotSink {
  /** @param bytes valid only during the call */
  write(offset: number, bytes: Uint8Array): void;
}

/** Source of a snapshot. */
export interface SnapshotSource {
  /** Name for messages. */
  readonly name: string;
  readonly bytes: number;
  readonly createdMs: number;
  /** Returns fewer bytes than requested at the end. */
  read(offset: number, length: number): Uint8Array;
}

/** Writes the machine's state, section by section, and the head last: a file without a head is not a snapshot. */
export function writeSnapshot(machine: StateMachine, place: SnapshotPlace, sink: SnapshotSink): SnapshotInfo {
  const sections: SectionHead[] = [];
  let offset = HEAD_BYTES;
  let written = { offset, length: 0, checksum: 0 };
  const addPiece = (bytes: Uint8Array): void => {
    sink.write(offset, bytes);
    offset += bytes.byteLength;
    written.length += bytes.byteLength;
    written.checksum = checksum(bytes, written.checksum);
  };
  const add = ({ name, schemaId, version, bytes }: StateSection): void => {
    addPiece(bytes);
    sections.push({ name, schemaId, version, ...written });
    written = { offset, length: 0, checksum: 0 };
  };
  add({
    name: "membership",
    schemaId: 0,
    version: MEMBERSHIP_VERSION,
    bytes: encodeMembership(place.membership),
  });
  const stateHash = machine.save(add, addPiece);
  const info = {
    ...place,
    clusterId: machine.clusterId,
    index: machine.appliedIndex,
    position: machine.appliedPosition,
    clusterTimeUs: machine.clusterTimeUs,
    version: machine.version,
    logBytes: machine.logBytes,
    stateHash,
    outputDigest: machine.outputs.digest,
    bytes: offset,
  };
  const head = encodeHead(info, sections);
  sink.write(0, head);
  return { ...info, checksum: readChecksum(head), createdMs: 0 };
}

/**
 * Reads the head of a snapshot, without its state.
 * @throws SnapshotCorruptError
 */
export function readHead(source: SnapshotSource): { info: SnapshotInfo; sections: readonly SectionHead[] } {
  const corrupt = (reason: string): SnapshotCorruptError =>
    new SnapshotCorruptError(source.name, undefined, reason);
  const head = source.read(0, HEAD_BYTES);
  if (head.byteLength < HEAD_BYTES) {
    throw corrupt(`it has ${head.byteLength} bytes, too few for a snapshot's head`);
  }
  const view = new DataView(head.buffer, head.byteOffset, head.byteLength);
  if (view.getUint32(4, true) !== MAGIC) throw corrupt("it is not a snapshot");
  if (readChecksum(head) !== checksum(head.subarray(4))) {
    throw corrupt("its head does not match its checksum");
  }
  const format = view.getUint32(8, true);
  if (format !== FORMAT) throw OtherBuildError.ofFormat(source.name, format, FORMAT);
  const { sections: count, ...facts } = snapshotHead.read(view, 0);
  if (source.bytes !== facts.bytes) {
    throw corrupt(`it has ${source.bytes} bytes, not the ${facts.bytes} that were written`);
  }
  if (count === 0 || count > SECTIONS_MAX) {
    throw corrupt(`it has ${count} sections, not 1 to ${SECTIONS_MAX}`);
  }
  const sections = listOf(sectionHead, count).read(view, SECTIONS_OFFSET);
  const membership = decodeMembership(readSection(source, sections[0]!));
  return {
    sections,
    info: { ...facts, membership, checksum: readChecksum(head), createdMs: source.createdMs },
  };
}

/**
 * Fills a new machine, verifies it, and makes it ready for commands.
 *
 * @param savedBy cluster that took the snapshot, if the machine belongs to another one
 * @throws SnapshotCorruptError, and StateFormatError when the snapshot is whole and another build wrote it
 */
export function loadSnapshot(
  source: SnapshotSource,
  machine: StateMachine,
  savedBy: number = machine.clusterId,
): SnapshotInfo {
  const info = verifySnapshot(source, machine, savedBy);
  for (const service of machine.services.inOrder) {
    service.forgetDropped?.();
    service.buildIndexes?.();
  }
  return info;
}

/** Fills a new machine only to compare its hash with the recorded one. @throws as `loadSnapshot` */
export function verifySnapshot(
  source: SnapshotSource,
  machine: StateMachine,
  savedBy: number = machine.clusterId,
): SnapshotInfo {
  const { info } = readHead(source);
  machine.load([...readSections(source)], savedBy);
  const stateHash = machine.stateHash();
  if (stateHash !== info.stateHash || machine.appliedIndex !== info.index) {
    const built = `state hash ${stateHash} at index ${machine.appliedIndex}`;
    throw new StateFormatError(
      `it builds a state with ${built}, but was written with ${info.stateHash} at ${info.index}`,
    );
  }
  return info;
}

/** Reads all sections except the members, each with a check of its checksum. @throws SnapshotCorruptError */
export function* readSections(source: SnapshotSource): Generator<StateSection> {
  for (const head of readHead(source).sections.slice(1)) yield { ...head, bytes: readSection(source, head) };
}

function readSection(
  source: SnapshotSource,
  { name, offset, length, checksum: expected }: SectionHead,
): Uint8Array {
  const bytes = source.read(offset, length);
  if (bytes.byteLength === length && checksum(bytes) === expected) return bytes;
  throw new SnapshotCorruptError(source.name, name, "the section does not match its checksum");
}

function encodeHead(
  info: Omit<SnapshotInfo, "checksum" | "createdMs">,
  sections: readonly SectionHead[],
): Uint8Array {
  assert(sections.length <= SECTIONS_MAX);
  const head = new Uint8Array(HEAD_BYTES);
  const view = new DataView(head.buffer);
  snapshotHead.write(view, 0, { ...info, sections: sections.length });
  listOf(sectionHead, sections.length).write(view, SECTIONS_OFFSET, sections);
  return seal(head);
}

function encodeMembership({ index, configuration, members }: KnownConfiguration): Uint8Array {
  const entry = encodeConfigurationEntry({ change: LEAVE_JOINT, configuration, members });
  const bytes = entry.slice(BATCH_HEADER_BYTES - 8);
  writeU53(new DataView(bytes.buffer), 0, index);
  return bytes;
}

function decodeMembership(bytes: Uint8Array): KnownConfiguration {
  const entry = new Uint8Array(BATCH_HEADER_BYTES - 8 + bytes.byteLength);
  entry.set(bytes, BATCH_HEADER_BYTES - 8);
  const { configuration, members } = decodeConfigurationEntry(entry);
  const index = readU53(new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength), 0);
  return { index, configuration, members };
}

function readChecksum(head: Uint8Array): number {
  return new DataView(head.buffer, head.byteOffset).getUint32(0, true);
}
