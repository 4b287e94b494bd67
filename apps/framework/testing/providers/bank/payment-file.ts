import { sumOf, type TransferOrder } from "./bookings.ts";

export interface PaymentFile {
  readonly id: string;
  readonly orders: readonly TransferOrder[];
  /** The first rule that it breaks. */
  readonly fault: string | undefined;
}

/** Countries with the lengths of their IBANs. */
const EEA =
  "AT20 BE16 BG22 CY28 CZ24 DE22 DK18 EE20 ES24 FI18 FR27 GR27 HR21 HU28 IE22 IS26 IT27 LI21 LT20 LU20 LV21 MT31 NL18 NO15 PL28 PT25 RO24 SE24 SI19 SK24";
const SEPA = `${EEA} AD24 AL28 CH21 GB22 GI23 MC27 MD24 ME22 MK19 RS22 SM27 VA22`.split(" ");

/** Reads and checks a pain.001 file with SEPA transfers. */
export function readPaymentFile(xml: string, ownIban: string): PaymentFile {
  const id = inside(xml, "MsgId");
  const transfers = xml.split("<CdtTrfTxInf>").slice(1);
  const orders = transfers.map((each) => ({
    cents: -centsIn(inside(each, "InstdAmt")),
    name: inside(each, "Nm"),
    iban: inside(each, "IBAN"),
    purpose: inside(each, "Ustrd"),
    endToEnd: inside(each, "EndToEndId"),
  }));
  const ibans = [ownIban, ...orders.map(({ iban }) => iban)];
  const hasAddress = ["TwnNm", "Ctry"].every((name) => inside(inside(xml, "Dbtr"), name) !== "");
  const rules = {
    format: xml.includes("xsd:pain.001.001.09") && xml.trimEnd().endsWith("</Document>"),
    account: inside(inside(xml, "DbtrAcct"), "IBAN") === ownIban,
    count: orders.length > 0 && Number(inside(xml, "NbOfTxs")) === orders.length,
    amount: orders.every(({ cents }) => cents < 0) && transfers.every((each) => each.includes('Ccy="EUR"')),
    sum: centsIn(inside(xml, "CtrlSum")) === -sumOf(orders),
    id: isText(id, 35) && orders.every(({ endToEnd }) => isText(endToEnd, 35)),
    name: orders.every(({ name }) => isText(name, 70) && /[a-z]/i.test(name)),
    purpose: orders.every(({ purpose }) => purpose === "" || isText(purpose, 140)),
    IBAN: ibans.every(
      (iban) =>
        SEPA.includes(iban.slice(0, 2) + iban.length) && ibanOf(iban.slice(0, 2), iban.slice(4)) === iban,
    ),
    address: hasAddress || ibans.every((iban) => EEA.includes(iban.slice(0, 2))),
  };
  return { id, orders, fault: Object.entries(rules).find(([, isKept]) => !isKept)?.[0] };
}

/** Adds the check digits to a national account number. */
export function ibanOf(country: string, number: string): string {
  const values = Array.from(`${number}${country}00`, (sign) => Number.parseInt(sign, 36));
  const remainder = values.reduce((rest, value) => (rest * (value < 10 ? 10 : 100) + value) % 97, 0);
  return country + String(98 - remainder).padStart(2, "0") + number;
}

const inside = (xml: string, name: string): string =>
  new RegExp(`<${name}(?: [^>]*)?>(.*?)</${name}>`, "s").exec(xml)?.[1] ?? "";
const centsIn = (text: string): number =>
  /^\d{1,9}(\.\d\d?)?$/.test(text) ? Math.round(100 * Number(text)) : NaN;
const isText = (text: string, lengthMax: number): boolean =>
  text.length <= lengthMax && /^[A-Za-z\d /?:().,'+-]+$/.test(text);
