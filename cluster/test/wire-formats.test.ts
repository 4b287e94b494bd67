import { encode } from "@lockstep/domain/contract/wire/codec/layout";
import { expect, test } from "vitest";
import { encodeQuery, encodeQueryReply, frames } from "../client-protocol/frame-codec.ts";
import { ErrorCode, MemberRole, RefusalCode } from "../client-protocol/frame.ts";
import { encodeSegmentHeader } from "../log/segment.ts";
import { encodeStateSlot } from "../log/disk/state-file.ts";
import { encodeConfigurationEntry } from "../members/configuration-entry.ts";
import {
  CloseReason,
  encodeActivateVersion,
  encodeCloseSession,
  encodeDone,
  encodeLinkOpened,
  encodeLinkReply,
  encodeOpenLink,
  encodeOpenSession,
  encodeRejected,
  encodeSessionClosed,
  encodeSessionOpened,
  encodeSkipCommand,
  encodeTakeSnapshot,
  encodeTimePassed,
  encodeVersionStep,
} from "../state-machine/system-messages.ts";
import { writeSnapshot } from "../snapshots/snapshot-format.ts";
import { snapshotOffer } from "../snapshots/transfer/snapshot-offer.ts";
import type { StateMachine } from "../state-machine/state-machine.ts";
import type { StateSection } from "../state-machine/state-machine-snapshot.ts";
import { PeerError } from "../transport/peers/peer-error.ts";
import {
  encodePeerAlive,
  encodePeerHello,
  encodePeerRefused,
  encodePeerWelcome,
} from "../transport/peers/peer-frame.ts";
import { encodeTransfer } from "../transport/peers/peer-transfer.ts";

/*
 * Bytes of released builds. Old nodes and clients exchange them with new ones during a rolling upgrade, and old data
 * directories hold them: a format that changes gets a new number, and these bytes stay readable.
 */

/** Returns a number whose 7 bytes differ, so that a field in a wrong place shows. */
const u53 = (first: number): number =>
  [6, 5, 4, 3, 2, 1, 0].reduce((number, at) => number * 256 + 16 + ((first + at) % 16), 0);
const nonce = (length: number): Uint8Array => Uint8Array.from({ length }, (_, at) => 0xa0 + at);
const point = (first: number): { index: number; term: number; hash: number } => ({
  index: u53(first),
  term: u53(first + 1),
  hash: 0xc0c1c200 + first,
});

const identity = {
  clusterId: u53(1),
  nodeId: 2,
  incarnation: 3,
  diskId: u53(4),
  bootstrap: u53(5),
  given: { incarnation: 6, diskId: u53(7), index: u53(8) },
  membersIndex: u53(9),
  members: [
    { nodeId: 1, peerAddress: "a.example:1" },
    { nodeId: 2, peerAddress: "b.example:22222" },
  ],
  versionMax: 3,
  fingerprints: [
    { schemaId: 1, fingerprint: "0123456789abcdef" },
    { schemaId: 2, fingerprint: "fedcba9876543210", version: 2 },
  ],
};

const configuration = {
  voters: [65_537],
  votersOutgoing: [u53(1)],
  learners: [],
  learnersNext: [u53(2), 9],
  autoLeave: true,
};

const member = {
  nodeId: 1,
  incarnation: 2,
  diskId: u53(3),
  peerAddress: "peer:1",
  clientAddress: "client:2",
  gatewayUrl: "http://gateway:3",
  isPlaced: true,
};

const state = {
  clusterId: u53(1),
  nodeId: 2,
  incarnation: 3,
  founders: [1, 2, 300],
  hardState: { term: u53(4), vote: u53(5) },
  base: point(6),
  firstSegment: u53(7),
  activeSegment: u53(8),
  highWater: point(9),
  peersAcknowledged: new Map([
    [65_537, u53(10)],
    [131_073, u53(11)],
  ]),
};

const link = { schemaId: 513, nonce: nonce(16) };

/** Returns the head of a snapshot, and its first section. */
function snapshotHead(): Uint8Array {
  const written: Uint8Array[] = [];
  const machine = {
    clusterId: u53(1),
    appliedIndex: u53(2),
    appliedPosition: u53(3),
    clusterTimeUs: u53(4),
    version: 3,
    logBytes: u53(5),
    outputs: { digest: "fedcba9876543210" },
    save: (add: (section: StateSection) => void) => {
      add({ name: "exchange", schemaId: 2, version: 3, bytes: nonce(3) });
      return "0123456789abcdef";
    },
  };
  const place = { term: u53(6), hash: 7, membership: { index: u53(8), configuration, members: [member] } };
  writeSnapshot(machine as unknown as StateMachine, place, {
    write: (_offset, bytes) => written.push(bytes),
  });
  return Buffer.concat([written[2]!.subarray(0, 256), written[0]!]);
}

const messages: Readonly<Record<string, Uint8Array>> = {
  Challenge: frames.Challenge.encode({
    versionMin: 1,
    versionMax: 258,
    nodeId: 3,
    clusterId: u53(1),
    nonce: nonce(32),
  }),
  Hello: frames.Hello.encode({ versionMin: 1, versionMax: 258, clusterId: u53(1), proof: nonce(32) }),
  Welcome: frames.Welcome.encode({
    version: 1,
    role: MemberRole.Leader,
    nodeId: 2,
    clusterId: u53(3),
    clockMs: u53(4),
    leaderId: 5,
    leaderAddress: "münchen:9001",
  }),
  Refused: frames.Refused.encode({
    sessionId: u53(1),
    firstCorrelationId: u53(2),
    count: 3,
    badIndex: 4,
    code: RefusalCode.OutOfSpace,
    text: "because",
  }),
  NotLeader: frames.NotLeader.encode({ leaderId: 2, leaderAddress: "node:1" }),
  Halted: frames.Halted.encode({ position: u53(1), text: "why \ud800" }),
  Request: frames.Request.encode({ requestId: u53(1), text: "{}" }),
  Answer: frames.Answer.encode({ requestId: u53(1), text: '{"done":true}' }),
  Query: encodeQuery(
    { queryId: u53(1), minPosition: u53(2), deadlineMs: u53(3), consistency: 1, roles: 4, principalId: 5 },
    nonce(9),
  ),
  QueryReply: encodeQueryReply(u53(1), u53(2), 3, nonce(9)),
  Subscribe: frames.Subscribe.encode({ subscriptionId: 1, schemaId: 2, from: { position: u53(3), step: 4 } }),
  SubscribeFromNow: frames.Subscribe.encode({ subscriptionId: 1, schemaId: 2, from: undefined }),
  Unsubscribe: frames.Unsubscribe.encode({ subscriptionId: 258 }),
  Resync: frames.Resync.encode({ subscriptionId: 1, position: u53(2), step: 3 }),
  CaughtUp: frames.CaughtUp.encode({ subscriptionId: 1, position: u53(2), step: 3 }),
  KeepAlive: frames.KeepAlive.encode({ sessionId: u53(1) }),
  Error: frames.Error.encode({ code: ErrorCode.TooSlow, text: "too slow" }),

  OpenSession: encodeOpenSession({
    nonce: nonce(16),
    principalId: 1,
    roles: 2,
    timeoutMs: 3,
    replyRingBytes: 4,
    flags: 1,
  }),
  CloseSession: encodeCloseSession({ sessionId: u53(1), reason: CloseReason.Timeout }),
  TimePassed: encodeTimePassed(),
  SkipCommand: encodeSkipCommand({ position: u53(1), timer: undefined }),
  SkipTimer: encodeSkipCommand({ position: u53(1), timer: { schemaId: 2, kind: 3, key: u53(4) } }),
  ActivateVersion: encodeActivateVersion(70_000),
  VersionStep: encodeVersionStep({ schemaId: 1, from: 2, version: 3 }),
  TakeSnapshot: encodeTakeSnapshot(),
  OpenLink: encodeOpenLink({ ...link, insteadOf: u53(1) }),
  LinkOpened: encodeLinkOpened({ ...link, sessionId: u53(1) }),
  LinkReply: encodeLinkReply({
    sessionId: u53(1),
    number: u53(2),
    schemaId: 3,
    unknownReason: 1,
    message: nonce(9),
  }),
  SessionOpened: encodeSessionOpened({
    sessionId: u53(1),
    nonce: nonce(16),
    timeoutMs: 2,
    replyRingBytes: 3,
  }),
  SessionClosed: encodeSessionClosed({ sessionId: u53(1), reason: CloseReason.Client }),
  Done: encodeDone(),
  Rejected: encodeRejected({ schemaId: 1, code: 2, value: -3 }),
  RejectedWithoutValue: encodeRejected({ schemaId: 0, code: 2, value: undefined }),

  PeerHello: encodePeerHello({ ...identity, versions: { min: 1, max: 2 }, dialledNodeId: 5 }),
  PeerWelcome: encodePeerWelcome({ ...identity, version: 2 }),
  PeerRefused: encodePeerRefused(new PeerError("PEER_TRANSFER", "no")),
  PeerAlive: encodePeerAlive(),
  TransferRequest: encodeTransfer({ kind: "request", index: u53(1), checksum: 2, offset: u53(3), length: 4 }),
  TransferPiece: encodeTransfer({
    kind: "piece",
    index: u53(1),
    checksum: 2,
    offset: u53(3),
    bytes: nonce(9),
  }),
  SnapshotOffer: encode(snapshotOffer, {
    hash: 1,
    checksum: 2,
    bytes: u53(3),
    position: u53(4),
    logFirstIndex: u53(5),
    version: 6,
  }),

  StateSlot: encodeStateSlot(state, u53(0)),
  SegmentHeader: encodeSegmentHeader({ clusterId: u53(1), nodeId: 2, number: 3, previous: point(4) }),
  ConfigurationEntry: encodeConfigurationEntry({
    change: { transition: 1, changes: [{ id: u53(3), type: 1 }] },
    configuration,
    members: [member, { ...member, nodeId: 2, peerAddress: "", isPlaced: false }],
  }).slice(128),
  SnapshotHead: snapshotHead(),
};

/** Bytes in hexadecimal digits, without the zeros at the end. */
const digits = (bytes: Uint8Array): string =>
  Buffer.from(bytes)
    .toString("hex")
    .replace(/(00)+$/, "");

const released: Readonly<Record<string, readonly [length: number, digits: string]>> = {
  Challenge: [
    56,
    "380000000300000001000201030000001112131415161700a0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9" +
      "babbbcbdbebf",
  ],
  Hello: [
    56,
    "380000000400000001000201000000001112131415161700a0a1a2a3a4a5a6a7a8a9aaabacadaeafb0b1b2b3b4b5b6b7b8b9" +
      "babbbcbdbebf",
  ],
  Welcome: [
    56,
    "3800000005000000010003000200000013141516171819001415161718191a00050000000d0000006dc3bc6e6368656e3a39" +
      "303031",
  ],
  Refused: [
    48,
    "3000000006000000111213141516170012131415161718000300000004000000060000000700000062656361757365",
  ],
  NotLeader: [24, "180000000700000002000000060000006e6f64653a31"],
  Halted: [32, "20000000080000001112131415161700000000000700000077687920efbfbd"],
  Request: [32, "2000000011000000111213141516170000000000020000007b7d"],
  Answer: [40, "28000000120000001112131415161700000000000d0000007b22646f6e65223a747275657d"],
  Query: [
    56,
    "38000000090000001112131415161700121314151617180013141516171819000104000005000000a0a1a2a3a4a5a6a7a8",
  ],
  QueryReply: [48, "300000000a000000111213141516170012131415161718000300000009000000a0a1a2a3a4a5a6a7a8"],
  Subscribe: [32, "200000000b000000010000000100000013141516171819000400000002"],
  SubscribeFromNow: [32, "200000000b000000010000000000000000000000000000000000000002"],
  Unsubscribe: [16, "100000000c0000000201"],
  Resync: [24, "180000000e000000010000000300000012131415161718"],
  CaughtUp: [24, "1800000013000000010000000300000012131415161718"],
  KeepAlive: [16, "100000000f00000011121314151617"],
  Error: [24, "18000000100000000600000008000000746f6f20736c6f77"],
  OpenSession: [40, "2000010000000100a0a1a2a3a4a5a6a7a8a9aaabacadaeaf0100000003000000040000000201"],
  CloseSession: [24, "1000020000000100111213141516170002"],
  TimePassed: [8, "00000300000001"],
  SkipCommand: [32, "180004000000010011121314151617"],
  SkipTimer: [32, "1800040000000100111213141516170002000300000000001415161718191a"],
  ActivateVersion: [16, "0800050000000100701101"],
  VersionStep: [16, "08000500000001000300020001"],
  TakeSnapshot: [8, "00000600000001"],
  OpenLink: [40, "20000b00000001001112131415161700a0a1a2a3a4a5a6a7a8a9aaabacadaeaf0102"],
  LinkOpened: [40, "20000c00000001001112131415161700a0a1a2a3a4a5a6a7a8a9aaabacadaeaf0102"],
  LinkReply: [48, "18000d0000000100111213141516170012131415161718000300010009000000a0a1a2a3a4a5a6a7a8"],
  SessionOpened: [40, "20006500000001001112131415161700a0a1a2a3a4a5a6a7a8a9aaabacadaeaf0200000003"],
  SessionClosed: [24, "1000660000000100111213141516170001"],
  Done: [8, "00006700000001"],
  Rejected: [24, "1000ffff010000000200000000000000fdffffffffffffff"],
  RejectedWithoutValue: [24, "1000ffff0000000002000000000000000000000000000080"],
  PeerHello: [
    208,
    "1477ecf7d0000000d00000000100000001000200020000001112131415161700020000000000000003000000000000001415" +
      "161718191a0015161718191a1b0006000000000000001718191a1b1c1d0018191a1b1c1d1e000500000000000000191a1b1c" +
      "1d1e1f00020000000300000001000000000000000123456789abcdef0200000002000000fedcba9876543210010000000000" +
      "00000b00000000000000612e6578616d706c653a31000000000002000000000000000f00000000000000622e6578616d706c" +
      "653a3232323232",
  ],
  PeerWelcome: [
    208,
    "127b6577d0000000d00000000200000002000000020000001112131415161700020000000000000003000000000000001415" +
      "161718191a0015161718191a1b0006000000000000001718191a1b1c1d0018191a1b1c1d1e000000000000000000191a1b1c" +
      "1d1e1f00020000000300000001000000000000000123456789abcdef0200000002000000fedcba9876543210010000000000" +
      "00000b00000000000000612e6578616d706c653a31000000000002000000000000000f00000000000000622e6578616d706c" +
      "653a3232323232",
  ],
  PeerRefused: [32, "ba355eba2000000020000000030000000d000000020000006e6f"],
  PeerAlive: [16, "8aeaa83c100000001000000005"],
  TransferRequest: [48, "82826c6130000000300000000600000001000000020000001112131415161700131415161718190004"],
  TransferPiece: [
    64,
    "8ba74f3d4000000030000000060000000200000002000000111213141516170013141516171819000900000010205a30a0a1" +
      "a2a3a4a5a6a7a8",
  ],
  SnapshotOffer: [40, "010000000200000013141516171819001415161718191a0015161718191a1b0006"],
  StateSlot: [
    512,
    "940ab1724c535354020000000000000010111213141516001112131415161700020000000000000003000000000000001415" +
      "161718191a0015161718191a1b00161718191a1b1c0018191a1b1c1d1e00191a1b1c1d1e1f001a1b1c1d1e1f100009c2c1c0" +
      "06c2c1c01718191a1b1c1d001718191a1b1c1d000300010002002c0100000000000000000000000000000000000000000000" +
      "0000020000000000000001000100000000001a1b1c1d1e1f100001000200000000001b1c1d1e1f1011",
  ],
  SegmentHeader: [
    64,
    "999fec3b4c53454701000000000000001112131415161700020000000000000003000000000000001415161718191a001516" +
      "1718191a1b0004c2c1c0",
  ],
  ConfigurationEntry: [
    184,
    "0100010101000100010000000200020013141516171819000100000000000000010001000000000011121314151617001213" +
      "1415161718000900000000000000010000000000000002000000000000001314151617181900060008001000010070656572" +
      "3a31636c69656e743a32687474703a2f2f676174657761793a33000002000000000000000200000000000000131415161718" +
      "19000000080010000000636c69656e743a32687474703a2f2f676174657761793a33",
  ],
  SnapshotHead: [
    376,
    "18804ee74c53534e01000000020000007b1000000000000011121314151617001213141516171800161718191a1b1c000700" +
      "00000300000013141516171819001415161718191a0015161718191a1b0067452301efcdab8998badcfe1032547600000000" +
      "0000000000000000000000000000000000000000000000000000000000100000000000007800000000000000fb684d640100" +
      "0000000000000a6d656d62657273686970000000000000000000000000000000000000000000000000007810000000000000" +
      "03000000000000001ecbfda903000000020000000865786368616e6765000000000000000000000000000000000000000000" +
      "00000000000018191a1b1c1d1e00010000010000010001000000020001000100010000000000111213141516170012131415" +
      "1617180009000000000000000100000000000000020000000000000013141516171819000600080010000100706565723a31" +
      "636c69656e743a32687474703a2f2f676174657761793a33",
  ],
};

test.each(Object.entries(messages))("%s has the bytes of released builds", (name, bytes) => {
  expect([bytes.byteLength, digits(bytes)]).toEqual(released[name]);
});
