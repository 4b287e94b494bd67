import { fullPage } from "@lockstep/gateway/client/requests/full-page";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { LinkButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ColumnHeads } from "@lockstep/web/page/controls/column-heads.tsx";
import { balances } from "../../own-account.ts";
import { accountId, assets } from "@lockstep/web/page/session/reference-data.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { features } from "@lockstep/web/page/shell/features.ts";
import { amountText } from "@lockstep/web/page/units/decimal.ts";
import { momentText } from "@lockstep/web/page/units/time.ts";
import { PlainChoice } from "@lockstep/web/page/controls/choice.tsx";

type Page = Reply<"accounts.statement">;

const PAGE_ROWS = { usual: 100, most: 1_000 };
const OTHER_ASSETS_MAX = 200;

interface Loaded extends Pick<Page, "changes" | "cursor"> {
  readonly account: number;
  readonly asset: number;
}

const assetId: Signal<number> = signal(0);
/** Undefined before the first answer. */
const loaded: Signal<Loaded | undefined> = signal();
const complaint: Signal<string | undefined> = signal();

const REASONS: Readonly<Record<Page["changes"][number]["reason"], string>> = {
  deposit: "deposit",
  withdrawal: "withdrawal",
  transferIn: "transfer in",
  transferOut: "transfer out",
  trade: "trade",
  feeIncome: "fee income",
  tickets: "tickets",
  refund: "ticket refund",
  tradeBusted: "busted trade",
  withdrawalReturned: "returned withdrawal",
  depositReversed: "reversed deposit",
};

/** Choice of the statement's asset. */
export function StatementAsset(): JSX.Element {
  return (
    <PlainChoice
      label="Asset"
      options={offeredAssetIds().map((id) => [id, assets.value.get(id)?.code ?? ""] as const)}
      value={shownAssetId()}
      onChange={(id) => (assetId.value = id)}
    />
  );
}

/** Returns the selected asset, or the account's first one. */
export function shownAssetId(): number {
  const offered = offeredAssetIds();
  return offered.includes(assetId.value) ? assetId.value : (offered[0] ?? 0);
}

/** Lists the account's assets, and then others: one whose balance is zero again has a statement too. */
function offeredAssetIds(): number[] {
  const others = accountId.value === 0 ? [] : assets.value.keys().take(OTHER_ASSETS_MAX);
  return [...new Set([...balances.value.map((each) => each.assetId), ...others])];
}

/** Table of all changes of the account's balance in one asset, with the balance after each. */
export function Statement(): JSX.Element {
  const shown = shownAssetId();
  useEffect(() => void load(shown), [shown, accountId.value, balances.value]);
  const asset = assets.value.get(shown);
  const { changes, cursor } = loadedOf(accountId.value, shown) ?? {};
  return (
    <>
      {complaint.value !== undefined && <p class="empty complaint">{complaint.value}</p>}
      {changes?.length === 0 && <p class="empty">No transactions yet.</p>}
      {asset !== undefined && changes !== undefined && changes.length > 0 && (
        <table>
          <ColumnHeads names={["Time", "Type", "Amount", "Fee included", "Balance"]} />
          <tbody>
            {changes.map(({ timeUs, reason, change, feeAmount, balance, extension, reference }, at) => (
              <tr key={changes.length - at}>
                <td class="dim">{momentText(timeUs)}</td>
                <td>
                  {typeText(reason, extension)} {reference}
                </td>
                <td class={change < 0 ? "sell" : "buy"}>
                  {change > 0 && "+"}
                  {amountText(change, asset)}
                </td>
                <td class="dim">{feeAmount === 0 ? "–" : amountText(feeAmount, asset)}</td>
                <td>{balance === undefined ? "–" : amountText(balance, asset)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {cursor !== undefined && (
        <LinkButton onClick={() => void loadMore(shown, cursor)}>Load more</LinkButton>
      )}
    </>
  );
}

/** Only an extension knows what its transfers are for. */
function typeText(reason: keyof typeof REASONS, extension: string | undefined): string {
  if (extension === undefined || !reason.startsWith("transfer")) return REASONS[reason];
  return features.find(({ name }) => name === extension)?.transferText ?? extension.replaceAll("-", " ");
}

/** Returns the loaded rows only if they belong to this account and asset. */
function loadedOf(account: number, asset: number): Loaded | undefined {
  const last = loaded.value;
  return last?.account === account && last.asset === asset ? last : undefined;
}

/** Loads the rows again after each change of the balances, as many as are shown. */
async function load(asset: number): Promise<void> {
  const rows = loadedOf(accountId.peek(), asset)?.changes.length ?? 0;
  const page = await pageOf(asset, { pageSize: Math.min(Math.max(rows, PAGE_ROWS.usual), PAGE_ROWS.most) });
  if (page !== undefined) loaded.value = page;
}

async function loadMore(asset: number, cursor: string): Promise<void> {
  const page = await pageOf(asset, { pageSize: PAGE_ROWS.usual, cursor });
  const before = loaded.peek();
  if (page === undefined || before?.cursor !== cursor) return;
  loaded.value = { ...page, changes: [...before.changes, ...page.changes] };
}

async function pageOf(
  asset: number,
  part: { readonly pageSize: number; readonly cursor?: string },
): Promise<Loaded | undefined> {
  const [current, account] = [client.peek(), accountId.peek()];
  if (asset === 0 || current === undefined) return undefined;
  complaint.value = undefined;
  try {
    const page = await fullPage("changes", part, (each) =>
      current.query("accounts.statement", { accountId: account, assetId: asset, ...each }),
    );
    return { ...page, account, asset };
  } catch (error) {
    complaint.value = (error as Error).message;
    return undefined;
  }
}
