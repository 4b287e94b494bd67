import { memberOf, raftIdOf } from "../members/member-id.ts";
import { createMessage, type Message, MessageType } from "../raft/message.ts";
import type { Claim, Subject } from "./consistency-check.ts";
import type { Question } from "./difference-search.ts";
import type { Digest } from "./digest-window.ts";
import type { RunningCode } from "./seniority.ts";

/**
 * Messages between members about digests, which the Raft core never sees. A digest is in two fields:
 *
 *     context       bits 0 to 31: a; 32 to 47: the lower half of `stored`; 48: set if there is a `stored`
 *     rejectHint    bits 0 to 31: b; 32 to 47: the upper half of `stored`
 *
 *     Digest        index, logTerm = Subject: the sender's digest there; sent to all, and each replies with its own;
 *                   term = its code, commit = index since which it runs that code; `reject`: it is leaving
 *     DigestAsk     index, commit = position or 0: a request of one member to another
 *     DigestAnswer  index, commit: its answer; `reject`: the member does not know the digest
 */
export function claimMessage(fromId: number, nodeId: number, claim: Claim, running: RunningCode): Message {
  const message = createMessage(MessageType.Digest, raftIdOf(nodeId, 0));
  const { subject, index } = claim;
  const { code: term, sinceIndex: commit, isLeaving: reject } = running;
  return {
    ...message,
    from: fromId,
    index,
    logTerm: subject,
    ...fieldsOf(claim),
    term,
    commit,
    reject,
  };
}

export function runningCodeOf({ term, commit, reject }: Message): RunningCode {
  return { code: term, sinceIndex: commit, isLeaving: reject };
}

export function claimOf(message: Message): Claim {
  return { subject: message.logTerm as Subject, index: message.index, ...digestOf(message) };
}

export function askMessage(fromId: number, nodeId: number, { index, position }: Question): Message {
  const message = createMessage(MessageType.DigestAsk, raftIdOf(nodeId, 0));
  return { ...message, from: fromId, index, commit: position };
}

export function answerMessage(fromId: number, ask: Message, digest: Digest | undefined): Message {
  const message = createMessage(MessageType.DigestAnswer, raftIdOf(memberOf(ask.from), 0));
  const { index, commit } = ask;
  if (digest === undefined) return { ...message, from: fromId, index, commit, reject: true };
  return { ...message, from: fromId, index, commit, ...fieldsOf(digest) };
}

export function questionOf({ index, commit }: Message): Question {
  return { index, position: commit };
}

export function answerOf(message: Message): Digest | undefined {
  return message.reject ? undefined : digestOf(message);
}

const WORD = 2 ** 32;
const HAS_STORED = 0x1_0000;

function fieldsOf({ a, b, stored }: Digest): Pick<Message, "context" | "rejectHint"> {
  if (stored === undefined) return { context: a, rejectHint: b };
  return { context: a + (HAS_STORED | (stored & 0xffff)) * WORD, rejectHint: b + (stored >>> 16) * WORD };
}

function digestOf({ context, rejectHint }: Message): Digest {
  const [a, b] = [context >>> 0, rejectHint >>> 0];
  if (context < WORD) return { a, b };
  return { a, b, stored: (((rejectHint / WORD) << 16) | ((context / WORD) & 0xffff)) >>> 0 };
}
