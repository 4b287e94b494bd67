import { type Message, MessageType } from "../../../raft/message.ts";

/**
 * Converts a message for a peer that speaks version 2. Its digests have only replies and events, in 32 bits each, and it would take
 * the bits above them for a difference (consistency/digest-messages.ts).
 */
export function inVersion2(message: Message): Message {
  if (message.type !== MessageType.Digest && message.type !== MessageType.DigestAnswer) return message;
  return { ...message, context: message.context >>> 0, rejectHint: message.rejectHint >>> 0 };
}
