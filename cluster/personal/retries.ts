/*
 * Recognises the retry of a command with personal fields, before it is encrypted.
 *
 * A retry after an erasure would get a new key. Its bytes would then differ from the first attempt's, which is a conflict, and the
 * log would have the erased texts again, under a live key. So the leader logs `NoKey` in its place, which gets the first reply.
 *
 * Nothing that stays of the first attempt may confirm a guess of an erased text. Its content hash therefore has three parts:
 *
 *     0: hash of all but the personal fields    4: HMAC of the whole, under its keys    8, 12: the numbers of those keys
 *
 * While these keys exist, the whole is compared. Afterwards only the first part can be.
 */
import { createHmac, hash } from "node:crypto";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { COMMAND_HEADER_BYTES } from "../log/batches/batch.ts";
import type { ExactlyOnce } from "../state-machine/exactly-once.ts";
import type { PersonalData } from "./personal-data.ts";

export const CONTENT_HASH_OFFSET: number = COMMAND_HEADER_BYTES + 16;
export const CONTENT_HASH_BYTES = 16;
const [WHOLE_AT, NUMBERS_AT] = [4, 8];
/** Stands for the keys of a command that has more than two. */
const MANY = 0xffff_ffff;

/** @param command in plain text, with a header of this length @param numbers of its live keys, each once */
export function contentHashOf(
  data: PersonalData,
  command: Uint8Array,
  header: number,
  numbers: readonly number[],
  keyOf: (number: number) => Uint8Array,
): Buffer {
  const content = Buffer.alloc(CONTENT_HASH_BYTES);
  const impersonal = data.messages.rewrite(command.subarray(header), () => "");
  hash("sha256", impersonal, "buffer").copy(content, 0, 0, WHOLE_AT);
  createHmac("sha256", Buffer.concat(numbers.map(keyOf)))
    .update(command.subarray(CONTENT_HASH_OFFSET, CONTENT_HASH_OFFSET + CONTENT_HASH_BYTES))
    .digest()
    .copy(content, WHOLE_AT, 0, NUMBERS_AT - WHOLE_AT);
  content.writeUInt32LE(numbers[0] ?? 0, NUMBERS_AT);
  content.writeUInt32LE(numbers.length > 2 ? MANY : (numbers[1] ?? 0), NUMBERS_AT + 4);
  return content;
}

/** True if the applied state has the reply to this command. The node must have its keyring. */
export function isRetry(data: PersonalData, once: ExactlyOnce, command: Uint8Array, header: number): boolean {
  const first = once.firstAttemptOf(viewOf(command));
  if (typeof first === "boolean") return first;
  const numbers = [NUMBERS_AT, NUMBERS_AT + 4].map((at) => viewOf(first).getUint32(at, true)).filter(Boolean);
  const keyOf = (number: number): Uint8Array => data.keeper.keys!.keyring.key(number)!;
  const isSame = (used: readonly number[], bytes: number): boolean =>
    contentHashOf(data, command, header, used, keyOf).compare(first, 0, bytes, 0, bytes) === 0;
  if (!isSame([], WHOLE_AT)) return false;
  const isComparable = numbers.every((each) => each !== MANY && !data.isErased(each) && keyOf(each));
  return !isComparable || isSame(numbers, CONTENT_HASH_BYTES);
}
