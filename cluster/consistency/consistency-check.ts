import { type Digest, hasSameOutputs, isSameDigest } from "./digest-window.ts";

/** Subject of a comparison: the digest of the results up to an index, or the hash of the whole state in a snapshot there. */
export const Subject = { Outputs: 0, State: 1 } as const;
export type Subject = (typeof Subject)[keyof typeof Subject];

/** Digest of a member at an index. */
export interface Claim extends Digest {
  readonly subject: Subject;
  readonly index: number;
}

/** Difference of this node from most voters at an index. */
export interface Difference {
  readonly subject: Subject;
  readonly index: number;
  /** Members whose digests agree. */
  readonly majority: readonly number[];
  /** Set if the replies and events agree. */
  readonly isInStored?: true;
}

/** Disagreement of the voters without a majority. */
export interface Dissent {
  readonly subject: Subject;
  readonly index: number;
  /** Member numbers, grouped by equal digests. */
  readonly parties: readonly (readonly number[])[];
}

interface ConsistencyCheckParts {
  readonly nodeId: number;
  /** Returns the member numbers of the voters. */
  readonly voters: () => readonly number[];
  /** Returns the voters whose majority is right, as far as they can say. Default: all. */
  readonly judges?: () => readonly number[];
  /**
   * Returns this node's digest at an index; `undefined` if the node has not applied the index, or no longer keeps the
   * digest.
   */
  readonly own: (subject: Subject, index: number) => Digest | undefined;
  /** Sends a digest to all other members. */
  readonly send: (claim: Claim) => void;
}

interface Check {
  readonly subject: Subject;
  readonly index: number;
  readonly claims: Map<number, Digest>;
  readonly beganMs: number;
  /** Time at which voters were first known to differ, if they do. */
  differsSinceMs: number;
  /** True if the node has waited for judges, and not all have sent their digest. */
  isOverdue: boolean;
  /** True once it needs no verdict any more. That is final: a judge that connects later may not know the index. */
  isClosed: boolean;
}

/** Most checks at a time, for members that are behind. */
const CHECKS_MAX = 64;
/** Time to wait for a member's digest. */
const DIGEST_TIMEOUT_MS = 1_000;

/**
 * Compares what members made of the same log. A member that sends its digest at an index makes every other
 * member send its own, so that each judges by itself: the digest of a majority of the voters is right, and a member
 * with another one notices it.
 */
export class ConsistencyCheck {
  /** Highest index at which this node's outputs are known to equal those of a majority. */
  agreedIndex = 0;
  /** Last index at which a majority is known to have equal outputs, whether this node has applied it or not. */
  settled: { readonly index: number; readonly nodeIds: readonly number[] } = { index: 0, nodeIds: [] };
  /** Members whose digest differed from the majority's at the last comparison. */
  readonly differing: Set<number> = new Set();
  /** First difference of this node from a majority, which puts it into quarantine. Set once. */
  difference: Difference | undefined;
  private readonly checks = new Map<string, Check>();
  /** Checks at an index that this node has not applied yet. */
  private readonly awaiting = new Set<Check>();
  /** Open checks in which voters differ. */
  private readonly disputed = new Set<Check>();
  /** Checks that wait for judges. */
  private readonly undecided = new Set<Check>();
  private lastBegun: Check | undefined;
  private lastSentMs = 0;

  constructor(private readonly parts: ConsistencyCheckParts) {}

  /** Starts a check at `index` with this node's digest, or repeats the last one that members have not answered. */
  begin(index: number, nowMs: number): void {
    const { lastBegun } = this;
    const isUnderWay = lastBegun !== undefined && !this.isComplete(lastBegun);
    const isWithinTimeout = nowMs - this.lastSentMs < DIGEST_TIMEOUT_MS;
    if (lastBegun?.index === index ? !isUnderWay : isUnderWay && isWithinTimeout) return;
    this.lastBegun = this.checkAt(Subject.Outputs, index, nowMs);
    if (this.lastBegun === lastBegun) this.sendAgain(lastBegun, nowMs);
    else this.sendOwn(this.lastBegun, nowMs);
  }

  /** Sends this node's digest at `index`, for a member that asks about an index before the oldest that it has. */
  offer(index: number, nowMs: number): void {
    const check = this.checkAt(Subject.Outputs, index, nowMs);
    if (check.claims.has(this.parts.nodeId)) this.sendAgain(check, nowMs);
    else this.sendOwn(check, nowMs);
  }

  /** Starts a check of the state at a verified snapshot of this node. */
  beginState(index: number, nowMs: number): void {
    this.sendOwn(this.checkAt(Subject.State, index, nowMs), nowMs);
  }

  onClaim(nodeId: number, { subject, index, ...digest }: Claim, nowMs: number): void {
    const check = this.checkAt(subject, index, nowMs);
    const isRepeated = check.claims.has(nodeId);
    check.claims.set(nodeId, digest);
    const own = check.claims.get(this.parts.nodeId);
    if (own === undefined) this.sendOwn(check, nowMs);
    // The member may have restarted since this node spoke, and an idle cluster begins no other check.
    else if (isRepeated || !isSameIn(check, own, digest)) this.sendAgain(check, nowMs);
    this.judge(check, nowMs);
  }

  /** Sends the digests that this node owes to waiting checks, and ends the wait for judges. Called once per turn. */
  catchUp(nowMs: number): void {
    for (const check of this.awaiting) this.sendOwn(check, nowMs);
    for (const check of this.undecided) {
      if (nowMs - check.beganMs < DIGEST_TIMEOUT_MS) continue;
      check.isOverdue = true;
      this.judge(check, nowMs);
    }
  }

  /**
   * Returns a disagreement to which this node is a party; `undefined` while the voters agree, or a majority is still possible. A node
   * that has not applied the index must go on: it may be the one that decides.
   */
  dissent(nowMs: number): Dissent | undefined {
    for (const check of this.disputed) {
      const isWaiting = !this.isComplete(check) && nowMs - check.differsSinceMs < DIGEST_TIMEOUT_MS;
      if (isWaiting) continue;
      this.judge(check, nowMs); // The judges may have changed.
      if (this.isSuperseded(check)) this.close(check);
      if (check.isClosed || !check.claims.has(this.parts.nodeId)) continue;
      this.sendAgain(check, nowMs); // A member that reconnects may decide the check.
      const { subject, index } = check;
      return { subject, index, parties: this.partiesOf(check).map(({ nodeIds }) => nodeIds) };
    }
    return undefined;
  }

  /**
   * True if a later check can decide instead, because a digest covers all earlier batches. A member that has restarted has no digests
   * from before its start, so the parties would otherwise wait for ever.
   */
  private isSuperseded({ subject, index, claims }: Check): boolean {
    if (subject !== Subject.Outputs) return false;
    const absent = this.parts.voters().filter((id) => !claims.has(id));
    const hasWitness = (later: Check): boolean =>
      later.subject === subject && later.index > index && absent.some((id) => later.claims.has(id));
    return this.settled.index > index || [...this.checks.values()].some(hasWitness);
  }

  private sendAgain({ subject, index, claims }: Check, nowMs: number): void {
    if (nowMs - this.lastSentMs < DIGEST_TIMEOUT_MS) return;
    this.lastSentMs = nowMs;
    const own = claims.get(this.parts.nodeId);
    if (own !== undefined) this.parts.send({ subject, index, ...own });
  }

  private checkAt(subject: Subject, index: number, nowMs: number): Check {
    const key = `${subject} ${index}`;
    let check = this.checks.get(key);
    if (check === undefined) {
      check = {
        subject,
        index,
        claims: new Map(),
        beganMs: nowMs,
        differsSinceMs: 0,
        isOverdue: false,
        isClosed: false,
      };
      this.checks.set(key, check);
      this.awaiting.add(check);
      this.forgetOld();
    }
    return check;
  }

  /** Drops the oldest check, but not while it is the only sign that the voters differ. */
  private forgetOld(): void {
    if (this.checks.size <= CHECKS_MAX) return;
    for (const [key, check] of this.checks) {
      if (this.disputed.has(check)) continue;
      this.checks.delete(key);
      this.awaiting.delete(check);
      this.undecided.delete(check);
      return;
    }
  }

  private sendOwn(check: Check, nowMs: number): void {
    const { nodeId, own, send: say } = this.parts;
    if (check.claims.has(nodeId)) return;
    const { subject, index } = check;
    const digest = own(subject, index);
    if (digest === undefined) return;
    this.awaiting.delete(check);
    check.claims.set(nodeId, digest);
    this.lastSentMs = nowMs;
    say({ subject, index, ...digest });
    this.judge(check, nowMs);
  }

  private judge(check: Check, nowMs: number): void {
    const { subject, index, claims } = check;
    const parties = this.partiesOf(check);
    if (parties.length > 1 && !check.isClosed && !this.disputed.has(check)) {
      check.differsSinceMs = nowMs;
      this.disputed.add(check);
    }
    const majority = this.majorityOf(check);
    if (majority === undefined && !check.isOverdue) this.undecided.add(check);
    else this.undecided.delete(check);
    if (majority === undefined) return;
    this.close(check);
    if (subject === Subject.Outputs && index >= this.settled.index) {
      this.settled = { index, nodeIds: majority.nodeIds };
    }
    for (const [nodeId, digest] of claims) {
      if (isSameIn(check, digest, majority.digest)) this.differing.delete(nodeId);
      else this.differing.add(nodeId);
    }
    const own = claims.get(this.parts.nodeId);
    if (own === undefined) return;
    if (!isSameIn(check, own, majority.digest)) {
      const isInStored = hasSameOutputs(own, majority.digest);
      this.difference ??= { subject, index, majority: majority.nodeIds, ...(isInStored && { isInStored }) };
    } else if (subject === Subject.Outputs) {
      this.agreedIndex = Math.max(this.agreedIndex, index);
    }
  }

  private close(check: Check): void {
    check.isClosed = true;
    this.disputed.delete(check);
  }

  /** True if every voter has sent its digest, except those that are known to differ anyway. */
  private isComplete(check: Check): boolean {
    return this.parts.voters().every((id) => check.claims.has(id) || this.differing.has(id));
  }

  private majorityOf(check: Check): Party | undefined {
    const voters = this.parts.voters();
    const judges = this.parts.judges?.() ?? voters;
    const parties = this.partiesOf(check);
    const partyOfMost = (ids: readonly number[]): Party | undefined =>
      parties.find(({ nodeIds }) => nodeIds.filter((id) => ids.includes(id)).length > ids.length / 2);
    const verdict = partyOfMost(judges);
    if (verdict !== undefined || judges.length === voters.length) return verdict;
    const canJudge = !check.isOverdue && judges.some((id) => !check.claims.has(id));
    return canJudge ? undefined : partyOfMost(voters);
  }

  private partiesOf(check: Check): Party[] {
    const parties: Party[] = [];
    for (const nodeId of this.parts.voters()) {
      const digest = check.claims.get(nodeId);
      if (digest === undefined) continue;
      const party = parties.find((one) => isSameIn(check, one.digest, digest));
      if (party === undefined) parties.push({ digest, nodeIds: [nodeId] });
      else party.nodeIds.push(nodeId);
    }
    return parties;
  }
}

/** Compares as much as all members have sent: one that is silent on the stored state would otherwise vote with either side. */
function isSameIn({ claims }: Check, one: Digest, other: Digest): boolean {
  if (isSameDigest(one, other)) return true;
  return hasSameOutputs(one, other) && [...claims.values()].some(({ stored }) => stored === undefined);
}

interface Party {
  readonly digest: Digest;
  readonly nodeIds: number[];
}
