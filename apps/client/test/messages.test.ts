import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { messagesOf } from "@lockstep/domain/contract/define-contract";
import { generateApplicationTypes } from "@lockstep/domain/contract/generator/json-types";
import { application } from "@lockstep/exchange/application";
import { expect, expectTypeOf, test } from "vitest";
import { kioskContract } from "../../../gateway/test/fixtures/kiosk-contract.ts";
import type { exchange, LockstepApi } from "../index.ts";

const { protocols, projections = [] } = application;
// An extension gets its types from `ExtendedApi`.
const all = [...protocols, ...projections.map(({ protocol }) => protocol)].filter(
  ({ contract }) => !contract.name.startsWith("customers"),
);

test.each(all.map(({ contract }) => contract))("each message and enum of $name has its name", (contract) => {
  const path = ["../../gateway", "../trading", "../theatre"]
    .map((folder) => join(import.meta.dirname, "..", folder, `client/messages/${contract.name}.ts`))
    .find(existsSync)!;
  const names = [...readFileSync(path, "utf8").matchAll(/^export (?:interface|type) (\w+)/gm)].map(
    ([, name]) => name,
  );
  const messages = messagesOf(contract).map(([, name]) => name);
  const { enums, sets } = contract;
  expect(names.toSorted()).toEqual(["Api", ...Object.keys({ ...enums, ...sets }), ...messages].toSorted());
});

test("requests, replies and events have the types that JSON has", () => {
  expectTypeOf<exchange.Side>().toEqualTypeOf<"buy" | "sell">();
  expectTypeOf<LockstepApi["commands"]["exchange.cancel-order"]["fields"]["orderId"]>().toEqualTypeOf<
    string | undefined
  >();
  expectTypeOf<
    LockstepApi["queries"]["accounts.balances"]["reply"]["balances"][number]["free"]
  >().toBeNumber();
  expectTypeOf<LockstepApi["channels"]["exchange.trades"]["key"]>().toEqualTypeOf<string | number>();
});

test("an application of one's own gets the types of all its contracts in one file", () => {
  const types = generateApplicationTypes([kioskContract]);
  expect(types).toContain("export declare namespace kiosk {");
  expect(types).toContain('"kiosk.stock": { fields: Stock; reply: Stocked };');
  const { contract: exchange } = application.protocols.find(({ contract }) => contract.name === "exchange")!;
  const history = projections.find(({ name }) => name === "exchange-history")!.protocol.contract;
  expect(generateApplicationTypes([exchange, history])).toContain(
    "export type Api = exchange.Api & exchangeHistory.Api;",
  );
});
