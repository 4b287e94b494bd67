import type { TcpCounters } from "./tcp-counters.ts";

/** Pause of a process. Times are milliseconds since 1970, so that those of several processes can be compared. */
export interface Pause {
  readonly atMs: number;
  readonly ms: number;
}

/** Longest of the reported pauses. */
export class LongestPause {
  private longest: Pause = { atMs: 0, ms: 0 };

  note(atMs: number, ms: number): void {
    if (ms > this.longest.ms) this.longest = { atMs, ms };
  }

  /** @returns `undefined` when there was none */
  take(): Pause | undefined {
    const { longest } = this;
    this.longest = { atMs: 0, ms: 0 };
    return longest.ms === 0 ? undefined : longest;
  }
}

/** Longest pauses of one process. */
export interface ProcessPauses {
  /** Pause between two turns of the event loop, without the time that a timer takes. */
  readonly turn: Pause | undefined;
  /** Pause for a collection of garbage. */
  readonly collection: Pause | undefined;
}

/** Longest pauses of each kind during a measurement. */
export interface Pauses {
  /** Pause between two answers to the generator. */
  readonly answers: Pause | undefined;
  /** Time to write and sync a page beside the nodes, which the generator does several times a second. */
  readonly diskSync: Pause | undefined;
  readonly tcp: TcpCounters | undefined;
  /** Pauses of the nodes, in the order of their ids. */
  readonly nodes: readonly ProcessPauses[];
}

/**
 * Formats the pauses, so that one can explain another: `answers 24 ms at 1.2 s; …`.
 *
 * @param fromMs beginning of the measurement
 */
export function pausesText({ answers, diskSync, tcp, nodes }: Pauses, fromMs: number): string {
  const one = (what: string, pause: Pause | undefined): string =>
    pause === undefined
      ? `${what} none`
      : `${what} ${pause.ms.toFixed(0)} ms at ${((pause.atMs - fromMs) / 1_000).toFixed(1)} s`;
  return [
    one("answers", answers),
    one("disk sync", diskSync),
    ...nodes.map(
      ({ turn, collection }, n) => `node ${n + 1}: ${one("turn", turn)}, ${one("collection", collection)}`,
    ),
    ...(tcp === undefined
      ? []
      : [`tcp: ${tcp.retransmitted} segments again, ${tcp.timeouts} timeouts, ${tcp.pruned} queues pruned`]),
  ].join("; ");
}
