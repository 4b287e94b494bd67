import { expect, test } from "vitest";
import { fullPage, type PagePart } from "../../client/requests/full-page.ts";
import { allAccounts } from "../../client/units/all-rows.ts";

/** Answers like a history of 5,000 events, which reads 700 of them at a time. */
function historyOf(isWanted: (event: number) => boolean) {
  return ({ pageSize, cursor = "0" }: PagePart): Promise<{ rows: number[]; cursor?: string }> => {
    expect(pageSize).toBeLessThanOrEqual(1_000);
    const rows: number[] = [];
    let event = Number(cursor);
    for (const end = Math.min(event + 700, 5_000); event < end && rows.length < pageSize; event++) {
      if (isWanted(event)) rows.push(event);
    }
    return Promise.resolve(event === 5_000 ? { rows } : { rows, cursor: `${event}` });
  };
}

test("a page is filled from behind empty and short answers, and its cursor leads to the rest", async () => {
  const load = historyOf((event) => [2_000, 3_000, 3_001, 3_002].includes(event));
  expect(await fullPage("rows", { pageSize: 3 }, load)).toEqual({
    rows: [2_000, 3_000, 3_001],
    cursor: "3002",
  });
  expect(await fullPage("rows", { pageSize: 3, cursor: "3002" }, load)).toEqual({ rows: [3_002] });
});

test("a page may have more rows than one answer", async () => {
  const { rows } = await fullPage(
    "rows",
    { pageSize: Infinity },
    historyOf(() => true),
  );
  expect(rows).toEqual(Array.from({ length: 5_000 }, (_, event) => event));
});

test("the accounts of an owner are read to the last page", async () => {
  const accounts = await allAccounts(({ afterAccountId = 0 }) =>
    Promise.resolve({ accounts: [{ accountId: afterAccountId + 1 }], isLast: afterAccountId === 2 }),
  );
  expect(accounts.map(({ accountId }) => accountId)).toEqual([1, 2, 3]);
});
