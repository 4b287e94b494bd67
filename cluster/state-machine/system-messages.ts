import {
  at,
  block,
  type Block,
  bytes,
  bytesAt,
  optionalBlock,
  padded,
  valued,
  type ValueOf,
} from "@lockstep/domain/contract/wire/codec/layout";
import { u16, u32, u53, u8 } from "@lockstep/domain/contract/fields";
import { I53_NULL, readI53, writeI53 } from "@lockstep/domain/contract/values/integers";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { MESSAGE_HEADER_BYTES } from "../log/batches/batch.ts";
import type { VersionStep } from "./services/service-versions.ts";
import { writeAscii } from "@lockstep/domain/contract/values/text";
import type { KeyExpiry, KeyRequest, NewKey } from "../personal/key-table.ts";

/*
 * The cluster's own messages: schema id 0, in the layout of a contract's messages. They are commands only in runs with
 * session id 0, which are the leader's: ingress takes such a run from a client when it is a single OpenSession, and never
 * otherwise; the leader makes the others, on its own or for a proven administrator. In a client's session schema 0 is
 * rejected.
 */
export const SystemTemplate = {
  OpenSession: 1,
  CloseSession: 2,
  TimePassed: 3,
  SkipCommand: 4,
  ActivateVersion: 5,
  TakeSnapshot: 6,
  OpenLink: 11,
  LinkOpened: 12,
  LinkReply: 13,
  Restored: 14,
  EffectReport: 15,
  ResumeEffects: 16,
  AddKey: 17,
  UseKey: 18,
  ExpireKeys: 19,
  GiveUpKeys: 20,
  NoKey: 21,
  SessionOpened: 101,
  SessionClosed: 102,
  Done: 103,
  Rejected: 65_535,
} as const;

export const CloseReason = { Client: 1, Timeout: 2, Administrator: 3 } as const;
export type CloseReason = (typeof CloseReason)[keyof typeof CloseReason];

/** Lasting: the session has no time-out. It belongs to a cluster, which may be without a leader for any time. */
export const SessionFlag = { Lasting: 1 } as const;

/** End of an attempt of an effect, or an operator's decision. */
export const Verdict = {
  Succeeded: 1,
  Failed: 2,
  Unknown: 3,
  /** The attempt counts, and another follows after the delay. */
  Error: 4,
  Postponed: 5,
  AllPostponed: 6,
  Retried: 7,
  Abandoned: 8,
} as const;
export type Verdict = (typeof Verdict)[keyof typeof Verdict];

/** Largest result of an effect: it has to fit into a command. */
export const EFFECT_DATA_BYTES_MAX = 65_000;
const REASON_CHARACTERS_MAX = 300;

export const NONCE_BYTES = 16;
export const REJECTED_BLOCK_BYTES = 16;
const SYSTEM_VERSION = 1;

const nothing = block({});
const closing = block({ sessionId: u53("of the client"), reason: valued<CloseReason>(u8("of the end")) }, 16);
const linked = { nonce: bytes(NONCE_BYTES), schemaId: u16("of the called service") };

/** Fields of the messages. */
export const systemBlocks = {
  OpenSession: block(
    {
      nonce: bytes(NONCE_BYTES), // Random: the same nonce finds the session that it opened.
      principalId: u32("of the client"),
      timeoutMs: u32("time without a message after which the leader closes the session; 0 for a lasting one"),
      replyRingBytes: u32("memory for replies that are not acknowledged; 0 for the default"),
      roles: u8("of the client"),
      flags: u8("bits of SessionFlag"),
    },
    32,
  ),
  CloseSession: closing,
  TimePassed: nothing,
  SkipCommand: block({
    position: u53("to skip"),
    /** Timer that is dropped; `undefined` to skip the command. */
    timer: optionalBlock(
      block({ schemaId: u16("of its service"), kind: u16("its id"), key: at(8, u53("its key")) }),
    ),
  }),
  /** With schema id 0, the number of all services together, in 32 bits (service-versions.ts). */
  ActivateVersion: block({
    version: u16("new"),
    from: u16("version before"),
    schemaId: u32("of the service"),
  }),
  TakeSnapshot: nothing,
  /** Begins a session in another cluster: before the first request, or in place of a lost one. */
  OpenLink: block({ insteadOf: u53("lost session; 0: none"), ...linked }, 32),
  /** Notes the session that the other cluster has opened. */
  LinkOpened: block({ sessionId: u53("in the other cluster"), ...linked }, 32),
  /** Notes the other cluster's answer to a request: an SBE message behind these fields. */
  LinkReply: block({
    sessionId: u53("in the other cluster"),
    number: u53("of the request"),
    schemaId: u16("of the called service"),
    unknownReason: u8("reason why the outcome is unknown; 0 with an answer"),
    length: at(20, u32("of the answer")),
  }),
  /** First command after a restore or a forced recovery: the log has lost its end, ids jump, and effects pause. */
  Restored: block({ epoch: u53("random, above 0; absent in logs of builds without effects") }),
  /** Behind these fields is the effect's result as an SBE message, or a reason in UTF-8. */
  EffectReport: block(
    {
      effectId: u53("of the effect"),
      delayMs: u53("until the next attempt"),
      number: u53("of earlier reports of attempts"),
      length: u32("of the result or reason"),
      verdict: valued<Verdict>(u8("of the attempt")),
    },
    32,
  ),
  /** Declares a restored cluster the successor of the one that was backed up. */
  ResumeEffects: nothing,
  /** Assigns a key of personal data. Behind these fields is its owner in ASCII (key-table.ts). */
  AddKey: block({
    keyringId: u53("of the keyring that has the key"),
    number: u32("of the key"),
    length: u32("of the owner"),
  }),
  /** Replaces AddKey since version 5, and precedes later commands with the key too: then without an owner. */
  UseKey: block({
    keyringId: u53("of the keyring that has the key"),
    number: u32("of the key"),
    length: u32("of the owner"),
    principalId: u32("of the command that has the key"),
    schemaId: u32("of that command's service"),
  }),
  ExpireKeys: block({ beforeUs: u53("of their last use"), isProvisionalOnly: u8("1 or 0") }, 16),
  /** Behind these fields are the numbers of lost keys, each a u32. With the id of a new keyring, all keys are lost. */
  GiveUpKeys: block({ keyringId: u53("of the keyring from now on"), length: u32("of the numbers") }, 16),
  /** The leader puts it into a client's session, in place of a command for whose personal fields there is no key, or of the retry of one that has personal fields. */
  NoKey: nothing,
  SessionOpened: block({
    sessionId: u53("new"),
    nonce: bytes(NONCE_BYTES),
    timeoutMs: u32("as in OpenSession"),
    replyRingBytes: u32("as in OpenSession"),
  }),
  SessionClosed: closing,
  Done: nothing,
};
type Name = keyof typeof systemBlocks;
type Message<Of extends Name> = ValueOf<(typeof systemBlocks)[Of]>;

const blocks = new Map<number, Block<unknown>>(
  Object.entries<Block<unknown>>(systemBlocks).map(([name, each]) => [SystemTemplate[name as Name], each]),
);

export type OpenSession = Message<"OpenSession">;
export type SkipCommand = Message<"SkipCommand">;

export const encodeOpenSession = encoderOf("OpenSession");
export const decodeOpenSession = decoderOf("OpenSession");
export const encodeCloseSession = encoderOf("CloseSession");
export const decodeCloseSession = decoderOf("CloseSession");
export const encodeSkipCommand = encoderOf("SkipCommand");
export const decodeSkipCommand = decoderOf("SkipCommand");
export const encodeOpenLink = encoderOf("OpenLink");
export const decodeOpenLink = decoderOf("OpenLink");
export const encodeLinkOpened = encoderOf("LinkOpened");
export const decodeLinkOpened = decoderOf("LinkOpened");
export const encodeSessionOpened = encoderOf("SessionOpened");
export const decodeSessionOpened = decoderOf("SessionOpened");
export const encodeSessionClosed = encoderOf("SessionClosed");
export const decodeSessionClosed = decoderOf("SessionClosed");
export const encodeTimePassed = (): Uint8Array => newMessage("TimePassed", {});
export const encodeTakeSnapshot = (): Uint8Array => newMessage("TakeSnapshot", {});
export const encodeRestored = (epoch: number = 0): Uint8Array => newMessage("Restored", { epoch });
export const encodeResumeEffects = (): Uint8Array => newMessage("ResumeEffects", {});
export const encodeDone = (): Uint8Array => newMessage("Done", {});

/** Makes the function that encodes a whole message, a multiple of 8 bytes: put a command header before it. */
function encoderOf<Of extends Name>(name: Of): (message: Message<Of>) => Uint8Array {
  return (message) => newMessage(name, message);
}

/** Makes the function that decodes a message that has been validated, given the offset of its header. */
function decoderOf<Of extends Name>(name: Of): (view: DataView, offset: number) => Message<Of> {
  const { read } = systemBlocks[name] as Block<Message<Of>>;
  return (view, offset) => read(view, offset + MESSAGE_HEADER_BYTES);
}

function newMessage<Of extends Name>(name: Of, message: Message<Of>, dataBytes = 0): Uint8Array {
  const fields = systemBlocks[name] as Block<Message<Of>>;
  const made = new Uint8Array(padded(MESSAGE_HEADER_BYTES + fields.bytes + dataBytes));
  const view = new DataView(made.buffer);
  view.setUint16(0, fields.bytes, true);
  view.setUint16(2, SystemTemplate[name], true);
  view.setUint16(4, SYSTEM_SCHEMA_ID, true);
  view.setUint16(6, SYSTEM_VERSION, true);
  fields.write(view, MESSAGE_HEADER_BYTES, message);
  return made;
}

/** Encodes the activation of a version of all services, for a log in which one number counts them. */
export function encodeActivateVersion(version: number): Uint8Array {
  return newMessage("ActivateVersion", { version, from: version >>> 16, schemaId: SYSTEM_SCHEMA_ID });
}

/**
 * Encodes the activation of a version of one service. Earlier builds read both versions as one number, which is higher
 * than any that they support, and apply nothing behind it.
 */
export function encodeVersionStep(step: VersionStep): Uint8Array {
  return step.schemaId === SYSTEM_SCHEMA_ID
    ? encodeActivateVersion(step.version)
    : newMessage("ActivateVersion", step);
}

/** @returns schema id 0 for a version of all services together */
export function decodeActivateVersion(view: DataView, offset: number): VersionStep {
  const step = systemBlocks.ActivateVersion.read(view, offset + MESSAGE_HEADER_BYTES);
  if (step.schemaId !== SYSTEM_SCHEMA_ID) return step;
  return { ...step, from: 0, version: step.version + step.from * 65_536 };
}

/** Answer of another cluster to a request; without a message when the outcome is unknown. */
export interface LinkReply extends Omit<Message<"LinkReply">, "length"> {
  /** SBE message: a reply or rejection of the called service. */
  message: Uint8Array;
}

/** Size of a LinkReply before its message. */
export const LINK_REPLY_BYTES: number = MESSAGE_HEADER_BYTES + systemBlocks.LinkReply.bytes;

export function encodeLinkReply({ message, ...reply }: LinkReply): Uint8Array {
  const made = newMessage("LinkReply", { ...reply, length: message.length }, message.length);
  made.set(message, LINK_REPLY_BYTES);
  return made;
}

export function decodeLinkReply(view: DataView, offset: number): LinkReply {
  const { length, ...reply } = systemBlocks.LinkReply.read(view, offset + MESSAGE_HEADER_BYTES);
  return { ...reply, message: bytesAt(view, offset + LINK_REPLY_BYTES, length).slice() };
}

/** @returns 0 if the restore pauses nothing */
export function decodeRestoredEpoch(view: DataView, offset: number): number {
  if (view.getUint16(offset, true) === 0) return 0;
  return systemBlocks.Restored.read(view, offset + MESSAGE_HEADER_BYTES).epoch;
}

export interface EffectReport extends Omit<Message<"EffectReport">, "length"> {
  data: Uint8Array;
}

const EFFECT_REPORT_BYTES = MESSAGE_HEADER_BYTES + systemBlocks.EffectReport.bytes;

export function encodeEffectReport({ data, ...report }: EffectReport): Uint8Array {
  const made = newMessage("EffectReport", { ...report, length: data.length }, data.length);
  made.set(data, EFFECT_REPORT_BYTES);
  return made;
}

export function decodeEffectReport(view: DataView, offset: number): EffectReport {
  const { length, ...report } = systemBlocks.EffectReport.read(view, offset + MESSAGE_HEADER_BYTES);
  return { ...report, data: bytesAt(view, offset + EFFECT_REPORT_BYTES, length).slice() };
}

const ADD_KEY_BYTES = MESSAGE_HEADER_BYTES + systemBlocks.AddKey.bytes;

export function encodeAddKey({ owner, ...key }: NewKey): Uint8Array {
  const made = newMessage("AddKey", { ...key, length: owner.length }, owner.length);
  writeAscii(new DataView(made.buffer), ADD_KEY_BYTES, owner.length, owner);
  return made;
}

export function decodeAddKey(view: DataView, offset: number): NewKey {
  const { length, ...key } = systemBlocks.AddKey.read(view, offset + MESSAGE_HEADER_BYTES);
  return { ...key, owner: new TextDecoder().decode(bytesAt(view, offset + ADD_KEY_BYTES, length)) };
}

const USE_KEY_BYTES = MESSAGE_HEADER_BYTES + systemBlocks.UseKey.bytes;

export function encodeUseKey({ owner, ...key }: KeyRequest): Uint8Array {
  const made = newMessage("UseKey", { length: owner.length, ...key }, owner.length);
  writeAscii(new DataView(made.buffer), USE_KEY_BYTES, owner.length, owner);
  return made;
}

export function decodeUseKey(view: DataView, offset: number): KeyRequest {
  const { length, ...key } = systemBlocks.UseKey.read(view, offset + MESSAGE_HEADER_BYTES);
  return { owner: new TextDecoder().decode(bytesAt(view, offset + USE_KEY_BYTES, length)), ...key };
}

export function encodeExpireKeys({ beforeUs, isProvisionalOnly }: KeyExpiry): Uint8Array {
  return newMessage("ExpireKeys", { beforeUs, isProvisionalOnly: Number(isProvisionalOnly) });
}

export function decodeExpireKeys(view: DataView, offset: number): KeyExpiry {
  const { beforeUs, isProvisionalOnly } = systemBlocks.ExpireKeys.read(view, offset + MESSAGE_HEADER_BYTES);
  return { beforeUs, isProvisionalOnly: isProvisionalOnly === 1 };
}

export interface LostKeys {
  readonly keyringId: number;
  readonly numbers: readonly number[];
}

const GIVE_UP_KEYS_BYTES = MESSAGE_HEADER_BYTES + systemBlocks.GiveUpKeys.bytes;

export function encodeGiveUpKeys({ keyringId, numbers }: LostKeys): Uint8Array {
  const made = newMessage("GiveUpKeys", { keyringId, length: 4 * numbers.length }, 4 * numbers.length);
  made.set(new Uint8Array(Uint32Array.from(numbers).buffer), GIVE_UP_KEYS_BYTES);
  return made;
}

export function decodeGiveUpKeys(view: DataView, offset: number): LostKeys {
  const { keyringId, length } = systemBlocks.GiveUpKeys.read(view, offset + MESSAGE_HEADER_BYTES);
  const from = offset + GIVE_UP_KEYS_BYTES;
  return {
    keyringId,
    numbers: Array.from({ length: length / 4 }, (_, nth) => view.getUint32(from + 4 * nth, true)),
  };
}

export const encodeNoKey = (): Uint8Array => newMessage("NoKey", {});

export function isNoKey(view: DataView, offset: number): boolean {
  return schemaIdOf(view, offset) === SYSTEM_SCHEMA_ID && templateIdOf(view, offset) === SystemTemplate.NoKey;
}

/** Encodes the beginning of a reason: at most 900 bytes. */
export function reasonBytes(reason: string): Uint8Array {
  return new TextEncoder().encode(reason.slice(0, REASON_CHARACTERS_MAX));
}

export interface Rejected {
  schemaId: number;
  code: number;
  /** `undefined` if the code explains itself. */
  value: number | undefined;
}

/** Writes a rejection of any schema into zeroed bytes. Hot path. @param value `undefined` for none */
export function writeRejected(
  view: DataView,
  offset: number,
  schemaId: number,
  code: number,
  value: number | undefined,
): void {
  view.setUint16(offset, REJECTED_BLOCK_BYTES, true);
  view.setUint16(offset + 2, SystemTemplate.Rejected, true);
  view.setUint16(offset + 4, schemaId, true);
  view.setUint16(offset + 8, code, true);
  if (value === undefined) view.setInt32(offset + 20, -2_147_483_648, true); // -2^63: the null value.
  else writeI53(view, offset + 16, value);
}

export function encodeRejected(rejected: Rejected): Uint8Array {
  const bytes = new Uint8Array(MESSAGE_HEADER_BYTES + REJECTED_BLOCK_BYTES);
  writeRejected(new DataView(bytes.buffer), 0, rejected.schemaId, rejected.code, rejected.value);
  return bytes;
}

/** @returns `undefined` when the message is not a rejection */
export function decodeRejected(view: DataView, offset: number): Rejected | undefined {
  if (templateIdOf(view, offset) !== SystemTemplate.Rejected) return undefined;
  const value = readI53(view, offset + 16);
  return {
    schemaId: schemaIdOf(view, offset),
    code: view.getUint16(offset + 8, true),
    value: value === I53_NULL ? undefined : value,
  };
}

export function templateIdOf(view: DataView, offset: number): number {
  return view.getUint16(offset + 2, true);
}

export function schemaIdOf(view: DataView, offset: number): number {
  return view.getUint16(offset + 4, true);
}

/** True for the one system command that a client may send. */
export function isOpenSession(view: DataView, offset: number): boolean {
  return (
    schemaIdOf(view, offset) === SYSTEM_SCHEMA_ID && templateIdOf(view, offset) === SystemTemplate.OpenSession
  );
}

export function isActivation(view: DataView, offset: number): boolean {
  return (
    schemaIdOf(view, offset) === SYSTEM_SCHEMA_ID &&
    templateIdOf(view, offset) === SystemTemplate.ActivateVersion
  );
}

export function isRestored(view: DataView, offset: number): boolean {
  return (
    schemaIdOf(view, offset) === SYSTEM_SCHEMA_ID && templateIdOf(view, offset) === SystemTemplate.Restored
  );
}

/** Returns the size of the block of one of the cluster's own messages; 0 for any other. */
export function systemBlockBytes(templateId: number): number {
  return templateId === SystemTemplate.Rejected ? REJECTED_BLOCK_BYTES : (blocks.get(templateId)?.bytes ?? 0);
}

/**
 * Checks foreign bytes that claim to be a command of schema 0.
 *
 * @param length length of the message with its header, and with up to 7 bytes of padding
 * @returns the fault; `undefined` when the message is well-formed
 */
export function validateSystemCommand(view: DataView, offset: number, length: number): string | undefined {
  const available = length - MESSAGE_HEADER_BYTES;
  if (available < 0) return `a message has a header of ${MESSAGE_HEADER_BYTES} bytes, here are ${length}`;
  const template = templateIdOf(view, offset);
  const expected = template < SystemTemplate.SessionOpened ? blocks.get(template) : undefined;
  if (expected === undefined) return `no command of schema 0 has template id ${template}`;
  const size = view.getUint16(offset, true);
  if (size !== expected.bytes) {
    return `the block of template ${template} has ${expected.bytes} bytes, not ${size}`;
  }
  if (available < size) return `a block of ${size} bytes does not fit into ${available}`;
  const tooLarge = expected.tooLarge(view, offset + MESSAGE_HEADER_BYTES);
  if (tooLarge !== undefined) return `${tooLarge} is not below 2^53`;
  if (template === SystemTemplate.OpenSession) return openSessionFault(decodeOpenSession(view, offset));
  if (template === SystemTemplate.CloseSession) {
    const reason: number = decodeCloseSession(view, offset).reason;
    const isKnown = reason >= CloseReason.Client && reason <= CloseReason.Administrator;
    return isKnown ? undefined : `no reason for closing is ${reason}`;
  }
  const { length: answer = 0 } = expected.read(view, offset + MESSAGE_HEADER_BYTES) as { length?: number };
  const room = available - size;
  return answer > room ? `a message of ${answer} bytes does not fit into ${room}` : undefined;
}

function openSessionFault({ flags, timeoutMs }: OpenSession): string | undefined {
  if (flags > SessionFlag.Lasting) return `flags is ${flags}; only ${SessionFlag.Lasting} is defined`;
  const isLasting = flags === SessionFlag.Lasting;
  if (isLasting === (timeoutMs === 0)) return undefined;
  return `timeoutMs is ${timeoutMs}; ${isLasting ? "a lasting session has none" : "a session needs a timeout"}`;
}
