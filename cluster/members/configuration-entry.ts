import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Field } from "@lockstep/domain/contract/contract";
import {
  block,
  bytesAt,
  encode,
  type Layout,
  listOf,
  padded,
  valued,
  type ValueOf,
  readEntries,
} from "@lockstep/domain/contract/wire/codec/layout";
import { bool, u16, u32, u53, u8 } from "@lockstep/domain/contract/fields";
import { assert } from "../assert.ts";
import { BATCH_HEADER_BYTES } from "../log/batches/batch.ts";
import type { Configuration, ConfigurationChange, MemberChange, Transition } from "../raft/configuration.ts";

/**
 * The payload of a batch of kind Configuration, little-endian. It has both the change and the configuration after it,
 * with everything that is known of the members, so that one entry is enough for a node without the earlier ones: one
 * that joins, or starts again.
 */
export interface ConfigurationEntry {
  readonly change: ConfigurationChange;
  /** Configuration in force when the entry is applied. */
  readonly configuration: Configuration;
  /** Present and former members, by ascending number. */
  readonly members: readonly KnownMember[];
}

/** Present or former member, as the log has it. An empty text is an unknown address. */
export interface KnownMember extends Readonly<Omit<ValueOf<typeof memberHead>, `${string}Bytes`>> {
  readonly peerAddress: string;
  readonly clientAddress: string;
  readonly gatewayUrl: string;
}

const FORMAT = 1;

/** Fields of the payload. Behind them are the lists that they count, in the same order. */
export const entryHead = block({
  format: u16("1"),
  transition: valued<Transition>(
    u8("of raft/configuration.ts; 0 without changes leaves the joint configuration"),
  ),
  autoLeave: bool("of the configuration"),
  changes: u16("how many"),
  voters: u16("how many, in the configuration after the change; Raft ids"),
  votersOutgoing: u16("likewise"),
  learners: u16("likewise"),
  learnersNext: u16("likewise"),
  members: u16("how many"),
});
const memberChange = block(
  { id: u53("Raft id"), type: valued<MemberChange["type"]>(u32("of the change")) },
  16,
);
/** Fields of a member. Behind them are its addresses in UTF-8, then zeros to a multiple of 8. */
export const memberHead = block(
  {
    nodeId: u53("number of the member"),
    incarnation: u53("the highest that was ever given to the member, also after its removal"),
    diskId: u53(
      "random id that the disk drew when it asked for an incarnation; 0 for none, or a bootstrap member",
    ),
    peerAddressBytes: u16("size"),
    clientAddressBytes: u16("size"),
    gatewayUrlBytes: u16("size"),
    isPlaced: bool(
      "an operator gave these addresses while the cluster ran: they precede those given at start",
    ),
  },
  32,
);

export const RAFT_ID: Field<"u53"> = u53("Raft id");
/** Parts of a configuration. Formats have the size of each, then the Raft ids of all in one list. */
const PARTS = ["voters", "votersOutgoing", "learners", "learnersNext"] as const;
type Sizes = Readonly<Record<(typeof PARTS)[number], number>>;

export function idsOf(configuration: Configuration): readonly number[] {
  return PARTS.flatMap((part) => configuration[part]);
}

export function sizesOf(configuration: Configuration): Sizes {
  return Object.fromEntries(PARTS.map((part) => [part, configuration[part].length])) as Sizes;
}

export function idCountOf(sizes: Sizes): number {
  return PARTS.reduce((sum, part) => sum + sizes[part], 0);
}

export function configurationOf(sizes: Sizes, ids: readonly number[], autoLeave: boolean): Configuration {
  let at = 0;
  const parts = PARTS.map((part) => [part, ids.slice(at, (at += sizes[part]))]);
  return { ...(Object.fromEntries(parts) as Omit<Configuration, "autoLeave">), autoLeave };
}

/** @returns a batch ready to be sealed */
export function encodeConfigurationEntry({ change, configuration, members }: ConfigurationEntry): Uint8Array {
  const ids = idsOf(configuration);
  const pieces = [
    encode(entryHead, {
      format: FORMAT,
      transition: change.transition,
      ...sizesOf(configuration),
      autoLeave: configuration.autoLeave,
      changes: change.changes.length,
      members: members.length,
    }),
    encode(listOf(memberChange, change.changes.length), change.changes),
    encode(listOf(RAFT_ID, ids.length), ids),
    ...members.map(encodeMember),
  ];
  const room = new Uint8Array(BATCH_HEADER_BYTES);
  return Uint8Array.from(Buffer.concat([room, ...pieces])); // In memory of its own.
}

function encodeMember(member: KnownMember): Uint8Array {
  const texts = [member.peerAddress, member.clientAddress, member.gatewayUrl].map((text) =>
    new TextEncoder().encode(text),
  );
  const [peerAddressBytes, clientAddressBytes, gatewayUrlBytes] = texts.map(({ length }) => length);
  assert(texts.every(({ length }) => length < 65_536));
  const head = encode(memberHead, { ...member, peerAddressBytes, clientAddressBytes, gatewayUrlBytes });
  const size = texts.reduce((sum, { length }) => sum + length, head.length);
  return Buffer.concat([head, ...texts], padded(size));
}

/**
 * @param bytes a sealed batch of kind Configuration: its checksum has been verified
 * @throws ConfigurationFormatError
 */
export function decodeConfigurationEntry(bytes: Uint8Array): ConfigurationEntry {
  try {
    return decode(bytes);
  } catch (error) {
    // The view checks its own bounds: wrong lengths and counts lead out of it.
    if (error instanceof RangeError) {
      throw new ConfigurationFormatError("its counts and lengths do not fit its size", error);
    }
    throw error;
  }
}

function decode(bytes: Uint8Array): ConfigurationEntry {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const head = entryHead.read(view, BATCH_HEADER_BYTES);
  if (head.format !== FORMAT) throw new ConfigurationFormatError(`it has format ${head.format}`);
  let offset = BATCH_HEADER_BYTES + entryHead.bytes;
  const take = <V>(layout: Layout<V>): V => {
    offset += layout.bytes;
    return layout.read(view, offset - layout.bytes);
  };
  const takeText = (length: number): string => {
    offset += length;
    return new TextDecoder().decode(bytesAt(view, offset - length, length));
  };
  const changes = take(listOf(memberChange, head.changes));
  const configuration = configurationOf(head, take(listOf(RAFT_ID, idCountOf(head))), head.autoLeave);
  const members = readEntries(view, offset, head.members, memberHead.bytes, (): KnownMember => {
    const { peerAddressBytes, clientAddressBytes, gatewayUrlBytes, ...member } = take(memberHead);
    const peerAddress = takeText(peerAddressBytes);
    const clientAddress = takeText(clientAddressBytes);
    const gatewayUrl = takeText(gatewayUrlBytes);
    offset = padded(offset);
    return { ...member, peerAddress, clientAddress, gatewayUrl };
  });
  if (offset !== view.byteLength) throw new RangeError(`it has ${view.byteLength} bytes, not ${offset}`);
  return { change: { transition: head.transition, changes }, configuration, members };
}

/** Thrown when the log holds a change of members that a newer build wrote. */
export class ConfigurationFormatError extends CodedError {
  constructor(what: string, cause?: unknown) {
    super(
      "CONFIGURATION_FORMAT",
      `a change of the cluster's members cannot be read: ${what}. Start a newer build, or check the log for damage`,
      cause === undefined ? {} : { cause },
    );
  }
}
