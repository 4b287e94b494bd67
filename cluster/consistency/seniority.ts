/** The compiled services that a member runs. */
export interface RunningCode {
  /** Number that identifies the services; 0 if the member sends none. */
  readonly code: number;
  /** Index at which the member first caught up with the cluster while it ran them; `NOT_JOINED` before. */
  readonly sinceIndex: number;
  /** True if the member has handed over the leadership and is about to stop. */
  readonly isLeaving: boolean;
}

/** The code of this node. */
export interface OwnCode extends Omit<RunningCode, "isLeaving"> {
  /** Called when this process has caught up. It sets `sinceIndex`, unless an earlier process has. */
  onJoined?(index: number): void;
}

/** Batches that a build has only replayed give it no seniority: one on a new disk would be the oldest of all. */
export const NOT_JOINED: number = Number.MAX_SAFE_INTEGER;

export const UNKNOWN_CODE: RunningCode = { code: 0, sinceIndex: 0, isLeaving: false };

interface SeniorityParts {
  readonly nodeId: number;
  readonly own: () => RunningCode;
  /** Returns the member numbers of the voters. */
  readonly voters: () => readonly number[];
  readonly isConnected: (nodeId: number) => boolean;
}

/**
 * Finds the members that run the senior build while a cluster is being upgraded: the one that was there first. Where
 * builds answer differently, it is right: clients have its answers, and so has the log's past. The number of members
 * does not decide: two of three may be new.
 */
export class Seniority {
  private readonly announced = new Map<number, RunningCode>();

  constructor(private readonly parts: SeniorityParts) {}

  onAnnounced(nodeId: number, running: RunningCode): void {
    this.announced.set(nodeId, running);
  }

  /** Voters that are connected and run the senior build. All voters if no build is older than the others, or a member sends none. */
  get seniors(): readonly number[] {
    const { nodeId, own, voters, isConnected } = this.parts;
    const all = voters();
    const present = all.filter((id) => id === nodeId || (this.announced.has(id) && isConnected(id)));
    const running = present.map((id) => (id === nodeId ? own() : this.announced.get(id)!));
    const isMixed = new Set(running.map(({ code }) => code)).size > 1;
    if (!isMixed || running.some(({ code }) => code === 0)) return all;
    const earliest = Math.min(...running.map(({ sinceIndex }) => sinceIndex));
    const oldest = running.filter(({ sinceIndex }) => sinceIndex === earliest);
    const senior = oldest[0].code;
    if (oldest.some(({ code }) => code !== senior)) return all;
    return present.filter((_, at) => running[at].code === senior);
  }

  /** Member that runs an older build than this node, and should lead in its place; `undefined` without one. */
  get heir(): number | undefined {
    if (this.isOneBuild) return undefined;
    const { seniors } = this;
    if (seniors.includes(this.parts.nodeId)) return undefined;
    return seniors.find((id) => this.announced.get(id)?.isLeaving === false);
  }

  /** True if no member has announced another build than this node's. Hot path: once per turn. */
  private get isOneBuild(): boolean {
    const { code } = this.parts.own();
    for (const other of this.announced.values()) if (other.code !== code) return false;
    return this.parts.voters().includes(this.parts.nodeId);
  }
}
