import { key, list, StoredEntity, text } from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { isEncrypted, personOf } from "../../contract/values/personal.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { PERSONAL_DATA } from "../ticketing-versions.ts";

/** Most people and accounts with links, and most links of each. The oldest make room. */
const ownersMax = 1_000_000;
const linksMax = 1_000;

/**
 * Further keys that an erasure has to destroy, although the office no longer has what they encrypt: those of the holds for which
 * an account gave answers. Earlier versions have also noted aliases (legacy/shared-keys.ts). Links outlive shows, as the log does.
 */
export class KeyLinks {
  readonly byOwner: Map<string, readonly string[]> = new Map();

  /** Notes that the person of a personal value was also known by another one. */
  addAlias(value: string, alias: string): void {
    if (!isEncrypted(value) || !isEncrypted(alias)) return;
    const [person, other] = [personOf(value), personOf(alias)];
    const isKnown = this.byOwner.get(person)?.some((each) => personOf(each) === other) === true;
    if (other !== person && !isKnown) this.add(person, alias);
  }

  aliasesOf(value: string): readonly string[] {
    return this.byOwner.get(personOf(value)) ?? [];
  }

  takeAliases(value: string): readonly string[] {
    return this.take(personOf(value));
  }

  addHold(accountId: number, holdId: number): void {
    const owner = `account ${accountId}`;
    if (this.byOwner.get(owner)?.includes(`${holdId}`) !== true) this.add(owner, `${holdId}`);
  }

  takeHolds(accountId: number): number[] {
    return this.take(`account ${accountId}`).map(Number);
  }

  private add(owner: string, link: string): void {
    this.byOwner.set(owner, [...(this.byOwner.get(owner) ?? []), link].slice(-linksMax));
    if (this.byOwner.size > ownersMax) this.byOwner.delete(this.byOwner.keys().next().value!);
  }

  private take(owner: string): readonly string[] {
    const links = this.byOwner.get(owner) ?? [];
    this.byOwner.delete(owner);
    return links;
  }
}

export const keyLinksPart: StatePart<TicketingState> = mapPartOf(
  new StoredEntity("keyLinks", { nth: key, owner: text, links: list("linkCount", { link: text }) }),
  ({ office }) => office.keyLinks.byOwner,
  (owner, links, nth) => ({ nth, owner, links: links.map((link) => ({ link })) }),
  ({ office }, { owner, links }) =>
    office.keyLinks.byOwner.set(
      owner,
      links.map(({ link }) => link),
    ),
  { since: PERSONAL_DATA },
);
