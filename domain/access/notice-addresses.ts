import type { Context, StateReader, StateWriter } from "../contract/context.ts";
import { IndexedRows } from "../contract/services/state/indexed-rows.ts";
import { key, StoredEntity, type StoredIn, text } from "../contract/services/state/stored-entity.ts";
import { isEncrypted } from "../contract/values/personal.ts";
import { isUtf8Text, searchForm } from "../contract/values/text.ts";
import { type Decoder, encoders } from "./access-messages.ts";
import { ADDRESSES_MAX } from "./notice-part.ts";

const stored = new StoredEntity("noticeAddress", { principalId: key, mail: text });
type Chosen = Readonly<StoredIn<typeof stored>>;

/** SMTP's limit. An identity may be longer. */
const MAIL_BYTES = 254;
/** A reply has 64 KiB, and a token is longer than its address. */
const LISTED_BYTES = 60_000;

/**
 * Decides where a principal's emails go: to an address that an operator has chosen, or else to the oldest one with which it signs in.
 *
 * Invariant: nothing goes to an address after it was unlinked. Cold path.
 */
export class NoticeAddresses {
  private readonly chosen = new IndexedRows<number, Chosen>({ byMail: ["mail"] });

  constructor(
    private readonly signInAddressOf: (principalId: number) => string | undefined,
    private readonly onReplaced?: (context: Context, principalId: number, mail: string | undefined) => void,
    private readonly signsInWith: (mail: string) => number = () => 0,
  ) {}

  /** Accounts may belong to a principal without an entry, so this takes any id. */
  onSetNoticeAddress(command: Decoder<"SetNoticeAddress">, context: Context): void {
    const { principalId } = command;
    const mail = command.mail.trim();
    this.onReplaced?.(context, principalId, this.chosen.get(principalId)?.mail);
    if (mail === "" || mail === this.signInAddressOf(principalId)) this.chosen.delete(principalId);
    else this.chosen.set(principalId, { principalId, mail });
    new encoders.PrincipalStored().reply(context).principalId = principalId;
  }

  onNoticeAddresses(query: Decoder<"NoticeAddresses">, context: Context): void {
    const { principals, words } = query.toObject();
    const wanted = searchForm(words).trim().split(/\s+/);
    let bytes = 0;
    const addresses = principals.flatMap(({ principalId }) => {
      const mail = this.chosen.get(principalId)?.mail ?? this.signInAddressOf(principalId);
      if (mail === undefined) return [];
      const isListed =
        isEncrypted(mail) ||
        (wanted.some((word) => searchForm(mail).includes(word)) && isUtf8Text(mail, MAIL_BYTES));
      return isListed && (bytes += mail.length) <= LISTED_BYTES ? [{ principalId, mail }] : [];
    });
    new encoders.NoticeAddressList().reply(context).set({ addresses });
  }

  onNoticeRecipients({ mail }: Decoder<"NoticeRecipients">, context: Context): void {
    const limit = Math.min(ADDRESSES_MAX - 1, Math.floor(LISTED_BYTES / (mail.length + 8)));
    const addresses = this.chosen.find("byMail", { mail }, { limit }).map(([, chosen]) => chosen);
    const principalId = this.signsInWith(mail);
    if (this.chosen.get(principalId) === undefined && this.signInAddressOf(principalId) === mail) {
      addresses.push({ principalId, mail });
    }
    new encoders.NoticeAddressList().reply(context).set({ addresses });
  }

  /**
   * Forgets the chosen address.
   *
   * @param only forgets it only if it may be this one. A token and a plain address cannot be compared.
   * @returns the forgotten one
   */
  forget(principalId: number, only?: string): string | undefined {
    const { mail } = this.chosen.get(principalId) ?? {};
    if (mail === undefined) return undefined;
    const isMeant =
      only === undefined ||
      only.toLowerCase() === mail.toLowerCase() ||
      (isEncrypted(mail) ? only.includes("@") : isEncrypted(only));
    if (!isMeant) return undefined;
    this.chosen.delete(principalId);
    return mail;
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
