import type { Level } from "../market/market-feed.ts";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { bookFrame, feed } from "../market/market-feed.ts";

const [WIDTH, HEIGHT] = [1_000, 400];
/** Greatest number of levels on each side. */
const LEVELS_MAX = 100;
/** Limit for the longer side, as a multiple of the other: distant orders would flatten the middle. */
const REACH_MAX = 2;

/** Position of the mouse as a share of the width; undefined while it is elsewhere. */
const pointed: Signal<number | undefined> = signal();

/** Both sides of the book, summed up from the middle outwards. */
export function DepthChart(): JSX.Element {
  void bookFrame.value;
  const current = feed.value;
  if (current === undefined) return <div class="chart-place" />;
  const { book, market } = current;
  const [allBids, allOffers] = [sums(book.bids), sums(book.offers)];
  const [bid, offer] = [allBids[0] ?? allOffers[0], allOffers[0] ?? allBids[0]];
  if (bid === undefined || offer === undefined) return <p class="empty">The book is empty.</p>;
  const middle = (bid.priceTicks + offer.priceTicks) / 2;
  const distanceOf = ({ priceTicks }: Sum): number => Math.abs(priceTicks - middle);
  const reaches = [distanceOf(allBids.at(-1) ?? bid), distanceOf(allOffers.at(-1) ?? offer)];
  const [nearer, further] = [Math.min(...reaches), Math.max(...reaches)];
  const reach = Math.max(1, nearer === 0 ? further : Math.min(further, REACH_MAX * nearer));
  const [from, to] = [middle - reach, middle + reach];
  const isNear = (sum: Sum): boolean => distanceOf(sum) <= reach;
  const [bids, offers] = [allBids.filter(isNear), allOffers.filter(isNear)];
  const most = Math.max(1, bids.at(-1)?.totalLots ?? 0, offers.at(-1)?.totalLots ?? 0);
  const x = (ticks: number): string => (((ticks - from) / (to - from)) * WIDTH).toFixed(1);
  const y = (lots: number): string => (HEIGHT - (lots / most) * HEIGHT * 0.92).toFixed(1);
  const outline = (side: readonly Sum[]): string =>
    side
      .map(({ priceTicks, totalLots }, at) =>
        at === 0 ? `M${x(priceTicks)} ${HEIGHT}V${y(totalLots)}` : `H${x(priceTicks)}V${y(totalLots)}`,
      )
      .join("");
  const { units } = market;
  const pointedTicks = Math.round(from + (pointed.value ?? 0) * (to - from));
  const isBid = pointedTicks < middle;
  const reached = (isBid ? bids : offers).findLast(({ priceTicks }) =>
    isBid ? priceTicks >= pointedTicks : priceTicks <= pointedTicks,
  );
  return (
    <div
      class="chart-place depth"
      onPointerMove={({ currentTarget, clientX }) => {
        const { left, width } = currentTarget.getBoundingClientRect();
        pointed.value = (clientX - left) / width;
      }}
      onPointerLeave={() => (pointed.value = undefined)}
    >
      <svg viewBox={`0 0 ${WIDTH} ${HEIGHT}`} preserveAspectRatio="none" role="img" aria-label="Depth chart">
        <Side path={outline(bids)} colour="buy" end={x(from)} />
        <Side path={outline(offers)} colour="sell" end={x(to)} />
        {pointed.value !== undefined && (
          <path
            d={`M${x(pointedTicks)} 0V${HEIGHT}`}
            stroke="var(--dim)"
            vector-effect="non-scaling-stroke"
          />
        )}
      </svg>
      {pointed.value !== undefined && (
        <p class="depth-reading">
          <b class={isBid ? "buy" : "sell"}>{units.priceText(Math.max(0, pointedTicks))}</b>{" "}
          {units.quantityText(reached?.totalLots ?? 0)} {units.base}
        </p>
      )}
      <div class="depth-scale dim">
        {[from, middle, to].map((ticks) => (
          <span key={ticks}>{units.priceText(Math.max(0, Math.round(ticks)))}</span>
        ))}
      </div>
    </div>
  );
}

interface Sum {
  readonly priceTicks: number;
  readonly totalLots: number;
}

function sums(levels: readonly Level[]): Sum[] {
  let totalLots = 0;
  return levels.slice(0, LEVELS_MAX).map(({ priceTicks, quantityLots }) => {
    totalLots += quantityLots;
    return { priceTicks, totalLots };
  });
}

interface SideProps {
  readonly path: string;
  readonly colour: "buy" | "sell";
  readonly end: string;
}

function Side({ path, colour, end }: SideProps): JSX.Element | null {
  if (path === "") return null;
  return (
    <>
      <path d={`${path}H${end}V${HEIGHT}Z`} fill={`var(--${colour}-shade)`} />
      <path
        d={path}
        fill="none"
        stroke={`var(--${colour})`}
        stroke-width="1.5"
        vector-effect="non-scaling-stroke"
      />
    </>
  );
}
