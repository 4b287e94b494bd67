import {
  at,
  block,
  type Block,
  bytes,
  bytesAt,
  constant,
  optionalBlock,
  padded,
  type PlacedField,
  valued,
} from "@lockstep/domain/contract/wire/codec/layout";
import { u16, u32, u53, u8 } from "@lockstep/domain/contract/fields";
import { readU53, writeU53 } from "@lockstep/domain/contract/values/integers";
import {
  type ErrorCode,
  FRAME_HEADER_BYTES,
  FrameType,
  type MemberRole,
  NONCE_BYTES,
  QUERY_OFFSET,
  QUERY_REPLY_OFFSET,
  type QueryHeader,
  type RefusalCode,
  writeFrameHeader,
} from "./frame.ts";

/** Encodes and decodes frames of one type. */
export interface FrameCodec<V> {
  /** Fields with their offsets from the frame's beginning, for documentation. */
  readonly fields: readonly PlacedField[];
  encode(this: void, value: V): Uint8Array;
  /**
   * @param offset offset of the frame
   * @param length its length
   * @returns `undefined` if the frame is too short for its fields, or its text runs over it
   */
  decode(this: void, view: DataView, offset: number, length: number): V | undefined;
}

const cursor = block({
  subscriptionId: at(8, u32("of the client")),
  step: u32("of the last event that is gone, or was sent"),
  position: u53("of the same"),
});

/** Frames that are made once in a while. The others are written where they are made (frame.ts). */
export const frames = {
  Challenge: frame(
    FrameType.Challenge,
    block({
      versionMin: at(8, u16("lowest protocol version that the node supports")),
      versionMax: u16("the highest one"),
      nodeId: u32("number of the node"),
      clusterId: u53("id of its log"),
      nonce: bytes(NONCE_BYTES),
    }),
  ),
  Hello: frame(
    FrameType.Hello,
    block({
      versionMin: at(8, u16("lowest protocol version that the client supports")),
      versionMax: u16("the highest one"),
      clusterId: at(16, u53("id of the wanted log; 0 for any")),
      proof: bytes(32),
    }),
  ),
  Welcome: frame(
    FrameType.Welcome,
    block({
      version: at(8, u16("version of the protocol from here on")),
      role: valued<MemberRole>(u8("of the node")),
      nodeId: at(12, u32("number of the node")),
      clusterId: u53("id of its log"),
      clockMs: u53("clock by which the node judges deadlines"),
      leaderId: u32("0: none is known"),
    }),
    "leaderAddress",
  ),
  Refused: frame(
    FrameType.Refused,
    block(
      {
        sessionId: at(8, u53("of the run")),
        firstCorrelationId: u53("of the run"),
        count: u32("commands in the run"),
        badIndex: u32("place of the malformed one"),
        code: valued<RefusalCode>(u16("reason")),
      },
      36,
    ),
    "text",
  ),
  NotLeader: frame(FrameType.NotLeader, block({ leaderId: at(8, u32("0: none is known")) }), "leaderAddress"),
  Halted: frame(FrameType.Halted, block({ position: at(8, u53("of the command that failed")) }, 20), "text"),
  Subscribe: frame(
    FrameType.Subscribe,
    block({
      subscriptionId: at(8, u32("chosen by the client")),
      from: optionalBlock(
        block({
          isGiven: constant(1, u32("0: events begin now")),
          position: u53("of the last event that the client has"),
          step: u32("of the same"),
        }),
      ),
      schemaId: u32("of the contract whose events are sent; 0 for all"),
    }),
  ),
  Unsubscribe: frame(
    FrameType.Unsubscribe,
    block({ subscriptionId: at(8, u32("chosen by the client")) }, 16),
  ),
  Resync: frame(FrameType.Resync, cursor),
  CaughtUp: frame(FrameType.CaughtUp, cursor),
  KeepAlive: frame(FrameType.KeepAlive, block({ sessionId: at(8, u53("0: none")) })),
  Error: frame(FrameType.Error, block({ code: at(8, valued<ErrorCode>(u16("reason"))) }, 12), "text"),
  /** The texts of a Request and its Answer are JSON (admin-messages.ts). */
  Request: frame(FrameType.Request, block({ requestId: at(8, u53("chosen by the client")) }, 20), "text"),
  Answer: frame(FrameType.Answer, block({ requestId: at(8, u53("that of the request")) }, 20), "text"),
};

type ValueOf<Of> = Of extends FrameCodec<infer V> ? V : never;
export type Welcome = ValueOf<typeof frames.Welcome>;
export type Refused = ValueOf<typeof frames.Refused>;
export type Leader = ValueOf<typeof frames.NotLeader>;
export type Subscribe = ValueOf<typeof frames.Subscribe>;

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/**
 * Makes the codec of a type of frames.
 *
 * @param text name of the text behind the fields: u32 length, UTF-8
 */
function frame<V>(type: FrameType, fields: Block<V>): FrameCodec<V>;
function frame<V, Text extends string>(
  type: FrameType,
  fields: Block<V>,
  text: Text,
): FrameCodec<V & Record<Text, string>>;
function frame<V extends object>(type: FrameType, fields: Block<V>, text?: string): FrameCodec<V> {
  const textAt = fields.bytes;
  return {
    fields: fields.fields,
    encode(value) {
      const words = text === undefined ? undefined : encoder.encode((value as Record<string, string>)[text]);
      const made = newFrame(type, textAt + (words === undefined ? 0 : 4 + words.length));
      fields.write(made.view, 0, value);
      if (words === undefined) return made.bytes;
      made.view.setUint32(textAt, words.length, true);
      made.bytes.set(words, textAt + 4);
      return made.bytes;
    },
    decode(view, offset, length) {
      if (length < textAt + (text === undefined ? 0 : 4)) return undefined;
      const value = fields.read(view, offset);
      if (text === undefined) return value;
      const size = view.getUint32(offset + textAt, true);
      if (size > length - textAt - 4) return undefined;
      return { ...value, [text]: decoder.decode(bytesAt(view, offset + textAt + 4, size)) };
    },
  };
}

/** Makes a frame with its header written and its body zero. */
function newFrame(type: FrameType, length: number): { bytes: Uint8Array; view: DataView } {
  const made = new Uint8Array(padded(length));
  const view = new DataView(made.buffer);
  writeFrameHeader(view, 0, type, made.length);
  return { bytes: made, view };
}

/** Offset of the word that may follow a Subscribe's fields. Nodes that do not know it send plain Events. */
const IS_DATED_OFFSET = 32;

/** Encodes a Subscribe that asks for DatedEvents. */
export function encodeDatedSubscribe(subscribe: Subscribe): Uint8Array {
  const { bytes: made, view } = newFrame(FrameType.Subscribe, IS_DATED_OFFSET + 4);
  made.set(frames.Subscribe.encode(subscribe).subarray(FRAME_HEADER_BYTES), FRAME_HEADER_BYTES);
  view.setUint32(IS_DATED_OFFSET, 1, true);
  return made;
}

export function isDatedSubscribe(view: DataView, offset: number, length: number): boolean {
  return length > IS_DATED_OFFSET && view.getUint32(offset + IS_DATED_OFFSET, true) === 1;
}

/** Encodes a Query. Once per query, as the functions below, which are faster than a layout. */
export function encodeQuery(header: QueryHeader, message: Uint8Array): Uint8Array {
  const { bytes: made, view } = newFrame(FrameType.Query, QUERY_OFFSET + message.byteLength);
  writeU53(view, 8, header.queryId);
  writeU53(view, 16, header.minPosition);
  writeU53(view, 24, header.deadlineMs);
  view.setUint8(32, header.consistency);
  view.setUint8(33, header.roles);
  view.setUint32(36, header.principalId, true);
  made.set(message, QUERY_OFFSET);
  return made;
}

export function decodeQuery(view: DataView, offset: number, length: number): QueryHeader | undefined {
  if (length < QUERY_OFFSET + 8) return undefined;
  const consistency = view.getUint8(offset + 32);
  if (consistency > 1) return undefined;
  return {
    queryId: readU53(view, offset + 8),
    minPosition: readU53(view, offset + 16),
    deadlineMs: readU53(view, offset + 24),
    consistency: consistency as 0 | 1,
    roles: view.getUint8(offset + 33),
    principalId: view.getUint32(offset + 36, true),
  };
}

export function encodeQueryReply(
  queryId: number,
  position: number,
  outcome: number,
  body: Uint8Array,
): Uint8Array {
  const { bytes: made, view } = newFrame(FrameType.QueryReply, QUERY_REPLY_OFFSET + body.byteLength);
  writeU53(view, 8, queryId);
  writeU53(view, 16, position);
  view.setUint8(24, outcome);
  view.setUint32(28, body.byteLength, true);
  made.set(body, QUERY_REPLY_OFFSET);
  return made;
}
