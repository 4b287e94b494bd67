import { key, number, StoredEntity, text } from "../../contract/services/state/stored-entity.ts";
import { mapPartOf, type StatePart } from "../../contract/services/state/stored-state.ts";
import { IdIndex } from "../../contract/values/id-index.ts";
import { hasPlain } from "./plain-texts.ts";
import type { TicketingState } from "../office/ticketing-state.ts";
import { ticketingLimits } from "../ticketing-limits.ts";
import { CONTACTS } from "../ticketing-versions.ts";
import { addressKey } from "../orders/order-book.ts";

interface Contact {
  readonly name: string;
  readonly mail: string;
  /** Cluster time at which the customer gave them. */
  readonly givenAt: number;
}

interface PlacedContact extends Contact {
  /** Rises in the order of the contacts. Only that order is part of the state. */
  readonly place: number;
}

/** Time after which the office forgets a contact: a show is announced at most some seasons ahead. */
export const contactKeptUs: number = 730 * 86_400_000_000;

/** Names and email addresses of customers, by account, in the order in which they were given. */
export class Contacts {
  /** Only `set` and `delete` may change it. */
  readonly byAccount: Map<number, PlacedContact> = new Map();
  /** Accounts whose contacts are not encrypted yet. */
  readonly plainIds: Set<number> = new Set();
  private readonly byAddress = new IdIndex<string>();
  private placeCount = 0;

  constructor(private readonly max: number = ticketingLimits.contactsMax) {}

  /** Finds the accounts of an email address, the newest last. */
  accountsOf(mail: string): number[] {
    const placeOf = (accountId: number): number => this.byAccount.get(accountId)!.place;
    return this.byAddress.of(addressKey(mail)).sort((one, other) => placeOf(one) - placeOf(other));
  }

  /** @returns accounts whose contacts the office has forgotten */
  store(accountId: number, { name, mail }: Pick<Contact, "name" | "mail">, now: number): number[] {
    const forgotten: number[] = [];
    this.delete(accountId);
    if (name !== "" || mail !== "") this.set(accountId, { name, mail, givenAt: now });
    for (const [oldest, { givenAt }] of this.byAccount) {
      if (givenAt + contactKeptUs > now && this.byAccount.size <= this.max) break;
      this.delete(oldest);
      forgotten.push(oldest);
    }
    return forgotten;
  }

  /** Adds a contact, or replaces it in its place. */
  set(accountId: number, { name, mail, givenAt }: Contact): void {
    const place = this.byAccount.get(accountId)?.place ?? this.placeCount++;
    this.unlist(accountId);
    this.byAccount.set(accountId, { name, mail, givenAt, place });
    if (mail !== "") this.byAddress.add(addressKey(mail), accountId);
    if (hasPlain({ name, mail })) this.plainIds.add(accountId);
  }

  delete(accountId: number): void {
    this.unlist(accountId);
    this.byAccount.delete(accountId);
  }

  private unlist(accountId: number): void {
    this.plainIds.delete(accountId);
    const contact = this.byAccount.get(accountId);
    if (contact !== undefined) this.byAddress.delete(addressKey(contact.mail), accountId);
  }
}

export const contactsPart: StatePart<TicketingState> = mapPartOf(
  // Snapshots keep the order of the contacts.
  new StoredEntity("contact", { nth: key, accountId: number, name: text, mail: text, givenAt: number }),
  ({ office }) => office.contacts.byAccount,
  (accountId, contact, nth) => ({ nth, accountId, ...contact }),
  ({ office }, contact) => office.contacts.set(contact.accountId, contact),
  { since: CONTACTS },
);
