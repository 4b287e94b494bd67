import type { JSX } from "preact";
import { Sparkline } from "@lockstep/web/page/controls/sparkline.tsx";
import { groupedText } from "@lockstep/web/page/units/decimal.ts";
import { isDelisted, markets } from "../../markets.ts";
import type { MarketUnits } from "../../market-units.ts";
import { auction, isGathering, PHASE_TEXTS } from "./market-day.ts";
import { feed, selectedMarketId, tradeFrame } from "./market-feed.ts";
import { Change, shownPriceText, phases, selectMarket, tickers } from "./market-list.tsx";
import { PlainChoice } from "@lockstep/web/page/controls/choice.tsx";

/** Line with the selected market's figures. */
export function MarketHead(): JSX.Element {
  void tradeFrame.value;
  const market = feed.value?.market;
  if (market === undefined) return <section class="panel market-head" aria-label="Market" />;
  const { units, symbol, marketId } = market;
  const { highTicks = 0, lowTicks = 0, volumeLots = 0 } = tickers.value.get(marketId) ?? {};
  // The last trade is more recent than the figures of the day.
  const lastTicks = feed.value?.trades.at(-1)?.priceTicks ?? lowTicks;
  const price = (ticks: number): string => (ticks === 0 ? "–" : units.priceText(ticks));
  const phase = phases.value.get(marketId) ?? "open";
  const figures = [
    ["24 h", <Change marketId={marketId} />],
    ["High", price(Math.max(highTicks, lastTicks))],
    ["Low", price(Math.min(lowTicks, lastTicks))],
    ["Volume", `${units.quantityText(volumeLots)} ${units.base}`],
    ["Phase", <span class={phase === "open" ? "" : "warning"}>{PHASE_TEXTS[phase]}</span>],
    isGathering(phase)
      ? ["Indicative price", <Indicative units={units} />]
      : ["Book updates", <BookChanges />],
  ] as const;
  const facts = isDelisted(marketId)
    ? ([["Phase", <span class="warning">delisted</span>]] as const)
    : figures;
  return (
    <section class="panel market-head" aria-label="Market">
      <h1>{symbol}</h1>
      <PlainChoice
        class="market-choice"
        label="Market"
        options={markets.value.map((each) => [each.marketId, each.symbol] as const)}
        value={selectedMarketId.value}
        onChange={selectMarket}
      />
      <span class={`market-price ${lastTicks === 0 ? "dim" : isFalling() ? "sell" : "buy"}`}>
        {shownPriceText(market)}
      </span>
      <dl>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** Present result of an auction. */
function Indicative({ units }: { readonly units: MarketUnits }): JSX.Element {
  if (auction.value === null) return <span class="dim">none yet</span>;
  const { price, quantity, imbalance } = auction.value;
  const side = imbalance.startsWith("-") ? "sell" : "buy";
  return (
    <>
      <b>{groupedText(price)}</b> · {groupedText(quantity)} {units.base}
      {Number(imbalance) !== 0 && (
        <span class={side}>{` · ${side} imbalance ${groupedText(imbalance.replace("-", ""))}`}</span>
      )}
    </>
  );
}

/** Book changes in each of the last seconds. */
function BookChanges(): JSX.Element {
  const rates = feed.value?.rates.value ?? [];
  return (
    <span class="changes">
      <Sparkline values={rates} width={60} height={14} />
      {(rates.at(-1) ?? 0).toLocaleString("en")}/s
    </span>
  );
}

/** True if the last trade had a lower price than the one before. */
export function isFalling(): boolean {
  const trades = feed.value?.trades ?? [];
  return (trades.at(-1)?.priceTicks ?? 0) < (trades.at(-2)?.priceTicks ?? 0);
}
