/**
 * Replicated log, or the nearest equivalent of one, as its fastest client sees it. A request carries one or more
 * payloads of 64 bytes and is answered when the system confirms that they are stored, with the durability it promises.
 */
export interface Peer {
  readonly name: string;
  /** Durability that it promises for acknowledged data. */
  readonly promise: string;
  /** Payloads in a request with the highest throughput. */
  readonly batch: number;
  /** Requests under way at once with the highest throughput. */
  readonly window: number;

  /** @param onAnswer called once, with true if all payloads were acknowledged */
  send(payloads: number, onAnswer: OnAnswer): void;

  /** Ends the leader's process with SIGKILL; absent where no other would take over. */
  killLeader?(): Promise<void>;

  stop(): Promise<void>;
}

export type OnAnswer = (isAcknowledged: boolean) => void;

export const PAYLOAD_BYTES = 64;

/** Splits a command line into its arguments; none of them has a space in it. */
export function words(...lines: readonly string[]): string[] {
  return lines.join(" ").split(" ");
}
