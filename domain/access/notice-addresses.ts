import type { Context, StateReader, StateWriter } from "../contract/context.ts";
import { key, StoredEntity, type StoredIn, text } from "../contract/services/state/stored-entity.ts";
import { isUtf8Text, searchForm } from "../contract/values/text.ts";
import { type Decoder, encoders } from "./access-messages.ts";

const stored = new StoredEntity("noticeAddress", { principalId: key, mail: text });
type Chosen = Readonly<StoredIn<typeof stored>>;

/** SMTP's limit. An identity may be longer. */
const MAIL_BYTES = 254;

/**
 * Decides where a principal's emails go: to an address that an operator has chosen, or else to the oldest one with which it signs in.
 *
 * Invariant: nothing goes to an address after it was unlinked. Cold path.
 */
export class NoticeAddresses {
  private readonly chosen = new Map<number, Chosen>();

  constructor(private readonly signInAddressOf: (principalId: number) => string | undefined) {}

  /** Accounts may belong to a principal without an entry, so this takes any id. */
  onSetNoticeAddress(command: Decoder<"SetNoticeAddress">, context: Context): void {
    const { principalId } = command;
    const mail = command.mail.trim();
    if (mail === "" || mail === this.signInAddressOf(principalId)) this.chosen.delete(principalId);
    else this.chosen.set(principalId, { principalId, mail });
    new encoders.PrincipalStored().reply(context).principalId = principalId;
  }

  onNoticeAddresses(query: Decoder<"NoticeAddresses">, context: Context): void {
    const { principals, words } = query.toObject();
    const wanted = searchForm(words).trim().split(/\s+/);
    const addresses = principals.flatMap(({ principalId }) => {
      const mail = this.chosen.get(principalId)?.mail ?? this.signInAddressOf(principalId);
      const isListed = mail !== undefined && wanted.some((word) => searchForm(mail).includes(word));
      return isListed && isUtf8Text(mail, MAIL_BYTES) ? [{ principalId, mail }] : [];
    });
    new encoders.NoticeAddressList().reply(context).set({ addresses });
  }

  /** Forgets the chosen address. @param only forgets it only if it is this one */
  forget(principalId: number, only?: string): void {
    const isMeant =
      only === undefined || only.toLowerCase() === this.chosen.get(principalId)?.mail.toLowerCase();
    if (isMeant) this.chosen.delete(principalId);
  }

  /** Lists the chosen addresses, which are replaced and never changed. */
  rows(): Iterable<object> {
    return this.chosen.values();
  }

  write(writer: StateWriter, version: number, rows: Iterable<object>): void {
    stored.write(writer, version, rows as Iterable<Chosen>);
  }

  read(reader: StateReader, version: number): void {
    for (const one of stored.read(reader, version)) this.chosen.set(one.principalId, one);
  }
}
