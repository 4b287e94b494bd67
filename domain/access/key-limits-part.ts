import { Role } from "../contract/context.ts";
import { ascii, flags, optional, setOf, u53, utf8 } from "../contract/fields.ts";
import { KEY_LIMITS } from "./access-versions.ts";

const since = KEY_LIMITS;

const LIST_BYTES_MAX = 1_000;

const rights = setOf(
  "KeyRights",
  "requests that the key may send; empty for all that its principal may send",
);
const accounts = utf8(
  LIST_BYTES_MAX,
  "ids of the accounts that the key may use, such as 1 4; empty for all of its principal's accounts",
);
const addresses = utf8(
  LIST_BYTES_MAX,
  "addresses and networks from which the key is accepted, such as 192.0.2.7 10.0.0.0/8; empty for all",
);
const expiresAtUs = optional(
  u53("time at which the key is revoked; absent: it does not expire", "microseconds since 1970"),
);

/** Fields that replies about a key have, since its limits exist. */
export const laterKeyFields = {
  rights: { ...rights, since, fallback: 0 },
  expiresAtUs: { ...expiresAtUs, since },
  accounts: { ...accounts, since },
  addresses: { ...addresses, since },
} as const;

/** Part of the contract by which an API key may do less than its principal. */
export const keyLimitsPart = {
  sets: {
    KeyRights: flags("u8", {
      Read: [0, "queries, and events of the principal's accounts"],
      Trade: [1, "orders, purchases, and all other commands that need no other right"],
      MoveMoney: [2, "deposits, withdrawals and transfers"],
      Operate: [3, "commands that only operators may send"],
    }),
  },

  commands: {
    LimitApiKey: {
      id: 11,
      since,
      doc: "Sets the limits of a key, replacing the previous ones. Give every limit that the key has: none can be removed.",
      example: { keyId: "key-7750e65fe9fe457a", rights: ["read", "trade"], addresses: "10.0.0.0/8" },
      roles: Role.Operator,
      grantsAccess: true,
      reply: "ApiKeyStored",
      fields: { rights, expiresAtUs, keyId: ascii(40, "public name of the key"), accounts, addresses },
    },
  },

  timers: {
    ApiKeyExpires: { id: 90, since, doc: "A key expires.", key: "the key's number, by age", fields: {} },
  },

  rejections: {
    BadKeyAccounts: { code: 120, doc: "The accounts must be a list of numbers, such as 1 4." },
    BadKeyAddresses: {
      code: 121,
      doc: "The addresses must be a list of IP addresses and networks, such as 192.0.2.7 10.0.0.0/8.",
    },
    BadKeyExpiry: { code: 122, doc: "The key must expire [after {value:time}|in the future]." },
    KeyLimitRemoved: {
      code: 124,
      doc: "A key that is limited to some rights, accounts, addresses or time cannot lose that limit. Fill it in, or create a new key.",
    },
  },
} as const;
