import {
  defineContract,
  defineRoles,
  enumeration,
  enumOf,
  group,
  id,
  optional,
  u32,
  u53,
  utf8,
} from "lockstep/contract";

export const Role = defineRoles(["User"]);

const key = utf8(250, "not empty");
const value = utf8(4_096, "the stored value");
const revision = u53("revision of the entry's last change; the store counts changes from 1");
const expectedRevision = optional(u53("only if the entry has this revision; 0: only if there is none"));
const leaseId = id("the lease");
const ofLease = optional(id("the lease that the entry is attached to; absent: it stays until it is deleted"));
const endsAtUs = u53("time at which the lease expires unless it is renewed", "microseconds since 1970");

const everyone: number = Role.User | Role.Operator;

export const cacheContract = defineContract({
  name: "cache",
  schemaId: 32,
  version: 1,
  doc: "A key-value store in which all changes are totally ordered.",
  enums: {
    Removal: enumeration("u8", {
      Deleted: [0, "by a client, or with its lease"],
      LeaseEnded: [1, "its lease ended"],
    }),
  },
  commands: {
    Put: {
      id: 1,
      doc: "Sets the value of a key: always, or only if it has not changed (compare and set).",
      roles: everyone,
      reply: "Stored",
      fields: { expectedRevision, leaseId: ofLease, key, value },
    },
    Delete: {
      id: 2,
      doc: "Removes an entry: always, or only if it has not changed.",
      roles: everyone,
      reply: "Removed",
      fields: { expectedRevision, key },
    },
    GrantLease: {
      id: 3,
      doc: "Grants a lease. Entries attached to it are deleted when it expires.",
      roles: everyone,
      reply: "LeaseGranted",
      fields: { seconds: u32("time to live, 1 to 86,400", "seconds") },
    },
    RenewLease: {
      id: 4,
      doc: "Renews one of the caller's leases for its full time to live.",
      roles: everyone,
      reply: "LeaseGranted",
      fields: { leaseId },
    },
    RevokeLease: {
      id: 5,
      doc: "Revokes one of the caller's leases and deletes its entries.",
      roles: everyone,
      reply: "LeaseRevoked",
      fields: { leaseId },
    },
  },
  queries: {
    Get: { id: 20, doc: "The value of a key.", reply: "Entry", fields: { key } },
    Keys: {
      id: 21,
      doc: "Lists the keys with a prefix.",
      reply: "KeyList",
      fields: { prefix: utf8(250, "empty for all") },
    },
  },
  replies: {
    Stored: { id: 40, doc: "The entry has this revision.", fields: { revision } },
    Removed: { id: 41, doc: "The entry is deleted.", fields: { revision } },
    LeaseGranted: { id: 42, doc: "The lease is active.", fields: { leaseId, endsAtUs } },
    LeaseRevoked: {
      id: 43,
      doc: "The lease is revoked.",
      fields: { leaseId, keyCount: u32("number of entries deleted with it") },
    },
    Entry: { id: 44, doc: "An entry.", fields: { revision, leaseId: ofLease, value } },
    KeyList: {
      id: 45,
      doc: "The first keys, in character code order.",
      fields: { revision: u53("of the store"), keys: group(1_000, "keys", { revision, key }) },
    },
  },
  events: {
    EntryStored: {
      id: 60,
      doc: "A key's value has changed.",
      channel: "changes",
      fields: { revision, leaseId: ofLease, key, value },
    },
    EntryRemoved: {
      id: 61,
      doc: "A key was deleted.",
      channel: "changes",
      fields: { revision, removal: enumOf("Removal", "why"), key },
    },
  },
  timers: {
    LeaseEnds: { id: 80, doc: "A lease was not renewed in time.", key: "the lease's id", fields: {} },
  },
  channels: {
    changes: {
      doc: "All changes of the store, in order, none left out.",
      image: "Keys",
      sequence: "revision",
    },
  },
  rejections: {
    UnknownKey: { code: 10, doc: "The key does not exist." },
    RevisionMismatch: {
      code: 11,
      doc: "The entry has changed; its revision is now {value} (0 means no entry).",
    },
    UnknownLease: { code: 12, doc: "Lease {value} does not exist, or has ended." },
    NotLeaseOwner: { code: 13, doc: "The lease belongs to another principal." },
    BadLease: { code: 14, doc: "A lease must last 1 to 86,400 seconds." },
    EmptyKey: { code: 15, doc: "A key needs at least one character." },
    StoreFull: { code: 16, doc: "The store has reached its limit of {value}." },
  },
});
