import { checksum } from "../checksum.ts";
import { PAGE_SLOTS } from "./keyring-format.ts";
import type { Keyring } from "./keyring.ts";

/** Sends keyrings between members (keyring-courier.ts). Each request fails unless the member has the keyring. */
export interface KeyringPeers {
  /** Gets the header and a page of slots. */
  fetch(nodeId: number, keyringId: number, page: number): Promise<Buffer>;
  /** Gets `checksumsOf` the member's keyring. */
  checksums(nodeId: number, keyringId: number, page: number): Promise<readonly number[]>;
  /** Settles when a new keyring is durable on the member's disk. */
  give(nodeId: number, bytes: Buffer): Promise<void>;
}

const RETRY_MS = 250;

/** Sends each member one request at a time, with a pause after each. */
export class MemberRequests {
  /** Reason of each member's last failure. */
  readonly failures: Map<number, string> = new Map();
  private readonly asked = new Set<number>();

  ask(member: number, request: () => Promise<void>): void {
    if (this.asked.has(member)) return;
    this.asked.add(member);
    void request()
      .then(
        () => this.failures.delete(member),
        (error: Error) => this.failures.set(member, error.message),
      )
      .then(() => setTimeout(() => this.asked.delete(member), RETRY_MS).unref());
  }
}

/**
 * Returns the checksums of a page's keys up to a number, 0 for those that the keyring lacks. Derived keys count too, so that they
 * cover the link. Unlike the keys, they tell an eavesdropper nothing that outlasts an erasure.
 */
export function checksumsOf(keyring: Keyring, page: number, lastNumber: number): number[] {
  const length = Math.max(0, Math.min(PAGE_SLOTS, lastNumber - page * PAGE_SLOTS));
  return Array.from({ length }, (_, at) => {
    const key = keyring.key(page * PAGE_SLOTS + at + 1);
    return key === undefined ? 0 : checksum(key);
  });
}

/** Result of a comparison with the members that answered. */
export interface Comparison {
  readonly differing: readonly number[];
  /** True if a majority of the members agree on another key than this node has. */
  readonly isOutvoted: boolean;
}

/**
 * Compares the checksums of one page. Keys that either side lacks do not count: members apply erasures at different times.
 *
 * @param others checksums by member
 */
export function compare(
  own: readonly number[],
  others: ReadonlyMap<number, readonly number[]>,
  memberCount: number,
): Comparison {
  const differing = new Set<number>();
  let isOutvoted = false;
  for (const [at, sum] of own.entries()) {
    const against = [...others].filter(([, sums]) => sum !== 0 && (sums[at] ?? 0) !== 0 && sums[at] !== sum);
    for (const [member, sums] of against) {
      differing.add(member);
      isOutvoted ||= 2 * against.filter(([, each]) => each[at] === sums[at]).length > memberCount;
    }
  }
  return { differing: [...differing], isOutvoted };
}
