import { writeU53 } from "@lockstep/domain/contract/values/integers";
import { checksum } from "../checksum.ts";
import type { Introduction } from "../node/ports.ts";

/**
 * Bootstrap of a cluster. Empty disks must not bootstrap one by themselves: two wiped nodes of three would elect a leader
 * and forget what the third holds. So a cluster is bootstrapped only under a token that an operator gave to every
 * member for this purpose, and only when every listed member has proven that its log is empty and that it never
 * voted. All of them then have incarnation 1, whichever notices it first.
 *
 * The proof covers the token and the list, so that members that were given different lists do not bootstrap a cluster.
 */
export class Bootstrap {
  /** Number that this node sends to the others while it is empty. Never 0. */
  readonly proof: number;
  readonly members: readonly number[];
  /**
   * Ids of the disks on which the members proved to be empty (ports.ts, Introduction). A member that is held up while
   * the others bootstrap the cluster is a founder all the same, when their introductions name its disk.
   */
  readonly diskIds: Map<number, number> = new Map();
  private readonly missing: Set<number>;

  /** @param token above 0, below 2^53 */
  constructor(nodeId: number, members: readonly number[], token: number) {
    this.members = [...members].sort((a, b) => a - b);
    this.missing = new Set(this.members);
    this.missing.delete(nodeId);
    const bytes = new Uint8Array(8 + this.members.length * 8);
    const view = new DataView(bytes.buffer);
    writeU53(view, 0, token);
    this.members.forEach((member, at) => writeU53(view, 8 + at * 8, member));
    this.proof = checksum(bytes) + 1;
  }

  /** Handles the introduction of a member. Its proof is 0 when its disk is not empty, or it was given no token. */
  onIntroduction(
    nodeId: number,
    { bootstrap: proof, diskId }: Pick<Introduction, "bootstrap" | "diskId">,
  ): void {
    if (proof !== this.proof) return;
    this.missing.delete(nodeId);
    this.diskIds.set(nodeId, diskId);
  }

  /** True if every listed member has proven to be empty; a cluster of one needs no other. */
  get isProven(): boolean {
    return this.missing.size === 0;
  }

  /** Members without a proof yet. */
  get waitsFor(): readonly number[] {
    return [...this.missing];
  }
}
