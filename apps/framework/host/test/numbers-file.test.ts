import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { AnyDeclaration } from "@lockstep/domain/contract/services/declaration/any-declaration";
import { afterEach, beforeEach, expect, test } from "vitest";
import { application as appointments } from "../../../examples/appointments/appointments.ts";
import { application as auctionHouse } from "../../../examples/auction-house/auction-house.ts";
import { application as booking } from "../../../examples/booking/booking.ts";
import { application as counter } from "../../../examples/counter/counter.ts";
import { application as lobby } from "../../../examples/lobby/lobby.ts";
import { application as wallet } from "../../../examples/wallet/wallet.ts";
import type { Application } from "../application.ts";
import { u32, u53 } from "../service.ts";
import { keepNumbers, type Numbered, numbersFor } from "../node/versions/numbers-file.ts";

const examples: readonly Application[] = [appointments, auctionHouse, booking, counter, lobby, wallet];

test.each(examples)("the file of numbers beside the example $name is complete", ({ numbers }) => {
  expect(readFileSync(numbers!.path, "utf8")).toBe(numbers!.text);
});

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "numbers-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

const handle = (): undefined => undefined;
const shop: AnyDeclaration = {
  name: "shop",
  doc: "Sells.",
  state: { sold: u53("items") },
  commands: { Sell: { fields: { items: u32("how many") }, handle } },
};

function numbered(declaration: AnyDeclaration): Numbered {
  return numbersFor(declaration, join(folder, "shop.numbers.json"));
}

function keep({ text }: Numbered, isProduction: boolean = false): void {
  const numbers = { path: join(folder, "shop.numbers.json"), text };
  keepNumbers({ ...counter, numbers }, isProduction);
}

test("each change of the contract is a draft of the next version", () => {
  keep(numbered(shop));
  expect(numbered(shop).numbers.version).toBe(1);
  const larger = { ...shop, commands: { ...shop.commands, Count: { handle } } };
  expect(numbered(larger).contract.commands["Count"]).toMatchObject({ since: 2 });
  keep(numbered(larger));
  expect(numbered(larger).numbers.version).toBe(2);

  const path = join(folder, "shop.numbers.json");
  writeFileSync(path, readFileSync(path, "utf8").replace('"version": 2', '"version": 3'));
  expect(numbered(larger).contract.version).toBe(3);
  expect(numbered(shop).numbers.version).toBe(4);
});

test("in production, a new part without a number is refused", () => {
  expect(() => keep(numbered(shop), true)).toThrow("commit the file");
  keep(numbered(shop));
  expect(() => keep(numbered(shop), true)).not.toThrow();
});
