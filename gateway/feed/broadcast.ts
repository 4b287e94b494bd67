import type { ProblemBody } from "../problem.ts";
import { sharedText, type TextBytes } from "../websocket/text-frames.ts";
import type { FeedStream, StreamReader } from "./feed.ts";

interface Member {
  readonly reader: StreamReader;
  /** True if it has the state that the next update applies to. */
  isInStep: boolean;
}

/** State whose changes a broadcast sends. */
export interface BroadcastState {
  /** Writes the state as of the last update; undefined while there is none. */
  snapshotText(): string | undefined;
  close(): void;
}

/**
 * Sends a conflated stream to all of its readers. Each message is written once. Nothing is queued: a reader that cannot take
 * an update gets a snapshot as soon as it can.
 */
export class Broadcast {
  readonly #members = new Set<Member>();
  readonly #onEmpty: () => void;
  #state: BroadcastState | undefined;
  #snapshot: TextBytes | undefined;

  constructor(open: (broadcast: Broadcast) => BroadcastState, onEmpty: () => void = () => {}) {
    this.#onEmpty = onEmpty;
    this.#state = open(this);
  }

  join(reader: StreamReader): FeedStream {
    const member = { reader, isInStep: false };
    this.#members.add(member);
    this.#bringInStep(member);
    return {
      flush: () => this.#bringInStep(member),
      close: () => {
        if (!this.#members.delete(member) || this.#members.size > 0) return;
        this.#state?.close();
        this.#onEmpty();
      },
    };
  }

  /** Sends a change. The state's snapshot must include it already. */
  update(text: string): void {
    this.#snapshot = undefined;
    const message = sharedText(text);
    for (const member of this.#members) {
      if (member.isInStep && member.reader.isReady) member.reader.send(message);
      else member.isInStep = false;
    }
  }

  /** Gives all readers a snapshot, because the state has changed in a way that no update tells. */
  restart(): void {
    this.#snapshot = undefined;
    for (const member of this.#members) {
      member.isInStep = false;
      this.#bringInStep(member);
    }
  }

  fail(problem: ProblemBody): void {
    for (const { reader } of this.#members) reader.fail(problem);
  }

  #bringInStep(member: Member): void {
    if (member.isInStep || !member.reader.isReady) return;
    if (this.#snapshot === undefined) {
      const text = this.#state?.snapshotText();
      if (text === undefined) return;
      this.#snapshot = sharedText(text);
    }
    member.isInStep = true;
    member.reader.send(this.#snapshot);
  }
}

/** Broadcasts by name. Each exists while it has readers. */
export class Broadcasts {
  readonly #open = new Map<string, Broadcast>();

  join(name: string, reader: StreamReader, open: (broadcast: Broadcast) => BroadcastState): FeedStream {
    let broadcast = this.#open.get(name);
    if (broadcast === undefined) {
      broadcast = new Broadcast(open, () => this.#open.delete(name));
      this.#open.set(name, broadcast);
    }
    return broadcast.join(reader);
  }
}
