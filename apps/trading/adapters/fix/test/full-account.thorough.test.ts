import { OPEN_ORDERS_MAX } from "@lockstep/domain/exchange/markets/market-rules";
import { expect, test } from "vitest";
import { fillAccount, withNotes } from "../../../test/full-account.ts";
import { Tag } from "../dictionary/fields.ts";
import { alice, connected, fixExchange, shown } from "./fix-exchange.ts";

const exchange = fixExchange(8, withNotes);

test("an account with all the orders that it may have logs on, and gets the state of each", async () => {
  await fillAccount(exchange.send);
  const client = await connected(exchange.acceptor, "FULL", [...alice, [Tag.ReportCustomFields, "Y"]]);
  client.send("AF", [
    [Tag.MassStatusReqID, "all"],
    [Tag.MassStatusReqType, "7"],
  ]);
  let report = await client.expect("8");
  while (report.get(Tag.LastRptRequested) !== "Y") report = await client.expect("8");
  expect(shown(report, "TotNumReports")).toBe(`${OPEN_ORDERS_MAX}`);
});
