import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { EXTERNAL_ACCOUNT } from "../../accounts/accounts.ts";
import { Ledger } from "../../accounts/ledger.ts";
import { jsonForm } from "../../contract/wire/json/json.ts";
import { demoHall } from "../halls/demo-hall.ts";
import { ticketingContract } from "../ticketing-contract.ts";
import { BoxOfficeHost } from "./ticketing-host.ts";

const manual = ["open-a-theatre", "sell-tickets", "sell-an-event"]
  .map((name) => readFileSync(new URL(`../../../docs/theatre/${name}.md`, import.meta.url), "utf8"))
  .join("\n");

const kebab = (name: string): string => name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase();

/** The theatre of `npm start`: account 1 is the customer's, and the shows pay account 3. */
function demo(): BoxOfficeHost {
  const ledger = new Ledger();
  const assetId = ledger.createAsset({ code: "USD", decimals: 2 });
  for (let principalId = 1; principalId <= 3; principalId++) ledger.openAccount(principalId);
  ledger.transfer(EXTERNAL_ACCOUNT, 1, assetId, 1_000_000);
  const host = new BoxOfficeHost({}, ledger).activate(ticketingContract.version);
  for (const command of demoHall({ assetId, payeeAccountId: 3, onSaleAt: 0 })) host.send(command);
  return host;
}

test("the manual's examples do what they say", () => {
  const host = demo();
  host.now = Date.UTC(2027, 0, 1) * 1_000;
  const examples = [...manual.matchAll(/send ticketing\.([a-z-]+) '([^']+)'/g)];
  let holdId: unknown;
  const replies = examples.map(([, name = "", json = ""]) => {
    const command = Object.keys(ticketingContract.commands).find((one) => kebab(one) === name)!;
    const { fields } = ticketingContract.commands[command]!;
    const given = JSON.parse(json.replace("HOLD", String(holdId))) as object;
    const [reply] = host.send(command, jsonForm(ticketingContract, name, fields).fromJson(given) as object);
    holdId = reply!.holdId ?? holdId;
    return reply!.message;
  });
  expect(replies).toEqual([
    "ChartChanged",
    "ChartChanged",
    "ShowChanged",
    "ShowList",
    "SeriesStored",
    "VoucherStored",
    "HoldPlaced",
    "SeriesHeld",
    "HoldPlaced",
    "PaymentRequested",
    "ShowChanged",
    "QuotaStored",
    "QuotaStored",
    "ProductStored",
    "ProductStored",
    "HoldPlaced",
  ]);
});
