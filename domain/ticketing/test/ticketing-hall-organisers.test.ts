import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import { Ticketing } from "../ticketing-service.ts";
import { loadState, recordState } from "../../contract/test/state-record.ts";
import { BoxOfficeHost } from "./ticketing-host.ts";
import { hall, reply } from "./ticketing-office.ts";

const organiser = { principalId: 2, roles: Role.Organiser };
const another = { principalId: 3, roles: Role.Organiser };
const plan = { chartId: 2, name: "Studio", plan: "Stalls\nA: 1-8" };
const zone = { chartId: 2, timeZone: "Europe/Berlin" };

test("organisers build halls, and only they and the operators change them", () => {
  const host = new BoxOfficeHost().activate(3);
  expect(reply(host.send("BuildChart", plan, organiser))).toBe("ChartChanged");
  const restored = loadState(new Ticketing(host.ledger), recordState(host.ticketing));
  expect(restored.office.catalogue.charts.get(2)).toMatchObject({ organiserId: 2 });
  expect(reply(host.send("SetTimeZone", zone, another))).toBe("Forbidden");
  expect(reply(host.send("SetTimeZone", zone, organiser))).toBe("ChartChanged");
  expect(reply(host.send("SetTimeZone", zone))).toBe("ChartChanged");
  host.send("BuildChart", { ...plan, chartId: 3 });
  expect(reply(host.send("SetTimeZone", { ...zone, chartId: 3 }, organiser))).toBe("Forbidden");
});

test("an organiser builds a hall piece by piece, and others cannot add to it", () => {
  const host = new BoxOfficeHost().activate(3);
  const [create, ...others] = chartCommands({ ...hall, chartId: 2 });
  expect(reply(host.send(create, {}, organiser))).toBe("ChartChanged");
  for (const command of others) {
    expect(reply(host.send(command, {}, another))).toBe("Forbidden");
    expect(reply(host.send(command, {}, organiser))).toBe("ChartChanged");
  }
});

// @before ticketing 9
test("before version 3, only operators build halls", () => {
  const host = new BoxOfficeHost().activate(2);
  expect(reply(host.send("BuildChart", plan, organiser))).toBe("Forbidden");
  expect(reply(host.send("CreateChart", { chartId: 2, focalX: 0, focalY: 0, name: "" }, organiser))).toBe(
    "Forbidden",
  );
});
