import { type Extract, type ShownBooking, type Transfer, unsigned } from "./bookings.ts";

const ELEMENTS = {
  "camt.052": ["BkToCstmrAcctRpt", "Rpt"],
  "camt.053": ["BkToCstmrStmt", "Stmt"],
  "camt.054": ["BkToCstmrDbtCdtNtfctn", "Ntfctn"],
} as const;

export function writeCamt(extract: Extract, format: keyof typeof ELEMENTS, version: 2 | 8): string {
  const { number, iban, firstDay, lastDay, isInterim, openingCents, closingCents, bookings } = extract;
  const [message, list] = ELEMENTS[format];
  const balance = (type: string, cents: number, day: string): string =>
    tag("Bal", tag("Tp/CdOrPrtry/Cd", type), signed(cents), tag("Dt/Dt", day));
  const created = tag("CreDtTm", `${lastDay}T20:00:00Z`);
  const body = tag(
    list,
    tag("Id", `${number}`),
    created,
    tag("Acct/Id/IBAN", iban),
    format !== "camt.054" &&
      balance("OPBD", openingCents, firstDay) + balance(isInterim ? "ITBD" : "CLBD", closingCents, lastDay),
    bookings.map((booking) => `\n${entryOf(booking, iban, version)}`).join(""),
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:${format}.001.0${version}">${tag(message, tag("GrpHdr", tag("MsgId", `${number}`), created), body)}</Document>`;
}

function entryOf(
  { reference, day, valueDay, cents, transfers, count, fileId }: ShownBooking,
  ownIban: string,
  version: number,
): string {
  const original = transfers[0]?.takesBack;
  const file = tag("MsgId", fileId) + tag("PmtInfId", fileId);
  const family = tag(
    "Fmly",
    tag("Cd", (original?.cents ?? cents) < 0 ? "ICDT" : "RCDT"),
    tag("SubFmlyCd", original ? "RRTN" : "ESCT"),
  );
  return tag(
    "Ntry",
    signed(cents),
    original !== undefined && cents < 0 && tag("RvslInd", "true"),
    tag(version === 2 ? "Sts" : "Sts/Cd", "BOOK"),
    tag("BookgDt/Dt", day),
    tag("ValDt/Dt", valueDay),
    tag("AcctSvcrRef", reference),
    tag("BkTxCd/Domn", tag("Cd", "PMNT"), family),
    tag(
      "NtryDtls",
      count > 1 && tag("Btch", file, tag("NbOfTxs", `${count}`)),
      transfers.map((each) => detailsOf(each, fileId, ownIban, version)).join(""),
    ),
  );
}

function detailsOf(transfer: Transfer, fileId: string, ownIban: string, version: number): string {
  const { cents, reference, endToEnd, purpose, takesBack } = transfer;
  const party = (role: string, { name, iban }: Pick<Transfer, "name" | "iban">): string =>
    tag(version === 2 ? `${role}/Nm` : `${role}/Pty/Nm`, escaped(name)) + tag(`${role}Acct/Id/IBAN`, iban);
  const own = { name: "Account holder", iban: ownIban };
  // A return keeps the roles of the original.
  const [debtor, creditor] = (takesBack ?? transfer).cents < 0 ? [own, transfer] : [transfer, own];
  return tag(
    "TxDtls",
    tag(
      "Refs",
      tag("AcctSvcrRef", reference),
      tag("PmtInfId", fileId),
      tag("EndToEndId", escaped(endToEnd) || "NOTPROVIDED"),
    ),
    version === 2 ? tag("AmtDtls/TxAmt", amount(cents)) : signed(cents),
    tag("RltdPties", party("Dbtr", debtor), party("Cdtr", creditor)),
    tag("RmtInf/Ustrd", escaped(purpose)),
    takesBack !== undefined && cents > 0 && tag("RtrInf/Rsn/Cd", "AC04"),
  );
}

/** Writes nested elements, unless they would be empty. */
function tag(path: string, ...children: readonly (string | false)[]): string {
  const content = children.filter(Boolean).join("");
  return content && path.split("/").reduceRight((inner, name) => `<${name}>${inner}</${name}>`, content);
}

const amount = (cents: number): string => `<Amt Ccy="EUR">${unsigned(cents, ".")}</Amt>`;
const signed = (cents: number): string => amount(cents) + tag("CdtDbtInd", cents < 0 ? "DBIT" : "CRDT");
const escaped = (text: string): string =>
  text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
