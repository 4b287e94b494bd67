import { expect, test } from "vitest";
import { TicketCodes } from "../documents/ticket-codes.ts";

const codes = new TicketCodes(new Uint8Array(32).fill(7));

/** Characters of an American keyboard, and those of the same keys on others. */
const keyboards: Readonly<Record<string, readonly [string, string]>> = {
  German: ["yzYZ-_", "zyZYß?"],
  French: ["aqzwmAQZWM1234567890-_", "qawz,QAWZ?&é\"'(-è_çà)°"],
  Spanish: ["-_", "'?"],
  Swedish: ["-_", "+?"],
  Czech: ["yzYZ1234567890-_", "zyZY+ěščřžýáíé=%"],
};

test.each(Object.entries(keyboards))("a hand scanner is read on a %s keyboard", (_name, [meant, typed]) => {
  for (let ticket = 1; ticket <= 20; ticket++) {
    const coded = { showId: 7, ticketId: String(ticket), issue: 0 };
    const text = Array.from(codes.codeOf(coded), (sign) => typed[meant.indexOf(sign)] ?? sign).join("");
    expect(codes.read(text)).toEqual(coded);
  }
});

test("a locked shift key changes no code, and another house's code stays foreign", () => {
  const coded = { showId: 7, ticketId: "1", issue: 2 };
  const code = codes.codeOf(coded);
  const swapped = code.replaceAll(/[a-z]/gi, (letter) =>
    letter === letter.toUpperCase() ? letter.toLowerCase() : letter.toUpperCase(),
  );
  expect([codes.read(`${code}\r\n`), codes.read(swapped)]).toEqual([coded, coded]);
  expect(codes.read(new TicketCodes(new Uint8Array(32)).codeOf(coded))).toBeUndefined();
  expect(["", "hello", "ß?"].map((text) => codes.read(text))).toEqual([undefined, undefined, undefined]);
});
