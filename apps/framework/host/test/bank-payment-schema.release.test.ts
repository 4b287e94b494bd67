// Payment files against ISO 20022's published schema. CI downloads it, and names its folder in ISO20022_TESTDATA.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { ibanOf } from "@lockstep/test-kit/providers/bank/payment-file";
import { beforeEach, expect, test } from "vitest";
import { CENTS_MAX, pain001, type TransferBatch } from "../features/bank/sepa.ts";

const otherFolder = process.env["ISO20022_TESTDATA"];
const schema = join(otherFolder ?? externalData("conformance/iso20022"), "pain.001.001.09.xsd");

// With a folder that was named, a missing schema or tool fails the tests.
beforeEach(({ skip }) => skip(otherFolder === undefined && !existsSync(schema), missingData(schema)));

/** @returns what xmllint says */
function validated(xml: string): string {
  const { error, stderr } = spawnSync("xmllint", ["--noout", "--nonet", "--schema", schema, "-"], {
    input: xml,
    encoding: "utf8",
  });
  if (error !== undefined) throw error;
  return stderr.trim();
}

const from = { iban: ibanOf("DE", "500105170000000001"), holder: "Theatre" };
const transfer = {
  id: "refund-1",
  to: { iban: ibanOf("AT", "1904300234573201"), holder: "Ann Lee" },
  cents: 1,
  purpose: "Refund",
};
const fileWith = (changes: Partial<TransferBatch>): string =>
  pain001({
    id: "file-1",
    from,
    createdAt: new Date("2027-01-04T23:30Z"),
    transfers: [transfer],
    ...changes,
  });

const AWKWARD = `Zoë <O’Neil> & "Søn" Щукин ]]> `.repeat(10);
const swiss = { ...transfer, to: { iban: ibanOf("CH", "00762011623852957"), holder: "Ann Lee" } };

test.each<[string, Partial<TransferBatch>]>([
  ["one cent", {}],
  [
    "a thousand of the largest transfers",
    { transfers: Array.from({ length: 1_000 }, (_, at) => ({ ...transfer, id: `${at}`, cents: CENTS_MAX })) },
  ],
  [
    "the longest ids, and awkward texts",
    {
      id: "f".repeat(35),
      from: {
        ...from,
        holder: AWKWARD,
        postalAddress: { street: AWKWARD, postcode: AWKWARD, town: AWKWARD, country: "de" },
      },
      transfers: [
        { ...transfer, id: "t".repeat(35), to: { ...transfer.to, holder: AWKWARD }, purpose: AWKWARD },
      ],
    },
  ],
  ["a purpose of which nothing is left", { transfers: [{ ...transfer, purpose: "🎭" }] }],
  [
    "a payee outside the EEA, and an address without a postcode",
    {
      from: { ...from, postalAddress: { street: "Ring 5", postcode: "", town: "Köln", country: "DE" } },
      transfers: [swiss],
    },
  ],
  ["a currency without decimals", { currency: { code: "JPY", decimals: 0 } }],
  ["a currency with three decimals", { currency: { code: "KWD", decimals: 3 } }],
])("a payment file with %s is valid", (_, changes) => {
  expect(validated(fileWith(changes))).toBe("- validates");
});

test("the schema refuses a file without its execution date", () => {
  expect(validated(fileWith({}).replace(/<ReqdExctnDt>.*/, ""))).toMatch(/fails to validate/);
});
