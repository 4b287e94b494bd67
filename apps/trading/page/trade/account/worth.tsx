import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { PlainChoice } from "@lockstep/web/page/controls/choice.tsx";
import { chosenInto } from "@lockstep/web/page/controls/bound.ts";
import { Segments } from "@lockstep/web/page/controls/segments.tsx";
import { Sparkline } from "@lockstep/web/page/controls/sparkline.tsx";
import { keptSignal } from "@lockstep/web/page/session/kept-signal.ts";
import { balances } from "../../own-account.ts";
import { accountId, assets } from "@lockstep/web/page/session/reference-data.ts";
import { markets } from "../../markets.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { amountText } from "@lockstep/web/page/units/decimal.ts";
import { momentText } from "@lockstep/web/page/units/time.ts";
import { shownTicksOf } from "../market/market-list.tsx";
import { valuationOf } from "./valuation.ts";
import "./worth.css";
import { showingFailure } from "@lockstep/web/page/session/failed-loads.ts";

type Worth = Reply<"exchange.worth">;

const LOOK_MS = 10_000;

/** Stretches of the curve, with their number of values. */
const STRETCHES = {
  hour: { text: "1 day", count: 25 },
  day: { text: "1 month", count: 31 },
  week: { text: "1 year", count: 53 },
} as const;
type Stretch = keyof typeof STRETCHES;

/** Asset in which the worth is shown; 0 for the first one in which prices are paid. */
const chosenAssetId: Signal<number> = keptSignal("worth-asset", 0);
const stretch: Signal<Stretch> = signal("day");
const loaded: Signal<Worth | undefined> = signal();

/** Worth of everything that the account has, at the market list's prices. The curve is the history's, from trades alone. */
export function Worth(): JSX.Element | null {
  const quotes = [...new Set(markets.value.map(({ quoteAssetId }) => quoteAssetId))];
  const assetId = quotes.includes(chosenAssetId.value) ? chosenAssetId.value : quotes[0];
  const account = accountId.value;
  useEffect(() => {
    const look = (): void => void load(account, assetId);
    look();
    const timer = setInterval(() => !document.hidden && look(), LOOK_MS);
    return () => clearInterval(timer);
  }, [account, assetId, stretch.value, balances.value]);
  const asset = assets.value.get(assetId ?? 0);
  const { values = [] } = loaded.value ?? {};
  if (asset === undefined || values.length === 0) return null;
  const amounts = values.map(({ amount }) => amount).reverse();
  const first = values.at(-1)!;
  const priced = markets.value
    .map((market) => ({ rate: (shownTicksOf(market) * market.tickSize) / market.lotSize, ...market }))
    .filter(({ rate }) => rate > 0);
  const { amount: total, unpricedAssetIds } = valuationOf(balances.value, priced, asset.assetId);
  const unpriced = unpricedAssetIds.flatMap((id) => assets.value.get(id)?.code ?? []);
  return (
    <div class="worth">
      <div class="worth-line">
        <span>Total value</span>
        <b>{amountText(total, asset)}</b>
        <PlainChoice
          label="Valuation currency"
          options={quotes.map((id) => [id, assets.value.get(id)?.code ?? ""] as const)}
          value={asset.assetId}
          onChange={(id) => (chosenAssetId.value = id)}
        />
      </div>
      {unpriced.length > 0 && <p class="dim">Excludes {unpriced.join(", ")}: no price yet.</p>}
      {values.length > 1 && (
        <div title={`${momentText(first.timeUs)}: ${amountText(first.amount, asset)} ${asset.code}`}>
          <Sparkline values={amounts} width={240} height={36} lowest={Math.min(...amounts)} />
        </div>
      )}
      <Segments
        plain
        label="Period"
        options={Object.entries(STRETCHES).map(([name, { text }]) => [name as Stretch, text] as const)}
        {...chosenInto(stretch)}
      />
    </div>
  );
}

async function load(account: number, assetId: number | undefined): Promise<void> {
  const interval = stretch.peek();
  if (account === 0 || assetId === undefined) return;
  const fields = { accountId: account, assetId, interval, pageSize: STRETCHES[interval].count };
  const asked = client.peek()?.query("exchange.worth", fields, { consistency: "local" });
  const answer = asked && (await showingFailure("the account’s value", asked));
  if (accountId.peek() === account && stretch.peek() === interval) loaded.value = answer;
}
