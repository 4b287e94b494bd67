import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import type { View } from "@lockstep/test-kit/system/checkers/views";
import type { SignedKey, WatchTools } from "@lockstep/test-kit/torture/load/watchers";
import { type Asset, Assets, type Balance, LockstepClient, type OpenOrder } from "@lockstep/trading/client";
import { accountViews, bookView, type KeptBook } from "@lockstep/trading/testing/account-views";
import { createServer } from "vite";

interface Signal<Value> {
  value: Value;
}

/** Exports of the modules. They are compiled for browsers, so their types cannot be imported here. */
interface Stores {
  readonly client: Signal<LockstepClient | undefined>;
  readonly clientState: Signal<string>;
  readonly accountId: Signal<number>;
  readonly selectedMarketId: Signal<number>;
  readonly balances: Signal<readonly Balance[]>;
  readonly openOrders: Signal<readonly OpenOrder[]>;
  readonly feed: Signal<{ readonly book: KeptBook }>;
  readonly assets: Signal<ReadonlyMap<number, Asset>>;
  readonly loadMarkets: (client: LockstepClient) => Promise<() => void>;
  readonly followOwnAccount: () => void;
  readonly followSelectedMarket: () => void;
}

const MODULES = [
  "framework/web/page/session/session.ts",
  "framework/web/page/session/reference-data.ts",
  "trading/page/markets.ts",
  "trading/page/own-account.ts",
  "trading/page/trade/market/market-feed.ts",
];

/** Runs the stores behind the trading screen without a browser, signed in as the owner of the account. */
export async function pageViews(
  { urls, operator, undo }: WatchTools,
  key: SignedKey,
  accountId: number,
  marketId: number,
): Promise<View[]> {
  const stores = await loadStores(urls[0]!);
  const client = new LockstepClient({ urls, ...key });
  client.onState((state) => (stores.clientState.value = state));
  stores.client.value = client;
  stores.accountId.value = accountId;
  stores.assets.value = new Map((await Assets.load(client)).all.map((asset) => [asset.assetId, asset]));
  (await stores.loadMarkets(client))();
  stores.selectedMarketId.value = marketId;
  stores.followOwnAccount();
  stores.followSelectedMarket();
  undo.add("the web UI's stores", () => {
    stores.client.value = undefined;
    client.close();
  });
  const views = [
    ...accountViews(operator, accountId, () => ({
      balances: stores.balances.value,
      orders: stores.openOrders.value,
    })),
    bookView(operator, marketId, () => stores.feed.value.book, ["priceTicks", "quantityLots"]),
  ];
  return views.map((view) => ({ ...view, name: `in the web UI, ${view.name}` }));
}

/** Loads new instances of the modules, with the little that they need of a browser. */
async function loadStores(origin: string): Promise<Stores> {
  const requestAnimationFrame = (draw: (nowMs: number) => void): unknown =>
    setTimeout(() => draw(performance.now()), 16);
  Object.assign(globalThis, { requestAnimationFrame });
  const vite = await createServer({
    configFile: false,
    root: repositoryRoot,
    logLevel: "error",
    define: { "location.origin": JSON.stringify(origin) },
    server: { middlewareMode: true, ws: false, watch: null },
    optimizeDeps: { noDiscovery: true },
    ssr: { resolve: { conditions: ["source"] } },
  });
  const stores = {};
  try {
    for (const path of MODULES) {
      Object.assign(stores, await vite.ssrLoadModule(join(repositoryRoot, "apps", path)));
    }
  } finally {
    await vite.close();
  }
  return stores as Stores;
}
