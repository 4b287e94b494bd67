import type { EventsDigest, PositionRange } from "@lockstep/cluster/history/events-digest";
import type { Logger } from "@lockstep/cluster/node/ports";
import { failureText } from "./rows/member-copy.ts";

export interface HistoryComparisonOptions {
  /** Digests as much of a range as this node's rows have. */
  readonly ownDigest: (range: PositionRange) => Promise<EventsDigest | undefined>;
  /** Asks a member for the same. @throws when the member does not answer */
  readonly digestOf: (member: string, range: PositionRange) => Promise<EventsDigest | undefined>;
  /** Replaces this node's rows, from its log or from one of the sources. @returns false if it could not */
  readonly repair: (sources: readonly string[]) => Promise<boolean>;
  readonly nowMs: () => number;
  readonly logger: Logger;
}

/** Most positions that are compared with a member in one round. */
const RANGE_POSITIONS = 4_000_000;
/** Time between the first two repairs; it doubles, because a repair may replay the whole log. */
const REPAIR_PAUSE_MS = 30_000;

/**
 * Compares a node's history with that of each member, range by range from the oldest rows on, and has it repaired when
 * it is the wrong one. Each node repairs only itself.
 */
export class HistoryComparison {
  /** Position up to which the rows were compared, by member. */
  private readonly compared = new Map<string, number>();
  /** Members whose rows show that this node's are wrong. */
  private readonly differing = new Set<string>();
  private readonly silent = new Set<string>();
  private repairDueMs = -Infinity;
  private repairPauseMs = REPAIR_PAUSE_MS;

  constructor(private readonly options: HistoryComparisonOptions) {}

  get isDamaged(): boolean {
    return this.differing.size > 0;
  }

  /**
   * Compares the next range with each member.
   *
   * @param rows positions that this node's rows have
   */
  async round(members: readonly string[], rows: PositionRange): Promise<void> {
    for (const member of this.differing) if (!members.includes(member)) this.differing.delete(member);
    for (const member of members) {
      const after = Math.max(rows.after, this.compared.get(member) ?? 0);
      const through = Math.min(rows.through, after + RANGE_POSITIONS);
      if (after < through) await this.compare(member, { after, through }, members);
    }
  }

  private async compare(member: string, range: PositionRange, members: readonly string[]): Promise<void> {
    const theirs = await this.ask(member, range);
    if (theirs === undefined) return;
    if (theirs.after >= theirs.through) return void this.compared.set(member, theirs.through);
    const own = await this.options.ownDigest(theirs);
    if (own === undefined || !isSameRange(own, theirs)) return;
    const sources = await this.sourcesFor(own, theirs, member, members);
    if (sources !== undefined) return this.repair(own, theirs, member, sources);
    this.differing.delete(member);
    this.compared.set(member, theirs.through);
  }

  /**
   * Decides whose rows are wrong: those with fewer events, or else those that no third member confirms.
   *
   * @returns the members whose rows may replace this node's; undefined if this node's are right
   */
  private async sourcesFor(
    own: EventsDigest,
    theirs: EventsDigest,
    member: string,
    members: readonly string[],
  ): Promise<string[] | undefined> {
    if (isEqual(own, theirs) || theirs.events < own.events) return undefined;
    if (theirs.events > own.events) return [member];
    const others = members.filter((other) => other !== member);
    const digests = await Promise.all(others.map((other) => this.ask(other, own)));
    if (digests.some((digest) => isEqual(own, digest))) return undefined;
    return digests.some((digest) => isEqual(theirs, digest)) ? [member] : [];
  }

  private async repair(
    own: EventsDigest,
    theirs: EventsDigest,
    member: string,
    sources: string[],
  ): Promise<void> {
    const { repair, nowMs, logger } = this.options;
    this.differing.add(member);
    if (nowMs() < this.repairDueMs) return;
    logger.error({ member, own, theirs }, "the history differs from another member's: repairing it");
    const isReplaced = await repair(sources);
    this.repairDueMs = nowMs() + this.repairPauseMs;
    this.repairPauseMs *= 2;
    if (!isReplaced) return;
    this.compared.clear();
    this.differing.clear();
  }

  private async ask(member: string, range: PositionRange): Promise<EventsDigest | undefined> {
    try {
      const digest = await this.options.digestOf(member, range);
      this.silent.delete(member);
      return digest;
    } catch (error) {
      const text = `cannot compare the history with another member's: ${failureText(error)}`;
      if (!this.silent.has(member)) this.options.logger.info({ member }, text);
      this.silent.add(member);
      return undefined;
    }
  }
}

function isSameRange(one: PositionRange, other: PositionRange): boolean {
  return one.after === other.after && one.through === other.through;
}

function isEqual(one: EventsDigest, other: EventsDigest | undefined): boolean {
  return (
    other !== undefined &&
    isSameRange(one, other) &&
    one.events === other.events &&
    one.checksum === other.checksum
  );
}
