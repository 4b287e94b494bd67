import { countrySpecs } from "ibantools";
import { expect, test } from "vitest";
import { checkAccount, checkPayee, type Party } from "../features/bank/payee.ts";
import { sepaText } from "../features/bank/sepa-text.ts";
import { CENTS_MAX, pain001, type TransferBatch } from "../features/bank/sepa.ts";

function accountIn(
  country: string,
  number: string = "7".padStart(countrySpecs[country]!.chars! - 4, "0"),
): Party {
  const digits = Array.from(`${number}${country}00`, (sign) => Number.parseInt(sign, 36)).join("");
  return {
    iban: country + String(98n - (BigInt(digits) % 97n)).padStart(2, "0") + number,
    holder: "Ann Lee",
  };
}

const VENUE = accountIn("DE");
const postalAddress = { street: "Große Straße 5", postcode: "50667", town: "Köln", country: "de" };
const TRANSFER = { id: "refund-1", to: accountIn("FR"), cents: 100, purpose: "Refund" };
const fileWith = (changes: Partial<TransferBatch>): string =>
  pain001({ id: "file-1", from: VENUE, createdAt: new Date(0), transfers: [TRANSFER], ...changes });

test.each([
  ["Γιώργος Παπαδόπουλος", "Giorgos Papadopoulos"],
  ["Иван Петров", "Ivan Petrov"],
  ["Þóra Łęcka-Weiß", "Thora Lecka-Weiss"],
  ["O’Neil & Søn <GmbH> 🎭", "O'Neil + Son GmbH"],
  ["Zoe\u0308\n Ħili", "Zoe Hili"],
])("the holder %j is written %j", (holder, written) => {
  expect(checkAccount({ ...VENUE, holder })).toEqual({ ...VENUE, holder: written });
});

test.each(["山田 太郎", "محمد Ali", "שרה", "...", "", "🎭", "M\uFFFDller"])(
  "the holder %j is asked for in Latin letters",
  (holder) => {
    expect(checkPayee({ ...VENUE, holder }, VENUE)).toMatchObject({ field: "holder" });
  },
);

test("every character ends within SEPA's set, where a second transliteration leaves it", () => {
  const text = sepaText(
    Array.from({ length: 0x3000 }, (_, code) => String.fromCodePoint(code)).join(""),
    Infinity,
  );
  expect(text).toMatch(/^[A-Za-z\d /?:().,'+-]+$/);
  expect(sepaText(text, Infinity)).toBe(text);
});

test.each([
  [accountIn("DE", "12345678901234567"), /Germany has 22 characters, and this one has 21/],
  [accountIn("US", "12345678901234567"), /not a valid IBAN/],
  [accountIn("CH", "30000000000000007"), /QR-IBAN/],
  [accountIn("BR"), /do not reach Brazil/],
  [accountIn("CH"), /Switzerland must name our postal address/],
])("%j is neither saved nor written into a file", (to, problem) => {
  expect(checkPayee(to, VENUE)).toMatchObject({ problem: expect.stringMatching(problem) as string });
  expect(() => fileWith({ transfers: [{ ...TRANSFER, to }] })).toThrow(problem);
});

test("with either bank outside the EEA, the file has the payer's address", () => {
  for (const [from, to] of [
    [VENUE, accountIn("GB")],
    [accountIn("CH"), VENUE],
  ] as const) {
    expect(checkPayee(to, from)).toMatchObject({ field: "payerAddress" });
    expect(fileWith({ from: { ...from, postalAddress }, transfers: [{ ...TRANSFER, to }] })).toContain(
      "<PstlAdr><PstCd>50667</PstCd><TwnNm>Koln</TwnNm><Ctry>DE</Ctry><AdrLine>Grosse Strasse 5</AdrLine></PstlAdr></Dbtr>",
    );
  }
  for (const wrong of [{ country: "UK" }, { town: "" }]) {
    expect(checkAccount({ ...VENUE, postalAddress: { ...postalAddress, ...wrong } })).toMatchObject({
      field: "postalAddress",
    });
  }
});

test("another currency, or an account outside SEPA, pays any country, and not as SEPA", () => {
  const transfers = [{ ...TRANSFER, to: accountIn("BR") }];
  expect(fileWith({ transfers, currency: { code: "USD", decimals: 2 } })).toContain("<Cd>NURG</Cd>");
  expect(fileWith({ transfers, from: accountIn("TR") })).toContain("<Cd>NURG</Cd>");
});

test("no file has an amount or an id that a bank refuses", () => {
  for (const cents of [0, -1, 0.5, CENTS_MAX + 1]) {
    expect(() => fileWith({ transfers: [{ ...TRANSFER, cents }] })).toThrow("this amount");
  }
  for (const id of ["", "/a", "a/", "a//b", "a<", "a".repeat(36)]) {
    expect(() => fileWith({ id })).toThrow("not an id");
  }
  expect(() => fileWith({ transfers: [] })).toThrow("no transfers");
  expect(() => fileWith({ transfers: [TRANSFER, TRANSFER] })).toThrow("the same id");
});

test.each([
  ["2027-01-04T23:30Z", "DE", undefined, "2027-01-05"],
  ["2027-01-04T23:30Z", "ES", undefined, "2027-01-05"],
  ["2027-01-04T23:30Z", "IE", undefined, "2027-01-04"],
  ["2027-01-04T12:00Z", "DE", "Pacific/Auckland", "2027-01-05"],
  ["2027-01-05T01:00Z", "FR", "America/Martinique", "2027-01-04"],
])("a file of %s from an account in %s, with the zone %s, asks for %s", (time, country, timeZone, day) => {
  expect(fileWith({ createdAt: new Date(time), from: accountIn(country), timeZone })).toContain(
    `<ReqdExctnDt><Dt>${day}<`,
  );
});
