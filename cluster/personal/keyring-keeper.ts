import { rmSync } from "node:fs";
import type { KeyringStatus } from "@lockstep/domain/contract/cluster-port";
import type { Logger } from "../node/ports.ts";
import { KeyDirectory } from "./key-directory.ts";
import type { KeyTable } from "./key-table.ts";
import { pageOf } from "./keyring-format.ts";
import { checksumsOf, compare, type KeyringPeers, MemberRequests } from "./keyring-repair.ts";
import { Keyring, keyringPath } from "./keyring.ts";

export interface KeyringKeeperParts {
  /** The node's directory. */
  readonly directory: string;
  readonly peers: KeyringPeers;
  readonly nodeId: number;
  readonly table: () => KeyTable;
  readonly members: () => readonly number[];
  /** Undefined while the members change. */
  readonly voters: () => readonly number[] | undefined;
  readonly log: { readonly appliedIndex: number; readonly lastIndex: number };
  /** True if a restore has made the directory. */
  readonly wasRestored: boolean;
  /** Time of the turn. No retry falls due after `work`, so no reply uses a keyring whose file has erased keys. */
  readonly nowMs: () => number;
  readonly logger: Logger;
}

const RETRY_MS = 250;
/** Time for which requests wait for the keyring before they are refused. */
const KEYRING_TIMEOUT_MS = 3_000;
/** Intervals at which the next page is checked against the file, and compared with the other members. */
const SCRUB_MS = 1_000;
const COMPARE_MS = 10_000;
/** An erasure first stores all keys up to its own. So that this stays short, the file follows the table, in such steps. */
const STORE_STEP = { keyCount: 4_096, intervalMs: 50 };

/**
 * Keeps a node's keyring in step with the log. The first leader that needs one creates it, and uses it only when a majority of
 * the voters has it on disk; the log then names it. Only the log destroys keys, and a node applies its own table to a fetched
 * copy at once, so a lagging member cannot bring a key back.
 *
 * A key that the log has alive and the keyring lacks is lost, never erased. Until all such keys are repaired or given up, the node
 * serves no personal data: it could not find their owners, so it would give them second keys, and an erasure would miss the first.
 */
export class KeyringKeeper {
  /** Called after keys were destroyed, with the texts that have identified their owners, and once after the start. */
  readonly onErased: Set<(owners: readonly string[]) => void> = new Set();
  /** As of the last turn; undefined while the log has no keys. */
  status: KeyringStatus | undefined;
  /** Keyring that the log names, with its index. It may have holes. */
  private opened: KeyDirectory | undefined;
  /** Keyring that this node proposes, and the members that have it. */
  private proposal: { readonly keyring: Keyring; readonly holders: Set<number> } | undefined;
  private readonly requests = new MemberRequests();
  /** Apart from `requests`: a node without a keyring asks for it in every turn, and would leave no room for a proposal. */
  private readonly offers = new MemberRequests();
  /** Keys that the log has destroyed, and the keyring has not. */
  private erased: number[] = [];
  private hasErased = false;
  private erasedOwners: string[] = [];
  /** Index from which other keyrings in the folder are deleted. Until then, the log may name one of them. */
  private tidyIndex = Infinity;
  private lost = { count: 0, atTableCount: -1 };
  private readonly dueMs = { open: 0, propose: 0, save: 0, store: 0, scrub: 0, compare: 0 };
  private readonly rounds = { scrub: 0, compare: 0 };
  /** Time since which this node needs a keyring that it cannot use. */
  private lackingSinceMs: number | undefined;
  private diskFailure: string | undefined;
  private differing: readonly number[] = [];
  private repairs = 0;

  constructor(private readonly parts: KeyringKeeperParts) {}

  /** Keyring that the log names, with its index; undefined if there is none yet, or this node lacks any live key. */
  get keys(): KeyDirectory | undefined {
    const opened = this.open();
    return opened === undefined || this.lostIn(opened) > 0 ? undefined : opened;
  }

  /** True if the log has keys that this node cannot use. */
  get isLacking(): boolean {
    return this.parts.table().keyringId !== 0 && this.keys === undefined;
  }

  /** Reason to refuse a request that needs the keyring; undefined while it may wait. */
  get failure(): string | undefined {
    const { nodeId, nowMs, table } = this.parts;
    if (this.lackingSinceMs === undefined || nowMs() - this.lackingSinceMs < KEYRING_TIMEOUT_MS) {
      return undefined;
    }
    const failures = new Map([...this.requests.failures, ...this.offers.failures]);
    const ofMembers = Array.from(failures, ([member, reason]) => `node ${member}: ${reason}`);
    const causes = [this.diskFailure ?? [], ofMembers].flat().join("; ");
    const cause = causes === "" ? "" : ` (${causes})`;
    if (table().keyringId === 0) return `the keyring for personal data has not reached a majority${cause}`;
    const what = this.opened === undefined ? "" : `${this.lost.count} keys of `;
    return (
      `node ${nodeId} lacks ${what}the keyring for personal data${cause}: start a member that has it, copy ` +
      `keyring/${table().keyringId} from any backup into the node's directory, or run lockstep keyring give-up`
    );
  }

  /** Lists the live keys that this node lacks; "all" if it has no keyring. */
  get lostKeys(): readonly number[] | "all" {
    return this.open()?.keyring.holes(this.parts.table()) ?? "all";
  }

  /** Returns the keyring for new keys, on the leader; undefined until a majority has it. */
  forWriting(): Keyring | undefined {
    return this.parts.table().keyringId === 0 ? this.propose() : this.keys?.keyring;
  }

  /** Creates a keyring for the log to name, and sends it to the members. @returns undefined until a majority has it */
  propose(): Keyring | undefined {
    const { directory, nodeId, peers } = this.parts;
    this.lackingSinceMs ??= this.parts.nowMs();
    if (this.proposal === undefined && this.isDue("propose", RETRY_MS)) {
      this.onDisk(() => (this.proposal = { keyring: Keyring.create(directory), holders: new Set([nodeId]) }));
    }
    if (this.proposal === undefined) return undefined;
    const { keyring, holders } = this.proposal;
    for (const member of this.others().filter((each) => !holders.has(each))) {
      this.offers.ask(member, () =>
        peers.give(member, keyring.bytesOf()).then(() => void holders.add(member)),
      );
    }
    const voters = this.parts.voters() ?? [];
    return 2 * voters.filter((voter) => holders.has(voter)).length > voters.length ? keyring : undefined;
  }

  /** Destroys the keys that the log has erased, and checks and repairs the keyring. Called in each turn, before replies leave. */
  work(): void {
    const table = this.parts.table();
    if (table.keyringId === 0) return;
    const opened = this.open();
    if (opened !== undefined) this.maintain(opened);
    const { keys } = this;
    // After a start, this takes seconds, before the node is ready. Later, the first lookup would stop trading for as long.
    keys?.read();
    if (keys === undefined) this.lackingSinceMs ??= this.parts.nowMs();
    else this.lackingSinceMs = undefined;
    if (opened === undefined || opened.keyring.damagedPages.size > 0) {
      for (const member of this.others()) {
        this.requests.ask(member, () => this.fetch(member, table.keyringId));
      }
    } else if (this.isDue("compare", COMPARE_MS)) void this.compareNextPage(opened);
    this.report(table, opened === undefined ? table.owners.size : this.lostIn(opened));
  }

  /** Stores the keyring that a leader proposes. @throws an error if the disk fails */
  take(bytes: Buffer): void {
    if (this.open() !== undefined) throw new Error(`it has keyring ${this.parts.table().keyringId}`);
    Keyring.from(this.parts.directory, bytes).save();
  }

  /** Returns a keyring for another member. This node may not have applied the batch that names it. */
  keyringWith(keyringId: number): Keyring | undefined {
    const own = this.open()?.keyring;
    return own?.id === keyringId ? own : Keyring.open(this.parts.directory, keyringId);
  }

  private open(): KeyDirectory | undefined {
    const table = this.parts.table();
    const { opened } = this;
    if (table.keyringId === 0) return undefined;
    if (opened?.table === table && opened.keyring.id === table.keyringId) return opened;
    let keyring = [opened?.keyring, this.proposal?.keyring].find((each) => each?.id === table.keyringId);
    this.opened = undefined;
    if (keyring === undefined && this.isDue("open", RETRY_MS)) {
      this.onDisk(() => (keyring = Keyring.open(this.parts.directory, table.keyringId)));
    }
    return keyring && this.use(keyring);
  }

  private use(keyring: Keyring): KeyDirectory {
    const table = this.parts.table();
    keyring.destroy(table);
    // A build of version 4 has left zeros for the erasures that came after the position to which it restored.
    if (this.parts.wasRestored && !keyring.hasTombstones) keyring.destroy(table, keyring.holes());
    this.erased = [];
    table.onDestroyed = (number) => this.erased.push(number);
    this.hasErased = true;
    this.tidyIndex = this.parts.log.lastIndex;
    this.proposal = undefined;
    this.lost.atTableCount = -1;
    return (this.opened = new KeyDirectory(table, keyring));
  }

  private lostIn({ keyring, table }: KeyDirectory): number {
    if (keyring.damagedPages.size === 0) return 0;
    if (this.lost.atTableCount !== table.count) {
      this.lost = { count: keyring.holes(table).length, atTableCount: table.count };
    }
    return this.lost.count;
  }

  private maintain(opened: KeyDirectory): void {
    const { keyring, table } = opened;
    const { directory, log, logger, nowMs } = this.parts;
    if (this.erased.length > 0) {
      const erased = this.erased.splice(0);
      keyring.destroy(table, erased);
      this.erasedOwners = this.erasedOwners.concat(opened.forget(erased));
      this.lost.atTableCount = -1;
      this.hasErased = true;
    }
    const storable = keyring.storedCount + STORE_STEP.keyCount;
    if (storable <= table.count && this.isDue("store", STORE_STEP.intervalMs)) keyring.store(storable);
    const isScrubbing = this.isDue("scrub", SCRUB_MS);
    if (!(isScrubbing || this.hasErased || !keyring.isSaved) || nowMs() < this.dueMs.save) return;
    const isDone = this.onDisk(() => {
      const pages = keyring.damagedPages.size > 0 ? [...keyring.damagedPages] : undefined;
      const round = isScrubbing ? this.rounds.scrub++ : this.rounds.scrub;
      if (keyring.save(pages?.[round % pages.length] ?? round % Math.max(1, keyring.pageCount))) {
        this.noteRepair("the keyring's file was damaged, deleted or replaced, and is written again");
      }
      if (this.hasErased) for (const listener of this.onErased) listener(this.erasedOwners);
      this.erasedOwners = [];
      this.hasErased = false;
      if (log.appliedIndex < this.tidyIndex) return;
      for (const id of Keyring.idsIn(directory)) if (id !== keyring.id) rmSync(keyringPath(directory, id));
      this.tidyIndex = Infinity;
    });
    this.lost.atTableCount = -1;
    if (isDone) return;
    this.dueMs.save = nowMs() + KEYRING_TIMEOUT_MS;
    logger.error(
      { reason: this.diskFailure },
      "the keyring cannot be written, so erased keys may be on this disk; retrying",
    );
  }

  /** Takes from a member whatever this node lacks. */
  private async fetch(member: number, keyringId: number): Promise<void> {
    const { directory, peers, table } = this.parts;
    if (this.opened === undefined) {
      const bytes = await peers.fetch(member, keyringId, 0);
      if (table().keyringId !== keyringId) return;
      if (this.open() === undefined) {
        this.use(Keyring.from(directory, bytes));
        this.noteRepair(`the keyring was missing or damaged, and is fetched from node ${member}`);
      }
    }
    const { keyring } = this.opened!;
    for (const page of keyring.damagedPages) {
      const bytes = await peers.fetch(member, keyringId, page);
      if (!keyring.damagedPages.has(page)) continue;
      keyring.absorb(page, bytes);
      this.lost.atTableCount = -1;
      if (keyring.damagedPages.size === 0) {
        this.noteRepair(`the keyring is complete, with keys from node ${member}`);
      }
    }
    if (keyring.damagedPages.size > 0) throw new Error("it lacks these keys, too");
  }

  /** Finds wrong keys whose checksums are right, as after a misdirected write. */
  private async compareNextPage(opened: KeyDirectory): Promise<void> {
    const { keyring, table } = opened;
    const { logger, members, peers } = this.parts;
    const last = Math.max(table.count, keyring.storedCount) + 1;
    // A page that differs stays in view until it is settled.
    const page =
      (this.differing.length > 0 ? this.rounds.compare : ++this.rounds.compare) % (pageOf(last) + 1);
    const others = this.others();
    if (others.length === 0) return;
    // A member that does not answer is in `status` already, and one of version 4 does not know the request.
    const answers = await Promise.allSettled(
      others.map((member) => peers.checksums(member, keyring.id, page)),
    );
    if (this.opened !== opened) return;
    const sums = answers.flatMap((answer, at) =>
      answer.status === "fulfilled" ? [[others[at], answer.value] as const] : [],
    );
    const { differing, isOutvoted } = compare(
      checksumsOf(keyring, page, last),
      new Map(sums),
      members().length,
    );
    this.differing = isOutvoted ? [] : differing;
    if (!isOutvoted || !this.onDisk(() => rmSync(keyring.path, { force: true }))) return;
    logger.error({ differing }, "the keyring differs from that of a majority, and is replaced");
    this.opened = undefined;
  }

  private report(table: KeyTable, lostKeys: number): void {
    const { nodeId, logger } = this.parts;
    const { differing, diskFailure, repairs, status } = this;
    let problem = this.failure;
    if (this.lackingSinceMs === undefined && diskFailure !== undefined) {
      problem = `node ${nodeId} cannot write the keyring, so erased keys may be on its disk: ${diskFailure}`;
    } else if (differing.length > 0) {
      problem ??= `the keyring of node ${nodeId} differs from that of node ${differing.join(", ")}: delete the wrong one's file, and restart its node`;
    }
    const keys = table.owners.size;
    const isSame = status?.keys === keys && status.lostKeys === lostKeys && status.repairs === repairs;
    if (isSame && status.problem === problem) return;
    if (problem !== undefined && status?.problem === undefined) logger.error({ lostKeys }, problem);
    this.status = { keys, lostKeys, repairs, problem };
  }

  private noteRepair(message: string): void {
    this.repairs++;
    this.parts.logger.warn({ keyringId: this.parts.table().keyringId }, message);
  }

  private others(): number[] {
    return this.parts.members().filter((member) => member !== this.parts.nodeId);
  }

  private isDue(task: keyof KeyringKeeper["dueMs"], intervalMs: number): boolean {
    const nowMs = this.parts.nowMs();
    if (nowMs < this.dueMs[task]) return false;
    this.dueMs[task] = nowMs + intervalMs;
    return true;
  }

  /** @returns false after a failure, which `status` then shows */
  private onDisk(act: () => unknown): boolean {
    try {
      act();
      this.diskFailure = undefined;
    } catch (error) {
      this.diskFailure = (error as Error).message.replaceAll(`${this.parts.directory}/`, "");
    }
    return this.diskFailure === undefined;
  }
}
