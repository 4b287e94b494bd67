import { exchangeHistory } from "@lockstep/domain/exchange/exchange-history";
import { Catalog } from "@lockstep/gateway/catalog";
import { nextPageOf } from "@lockstep/gateway/requests/next-page";
import { expect, test } from "vitest";

test("an export of candles goes on after a short page, and ends with an empty one", () => {
  const entry = new Catalog([exchangeHistory.protocol]).requests.find(({ name }) => name === "candles")!;
  const asked = { pageSize: 1_000 };
  expect(nextPageOf(entry, asked, { candles: [{ beginsUs: 9 }, { beginsUs: 7 }] })).toEqual({ toUs: "7" });
  expect(nextPageOf(entry, asked, { candles: [] })).toBeUndefined();
});
