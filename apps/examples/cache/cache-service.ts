import type { Context, StateReader, StateWriter } from "lockstep/contract";
import { type CacheHandlers, type Decoder, encoders, RejectionCode, Removal } from "./cache-messages.ts";
import { type Lease, Store } from "./cache-model.ts";

const SECOND_US = 1_000_000;
const LEASE_SECONDS_MAX = 86_400;
const ENTRIES_MAX = 100_000;
const LEASES_MAX = 10_000;
const KEYS_LISTED_MAX = 1_000;

/** Handles the contract's messages with the store. */
export class Cache implements CacheHandlers {
  private readonly store = new Store();
  private lastLeaseId = 0;

  onPut(command: Decoder<"Put">, context: Context): void {
    const { store } = this;
    const { key, value, leaseId = 0, expectedRevision } = command.toObject();
    if (key === "") return context.reject(RejectionCode.EmptyKey);
    if (!store.isExpected(key, expectedRevision)) {
      return context.reject(RejectionCode.RevisionMismatch, store.revisionOf(key));
    }
    if (leaseId !== 0 && this.leaseOf(leaseId, context) === undefined) return;
    if (store.entries.size === ENTRIES_MAX && !store.entries.has(key)) {
      return context.reject(RejectionCode.StoreFull, ENTRIES_MAX);
    }
    store.put(key, value, leaseId);
    const { revision } = store;
    new encoders.Stored().reply(context).revision = revision;
    const lease = leaseId === 0 ? {} : { leaseId };
    new encoders.EntryStored().publish(context).set({ revision, key, value, ...lease });
  }

  onDelete(command: Decoder<"Delete">, context: Context): void {
    const { store } = this;
    const { key, expectedRevision } = command.toObject();
    if (!store.isExpected(key, expectedRevision)) {
      return context.reject(RejectionCode.RevisionMismatch, store.revisionOf(key));
    }
    if (!store.entries.has(key)) return context.reject(RejectionCode.UnknownKey);
    this.remove(key, Removal.Deleted, context);
    new encoders.Removed().reply(context).revision = store.revision;
  }

  onGrantLease({ seconds }: Decoder<"GrantLease">, context: Context): void {
    const { leases } = this.store;
    if (seconds < 1 || seconds > LEASE_SECONDS_MAX) return context.reject(RejectionCode.BadLease);
    if (leases.size === LEASES_MAX) return context.reject(RejectionCode.StoreFull, LEASES_MAX);
    const leaseId = ++this.lastLeaseId;
    const terms = { leaseId, ownerId: context.principalId, durationUs: seconds * SECOND_US };
    const lease: Lease = { ...terms, endsAtUs: 0, keys: new Set() };
    leases.set(leaseId, lease);
    this.letLast(lease, context);
  }

  onRenewLease({ leaseId }: Decoder<"RenewLease">, context: Context): void {
    const lease = this.leaseOf(leaseId, context);
    if (lease !== undefined) this.letLast(lease, context);
  }

  onRevokeLease({ leaseId }: Decoder<"RevokeLease">, context: Context): void {
    const lease = this.leaseOf(leaseId, context);
    if (lease === undefined) return;
    new encoders.LeaseRevoked().reply(context).set({ leaseId, keyCount: lease.keys.size });
    new encoders.LeaseEnds().cancel(context, leaseId);
    this.end(lease, Removal.Deleted, context);
  }

  /** Ends a lease. A renewal moves the timer, so one that fires belongs to a lease that was not renewed. */
  onLeaseEnds(timer: Decoder<"LeaseEnds">, context: Context): void {
    const lease = this.store.leases.get(timer.key)!;
    this.end(lease, Removal.LeaseEnded, context);
  }

  onGet({ key }: Decoder<"Get">, context: Context): void {
    const entry = this.store.entries.get(key);
    if (entry === undefined) return context.reject(RejectionCode.UnknownKey);
    const { value, revision, leaseId } = entry;
    new encoders.Entry().reply(context).set({ value, revision, ...(leaseId === 0 ? {} : { leaseId }) });
  }

  onKeys({ prefix }: Decoder<"Keys">, context: Context): void {
    const { store } = this;
    const keys = store.keysWith(prefix).slice(0, KEYS_LISTED_MAX);
    const entries = keys.map((key) => ({ key, revision: store.revisionOf(key) }));
    new encoders.KeyList().reply(context).set({ revision: store.revision, keys: entries });
  }

  /** Returns a lease of the caller; rejects the command if there is none. */
  private leaseOf(leaseId: number, context: Context): Lease | undefined {
    const lease = this.store.leases.get(leaseId);
    if (lease === undefined) context.reject(RejectionCode.UnknownLease, leaseId);
    else if (lease.ownerId === context.principalId) return lease;
    else context.reject(RejectionCode.NotLeaseOwner);
    return undefined;
  }

  private letLast(lease: Lease, context: Context): void {
    lease.endsAtUs = context.now + lease.durationUs;
    const { leaseId, endsAtUs } = lease;
    new encoders.LeaseEnds().schedule(context, endsAtUs, leaseId);
    new encoders.LeaseGranted().reply(context).set({ leaseId, endsAtUs });
  }

  private end({ leaseId, keys }: Lease, removal: Removal, context: Context): void {
    for (const key of keys) this.remove(key, removal, context);
    this.store.leases.delete(leaseId);
  }

  private remove(key: string, removal: Removal, context: Context): void {
    this.store.remove(key);
    new encoders.EntryRemoved().publish(context).set({ revision: this.store.revision, key, removal });
  }

  violations(): string[] {
    return this.store.violations();
  }

  takeSnapshot(writer: StateWriter): void {
    const { entries, leases, revision } = this.store;
    writer.entity("store", 0);
    writer.number("revision", revision);
    writer.number("lastLeaseId", this.lastLeaseId);
    for (const lease of leases.values()) {
      writer.entity("lease", lease.leaseId);
      writer.number("ownerId", lease.ownerId);
      writer.number("durationUs", lease.durationUs);
      writer.number("endsAtUs", lease.endsAtUs);
    }
    // Revisions are unique; in their order, the keys of each lease appear as they were put.
    for (const [key, entry] of [...entries].sort(([, a], [, b]) => a.revision - b.revision)) {
      writer.entity("entry", entry.revision);
      writer.text("key", key);
      writer.text("value", entry.value);
      writer.number("leaseId", entry.leaseId);
    }
  }

  loadSnapshot(reader: StateReader): void {
    const { store } = this;
    reader.entity("store");
    const revision = reader.number("revision");
    this.lastLeaseId = reader.number("lastLeaseId");
    for (let leaseId = reader.entity("lease"); leaseId !== undefined; leaseId = reader.entity("lease")) {
      store.leases.set(leaseId, {
        leaseId,
        ownerId: reader.number("ownerId"),
        durationUs: reader.number("durationUs"),
        endsAtUs: reader.number("endsAtUs"),
        keys: new Set(),
      });
    }
    for (let at = reader.entity("entry"); at !== undefined; at = reader.entity("entry")) {
      store.revision = at - 1;
      store.put(reader.text("key"), reader.text("value"), reader.number("leaseId"));
    }
    store.revision = revision;
  }
}
