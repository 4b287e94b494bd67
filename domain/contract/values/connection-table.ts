/**
 * Bounds the connections of a port so that strangers cannot lock anyone out.
 *
 * A quota for each address would refuse a user who shares the address of a leaking client, and everyone behind a load
 * balancer: a connection shows its key only after it is accepted. So a full table accepts the newcomer, and evicts the
 * longest idle anonymous connection of the address that has the most. An authenticated connection is never evicted.
 */
export class ConnectionTable<Connection> {
  readonly #max: number;
  readonly #anonymousMax: number;
  readonly #evict: (connection: Connection, address: string) => void;
  readonly #authenticated = new Set<Connection>();
  /** Addresses of the anonymous connections. */
  readonly #addresses = new Map<Connection, string>();
  /** Anonymous connections of each address, the longest idle first. */
  readonly #byAddress = new Map<string, Set<Connection>>();
  /** The sets of `#byAddress` by their size, so that a flood finds the largest in constant time. */
  readonly #bySize = new Map<number, Set<Set<Connection>>>();
  #largestSize = 0;

  /** @param evict closes a connection, which has left the table */
  constructor(
    max: number,
    evict: (connection: Connection, address: string) => void,
    anonymousMax: number = max,
  ) {
    this.#max = max;
    this.#evict = evict;
    this.#anonymousMax = anonymousMax;
  }

  get size(): number {
    return this.#authenticated.size + this.#addresses.size;
  }

  get authenticatedCount(): number {
    return this.#authenticated.size;
  }

  has(connection: Connection): boolean {
    return this.#addresses.has(connection) || this.#authenticated.has(connection);
  }

  /** Adds an anonymous connection. @returns false if it was evicted itself, because all others are authenticated */
  add(connection: Connection, address: string): boolean {
    this.#addAnonymous(connection, address);
    if (this.size <= this.#max && this.#addresses.size <= this.#anonymousMax) return true;
    const [largest] = this.#bySize.get(this.#largestSize)!;
    const [evicted] = largest!;
    const ofEvicted = this.#addresses.get(evicted!)!;
    this.delete(evicted!);
    this.#evict(evicted!, ofEvicted);
    return evicted !== connection;
  }

  /** Notes that a connection is in use, by an anonymous client at this address. */
  touch(connection: Connection, address: string): void {
    if (this.#addresses.get(connection) === address) {
      const ofAddress = this.#byAddress.get(address)!;
      ofAddress.delete(connection);
      ofAddress.add(connection);
    } else if (this.delete(connection)) this.#addAnonymous(connection, address);
  }

  /** Notes that a connection has proven its key. */
  authenticate(connection: Connection): void {
    if (this.delete(connection)) this.#authenticated.add(connection);
  }

  /** @returns false if the table does not have it */
  delete(connection: Connection): boolean {
    const address = this.#addresses.get(connection);
    if (address === undefined) return this.#authenticated.delete(connection);
    this.#addresses.delete(connection);
    const ofAddress = this.#byAddress.get(address)!;
    ofAddress.delete(connection);
    if (ofAddress.size === 0) this.#byAddress.delete(address);
    this.#noteResized(ofAddress, ofAddress.size + 1);
    return true;
  }

  #addAnonymous(connection: Connection, address: string): void {
    const ofAddress = this.#byAddress.get(address) ?? new Set();
    this.#addresses.set(connection, address);
    this.#byAddress.set(address, ofAddress.add(connection));
    this.#noteResized(ofAddress, ofAddress.size - 1);
  }

  /** A size changes by one, so the largest does too. */
  #noteResized(ofAddress: Set<Connection>, sizeBefore: number): void {
    const { size } = ofAddress;
    const before = this.#bySize.get(sizeBefore);
    before?.delete(ofAddress);
    if (before?.size === 0) this.#bySize.delete(sizeBefore);
    if (size > 0) this.#bySize.set(size, (this.#bySize.get(size) ?? new Set()).add(ofAddress));
    if (size > this.#largestSize || !this.#bySize.has(this.#largestSize)) this.#largestSize = size;
  }
}
