import { expect, test } from "vitest";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { protocol } from "../../contract/protocol.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { ticketingCodecs } from "../ticketing-messages.ts";
import { Ticketing } from "../ticketing-service.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";
import { BoxOfficeHost, customer } from "./ticketing-host.ts";
import { reply, showTerms } from "./ticketing-office.ts";

const kinds = ["Étudiant", "Schüler*in", "学生", "студент"];
const prices = kinds.map((priceName, at) => ({ category: 1, price: 1_000 - at, priceName }));

function theatre(): BoxOfficeHost {
  const host = new BoxOfficeHost().activate(3);
  const plan = "Parterre\nÉ, Б, 前: 1-4\nBühne 1-2: 1-4";
  expect(host.send("BuildChart", { chartId: 1, name: "Théâtre", plan })[0]).toMatchObject({ seatCount: 20 });
  expect(reply(host.send("CreateShow", { ...showTerms, prices }))).toBe("ShowChanged");
  return host;
}

test("guests find seats in rows with accents and in other alphabets, in capital and small letters", () => {
  const host = theatre();
  const hold = { showId: 7, accountId: 2, seatNames: "é 1, б 1, 前 1, BÜHNE 1 4" };
  const [{ seats }] = host.send("HoldSeats", hold, customer(2));
  const names = ["É", "Б", "前", "Bühne 1"].map((rowName) => ({ rowName }));
  expect(seats).toMatchObject(names);
});

test("kinds of guests have names in any alphabet, and a restored box office knows them", () => {
  const host = theatre();
  const state = recordState(host.ticketing);
  expect(recordState(loadState(new Ticketing(host.ledger), state))).toEqual(state);
  expect(host.send("Show", { showId: 7 })[0].prices).toMatchObject(kinds.map((priceName) => ({ priceName })));
});

test("customers type codes with accents in capital or small letters", () => {
  const host = theatre();
  const terms = { showId: 7, usesMax: 9, seatsMax: 0, discountPpm: 0, isPresale: true };
  for (const [code, typed] of [
    ["Frühling", "FRÜHLING"],
    ["STRASSE", "straße"],
    ["ΐΐΐΐΐΐΐΐΐΐΐΐ", "ΐΐΐΐΐΐΐΐΐΐΐΐ"], // Its capitals would be too long for the field.
  ]) {
    expect(reply(host.send("CreateVoucher", { ...terms, code }))).toBe("VoucherStored");
    const use = { showId: 7, accountId: 2, code: typed };
    expect(reply(host.send("UseVoucher", use, customer(2)))).toBe("VoucherUsed");
  }
  expect(host.send("Vouchers", { showId: 7 })[0].vouchers).toHaveLength(3);
});

/** Encodes a new row, and returns the version of the message with the answer of the check that nodes make. */
function checked(rowName: string, version?: number): [number, string | undefined] {
  const codec = protocol(ticketingContract, ticketingCodecs).named("AddSeats")!;
  const buffer = new MessageBuffer();
  codec.encode({ chartId: 1, firstSeat: 0, rowNumber: 1, sectionNumber: 1, rowName, seats: [] }, buffer);
  const bytes = buffer.copy();
  const view = new DataView(bytes.buffer);
  if (version !== undefined) view.setUint16(6, version, true);
  return [view.getUint16(6, true), codec.validate(view, 0, bytes.length)];
}

test("only names with other letters than ASCII raise the version of a message", () => {
  expect(checked("A")).toEqual([0, undefined]);
  expect(checked("É")).toEqual([3, undefined]);
  expect(checked("É", 2)).toEqual([2, expect.stringMatching(/rowName is not printable ASCII/)]);
});
