import { writeDecimal } from "@lockstep/gateway/client/units/decimals";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import {
  checkAccount,
  checkPayee,
  isSepaAccount,
  NAME_LENGTH_MAX,
  type Party,
  type PartyCheck,
  type PostalAddress,
} from "./payee.ts";
import { sepaText } from "./sepa-text.ts";

/** A SEPA credit transfer, which is always in euros. */
export interface CreditTransfer {
  readonly to: Party;
  readonly cents: number;
}

export interface TransferBatch {
  /** At most 35 characters. Banks use it to notice a file that is uploaded twice. */
  readonly id: string;
  readonly from: Party;
  readonly createdAt: Date;
  /** Zone on whose day of `createdAt` the bank is asked to pay. By default, that of the paying account's country. */
  readonly timeZone?: string | undefined;
  /** Euros by default. In another currency, `cents` are its minor units, and the transfers are not SEPA's. */
  readonly currency?: { readonly code: string; readonly decimals: number };
  readonly transfers: readonly (CreditTransfer & { readonly id: string; readonly purpose: string })[];
}

/** A payment file that a bank would refuse. The message names the transfer and the remedy. */
export class PaymentFileError extends CodedError {
  constructor(problem: string) {
    super("PAYMENT_FILE", problem);
  }
}

/** Largest amount of a SEPA transfer. */
export const CENTS_MAX = 99_999_999_999;

const EURO = { code: "EUR", decimals: 2 };
const PURPOSE_LENGTH_MAX = 140;
/** An id neither begins nor ends with a slash, and has no two in a row. */
const ID = /^(?!\/|.*\/(\/|$))[A-Za-z\d /?:().,'+-]{1,35}$/;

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

/**
 * Writes transfers as a pain.001.001.09 file, for upload to online banking. The bank is asked to book each by itself.
 *
 * @throws PaymentFileError rather than write a transfer for which the bank would refuse the file
 */
export function pain001(batch: TransferBatch): string {
  const { id, createdAt, transfers, currency = EURO } = batch;
  const from = accepted(checkAccount(batch.from), "The paying account");
  const isSepa = isSepaAccount(from, currency.code);
  checkTransfers(batch, isSepa ? CENTS_MAX : Number.MAX_SAFE_INTEGER);
  const written = (amount: number): string => writeDecimal(amount, currency.decimals);
  const total = transfers.reduce((sum, { cents }) => sum + cents, 0);
  const totals = `<NbOfTxs>${transfers.length}</NbOfTxs><CtrlSum>${written(total)}</CtrlSum>`;
  const entries = transfers.map(
    (transfer) => `
      <CdtTrfTxInf>
        <PmtId><EndToEndId>${transfer.id}</EndToEndId></PmtId>
        <Amt><InstdAmt Ccy="${currency.code}">${written(transfer.cents)}</InstdAmt></Amt>
        ${party("Cdtr", accepted(checkPayee(transfer.to, from, currency.code), `Transfer ${transfer.id}`))}
        <RmtInf><Ustrd>${sepaText(transfer.purpose, PURPOSE_LENGTH_MAX) || transfer.id}</Ustrd></RmtInf>
      </CdtTrfTxInf>`,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">
  <CstmrCdtTrfInitn>
    <GrpHdr>
      <MsgId>${id}</MsgId>
      <CreDtTm>${createdAt.toISOString().slice(0, 19)}Z</CreDtTm>
      ${totals}
      <InitgPty><Nm>${from.holder}</Nm></InitgPty>
    </GrpHdr>
    <PmtInf>
      <PmtInfId>${id}</PmtInfId>
      <PmtMtd>TRF</PmtMtd>
      <BtchBookg>false</BtchBookg>
      ${totals}
      <PmtTpInf><SvcLvl><Cd>${isSepa ? "SEPA" : "NURG"}</Cd></SvcLvl></PmtTpInf>
      <ReqdExctnDt><Dt>${executionDay(batch, from)}</Dt></ReqdExctnDt>
      ${party("Dbtr", from)}
      <DbtrAgt><FinInstnId><Othr><Id>NOTPROVIDED</Id></Othr></FinInstnId></DbtrAgt>
      <ChrgBr>${isSepa ? "SLEV" : "SHAR"}</ChrgBr>${entries.join("")}
    </PmtInf>
  </CstmrCdtTrfInitn>
</Document>
`;
}

/** Some banks refuse a day that is over, so of a country's several zones the easternmost counts. */
function executionDay({ createdAt, timeZone }: TransferBatch, { iban }: Party): string {
  // TypeScript's library lacks the method.
  const country = new Intl.Locale(`und-${iban.slice(0, 2)}`) as unknown as { getTimeZones(): string[] };
  const zones = timeZone === undefined ? country.getTimeZones() : [timeZone];
  const days = zones.map((zone) =>
    createdAt.toTemporalInstant().toZonedDateTimeISO(zone).toPlainDate().toString(),
  );
  return days.toSorted().at(-1) ?? createdAt.toISOString().slice(0, 10);
}

function checkTransfers({ id, transfers }: TransferBatch, amountMax: number): void {
  const ids = transfers.map((each) => each.id);
  const badId = [id, ...ids].find((each) => !ID.test(each));
  if (badId !== undefined) throw new PaymentFileError(`"${badId}" is not an id that banks accept.`);
  if (ids.length === 0) throw new PaymentFileError("The file has no transfers to pay.");
  if (new Set(ids).size < ids.length) throw new PaymentFileError("Two transfers have the same id.");
  const bad = transfers.find(({ cents }) => !Number.isInteger(cents) || cents < 1 || cents > amountMax);
  if (bad !== undefined) {
    throw new PaymentFileError(`Transfer ${bad.id}: A bank cannot pay this amount in one transfer.`);
  }
}

function accepted(check: PartyCheck, subject: string): Party {
  if ("problem" in check) throw new PaymentFileError(`${subject}: ${check.problem}`);
  return check;
}

function party(role: "Dbtr" | "Cdtr", { holder, iban, postalAddress }: Party): string {
  const account = `<${role}Acct><Id><IBAN>${iban}</IBAN></Id></${role}Acct>`;
  return `<${role}><Nm>${holder}</Nm>${postalAddress ? address(postalAddress) : ""}</${role}>${account}`;
}

/** Banks refuse an address without elements for town and country. A street with its number is a line of a hybrid address. */
function address({ street, postcode, town, country }: PostalAddress): string {
  const element = (name: string, text: string): string => (text === "" ? "" : `<${name}>${text}</${name}>`);
  return element(
    "PstlAdr",
    element("PstCd", postcode) +
      element("TwnNm", town) +
      element("Ctry", country) +
      element("AdrLine", street),
  );
}
