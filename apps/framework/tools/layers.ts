/** A group of folders that a fork keeps or deletes as a whole. */
export interface Layer {
  readonly name: string;
  /** An entry may also be a single file. */
  readonly folders: readonly string[];
  /** Layers that it may import, beside the framework. */
  readonly uses: readonly string[];
  /** Folders and pages in `docs`; `page.md#Heading` is a section of a shared page. */
  readonly docs: readonly string[];
}

export const FRAMEWORK = "framework";

/**
 * The layers above the framework, which is everything else. The architecture test holds all imports against this table,
 * and `npm run keep` deletes by it.
 */
export const layers: readonly Layer[] = [
  {
    name: "trading",
    folders: ["domain/exchange", "apps/trading"],
    uses: [],
    docs: [
      "exchange",
      "operating/limits.md#Exchange",
      "getting-started/web-ui.md#Trade",
      "operating/history.md#Positions",
      "operating/history.md#Portfolio value",
      "building/debugging.md#Step through the core",
      "internals/architecture.md#Add a field to an order",
    ],
  },
  {
    name: "theatre",
    folders: ["domain/ticketing", "apps/theatre"],
    uses: [],
    docs: [
      "theatre",
      "operating/limits.md#Shows and sales",
      "operating/limits.md#Ticket office",
      "operating/reconcile.md#Ticket office",
      "internals/architecture.md#A card purchase",
    ],
  },
  {
    name: "customers",
    folders: ["apps/trading/adapters/customers"],
    uses: ["trading"],
    docs: ["exchange/customers.md", "exchange/back-office.md"],
  },
  {
    name: "binance",
    folders: ["apps/trading/adapters/binance"],
    uses: ["trading", "customers"],
    docs: ["exchange/bots.md"],
  },
  {
    name: "fix",
    folders: ["apps/trading/adapters/fix"],
    uses: ["trading"],
    docs: ["exchange/fix.md", "operating/reconcile.md#FIX sessions"],
  },
  {
    name: "trading-loads",
    folders: [
      "against",
      "backup/backup-cost.ts",
      "baselines",
      "binary",
      "commands/trading.ts",
      "engines",
      "fix",
      "gateway",
      "history.ts",
      "latency",
      "market-data",
      "matching",
      "orders",
      "page",
      "peers",
      "recovery.ts",
      "requests",
      "rows",
      "soak",
      "test/trading",
    ].map((path) => `loadtest/${path}`),
    uses: ["trading", "customers", "binance", "fix"],
    docs: [
      "../loadtest/README.md#Exchange",
      "../loadtest/README.md#The order flow",
      "../loadtest/README.md#Baselines",
      "../loadtest/README.md#Compare the ways to trade",
      "../loadtest/README.md#Compare with a release",
      "../loadtest/README.md#Compare matching engines",
    ],
  },
  {
    name: "theatre-loads",
    folders: [
      "loadtest/theatre",
      "loadtest/theatre/commands.ts",
      "loadtest/theatre/test/onsale.release.test.ts",
    ],
    uses: ["theatre"],
    docs: ["../loadtest/README.md#Ticket office"],
  },
  {
    name: "demo",
    folders: [
      "apps/exchange",
      "apps/exchange/partitions",
      "apps/client",
      "apps/deprecated",
      "loadtest/demo",
      "loadtest/demo/commands.ts",
    ],
    uses: ["trading", "theatre", "customers", "binance", "fix"],
    docs: [
      "getting-started/first-steps.md",
      "operating/partitions.md",
      "building/packages.md#The client alone",
    ],
  },
];

/** A part of Lockstep to which a fork can be reduced. */
export interface Product {
  /** Layers above the framework. */
  readonly layers: readonly string[];
  /** Folder of the application that `npm start` then runs. */
  readonly application: string;
  /** Page that becomes the beginning of the fork's README. */
  readonly readme: string;
}

export const products: Readonly<Record<string, Product>> = {
  trading: {
    layers: ["trading", "customers", "binance", "fix", "trading-loads"],
    application: "apps/trading",
    readme: "apps/trading/README.md",
  },
  theatre: {
    layers: ["theatre", "theatre-loads"],
    application: "apps/theatre",
    readme: "apps/theatre/README.md",
  },
  [FRAMEWORK]: { layers: [], application: "apps/examples/counter", readme: "apps/framework/host/README.md" },
};

/** @param path relative to the repository, with forward slashes. @returns undefined for a path of the framework */
export function layerOf(path: string): Layer | undefined {
  return layers.find(({ folders }) => folders.some((folder) => `${path}/`.startsWith(`${folder}/`)));
}
