import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inspect } from "node:util";
import { expect, test } from "vitest";
import { InvariantError } from "../../contract/values/invariant.ts";
import { chartCommands } from "../halls/hall-plan.ts";
import type { View } from "../office/view.ts";
import { BoxOfficeHost } from "./ticketing-host.ts";
import { buy, hall, holdPlaces, holdSeats, release, seatPrice, showTerms } from "./ticketing-office.ts";

const holdsMax = 8;
const day = 86_400_000_000;

/** Customer 2 has seats 0 and 1 in hold 1. */
function held(): BoxOfficeHost {
  const host = new BoxOfficeHost({ holdsMax }).activate(6);
  for (const command of chartCommands(hall)) host.send(command);
  host.send("CreateShow", { ...showTerms, startsAt: day });
  holdSeats(host, [0, 1]);
  return host;
}

/** Lists the fields that can still be read or written. */
function usableFieldsOf(view: View): string[] {
  const members = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(view)));
  const works = (use: () => unknown): boolean => {
    try {
      use();
      return true;
    } catch (error) {
      return !(error instanceof InvariantError);
    }
  };
  const fields = members.filter(([, member]) => "get" in member);
  expect(fields.length).toBeGreaterThan(20);
  return fields
    .filter(([name, member]) => {
      const isWritable = member.set !== undefined && works(() => Reflect.set(view, name, 0));
      return isWritable || works(() => Reflect.get(view, name));
    })
    .map(([name]) => name);
}

test("a view follows the changes of its row", () => {
  const host = held();
  const hold = host.ticketing.office.holds.known(1);
  expect([hold.isPending, hold.seatCount, hold.firstTicketId]).toEqual([true, 2, 0]);
  buy(host, 1);
  expect([hold.isPending, hold.seatCount, hold.firstTicketId]).toEqual([false, 2, 1]);
});

test("a hold whose slot a newer one has taken can be neither read nor changed", () => {
  const host = held();
  const { holds } = host.ticketing.office;
  const hold = holds.known(1);
  release(host, 1);
  for (let count = 0; count < holdsMax; count++) release(host, holdPlaces(host, 1, 3)[0].holdId, 3);
  expect([holds.get(1), holds.known(1 + holdsMax).accountId]).toEqual([undefined, 3]);
  expect(usableFieldsOf(hold)).toEqual(["isForgotten"]);
  expect([String(hold), hold.toJSON()]).toEqual(["Hold 1: forgotten", { id: 1, isForgotten: true }]);
});

test("a ticket whose show has left memory can be neither read nor changed", () => {
  const host = held();
  buy(host, 1);
  const ticket = host.ticketing.office.tickets.known(1);
  host.advanceTo(100 * day);
  expect(usableFieldsOf(ticket)).toEqual(["isForgotten"]);
  expect(String(ticket)).toBe("Ticket 1: forgotten");
});

test("text, JSON and console.log show the fields of one row", () => {
  const host = held();
  const { holds, tickets } = host.ticketing.office;
  const hold = holds.known(1);
  expect(String(hold)).toBe("Hold 1: 2 seats of show 7 for account 2, Pending");
  expect(JSON.parse(JSON.stringify(hold))).toMatchObject({ id: 1, status: "Pending", seats: [0, 1] });
  buy(host, 1);
  const ticket = tickets.known(2);
  expect(String(ticket)).toBe("Ticket 2: seat 1 of show 7 for account 2, Valid");
  expect(JSON.parse(JSON.stringify(ticket))).toMatchObject({
    id: 2,
    price: seatPrice,
    refundMethod: "Account",
  });
  for (const view of [hold, ticket]) expect(inspect(view)).toBe(inspect(view.toJSON()));
});

const root = join(import.meta.dirname, "..");
const sources = readdirSync(root, { recursive: true, encoding: "utf8" })
  .filter((path) => path.endsWith(".ts") && !/^(test|deprecated)\//.test(path))
  .map((path) => ({
    path,
    code: readFileSync(join(root, path), "utf8").replaceAll(/\/\*[^]*?\*\/|\/\/.*/g, ""),
  }));

test("only the tables, their views and their snapshots use slots, pages and columns", () => {
  const byRow =
    /\b(slot|noSlot|slotsEnd|slotsById|pendingOf|TicketFlag)\b|\btickets\.(pageOf|rowOf)\b|\bholds\.\w+\[|office\.holds\.find\(|\} = (this\.)?office\.holds;/;
  const users = sources.filter(({ code }) => byRow.test(code)).map(({ path }) => path);
  expect(users.sort()).toEqual([
    "holds/claims-state.ts",
    "holds/hold-table.ts",
    "holds/hold.ts",
    "tickets/ticket-table.ts",
    "tickets/ticket.ts",
  ]);
});
