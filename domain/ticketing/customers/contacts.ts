import { key, number, StoredEntity, text } from "../../contract/services/state/stored-entity.ts";
import { partOf, type StatePart } from "../../contract/services/state/stored-state.ts";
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

/** Time after which the office forgets a contact: a show is announced at most some seasons ahead. */
export const contactKeptUs: number = 730 * 86_400_000_000;

/** Names and email addresses of customers, by account, in the order in which they were given. */
export class Contacts {
  readonly byAccount: Map<number, Contact> = new Map();

  constructor(private readonly max: number = ticketingLimits.contactsMax) {}

  /** Finds the accounts of an email address, the newest last. Reads all contacts. */
  accountsOf(mail: string): number[] {
    const wanted = addressKey(mail);
    return [...this.byAccount].flatMap(([accountId, contact]) =>
      wanted !== "" && addressKey(contact.mail) === wanted ? [accountId] : [],
    );
  }

  /** @returns accounts whose contacts the office has forgotten */
  store(accountId: number, { name, mail }: Pick<Contact, "name" | "mail">, now: number): number[] {
    const forgotten: number[] = [];
    this.byAccount.delete(accountId);
    if (name !== "" || mail !== "") this.byAccount.set(accountId, { name, mail, givenAt: now });
    for (const [oldest, { givenAt }] of this.byAccount) {
      if (givenAt + contactKeptUs > now && this.byAccount.size <= this.max) break;
      this.byAccount.delete(oldest);
      forgotten.push(oldest);
    }
    return forgotten;
  }
}

export const contactsPart: StatePart<TicketingState> = partOf(
  // Snapshots keep the order of the contacts.
  new StoredEntity("contact", { nth: key, accountId: number, name: text, mail: text, givenAt: number }),
  ({ office }) =>
    Array.from(office.contacts.byAccount).map(([accountId, contact], nth) => ({
      nth,
      accountId,
      ...contact,
    })),
  ({ office }, { nth: _nth, accountId, ...contact }) => office.contacts.byAccount.set(accountId, contact),
  { since: CONTACTS },
);
