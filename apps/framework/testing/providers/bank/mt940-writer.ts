import { dayAfter, type Extract, type ShownBooking, unsigned } from "./bookings.ts";
import type { BankHabits } from "./habits.ts";

export function writeMt940(extract: Extract, dialect: BankHabits["mt940Dialect"]): string {
  const { number, iban, firstDay, lastDay, isInterim, openingCents, closingCents, bookings } = extract;
  const balance = (cents: number, day: string): string =>
    `${cents < 0 ? "D" : "C"}${short(day)}EUR${unsigned(cents, ",")}`;
  const entries = bookings.flatMap((booking) => {
    const { day, valueDay, cents, reference, transfers } = booking;
    const mark = cents > 0 ? "C" : transfers[0]?.takesBack ? "RC" : "D";
    const [type, information] = dialect === "german" ? ["NTRF", german(booking)] : ["NOV ", dutch(booking)];
    return [
      `:61:${short(valueDay)}${short(day).slice(2)}${mark}${unsigned(cents, ",")}${type}NONREF${reference && `//${reference}`}`,
      `:86:${pieces(information, 65).join("\r\n")}`,
    ];
  });
  return [
    ":20:STATEMENT",
    `:25:${iban}`,
    `:28C:${number}`,
    `:60F:${balance(openingCents, dayAfter(firstDay, -1))}`,
    ...entries,
    `:62${isInterim ? "M" : "F"}:${balance(closingCents, lastDay)}`,
    "-",
  ].join("\r\n");
}

function german({ cents, count, fileId, transfers: [transfer] }: ShownBooking): string {
  const numbered = (first: number, ...texts: string[]): string =>
    texts
      .flatMap((text) => pieces(text, 27))
      .map((piece, at) => `?${at < 10 ? first + at : 50 + at}${piece}`)
      .join("");
  const file = fileId && `KREF+${fileId}`;
  if (transfer === undefined) {
    return `${cents < 0 ? 191 : 194}?00SAMMLER${numbered(20, file, `ANZAHL ${count}`)}`;
  }
  const { endToEnd, purpose, iban, name, takesBack } = transfer;
  const type = cents < 0 ? "116?00UEBERWEISUNG" : takesBack ? "159?00RETOURE" : "166?00GUTSCHRIFT";
  return (
    type +
    numbered(20, `EREF+${endToEnd || "NOTPROVIDED"}`, file, `SVWZ+${purpose}`) +
    (iban && `?31${iban}`) +
    numbered(32, name)
  );
}

function dutch({ count, fileId, transfers: [transfer] }: ShownBooking): string {
  const coded = (code: string, value: string): string => value && `/${code}/${value}/`;
  if (transfer === undefined) return coded("PREF", fileId || "NOTPROVIDED") + coded("NRTX", `${count}`);
  const { endToEnd, purpose, iban, name, takesBack } = transfer;
  return [
    coded("RTRN", takesBack ? "AC04" : ""),
    coded("EREF", endToEnd),
    coded("PREF", fileId),
    coded("CNTP", `${iban}//${name}/`),
    coded("REMI", `USTD//${purpose}`),
  ].join("");
}

const short = (day: string): string => day.slice(2).replaceAll("-", "");
const pieces = (text: string, length: number): string[] =>
  text.match(new RegExp(`.{1,${length}}`, "gu")) ?? [];
