import type { StateReader, StateWriter } from "@lockstep/domain/contract/context";
import type { Person } from "@lockstep/domain/contract/values/personal";
import { keyNumberOf, TOKEN_PREFIX } from "@lockstep/domain/contract/values/personal";
import { Holdings } from "@lockstep/domain/contract/values/shares";
import { type MapPage, PagedMap } from "./paged-map.ts";

/** A key that the leader has assigned to a person. */
export interface NewKey {
  readonly keyringId: number;
  readonly number: number;
  /** Text that identifies the person, as a token under this very key; or the result of `ownerName`. */
  readonly owner: string;
}

/** Announces that the next command has a token under a key. With an owner, the key is new. */
export interface KeyRequest extends NewKey {
  readonly principalId: number;
  /** Service of that command. */
  readonly schemaId: number;
}

/** Keys to destroy: those last used before a time; with `isProvisionalOnly`, only if no accepted command has them. */
export interface KeyExpiry {
  readonly beforeUs: number;
  readonly isProvisionalOnly: boolean;
}

export interface KeyTableCopy extends Pick<KeyTable, "keyringId" | "count" | "usesSinceUs" | "expiryCount"> {
  readonly owners: readonly MapPage<string>[];
  readonly principalIds: readonly MapPage<number>[];
  readonly usedUs: readonly MapPage<number>[];
  readonly provisional: readonly number[];
  readonly schemaIds: readonly number[];
}

const TOKEN_NUMBERS = new RegExp(`${TOKEN_PREFIX}(\\d{1,9}):(?:[\\w-]{38,}@([\\da-z]{6}))?`, "g");

/** Names a key's owner by an id of a service, or by one that all services share. */
export function ownerName(schemaId: number, field: string, id: number): string {
  return `${field.includes(".") ? 0 : schemaId}/${field}/${id}`;
}

/**
 * Replicated part of the key store: which keys exist, and whose they are. It has no key itself. A number up to `count` that is
 * not in the table is destroyed for good, so a node that was down learns of every erasure from the log or from a snapshot.
 *
 * Only live keys take room. Numbers are never used again, because `personOf` would take two people for one.
 */
export class KeyTable {
  /** Id of the cluster's keyring; 0 before the first key. */
  keyringId = 0;
  /** Highest number that was assigned. */
  count = 0;
  /** Owners of the live keys. */
  readonly owners: PagedMap<string> = new PagedMap("");
  /** Since version 5: the time of each key's last announcement. The leader announces an accepted key once a day at most. */
  readonly usedUs: PagedMap<number> = new PagedMap(-1);
  /** Who caused each key in `usedUs`; 0 for a key from before version 5. */
  private readonly principalIds = new PagedMap(-1);
  /** Keys that no accepted command has had yet, by ascending number. */
  readonly provisional: Set<number> = new Set();
  /** Services whose commands have had keys announced. */
  readonly schemaIds: Set<number> = new Set();
  /** Time since which uses are noted, which counts as the last use of earlier keys; 0 before. */
  usesSinceUs = 0;
  /** Number of expiries that were applied. The leader encrypts nothing while one is under way. */
  expiryCount = 0;
  /** Live keys by the principal that caused them. */
  readonly holdings: Holdings = new Holdings();
  /** Set by the node's keeper. No part of the state. */
  onDestroyed: ((number: number) => void) | undefined;
  private readonly byName = new Map<string, number>();

  isDestroyed(number: number): boolean {
    return number <= this.count && !this.owners.has(number);
  }

  /** Finds the key of an owner that `ownerName` names. */
  numberOf(name: string): number | undefined {
    return this.byName.get(name);
  }

  add({ keyringId, number, owner }: NewKey): void {
    if (this.onDestroyed !== undefined) {
      for (let skipped = this.count + 1; skipped < number; skipped++) this.onDestroyed(skipped);
    }
    this.keyringId = keyringId;
    this.count = number;
    this.owners.set(number, owner);
    if (!owner.startsWith(TOKEN_PREFIX)) this.byName.set(owner, number);
  }

  use(request: KeyRequest, nowUs: number): void {
    const { number, owner, principalId, schemaId } = request;
    if (owner !== "") {
      this.add(request);
      this.provisional.add(number);
      this.holdings.add(principalId, 1);
    }
    if (!this.owners.has(number)) return; // It was erased while this command was under way.
    this.usesSinceUs ||= nowUs;
    this.schemaIds.add(schemaId);
    if (owner !== "") this.principalIds.set(number, principalId);
    else if (!this.principalIds.has(number)) {
      this.principalIds.set(number, 0);
      this.holdings.add(0, 1);
    }
    this.usedUs.set(number, nowUs);
  }

  /** True if a command has encrypted fields. */
  hasTokens(view: DataView, offset: number, length: number): boolean {
    return (
      this.schemaIds.has(view.getUint16(offset + 4, true)) &&
      Buffer.from(view.buffer, view.byteOffset + offset, length).includes(TOKEN_PREFIX)
    );
  }

  /** Makes the keys of an accepted command permanent: its service may have stored the tokens. */
  accept(view: DataView, offset: number, length: number): void {
    const message = Buffer.from(view.buffer, view.byteOffset + offset, length);
    if (!message.includes(TOKEN_PREFIX)) return;
    for (const [, number, lookup] of message.toString("latin1").matchAll(TOKEN_NUMBERS)) {
      this.provisional.delete(Number(number));
      if (lookup !== undefined) this.provisional.delete(Number.parseInt(lookup, 36));
    }
  }

  /** Lists the keys that an expiry would destroy. */
  expiring({ beforeUs, isProvisionalOnly }: KeyExpiry): number[] {
    const isOld = (number: number): boolean =>
      (this.usedUs.get(number) ?? (this.usesSinceUs || Infinity)) < beforeUs;
    if (isProvisionalOnly) return [...this.provisional].filter(isOld);
    const hasAllUses = this.usedUs.size === this.owners.size;
    return hasAllUses ? this.usedUs.keys((usedUs) => usedUs < beforeUs) : this.owners.keys().filter(isOld);
  }

  expire(expiry: KeyExpiry, nowUs: number): void {
    this.destroy(this.expiring(expiry));
    this.usesSinceUs ||= nowUs;
    this.expiryCount++;
  }

  /** Destroys keys that no member has any more. With another keyring's id, these are all keys. */
  giveUp(keyringId: number, numbers: readonly number[]): void {
    this.destroy(keyringId === this.keyringId ? numbers : this.owners.keys());
    this.keyringId = keyringId;
  }

  /** Destroys the key of a person. Plain text and unknown ids have none. */
  erase(schemaId: number, person: Person): void {
    const numbers =
      typeof person === "string"
        ? [keyNumberOf(person)]
        : Object.entries(person).map(([field, id]) => this.byName.get(ownerName(schemaId, field, id)));
    this.destroy(numbers.filter((number) => number !== undefined));
  }

  /** Writes nothing before the first key, and no uses before the first one, so that other states keep their hashes. */
  write(writer: StateWriter): void {
    if (this.keyringId === 0) return;
    writer.entity("keyring", this.keyringId);
    writer.number("count", this.count);
    for (const number of this.owners.keys()) {
      writer.entity("personalKey", number);
      writer.text("owner", this.owners.get(number)!);
    }
    if (this.usesSinceUs === 0) return;
    writer.entity("keyUses", this.usesSinceUs);
    writer.number("expiryCount", this.expiryCount);
    for (const schemaId of this.schemaIds) writer.entity("keyService", schemaId);
    for (const number of this.usedUs.keys()) {
      writer.entity("keyUse", number);
      writer.number("principalId", this.principalIds.get(number)!);
      writer.number("usedUs", this.usedUs.get(number)!);
      writer.number("isProvisional", Number(this.provisional.has(number)));
    }
  }

  read(reader: StateReader): void {
    const each = function* (kind: string): Iterable<number> {
      for (let key = reader.entity(kind); key !== undefined; key = reader.entity(kind)) yield key;
    };
    const keyringId = reader.entity("keyring");
    if (keyringId === undefined) return;
    const count = reader.number("count");
    for (const number of each("personalKey")) this.add({ keyringId, number, owner: reader.text("owner") });
    Object.assign(this, { keyringId, count });
    this.usesSinceUs = reader.entity("keyUses") ?? 0;
    this.expiryCount = this.usesSinceUs === 0 ? 0 : reader.number("expiryCount");
    for (const schemaId of each("keyService")) this.schemaIds.add(schemaId);
    for (const number of each("keyUse")) {
      const principalId = reader.number("principalId");
      this.principalIds.set(number, principalId);
      this.holdings.add(principalId, 1);
      this.usedUs.set(number, reader.number("usedUs"));
      if (reader.number("isProvisional") === 1) this.provisional.add(number);
    }
  }

  copy(): KeyTableCopy {
    const { keyringId, count, usesSinceUs, expiryCount } = this;
    const pages = {
      owners: this.owners.copy(),
      principalIds: this.principalIds.copy(),
      usedUs: this.usedUs.copy(),
    };
    const lists = { provisional: [...this.provisional], schemaIds: [...this.schemaIds] };
    return { keyringId, count, usesSinceUs, expiryCount, ...pages, ...lists };
  }

  /** Takes over a copy, for `write` only. */
  adopt({ owners, principalIds, usedUs, provisional, schemaIds, ...numbers }: KeyTableCopy): void {
    this.owners.adopt(owners);
    this.principalIds.adopt(principalIds);
    this.usedUs.adopt(usedUs);
    for (const number of provisional) this.provisional.add(number);
    for (const schemaId of schemaIds) this.schemaIds.add(schemaId);
    Object.assign(this, numbers);
  }

  private destroy(numbers: readonly number[]): void {
    for (const number of numbers) {
      const owner = this.owners.get(number);
      if (owner === undefined) continue;
      const principalId = this.principalIds.get(number);
      if (principalId !== undefined) this.holdings.add(principalId, -1);
      if (this.byName.get(owner) === number) this.byName.delete(owner);
      for (const each of [this.owners, this.principalIds, this.usedUs, this.provisional]) each.delete(number);
      this.onDestroyed?.(number);
    }
  }
}
