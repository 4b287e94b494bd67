import { setTimeout as sleep } from "node:timers/promises";
import { binanceViews } from "@lockstep/binance/testing/binance-views";
import { fixViews } from "@lockstep/fix/testing/fix-views";
import type { SignedKey, Watch } from "@lockstep/test-kit/torture/load/watchers";
import { BusyMarket } from "@lockstep/trading/testing/busy-market";
import { pageViews } from "./page-views.ts";

const OWNER_IDS = [201, 202, 203];
const PAUSE_MS = 50;

/** Follows a busy market through Binance's streams, FIX and the web UI's stores. */
export const watch: Watch = async (tools) => {
  const keys: SignedKey[] = [];
  for (const principalId of OWNER_IDS) keys.push(await tools.addTrader(principalId));
  const market = await BusyMarket.open(tools.operator, tools.random, OWNER_IDS);
  const { accountIds, marketId } = market;
  const views = [
    ...binanceViews(tools, keys[0]!, "the account of the fees"),
    ...binanceViews(tools, keys[1]!, "a trader"),
    ...(await fixViews(tools, keys[2]!, accountIds[2]!, marketId)),
    ...(await pageViews(tools, keys[1]!, accountIds[1]!, marketId)),
  ];
  return { views, change: () => market.act().then(() => sleep(PAUSE_MS)) };
};
