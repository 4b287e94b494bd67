import { followPositions } from "../account/own-positions.ts";
import { followFurtherMarket } from "../market/further-market.ts";
import { followMidPrices } from "../market/mid-prices.ts";
import { followMarketAddress } from "../market/market-address.ts";
import { followFills, followRejections } from "./fill-notices.ts";
import { followKeys } from "./keys.ts";
import { showNotices } from "./notices.tsx";
import { followAlerts } from "./price-alerts.ts";

export { RisingColour } from "./rising-colour.tsx";

/** Starts what serves the trader on every screen. The page loads it after the rest. */
export function startBackgroundTasks(): void {
  showNotices();
  followAlerts();
  followFills();
  followRejections();
  followPositions();
  followMidPrices();
  followFurtherMarket();
  followKeys();
  followMarketAddress();
}
