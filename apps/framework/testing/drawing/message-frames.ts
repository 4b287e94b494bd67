import type { Message } from "@lockstep/cluster/raft/message";
import { PeerChunks, PeerOutbox, type WritableSocket } from "@lockstep/cluster/transport/peers/peer-outbox";

/** Encodes messages as a member sends them. */
export function framesOf(messages: readonly Message[], wallUs = 1): Uint8Array {
  const parts: Uint8Array[] = [];
  const socket = {
    write: (bytes: Uint8Array) => parts.push(bytes.slice()) > 0,
    cork: () => {},
    uncork: () => {},
    writableLength: 0,
  };
  const outbox = new PeerOutbox(socket as unknown as WritableSocket, new PeerChunks(), 64_000_000);
  for (const message of messages) outbox.send(message, wallUs);
  outbox.flush();
  return Uint8Array.from(Buffer.concat(parts));
}
