import { readStatement } from "@lockstep/host/features/bank/bank-file";
import { asReleased } from "@lockstep/host/features/bank/fingerprints/released-line";
import { identityOf } from "@lockstep/host/features/bank/transfer-identity";
import { expect, test } from "vitest";
import { uploadStatement } from "../payments/bank/statement-upload.ts";
import { BankedTheatre } from "../testing/banked-theatre.ts";

const ALPHABET = new TextDecoder("windows-1250").decode(Uint8Array.from({ length: 256 }, (_, byte) => byte));
const inWindows1250 = (text: string): Buffer =>
  Buffer.from(Array.from(text, (sign) => ALPHABET.indexOf(sign)));

const TRANSFERS = [
  ["Antonín Dvořák", "Vstupenky na představení pro děti"],
  ["Řehoř Šťastný", "Předplatné na příští sezónu a děkujeme"],
  ["Čeněk Němec", "Dárkový poukaz pro rodiče k Vánocům"],
] as const;

const FILES: Readonly<Record<string, (day: string) => string[]>> = {
  CSV: (day) => [
    "Date;Name;Reference;Amount;Číslo účtu",
    ...TRANSFERS.map(([name, purpose]) => `${day};${name};${purpose};45,00;`),
  ],
  MT940: (day) => {
    const date = day.slice(2).replaceAll("-", "");
    return [
      ":20:1",
      ":25:DE89370400440532013000",
      `:60F:C${date}EUR0,00`,
      ...TRANSFERS.flatMap(([name, purpose]) => [
        `:61:${date}C45,00NTRFNONREF`,
        `:86:166?20${purpose}?32${name}`,
      ]),
      `:62F:C${date}EUR135,00`,
    ];
  },
};

async function theatreWith(format: string) {
  const theatre = await BankedTheatre.open();
  const { nowUs, ask } = theatre.run;
  const { assets } = await theatre.staff.query("accounts.assets", {});
  const file = inWindows1250(FILES[format]!(new Date(nowUs / 1_000).toISOString().slice(0, 10)).join("\r\n"));
  const upload = (bytes: Buffer) =>
    uploadStatement({ bytes, layouts: {}, isPreview: false, assets, nowUs }, ask);
  return { theatre, file, upload };
}

test.each(Object.keys(FILES))("%s in Windows-1250 keeps its names", async (format) => {
  const { theatre, file, upload } = await theatreWith(format);
  await upload(file);
  const { entries } = await theatre.entries({});
  expect(entries.map(({ payer }) => payer).sort()).toEqual(TRANSFERS.map(([name]) => name).sort());
});

/** Gives the text that release 0.8 made of such a file. */
const garbled = (file: Buffer): Buffer => Buffer.from(new TextDecoder("windows-1252").decode(file));

test.each(Object.keys(FILES))(
  "%s that was read as Windows-1252 before the upgrade is recognised",
  async (format) => {
    const { theatre, file, upload } = await theatreWith(format);
    const before = await upload(garbled(file));
    const { entries } = await theatre.entries({});
    expect(entries.map(({ payer }) => payer)).toContain("Antonín Dvoøák");
    const after = await upload(file);
    // Staff's corrections of the columns are stored under the layout's id.
    expect([after.problem, after.table?.layoutId]).toEqual([undefined, before.table?.layoutId]);
    expect((await theatre.entries({})).entries).toEqual(entries);
  },
);

test.each(Object.keys(FILES))("%s keeps the fingerprints that versions up to 5 have stored", (format) => {
  const file = inWindows1250(FILES[format]!("2027-01-04").join("\r\n"));
  const fingerprintsOf = (bytes: Buffer): unknown[] =>
    readStatement({ bytes, layouts: {} }).lines.map((line) => [line.id, identityOf(asReleased(line))]);
  expect(fingerprintsOf(file)).toHaveLength(TRANSFERS.length);
  expect(fingerprintsOf(file)).toEqual(fingerprintsOf(garbled(file)));
});

test.each([
  ["UTF-8", (text: string) => Buffer.from(text)],
  ["UTF-8 with a byte-order mark", (text: string) => Buffer.from(`\uFEFF${text}`)],
  ["UTF-16LE", (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le")],
  ["UTF-16BE", (text: string) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
  ["Windows-1252", (text: string) => Buffer.from(text, "latin1")],
])("a single accent at the end of a long file in %s is read right", (_, encode) => {
  const rows = "2027-01-05,Ann Lee,Payment of the invoice for the tickets,45.00\n".repeat(100);
  const bytes = encode(`Date,Name,Details,Amount\n${rows}2027-01-05,Müller,Invoice,1.00\n`);
  expect(readStatement({ bytes, layouts: {} }).lines.at(-1)!.payer).toBe("Müller");
});
