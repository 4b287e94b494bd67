import { Role } from "@lockstep/domain/contract/context";
import { isWithinShare } from "@lockstep/domain/contract/values/shares";
import { DAY_US } from "@lockstep/domain/contract/values/wall-clock";
import type { NodeCore } from "../node/node-parts.ts";
import { encodeAddKey, encodeExpireKeys, encodeUseKey } from "../state-machine/system-messages.ts";
import type { KeyExpiry } from "./key-table.ts";
import type { Keyring } from "./keyring.ts";
import type { PersonalData } from "./personal-data.ts";
import type { Owner } from "./personal-texts.ts";
import { encryptText } from "./tokens.ts";

/** Version of the cluster from which the log notes the uses of keys, and takes keys back. */
export const KEY_USES_VERSION = 5;
/** A token has nine digits for it. */
const NUMBER_MAX = 999_999_999;
/** Roles that enter the data of other people all day. */
const STAFF = Role.Operator | Role.Gateway | Role.Clerk;
/** Part of the table that only staff may fill. */
const STAFF_RESERVE = 1 / 32;
/** Keys that anybody else may hold once the table is half full. A share does not do: one visitor can be many principals. */
const FEW_KEYS = 10;

/** Sender and service of the command that needs a key. */
export interface KeyUser {
  readonly principalId: number;
  readonly roles: number;
  readonly schemaId: number;
}

/**
 * Assigns keys on the leader. A new person gets the next key by a command of the cluster that precedes their own in the log, so a
 * token never commits without its key. The key is provisional until a service accepts a command that has it.
 */
export class KeyAssignment {
  /** Keys whose commands are not applied yet, by owner. */
  private readonly pending = new Map<string, number>();
  private lastNumber = 0;
  /** Term and number of dropped batches for which `pending` holds, and the index from which the table is complete. */
  private epoch = "";
  private fromIndex = 0;
  /** Count of expiries that the table has when this leader's last one is applied. */
  private expiryCount = 0;
  private checkedUs = 0;
  /** New keys of the day, by principal. Not replicated: it only has to slow a customer down. */
  private today = { day: 0, counts: new Map<number, number>() };

  constructor(
    private readonly data: PersonalData,
    private readonly core: Pick<NodeCore, "raft" | "applier" | "builder">,
  ) {}

  get notesUses(): boolean {
    return this.core.applier.machine.ownVersion >= KEY_USES_VERSION;
  }

  /**
   * True if the table has the keys that earlier leaders assigned and those that this one has forgotten, and no expiry is under
   * way. That one could destroy a key between a command's encryption and its application.
   */
  isReady(): boolean {
    const { raft, applier, builder } = this.core;
    const { appliedIndex, keys } = applier.machine;
    const epoch = `${raft.term} ${builder.dropCount}`;
    if (epoch !== this.epoch) {
      this.epoch = epoch;
      this.fromIndex = raft.lastIndex;
      this.pending.clear();
      this.lastNumber = this.expiryCount = 0;
    }
    for (const [owner, number] of this.pending) {
      if (number > keys.count) break;
      this.pending.delete(owner);
    }
    return appliedIndex >= this.fromIndex && keys.expiryCount >= this.expiryCount;
  }

  /** Finds the key of a person, also one that is under way. */
  find(owner: Owner): number | undefined {
    return this.data.numberOf(owner) ?? this.pending.get(JSON.stringify(owner));
  }

  /** @returns undefined if the table or the principal's share is full */
  assign(owner: Owner, keyring: Keyring, user: KeyUser): number | undefined {
    const { applier, builder } = this.core;
    const number = Math.max(this.lastNumber, applier.machine.keys.count, keyring.storedCount) + 1;
    if (!this.hasRoom(number, user)) return undefined;
    const stored = "name" in owner ? owner.name : encryptText(owner.text, number, keyring.key(number)!);
    const key = { keyringId: keyring.id, number, owner: stored };
    builder.addOwn(this.notesUses ? encodeUseKey(Object.assign(key, user)) : encodeAddKey(key));
    this.pending.set(JSON.stringify(owner), number);
    this.lastNumber = number;
    return number;
  }

  /** Announces another use of a key, unless the log has an accepted one of the last day. */
  noteUse(number: number, user: KeyUser): void {
    const { keys, clusterTimeUs } = this.core.applier.machine;
    const usedUs = keys.provisional.has(number) ? undefined : keys.usedUs.get(number);
    if (!this.notesUses || clusterTimeUs - (usedUs ?? -Infinity) < DAY_US) return;
    this.core.builder.addOwn(encodeUseKey({ keyringId: keys.keyringId, number, owner: "", ...user }));
  }

  /** Takes back the keys of rejected commands, once a retry would be a new command. Called once per turn on the leader. */
  work(timeUs: number): void {
    const { keys, limits } = this.core.applier.machine;
    if (keys.provisional.size === 0 || timeUs - this.checkedUs < limits.provisionalKeyKeptUs / 10) return;
    this.checkedUs = timeUs;
    const expiry = { beforeUs: timeUs - limits.provisionalKeyKeptUs, isProvisionalOnly: true };
    if (keys.expiring(expiry).length > 0) this.expire(expiry);
  }

  /** Appends an expiry. @returns false if it has to wait */
  expire(expiry: KeyExpiry): boolean {
    if (!this.isReady()) return false;
    this.expiryCount = this.core.applier.machine.keys.expiryCount + 1;
    this.core.builder.addOwn(encodeExpireKeys(expiry));
    return true;
  }

  private hasRoom(number: number, { principalId, roles }: KeyUser): boolean {
    const { keys, limits, clusterTimeUs } = this.core.applier.machine;
    const held = keys.holdings.of(principalId) + this.pending.size;
    const fits = this.notesUses
      ? number <= NUMBER_MAX &&
        isWithinShare(held, keys.owners.size + this.pending.size, limits.personalKeysMax)
      : number <= limits.personalKeysMax;
    if (!fits || (roles & STAFF) !== 0) return fits;
    const free = limits.personalKeysMax - keys.owners.size;
    const reserve = keys.holdings.of(principalId) < FEW_KEYS ? STAFF_RESERVE : 1 / 2;
    if (free <= reserve * limits.personalKeysMax) return false;
    const day = Math.floor(clusterTimeUs / DAY_US);
    if (day !== this.today.day) this.today = { day, counts: new Map() };
    const count = this.today.counts.get(principalId) ?? 0;
    this.today.counts.set(principalId, count + 1);
    return count < limits.personalKeysPerDayMax;
  }
}
