import { BlockList, isIP, isIPv6 } from "node:net";
import type { Caller } from "../cluster-port.ts";
import { Problem } from "../problem.ts";

export type KeyRight = "read" | "trade" | "moveMoney" | "operate";

/** Limits of a key in the words of the access contract; an empty list allows everything. */
export interface StoredLimits {
  readonly rights: readonly KeyRight[];
  /** Numbers with spaces between them. */
  readonly accounts: string;
  /** Addresses and networks with spaces between them. */
  readonly addresses: string;
  /** Microseconds since 1970; 0 or absent if the key does not expire. */
  readonly expiresAtUs?: number | undefined;
}

/** Caller of a request. Its limits are those of the key that signed the request. */
export interface LimitedCaller extends Caller {
  readonly limits?: KeyLimits | undefined;
}

/** Limits of an API key. Services know only the principal, so the gateway checks each request of the key. */
export class KeyLimits {
  /** Roles of the principal. Those of the caller have no operator if the key may not operate. */
  readonly roles: number;
  readonly accounts: ReadonlySet<string>;
  /** Equal for equal limits. */
  readonly text: string;
  readonly #rights: ReadonlySet<KeyRight>;
  readonly #networks: readonly string[];
  readonly #addresses: BlockList | undefined;
  readonly #expiresAtUs: number;

  constructor(roles: number, { rights, accounts, addresses, expiresAtUs = 0 }: StoredLimits) {
    this.roles = roles;
    this.accounts = new Set(wordsOf(accounts));
    this.text = [rights.join(" "), accounts, addresses, expiresAtUs].join();
    this.#rights = new Set(rights);
    this.#networks = wordsOf(addresses);
    this.#addresses = addresses === "" ? undefined : listOf(this.#networks);
    this.#expiresAtUs = expiresAtUs || Infinity;
  }

  may(right: KeyRight): boolean {
    return this.#rights.size === 0 || this.#rights.has(right);
  }

  /** @returns the reason for a refusal; undefined if the key has the right */
  lackOf(right: KeyRight): string | undefined {
    return this.may(right) ? undefined : NOT_ALLOWED[right];
  }

  /**
   * @param accountId undefined for a request that may use any account
   * @returns the reason for a refusal; undefined if the key may use the account
   */
  lackOfAccount(accountId: string | undefined): string | undefined {
    const { accounts } = this;
    if (accounts.size === 0 || (accountId !== undefined && accounts.has(accountId))) return undefined;
    const why = accountId === undefined ? " This request names none of them as accountId." : "";
    return `The key may use only these accounts: ${[...accounts].join(", ")}.${why}`;
  }

  /** Returns the name of a limit in which other limits allow more than these; undefined if there is none. */
  exceededBy({ rights, accounts, addresses, expiresAtUs = 0 }: StoredLimits): string | undefined {
    if (!isWithin(rights, this.#rights)) return "rights";
    if (!isWithin(wordsOf(accounts), this.accounts)) return "accounts";
    const networks = wordsOf(addresses);
    const areOwn =
      networks.length > 0 && networks.every((inner) => this.#networks.some((own) => contains(own, inner)));
    if (this.#networks.length > 0 && !areOwn) return "addresses";
    return (expiresAtUs || Infinity) > this.#expiresAtUs ? "expiresAtUs" : undefined;
  }

  /** @throws Problem if the key is not accepted from the client's address */
  checkAddress(address: string): void {
    if (this.#addresses?.check(address, isIPv6(address) ? "ipv6" : "ipv4") !== false) return;
    throw new Problem("FORBIDDEN", `The key is not accepted from the address ${address}.`);
  }
}

const NOT_ALLOWED: Readonly<Record<KeyRight, string>> = {
  read: "The key may not read: it lacks the right read.",
  trade: "The key may not trade: it lacks the right trade.",
  moveMoney: "The key may not move money: it lacks the right moveMoney.",
  operate: "The key may not send an operator's commands: it lacks the right operate.",
};

/** Compares two lists of which an empty one allows everything. */
function isWithin(list: readonly string[], allowed: ReadonlySet<string>): boolean {
  return allowed.size === 0 || (list.length > 0 && list.every((entry) => allowed.has(entry)));
}

/** Returns true if all addresses of `inner`, a network or an address, are in the network `outer`. */
function contains(outer: string, inner: string): boolean {
  const [address, prefix = "Infinity"] = inner.split("/");
  const [outerAddress, outerPrefix = "Infinity"] = outer.split("/");
  const family = isIP(address);
  if (family === 0 || family !== isIP(outerAddress) || !(Number(prefix) >= Number(outerPrefix))) return false;
  return listOf([outer]).check(address, family === 6 ? "ipv6" : "ipv4");
}

function wordsOf(list: string): readonly string[] {
  return list.split(/[ ,]/).filter((word) => word !== "");
}

function listOf(networks: readonly string[]): BlockList {
  const list = new BlockList();
  for (const network of networks) {
    const [address, prefix] = network.split("/");
    const family = isIPv6(address) ? "ipv6" : "ipv4";
    if (prefix === undefined) list.addAddress(address, family);
    else list.addSubnet(address, Number(prefix), family);
  }
  return list;
}
