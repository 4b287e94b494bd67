import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { LinkButton } from "@lockstep/web/page/controls/buttons.tsx";
import { fills } from "../../own-account.ts";
import { accountId, assets } from "@lockstep/web/page/session/reference-data.ts";
import { type Market, markets } from "../../markets.ts";
import { refusalText } from "@lockstep/web/page/session/answered.ts";
import type { Reply } from "@lockstep/web/page/session/reply.ts";
import { client } from "@lockstep/web/page/session/session.ts";
import { groupedText, shortAmountText } from "@lockstep/web/page/units/decimal.ts";
import { beginOrder } from "../background/keys.ts";
import { lastPriceText, selectMarket, tickers } from "../market/market-list.tsx";
import { draft } from "../ticket/order-draft.ts";

type Position = Reply<"exchange.positions">["positions"][number];

const loaded: Signal<readonly Position[] | undefined> = signal();
const complaint: Signal<string | undefined> = signal();

/** Table of the account's positions: entry price, profit and loss in each market. */
export function Positions(): JSX.Element {
  useEffect(() => void load(accountId.value), [accountId.value, fills.value]);
  if (complaint.value !== undefined) return <p class="empty complaint">{complaint.value}</p>;
  const rows = (loaded.value ?? []).flatMap((position) => {
    const market = markets.value.find(({ marketId }) => marketId === position.marketId);
    return market === undefined ? [] : [{ position, market }];
  });
  if (rows.length === 0) return <p class="empty">This account has not traded yet.</p>;
  return (
    <table>
      <thead>
        <tr>
          <th scope="col">Market</th>
          <th scope="col" title="Bought minus sold. Deposits and withdrawals do not count.">
            Quantity
          </th>
          <th scope="col">Entry price</th>
          <th scope="col">Last price</th>
          <th scope="col" title="Further profit if you closed the position at the last price, without fees">
            Unrealised
          </th>
          <th scope="col" title="Profit of the trades that reduced the position, without fees">
            Realised
          </th>
          <th scope="col">Fees</th>
          <th scope="col">
            <span class="spoken">Actions</span>
          </th>
        </tr>
      </thead>
      <tbody>
        {rows.map(({ position, market }) => (
          <PositionRow key={market.marketId} position={position} market={market} />
        ))}
      </tbody>
    </table>
  );
}

function PositionRow({
  position,
  market,
}: {
  readonly position: Position;
  readonly market: Market;
}): JSX.Element {
  const { quantity, entryAmount, realisedAmount, feeAmount } = position;
  const { units, marketId, symbol, baseAssetId } = market;
  const lots = Math.abs(quantity) / units.lotSize;
  return (
    <tr>
      <td>
        <button type="button" class="link-button" onClick={() => selectMarket(marketId)}>
          {symbol}
        </button>
      </td>
      <td class={quantity === 0 ? "dim" : quantity < 0 ? "sell" : "buy"}>
        {Number.isInteger(lots)
          ? `${quantity < 0 ? "−" : ""}${units.quantityText(lots)}`
          : shortAmountText(quantity, assets.value.get(baseAssetId)!)}
      </td>
      <td>{quantity === 0 ? "–" : groupedText(units.averagePrice(entryAmount, Math.abs(quantity)))}</td>
      <td>{lastPriceText(market)}</td>
      <Profit amount={unrealised(position, market)} market={market} />
      <Profit amount={realisedAmount} market={market} />
      <td class="dim">{units.amountText(feeAmount)}</td>
      <td>
        {lots >= 1 && (
          <LinkButton
            title="Prepare a market order for the whole position"
            onClick={() => prepareClosing(market, quantity)}
          >
            Close
          </LinkButton>
        )}
      </td>
    </tr>
  );
}

/** Fills in the form for the order that closes a position. */
function prepareClosing({ marketId, units }: Market, quantity: number): void {
  selectMarket(marketId);
  draft.type.value = "market";
  draft.isByAmount.value = false;
  draft.isBracket.value = false;
  draft.write("quantity", units.plainQuantity(Math.floor(Math.abs(quantity) / units.lotSize)));
  requestAnimationFrame(() => beginOrder(quantity < 0 ? "buy" : "sell"));
}

function Profit({
  amount,
  market,
}: {
  readonly amount: number | undefined;
  readonly market: Market;
}): JSX.Element {
  if (amount === undefined) return <td class="dim">–</td>;
  if (amount === 0) return <td class="dim">{market.units.amountText(0)}</td>;
  return (
    <td class={amount > 0 ? "buy" : "sell"}>
      {amount > 0 && "+"}
      {market.units.amountText(amount)}
    </td>
  );
}

/** Follows the market's last price, which changes more often than the position. */
function unrealised(position: Position, { marketId, units, lotSize }: Market): number | undefined {
  const { quantity, entryAmount } = position;
  const lastTicks = tickers.value.get(marketId)?.lastTicks ?? 0;
  if (lastTicks === 0) return position.unrealisedAmount;
  const gain = Math.floor(units.notional(lastTicks, Math.abs(quantity)) / lotSize) - entryAmount;
  return quantity < 0 ? -gain : gain;
}

async function load(account: number): Promise<void> {
  try {
    const list = await client.peek()?.query("exchange.positions", { accountId: account, pageSize: 1_000 });
    if (accountId.peek() === account) loaded.value = list?.positions;
    complaint.value = undefined;
  } catch (error) {
    complaint.value = refusalText(error as Error);
  }
}
