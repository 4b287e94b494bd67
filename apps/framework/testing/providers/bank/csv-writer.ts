import { type Extract, unsigned } from "./bookings.ts";
import type { BankHabits } from "./habits.ts";

const ENGLISH = {
  header:
    "Transaction ID,Date,Type,Name,Counterparty IBAN,Reference,End-to-end ID,Batch ID,Amount,Currency,Balance",
  types: { single: "Transfer", batch: "Batch", back: "Return" },
  transfers: "transfers",
  separator: ",",
  mark: ".",
};
const GERMAN = {
  header:
    "Umsatz-ID,Buchungstag,Umsatzart,Name,IBAN Zahlungsbeteiligter,Verwendungszweck,Kundenreferenz (End-to-End),Sammlerreferenz,Betrag,Währung,Saldo",
  types: { single: "Überweisung", batch: "Sammelbuchung", back: "Rückbuchung" },
  transfers: "Posten",
  separator: ";",
  mark: ",",
};

export function writeCsv({ openingCents, bookings }: Extract, { csv, of }: BankHabits): string {
  const { header, types, transfers, separator, mark } = csv.isGerman ? GERMAN : ENGLISH;
  const signed = (cents: number): string => (cents < 0 ? "-" : "+") + unsigned(cents, mark);
  let balance = openingCents;
  const rows = bookings.map(({ reference, day, cents, count, fileId, transfers: shown }) => {
    const {
      name = "",
      iban = "",
      purpose = `${count} ${transfers}`,
      endToEnd = "",
      takesBack,
    } = shown.at(0) ?? {};
    const type = types[count > 1 ? "batch" : takesBack ? "back" : "single"];
    const date = csv.isGerman ? day.split("-").toReversed().join(".") : day;
    balance += cents;
    return [
      reference,
      date,
      type,
      name,
      iban,
      purpose,
      endToEnd,
      fileId,
      signed(cents),
      "EUR",
      signed(balance),
    ];
  });
  return [header.split(","), ...(csv.isNewestFirst ? rows.toReversed() : rows)]
    .map((cells) => cells.slice(of.CSV.hasEntryReference ? 0 : 1, csv.hasBalance ? undefined : -1))
    .map((cells) => cells.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(separator))
    .join("\r\n");
}
