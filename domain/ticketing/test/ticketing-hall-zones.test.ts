import { expect, test } from "vitest";
import { customer } from "./ticketing-host.ts";
import { drawn, reply } from "./ticketing-office.ts";

test("a hall has a time zone, also when its plan is complete and its shows are announced", () => {
  const host = drawn(["...."]).activate(3);
  const zoneOf = (): unknown => host.send("Chart", { chartId: 1 })[0].timeZone;
  expect(zoneOf()).toBeUndefined();
  for (const timeZone of ["Europe/Berlin", "America/Argentina/Buenos_Aires", "UTC"]) {
    expect(reply(host.send("SetTimeZone", { chartId: 1, timeZone }))).toBe("ChartChanged");
    expect(zoneOf()).toBe(timeZone);
  }
});

test("a name that is no place leaves the hall its zone", () => {
  const host = drawn(["...."]).activate(3);
  host.send("SetTimeZone", { chartId: 1, timeZone: "Europe/Berlin" });
  for (const timeZone of ["", "Berlin", "CET", "GMT+1", "europe/berlin"]) {
    expect(reply(host.send("SetTimeZone", { chartId: 1, timeZone }))).toBe("BadTimeZone");
  }
  expect(reply(host.send("SetTimeZone", { chartId: 9, timeZone: "UTC" }))).toBe("UnknownChart");
  const [rejected] = host.send("SetTimeZone", { chartId: 1, timeZone: "UTC" }, customer(2));
  expect(rejected.message).toBe("Forbidden");
  expect(host.send("Chart", { chartId: 1 })[0].timeZone).toBe("Europe/Berlin");
});
