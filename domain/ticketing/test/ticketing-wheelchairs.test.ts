import { describe, expect, test } from "vitest";
import { SeatAttributes, Together } from "../ticketing-messages.ts";
import { customer, operator } from "./ticketing-host.ts";
import { drawn, holdBest, holdSeats, seatsOf } from "./ticketing-office.ts";

describe("places for wheelchairs", () => {
  test("can be taken by a guest who comes alone, even if the companion's seat stays empty", () => {
    expect(seatsOf(holdSeats(drawn(["cwc", "...."]), [1]))).toEqual([1]);
  });

  test("are not given to a party without a wheelchair while others are free", () => {
    const host = drawn(["cwc", "...."]);
    expect(holdSeats(host, [0, 1, 2])[0]).toEqual({ message: "KeptForWheelchairs", value: 0 });
    expect(holdSeats(host, [0])[0]).toEqual({ message: "KeptForWheelchairs", value: 0 });
  });

  test("go to a larger party that marks the guest with a wheelchair", () => {
    const host = drawn(["cwcw", "...."]);
    const pick = (seats: number[], wheelchairCount: number): object => ({
      showId: 7,
      accountId: 2,
      wheelchairCount,
      seats: seats.map((seat) => ({ seat })),
    });
    const [tooMany] = host.send("HoldSeats", pick([0, 1, 2, 3], 1), customer(2));
    expect(tooMany).toEqual({ message: "KeptForWheelchairs", value: 1 });
    expect(seatsOf(host.send("HoldSeats", pick([0, 1, 2], 1), customer(2)))).toEqual([0, 1, 2]);
  });

  test("go to other guests if no other seats are left", () => {
    const host = drawn(["cwc", ".."]);
    holdSeats(host, [3, 4], 3);
    expect(seatsOf(holdSeats(host, [0, 1, 2]))).toEqual([0, 1, 2]);
  });

  test("are neither left alone nor neighbours: a couple sits between two of them", () => {
    expect(seatsOf(holdSeats(drawn(["w..w", "...."]), [1, 2]))).toEqual([1, 2]);
    expect(holdSeats(drawn(["w....w", "...."]), [2, 3])).toEqual([{ message: "LeavesSingleSeat", value: 1 }]);
  });

  test("are found on request, with a companion's seat beside it", () => {
    const asked = { attributesAllowed: SeatAttributes.Accessible, together: Together.Row };
    expect(seatsOf(holdBest(drawn(["......", "..cwc."]), 2, asked))).toEqual([8, 9]);
    expect(seatsOf(holdBest(drawn(["......", "..cwc."]), 3, { wheelchairCount: 1 }))).toEqual([8, 9, 10]);
    expect(seatsOf(holdBest(drawn(["......", "..cwc."]), 2, { wheelchairCount: 2 }))).toBe("SoldOut");
  });

  test("are found for a large party that sits as close together as the hall allows", () => {
    const found = seatsOf(holdBest(drawn(["wc|...."]), 5, { wheelchairCount: 1 }));
    expect(found).toEqual([0, 1, 2, 3, 4]);
  });

  test("are skipped in the search for the best seats", () => {
    expect(seatsOf(holdBest(drawn(["wc...."]), 2))).toEqual([2, 3]);
  });

  test("stay with their party when it changes its seats", () => {
    const host = drawn(["cwc", "...."]);
    const [{ holdId }] = holdSeats(host, [0, 1]);
    const wanted = { holdId, seats: [{ seat: 1 }, { seat: 2 }] };
    expect(seatsOf(host.send("ExchangeHold", wanted, customer(2)))).toEqual([1, 2]);
  });

  test("can be assigned by the office", () => {
    expect(seatsOf(holdSeats(drawn(["cwc", "...."]), [0, 1, 2], 2, operator))).toEqual([0, 1, 2]);
  });
});
