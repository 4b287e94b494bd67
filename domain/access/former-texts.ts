import type { Context, StateReader, StateWriter } from "../contract/context.ts";
import { key, StoredEntity, type StoredIn, text } from "../contract/services/state/stored-entity.ts";
import { isEncrypted, personOf } from "../contract/values/personal.ts";
import { PERSONAL_DATA } from "./access-versions.ts";

const stored = new StoredEntity("formerTexts", {
  principalId: key,
  /** Separated by spaces. */
  tokens: text,
});
type Row = Readonly<StoredIn<typeof stored>>;

/** Remembers the keys of the names and addresses that principals no longer have, so that an erasure finds them. Cold path. */
export class FormerTexts {
  private readonly byPrincipal = new Map<number, Row>();

  add({ version }: Context, principalId: number, value: string = ""): void {
    const known = this.of(principalId);
    if (version < PERSONAL_DATA || !isEncrypted(value) || known.includes(value)) return;
    this.byPrincipal.set(principalId, { principalId, tokens: [...known, value].join(" ") });
  }

  /** Returns and forgets them, without those that have the key of a value that is still in use. */
  take(principalId: number, isInUse: (value: string) => boolean): string[] {
    const all = this.of(principalId);
    const kept = new Set(all.filter(isInUse).map(personOf));
    this.byPrincipal.delete(principalId);
    return all.filter((each) => !kept.has(personOf(each)));
  }

  /** Lists the rows, which are replaced and never changed. */
  rows(): Iterable<object> {
    return this.byPrincipal.values();
  }

  write(writer: StateWriter, version: number, rows: Iterable<object>): void {
    stored.write(writer, version, rows as Iterable<Row>);
  }

  read(reader: StateReader, version: number): void {
    for (const row of stored.read(reader, version)) this.byPrincipal.set(row.principalId, row);
  }

  private of(principalId: number): string[] {
    return this.byPrincipal.get(principalId)?.tokens.split(" ") ?? [];
  }
}
