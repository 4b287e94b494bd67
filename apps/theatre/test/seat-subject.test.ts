import type { Entity } from "@lockstep/cluster/time-travel/entity";
import { expect, test } from "vitest";
import { recordState } from "../../../domain/contract/test/state-record.ts";
import { buy, drawn, holdSeats } from "../../../domain/ticketing/test/ticketing-office.ts";
import { seatSubject } from "../seat-subject.ts";

/** Finds the subject's entities, as a tool does in two passes over the state. */
function find(text: string): string[] {
  const host = drawn(["......", "......"]);
  buy(host, holdSeats(host, [6, 7])[0].holdId);
  holdSeats(host, [2, 3], 3);
  const state = recordState(host.ticketing).map(({ kind, key, fields }): Entity => {
    return { service: "ticketing", kind, key, fields: fields.map(([name, value]) => ({ name, value })) };
  });
  const { isWanted, isOf } = seatSubject.entities(text);
  const look = (): Entity[] =>
    state.filter((one) => isWanted(one.service, one.kind, one.key)).filter((one) => isOf(one));
  look();
  return look().map(({ kind, key }) => `${kind} ${key}`);
}

test("the history of a seat is found by the name on its ticket, in any spelling, and by its index", () => {
  expect(["7:B 2", "7:b-2", "7:Stalls B2", "7:7"].map(find)).toEqual(
    Array.from({ length: 4 }, () => ["ticket 2"]),
  );
  expect(find("7:A4")).toEqual(["hold 2"]);
  expect(find("7:C1")).toEqual([]);
});

test("what names no seat is refused", () => {
  for (const text of ["7", "7:", "A4", "7:A:4"]) expect(() => find(text)).toThrow(RangeError);
});
