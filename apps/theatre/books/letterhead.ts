import { letterheadBytesMax } from "@lockstep/domain/ticketing/documents/documents-part";
import type { ServedBrand } from "@lockstep/gateway/brand";
import { Language, type Texts } from "../site/language.ts";
import type { Asset } from "../site/programme.ts";
import type { Venue } from "../site/venue.ts";

/** Parts of a venue that its bills show. */
export type Issuer = Pick<Venue, "name" | "address" | "timeZone" | "invoiceTerms" | "bankAccount"> &
  Partial<Pick<Venue, "language" | "languages">>;

/** What a document prints that the ticket office does not know. The history keeps it as JSON, so fields are only added. */
export interface Letterhead extends Pick<Issuer, "name" | "address" | "timeZone" | "invoiceTerms"> {
  readonly currency: Pick<Asset, "code" | "decimals">;
  readonly language: string;
  readonly texts: Partial<Texts>;
}

/** Issuer of a node without a site. It asks for the time zone late, since the first use of `Intl` would delay the start. */
export const UNNAMED_ISSUER: Issuer = {
  name: "",
  invoiceTerms: "",
  get timeZone() {
    return Intl.DateTimeFormat().resolvedOptions().timeZone;
  },
};

export const issuerWithoutSite = (brand: ServedBrand | undefined): Issuer =>
  brand === undefined ? UNNAMED_ISSUER : { ...UNNAMED_ISSUER, name: brand.name };

const WORDING: readonly (keyof Texts)[] = [
  "invoiceTitle",
  "creditNoteTitle",
  "order",
  "billItem",
  "billAmount",
  "invoiceTickets",
  "serviceFee",
  "total",
  "billNet",
  "billTax",
  "billPaid",
  "billDue",
  "invoiceTransfer",
  "invoiceHeld",
  "invoiceHeldEvent",
  "accountHolder",
  "transferReference",
  "scanToPay",
  "invoicePaid",
  "invoiceCancelled",
  "invoiceExpired",
];

/** @param code the buyer's language; the venue's own serves if it lacks that one */
export function languageOf({ languages, language = "" }: Issuer, code: string = ""): Language {
  return languages?.get(code) ?? languages?.get(language) ?? new Language("en", {});
}

export function letterheadOf(
  { name, address, timeZone, invoiceTerms }: Issuer,
  language: Language,
  { code, decimals }: Letterhead["currency"],
): Letterhead {
  const texts = Object.fromEntries(WORDING.map((key) => [key, language.template(key)]));
  return {
    name,
    ...(address !== undefined && { address }),
    timeZone,
    invoiceTerms,
    currency: { code, decimals },
    language: language.code,
    texts,
  };
}

/** @throws RangeError if the log cannot take it */
export function letterheadText(letterhead: Letterhead): string {
  const text = JSON.stringify(letterhead);
  const excess = Buffer.byteLength(text) - letterheadBytesMax;
  if (excess > 0) {
    throw new RangeError(`invoice.txt is ${excess} bytes too long to be kept with each invoice; shorten it`);
  }
  return text;
}
