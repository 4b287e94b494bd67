import type { RaftCore } from "./core.ts";
import { createMessage, MessageType, NO_ENTRIES } from "./message.ts";
import { type Progress, ProgressState } from "./progress.ts";
import { NO_TERM, payloadSizeBytes } from "./storage.ts";

// What a leader sends to the other members: entries, snapshots and heartbeats. (Raft, sections 5.3 and 7.)

/** Sends all members the entries that they lack, or else the commit index alone. */
export function broadcastAppend(core: RaftCore): void {
  for (const id of core.progress.keys()) {
    if (id !== core.id) sendAppend(core, id, true);
  }
}

/** Sends entries to the members that lack some, and nothing to the others. */
export function sendNewEntries(core: RaftCore): void {
  for (const id of core.progress.keys()) {
    if (id !== core.id) sendAppend(core, id, false);
  }
}

/**
 * Sends a member its next entries, or a snapshot if they are trimmed. (Raft, sections 5.3 and 7.)
 *
 * @param evenIfEmpty an append without entries still carries the commit index, and probes whether the logs match
 * @returns whether a message was sent
 */
export function sendAppend(core: RaftCore, to: number, evenIfEmpty: boolean): boolean {
  const member = core.progress.get(to)!;
  if (member.isPaused) return false;
  const { log, settings } = core;
  const previousIndex = member.next - 1;
  const previousTerm = log.term(previousIndex);
  if (previousTerm === NO_TERM) return sendSnapshot(core, to, member);

  // An empty append passes a full window: if everything in the window was lost, only a rejection shows it.
  const isWindowFull = member.state === ProgressState.Replicate && member.inflights.isFull;
  const entries = isWindowFull ? NO_ENTRIES : log.entriesFrom(member.next, settings.appendBytesMax);
  if (entries === null) return sendSnapshot(core, to, member);
  if (entries.length === 0 && !evenIfEmpty) return false;

  const message = createMessage(MessageType.Append, to);
  message.index = previousIndex;
  message.logTerm = previousTerm;
  message.entries = entries;
  message.commit = log.commitIndex;
  core.send(message);
  member.sentEntries(entries.length, payloadSizeBytes(entries));
  member.sentCommit(log.commitIndex);
  return true;
}

function sendSnapshot(core: RaftCore, to: number, member: Progress): boolean {
  if (!member.isRecentlyActive) return false; // The member would not receive it.
  const snapshot = core.log.tail.snapshot ?? core.log.storage.snapshot();
  if (snapshot === null) return false;
  member.becomeSnapshot(snapshot.index);
  const message = createMessage(MessageType.Snapshot, to);
  message.snapshot = snapshot;
  core.send(message);
  return true;
}

/** Sends heartbeats to all members. They carry the token of the reads that wait (read-index.ts). */
export function broadcastHeartbeat(core: RaftCore): void {
  const token = core.reads.closeToken();
  for (const [id, member] of core.progress) {
    if (id === core.id) continue;
    const message = createMessage(MessageType.Heartbeat, id);
    // Not beyond what is known to match: the follower's log may hold other entries there. With the entry's term, a node
    // can tell that its disk went back to a time before it acknowledged that entry.
    const commit = Math.min(member.match, core.log.commitIndex);
    const term = core.log.term(commit);
    if (term !== NO_TERM) {
      message.commit = commit;
      message.logTerm = term;
    }
    message.context = token;
    core.send(message);
    member.sentCommit(message.commit);
  }
}
