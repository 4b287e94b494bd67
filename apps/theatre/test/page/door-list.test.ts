import { TicketCodes } from "../../documents/ticket-codes.ts";
import { describe, expect, test } from "vitest";
import { DoorList, type KnownTicket } from "../../page/tickets/door-list.ts";

const codes = new TicketCodes(new Uint8Array(32).fill(7));
const now = 1_000_000;
const known: KnownTicket = {
  ticketId: "1",
  showId: 7,
  status: "valid",
  isInside: false,
  issue: 1,
  sectionNumber: 1,
  rowName: "A",
  label: "12",
  priceName: "child",
};

async function opened(...tickets: KnownTicket[]): Promise<DoorList> {
  const list = new DoorList();
  await list.trust(Buffer.from(codes.publicKey).toString("base64url"));
  list.take(tickets);
  return list;
}

describe("a door without network", () => {
  test("reads the codes of its house, also from a scanner with another keyboard", async () => {
    const list = await opened();
    const coded = { showId: 7, ticketId: "9007199254740993", issue: 3 };
    const code = codes.codeOf(coded);
    const german = Array.from(code, (sign) => "zyZYß?"["yzYZ-_".indexOf(sign)] ?? sign).join("");
    expect([await list.read(code), await list.read(german)]).toEqual([coded, coded]);
    const others = new TicketCodes(new Uint8Array(32).fill(8));
    expect([await list.read(others.codeOf(coded)), await list.read("A 12")]).toEqual([undefined, undefined]);
  });

  test("refuses a ticket that a restore has lost, and admits one that was sold since the list", async () => {
    const list = await opened();
    list.takeAll(7, [{ ...known, ticketId: "900" }]);
    const pass = (ticketId: string): object => list.pass({ showId: 7, ticketId, issue: 0 }, 7, false, now);
    expect([pass("12"), pass("902"), pass("901")]).toMatchObject([
      { code: "UNKNOWN_TICKET" },
      { isInside: true },
      { isInside: true },
    ]);
  });

  test("admits a ticket once, and again after its guest has left", async () => {
    const list = await opened(known);
    const pass = (isLeaving: boolean, nowUs: number): object =>
      list.pass({ showId: 7, ticketId: "1", issue: 1 }, 7, isLeaving, nowUs);
    expect(pass(false, now)).toMatchObject({ label: "12", priceName: "child", isInside: true });
    expect(pass(false, now + 1)).toEqual({ code: "TICKET_INSIDE", value: now });
    expect([pass(true, now + 2), pass(false, now + 3)]).toMatchObject([
      { isInside: false },
      { isInside: true },
    ]);
    expect([pass(true, now + 4), pass(true, now + 5)]).toMatchObject([{}, { code: "TICKET_NOT_INSIDE" }]);
  });

  test("refuses returned tickets, earlier codes and other shows, and admits tickets that were sold since", async () => {
    const list = await opened(known, { ...known, ticketId: "2", status: "refunded" });
    const pass = (ticketId: string, issue = 1, showId = 7): object =>
      list.pass({ showId, ticketId, issue }, 7, false, now);
    expect([pass("2"), pass("1", 0), pass("1", 1, 8), pass("3")]).toMatchObject([
      { code: "TICKET_REFUNDED" },
      { code: "CODE_REPLACED" },
      { code: "OTHER_SHOW", value: 8 },
      { ticketId: "3", isInside: true },
    ]);
  });
});
