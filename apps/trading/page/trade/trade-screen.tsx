import type { JSX } from "preact";
import { Balances } from "./account/balances.tsx";
import { ChartPanel } from "./chart/chart-panel.tsx";
import { Ladder } from "./market/ladder.tsx";
import { MarketHead } from "./market/market-head.tsx";
import { MarketList } from "./market/market-list.tsx";
import { OrderTicket } from "./ticket/order-ticket.tsx";
import { OrdersPanel } from "./account/orders-panel.tsx";
import { Tape } from "./market/tape.tsx";
import "./trade.css";

/** Screen with everything about one market that a trader needs. */
export function TradeScreen(): JSX.Element {
  return (
    <main class="trade">
      <div class="market-column">
        <MarketList />
        <Tape />
      </div>
      <MarketHead />
      <ChartPanel />
      <Ladder />
      <div class="order-column">
        <OrderTicket />
        <Balances />
      </div>
      <OrdersPanel />
    </main>
  );
}
