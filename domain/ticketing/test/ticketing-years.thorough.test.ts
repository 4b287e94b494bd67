import { expect, test } from "vitest";
import { chartCommands } from "../halls/hall-plan.ts";
import { BoxOfficeHost } from "./ticketing-host.ts";
import { hall, reply, showTerms } from "./ticketing-office.ts";
import { playFor } from "./ticketing-years.ts";

test("a house that plays for years needs no more memory than its shows of a few weeks", () => {
  const [, second, third, last] = playFor(200, 10);
  expect(last.slice(0, 2)).toEqual(second.slice(0, 2));
  // Each id that was ever given takes one bit.
  expect(last[2] - third[2]).toBeLessThan(10);
  expect(last[0]).toBeLessThan(500);
});

test("a show that has ended and is closed makes room for a new one", () => {
  const small = new BoxOfficeHost({ showsMax: 2 }).activate(2);
  for (const bytes of chartCommands(hall)) small.send(bytes);
  const announce = (showId: number): string => reply(small.send("CreateShow", { ...showTerms, showId }));
  expect([announce(1), announce(2), announce(3)]).toEqual(["ShowChanged", "ShowChanged", "LimitReached"]);
  small.send("ChangeSale", { showId: 1, sale: 3 });
  expect([announce(3), announce(1)]).toEqual(["ShowChanged", "ShowExists"]);
});
