import { expect, test } from "vitest";
import { Role } from "../../contract/context.ts";
import { Contacts, contactKeptUs } from "../customers/contacts.ts";
import { type BoxOfficeHost, type Caller, customer, type Message } from "./ticketing-host.ts";
import { buy, drawn, holdSeats } from "./ticketing-office.ts";

const clerk: Caller = { principalId: 20, roles: Role.Clerk };
const usher: Caller = { principalId: 21, roles: Role.Usher };
const ann = { name: "Ann Lee", mail: "ann@example.org" };

function withContact(): BoxOfficeHost {
  const host = drawn(["........"]).activate(3);
  host.send("StoreContact", { accountId: 2, ...ann }, customer(2));
  return host;
}

const contactOf = (host: BoxOfficeHost, caller: Caller): Message =>
  host.send("Contact", { accountId: 2 }, caller)[0];

test("a customer's name and mail address are for the customer and the office alone", () => {
  const host = withContact();
  for (const caller of [customer(2), clerk]) expect(contactOf(host, caller)).toMatchObject(ann);
  for (const caller of [customer(3), usher]) expect(contactOf(host, caller).message).toBe("NotOwner");
  const [other] = host.send("StoreContact", { accountId: 2, name: "Eve", mail: "" }, customer(3));
  expect(other.message).toBe("NotOwner");
  expect(contactOf(host, clerk)).toMatchObject(ann);
});

test("the office sees whose the tickets of a show are, and an usher does not", () => {
  const host = withContact();
  buy(host, holdSeats(host, [0, 1])[0].holdId);
  const namesFor = (caller: Caller): unknown[] => {
    const [{ tickets }] = host.send("TicketsOfShow", { showId: 7 }, caller);
    return (tickets as { guestName: string }[]).map(({ guestName }) => guestName);
  };
  expect([namesFor(clerk), namesFor(usher)]).toEqual([
    ["Ann Lee", "Ann Lee"],
    ["", ""],
  ]);
});

test("the office forgets a customer's data on request, and keeps the tickets", () => {
  const host = withContact();
  buy(host, holdSeats(host, [0])[0].holdId);
  host.send("StoreContact", { accountId: 2, name: "", mail: "" }, clerk);
  expect(contactOf(host, customer(2))).toMatchObject({ name: "", mail: "" });
  expect(host.send("Tickets", { accountId: 2 }, customer(2))[0].tickets).toHaveLength(1);
});

test("a customer who asks for it is forgotten with all accounts of the mail address", () => {
  const host = withContact();
  buy(host, holdSeats(host, [0])[0].holdId);
  host.send("StoreContact", { accountId: 3, ...ann }, customer(3));
  const forget = (caller: Caller): Message =>
    host.send("ForgetCustomer", { mail: "Ann@Example.org" }, caller)[0];
  expect(forget(usher).message).toBe("Forbidden");
  expect(forget(clerk)).toMatchObject({ accountCount: 2 });
  expect(contactOf(host, clerk)).toMatchObject({ name: "", mail: "" });
  expect(host.send("Tickets", { accountId: 2 }, customer(2))[0].tickets).toHaveLength(1);
});

test("contacts are forgotten after two years, and the oldest when there are too many", () => {
  const contacts = new Contacts(2);
  const known = (): number[] => [...contacts.byAccount.keys()];
  contacts.store(1, ann, 0);
  contacts.store(2, ann, 1);
  contacts.store(1, ann, 2); // Given again, it is the newer one.
  contacts.store(3, ann, 3);
  expect(known()).toEqual([1, 3]);
  contacts.store(4, ann, contactKeptUs + 2);
  expect(known()).toEqual([3, 4]);
});

test("the accounts of an address keep the order of their contacts when an old one is encrypted later", () => {
  const contacts = new Contacts();
  contacts.store(1, { name: "Ann", mail: "plain@example.org" }, 0);
  contacts.store(2, { name: "Ann", mail: "ann@example.org" }, 0);
  contacts.set(1, { name: "Ann", mail: "Ann@example.org", givenAt: 0 });
  expect([contacts.accountsOf("ann@example.org"), contacts.accountsOf("plain@example.org")]).toEqual([
    [1, 2],
    [],
  ]);
});
