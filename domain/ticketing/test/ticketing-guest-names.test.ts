import { expect, test } from "vitest";
import { jsonForm } from "../../contract/wire/json/json.ts";
import { ticketingContract } from "../ticketing-contract.ts";

test("a name is stored in one way, however its accents are written", () => {
  const { fields } = ticketingContract.commands["SellHold"];
  const form = jsonForm(ticketingContract, "SellHold", fields);
  const given = ["Zoe\u0308", "Zo\u00eb"].map((guestName) => form.fromJson({ holdId: "1", guestName }));
  expect(given[0]).toEqual(given[1]);
  expect(given[0]).toMatchObject({ guestName: "Zo\u00eb" });
});
