import type { BankAccount } from "@lockstep/domain/contract/values/iban";
import { writeDecimal } from "@lockstep/gateway/client/units/decimals";

/** A SEPA credit transfer, which is always in euros. */
export interface CreditTransfer {
  readonly to: BankAccount;
  readonly cents: number;
}

export interface TransferBatch {
  /** At most 35 characters. Banks use it to notice a file that is uploaded twice. */
  readonly id: string;
  readonly from: BankAccount;
  readonly createdAt: Date;
  /** Euros by default. In another currency, `cents` are its minor units, and the transfers are not SEPA's. */
  readonly currency?: { readonly code: string; readonly decimals: number };
  readonly transfers: readonly (CreditTransfer & { readonly id: string; readonly purpose: string })[];
}

const EURO = { code: "EUR", decimals: 2 };
const NAME_LENGTH_MAX = 70;
const PURPOSE_LENGTH_MAX = 140;
/** Letters that Unicode does not decompose. */
const SPELLINGS: Readonly<Record<string, string>> = {
  ß: "ss",
  æ: "ae",
  Æ: "Ae",
  œ: "oe",
  Œ: "Oe",
  ø: "o",
  Ø: "O",
  ł: "l",
  Ł: "L",
  đ: "d",
  Đ: "D",
  ı: "i",
  "&": "+",
  "’": "'",
};

/**
 * Writes the text of an EPC QR code (EPC069-12, version 2), from which a banking app fills in a transfer. The code must
 * have error correction level M.
 *
 * @param reference an ISO 11649 reference
 */
export function epcCode({ to, cents }: CreditTransfer, reference: string): string {
  const name = Array.from(to.holder.replaceAll(/\s+/g, " ")).slice(0, NAME_LENGTH_MAX).join("");
  return [
    "BCD",
    "002",
    "1",
    "SCT",
    "",
    name,
    to.iban,
    `EUR${writeDecimal(cents, EURO.decimals)}`,
    "",
    reference.replaceAll(" ", ""),
  ].join("\n");
}

/** Writes transfers as a pain.001.001.09 file, for upload to online banking. The bank is asked to book each by itself. */
export function pain001({ id, from, createdAt, transfers, currency = EURO }: TransferBatch): string {
  const isSepa = currency.code === EURO.code;
  const written = (amount: number): string => writeDecimal(amount, currency.decimals);
  const total = transfers.reduce((sum, { cents }) => sum + cents, 0);
  const totals = `<NbOfTxs>${transfers.length}</NbOfTxs><CtrlSum>${written(total)}</CtrlSum>`;
  const entries = transfers.map(
    (transfer) => `
      <CdtTrfTxInf>
        <PmtId><EndToEndId>${latin(transfer.id, 35)}</EndToEndId></PmtId>
        <Amt><InstdAmt Ccy="${currency.code}">${written(transfer.cents)}</InstdAmt></Amt>
        ${party("Cdtr", transfer.to)}
        <RmtInf><Ustrd>${latin(transfer.purpose, PURPOSE_LENGTH_MAX)}</Ustrd></RmtInf>
      </CdtTrfTxInf>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">
  <CstmrCdtTrfInitn>
    <GrpHdr>
      <MsgId>${latin(id, 35)}</MsgId>
      <CreDtTm>${createdAt.toISOString().slice(0, 19)}Z</CreDtTm>
      ${totals}
      <InitgPty><Nm>${latin(from.holder, NAME_LENGTH_MAX)}</Nm></InitgPty>
    </GrpHdr>
    <PmtInf>
      <PmtInfId>${latin(id, 35)}</PmtInfId>
      <PmtMtd>TRF</PmtMtd>
      <BtchBookg>false</BtchBookg>
      ${totals}
      <PmtTpInf><SvcLvl><Cd>${isSepa ? "SEPA" : "NURG"}</Cd></SvcLvl></PmtTpInf>
      <ReqdExctnDt><Dt>${createdAt.toISOString().slice(0, 10)}</Dt></ReqdExctnDt>
      ${party("Dbtr", from)}
      <DbtrAgt><FinInstnId><Othr><Id>NOTPROVIDED</Id></Othr></FinInstnId></DbtrAgt>
      <ChrgBr>${isSepa ? "SLEV" : "SHAR"}</ChrgBr>${entries.join("")}
    </PmtInf>
  </CstmrCdtTrfInitn>
</Document>
`;
}

function party(role: "Dbtr" | "Cdtr", { holder, iban }: BankAccount): string {
  const account = `<${role}Acct><Id><IBAN>${latin(iban, 34)}</IBAN></Id></${role}Acct>`;
  return `<${role}><Nm>${latin(holder, NAME_LENGTH_MAX)}</Nm></${role}>${account}`;
}

/** Reduces a text to the characters that every SEPA bank must accept, none of which needs escaping in XML. */
function latin(text: string, lengthMax: number): string {
  const letters = text.normalize("NFKD").replaceAll(/\p{M}/gu, "").replaceAll(/\s+/g, " ").trim();
  return (
    letters.replaceAll(/[^A-Za-z\d /?:().,'+-]/gu, (sign) => SPELLINGS[sign] ?? ".").slice(0, lengthMax) ||
    "."
  );
}
