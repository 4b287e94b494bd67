import type { BankEntry } from "../bank-entry.ts";

const PURPOSE = /^(2\d|6[0-3]|REMI|USTD|STRD|CUR|ISO)$/;
const PAYER = /^(3[23]|NAME)$/;
const SEPARATORS: Readonly<Record<string, RegExp>> = {
  "/": /\/([\dA-Z]{2,4})\//,
  "?": /\?(\d\d)/,
  ">": />(\d\d)/,
};

/**
 * Reads the texts of an entry's fingerprints, as mt940js does: cut to the standard's lengths, and with any word between slashes
 * taken for a subfield.
 *
 * @param references field 61 after the transaction type
 * @param information the first field 86
 */
export function releasedTexts(
  references: string,
  information: string = "",
): Required<Pick<BankEntry, "payer" | "text" | "purpose">> {
  const [, reference, extra = ""] = /^([^/\n]{0,16})(?:\/\/.{0,16})?(?:\n(.{0,34}))?/.exec(references)!;
  const details = information.split(/\n(?:\{|-\})/, 1)[0]!.slice(0, 390);
  const whole = details.replaceAll("\n", "");
  const body = whole.trim().replace(/^\d{3}(?=[?>])/, "");
  const separator = SEPARATORS[body.charAt(0)];
  const parts = separator === undefined ? [] : body.split(separator);
  // An object lists numeric keys in ascending order, which a Map would not.
  const subfields: Record<string, string> = {};
  if (parts[0] === "") for (let at = 1; at < parts.length; at += 2) subfields[parts[at]!] = parts[at + 1]!;
  const joined = (names: RegExp): string =>
    Object.keys(subfields)
      .filter((name) => names.test(name))
      .map((name) => subfields[name])
      .join("");
  const purpose = joined(PURPOSE) || whole;
  return {
    payer: joined(PAYER),
    text: [purpose, details.replaceAll("\n", " | "), reference, extra].join(" | "),
    purpose: purpose.replace(/^SVWZ\+/, ""),
  };
}
