import { type Asset, writeAmount } from "@lockstep/gateway/client";
import { pageWith } from "@lockstep/gateway/client/units/all-rows";
import type { StatementPage } from "@lockstep/gateway/client/messages/statement";
import { dateOf } from "@lockstep/gateway/http/csv";
import { assetUnit } from "../../node/notation/asset-unit.ts";
import type { Lookup, OwnColumn, Report, Reports, ReportSource } from "../../ports/reports.ts";

/** Finds an asset, also a retired one. */
export async function findAsset(lookUp: Lookup, assetId: number): Promise<Asset | undefined> {
  const page = await lookUp<{ assets: readonly Asset[] }>("accounts.assets", pageWith(assetId));
  return (
    page?.assets.find((asset) => asset.assetId === assetId) ?? lookUp("accounts.retired-asset", { assetId })
  );
}

/** Makes a function that asks for each instrument once. @throws RangeError from it, if the cluster no longer knows one */
export function finderOf<Found>(
  { lookUp }: ReportSource,
  what: string,
  find: (lookUp: Lookup, id: number) => Promise<Found | undefined>,
): (id: number) => Promise<Found> {
  const known = new Map<number, Found>();
  return async (id) => {
    const found = known.get(id) ?? (await find(lookUp, id));
    if (found === undefined) throw new RangeError(`this node's history does not know ${what} ${id}`);
    known.set(id, found);
    return found;
  };
}

/** Lists the accounts that have ever had money. */
export async function* accountIdsOf({ lookUp }: ReportSource): AsyncIterable<number> {
  for (let afterId = 0; ;) {
    const page = await lookUp<{ accounts: { accountId: number }[] }>("accounts.statement-accounts", {
      afterId,
    });
    if (page === undefined) throw new Error("this node has no history of accounts: ask one that has");
    if (page.accounts.length === 0) return;
    for ({ accountId: afterId } of page.accounts) yield afterId;
  }
}

export function timeText(timeUs: number | undefined): string | undefined {
  return timeUs === undefined ? undefined : dateOf(timeUs);
}

const statementLines: Report = {
  name: "statement_lines",
  doc: "Every change of an account's money. The changes of an account in an asset add up to its balance, free and held.",
  columns: ["time", "account_id", "asset_id", "asset", "reason", "change", "fee", "extension"],
  columnDocs: {
    change: "negative if money has left the account; it includes the fee",
    extension: "name of the extension that has moved the money",
  },
  // As `StatementBook.moved`.
  sql: `
    SELECT event_time, account_id, asset_id, asset,
      CASE
        WHEN NOT is_out AND withdrawal_id IS NOT NULL THEN 'withdrawalReturned'
        WHEN is_out AND withdrawal_id IS NULL AND has_reference THEN 'depositReversed'
        ELSE reason
      END,
      CASE WHEN is_out THEN -amount ELSE amount END, 0 * amount, extension
    FROM accounts_balance_changed, LATERAL (SELECT reason IN ('withdrawal', 'transferOut') AS is_out) direction
    WHERE reason <> 'hold'`,
  async *rows(source) {
    const assetOf = finderOf(source, "asset", findAsset);
    for await (const accountId of accountIdsOf(source)) {
      const filter = { accountId, ...source.period };
      const assets = await Array.fromAsync(source.list<Asset>("accounts.statement-assets", filter));
      for (const assetId of new Set(assets.map((each) => each.assetId))) {
        const asset = await assetOf(assetId);
        const lines = source.list<StatementPage["changes"][number]>("accounts.statement", {
          ...filter,
          assetId,
        });
        for await (const line of lines) {
          yield {
            time: timeText(line.timeUs),
            account_id: accountId,
            asset_id: assetId,
            asset: asset.code,
            reason: line.reason,
            change: writeAmount(asset, line.change),
            fee: writeAmount(asset, line.feeAmount),
            extension: line.extension,
          };
        }
      }
    }
  },
};

const hasReference: OwnColumn = {
  name: "has_reference",
  type: "boolean",
  doc: "true if the change has a reference, whose text is personal",
  read: ({ reference }) => Boolean(reference),
};

export const accountReports: Reports = {
  views: [statementLines],
  units: [{ ...assetUnit, find: findAsset }],
  columnsOf: (event, field) =>
    event === "accounts.BalanceChanged" && field === "reference" ? [hasReference] : undefined,
};
