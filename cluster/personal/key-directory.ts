import { TOKEN_PREFIX } from "@lockstep/domain/contract/values/personal";
import type { KeyTable } from "./key-table.ts";
import type { Keyring } from "./keyring.ts";
import { PagedMap } from "./paged-map.ts";
import { decryptOwner } from "./tokens.ts";

/**
 * Finds the key of a text that identifies a person, such as an email address. The index exists in memory only: the table has
 * each text under the person's own key, so nothing on the disk can confirm a guess after the erasure.
 */
export class KeyDirectory {
  private readonly numbers = new Map<string, number>();
  private readonly texts = new PagedMap<string | undefined>(undefined);
  private readCount = 0;

  constructor(
    readonly table: KeyTable,
    readonly keyring: Keyring,
  ) {}

  /** @param text in the form of `comparable` */
  numberOf(text: string): number | undefined {
    this.read();
    const number = this.numbers.get(text);
    return number === undefined || this.table.isDestroyed(number) ? undefined : number;
  }

  /** Decrypts the owners of new keys. After a start, these are all keys. */
  read(): void {
    while (this.readCount < this.table.count) {
      const number = ++this.readCount;
      const owner = this.table.owners.get(number) ?? "";
      const key = owner.startsWith(TOKEN_PREFIX) ? this.keyring.key(number) : undefined;
      const text = key === undefined ? undefined : decryptOwner(owner, key);
      if (text === undefined) continue;
      this.numbers.set(text, number);
      this.texts.set(number, text);
    }
  }

  /** Forgets destroyed keys. @returns the texts that have identified their owners, unless a later key has them */
  forget(numbers: readonly number[]): string[] {
    return numbers.flatMap((number) => {
      const text = this.texts.get(number);
      this.texts.delete(number);
      if (text === undefined || this.numbers.get(text) !== number) return [];
      this.numbers.delete(text);
      return [text];
    });
  }
}
