/*
 * The repository's dependency rule. A file belongs to the layer that lists its deepest folder, and may import its own layer and
 * those that it `uses`. The architecture test enforces that, and `npm run keep` deletes whole layers, which therefore leaves no
 * broken import. Imports point left:
 *
 *     contract < shared services, cluster, gateway < framework < one product < its adapters < demo < deprecated
 */

export interface Layer {
  readonly name: string;
  /** An entry may also be a single file. */
  readonly folders: readonly string[];
  readonly uses: readonly string[];
  /** What it belongs to; absent if every fork keeps it. */
  readonly of?: "trading" | "theatre" | "demo";
}

const DOMAIN = ["contract", "shared services"];
const FRAMEWORK = [...DOMAIN, "raft", "cluster", "client library", "gateway", "framework"];
const TRADING = [...FRAMEWORK, "exchange rules", "trading"];
export const ADAPTERS: readonly string[] = ["customers", "binance", "fix"];
const THEATRE = [...FRAMEWORK, "ticketing rules", "theatre"];
const PRODUCTS = [...TRADING, ...ADAPTERS, ...THEATRE];

export const layers: readonly Layer[] = [
  { name: "contract", folders: ["domain/contract"], uses: [] },
  { name: "shared services", folders: ["domain"], uses: ["contract"] },
  { name: "raft", folders: ["cluster/raft", "cluster/assert.ts", "cluster/limits.ts"], uses: [] },
  { name: "cluster", folders: ["cluster"], uses: ["contract", "raft"] },
  { name: "client library", folders: ["gateway/client"], uses: DOMAIN },
  { name: "gateway", folders: ["gateway"], uses: ["contract", "client library"] },
  { name: "framework", folders: ["apps/framework", "apps/cli"], uses: FRAMEWORK },
  { name: "examples", folders: ["apps/examples"], uses: FRAMEWORK },
  { name: "tools", folders: ["apps/framework/tools", "docs", "vitest.config.ts"], uses: FRAMEWORK },
  { name: "load tests", folders: ["loadtest"], uses: FRAMEWORK },

  { name: "exchange rules", of: "trading", folders: ["domain/exchange"], uses: DOMAIN },
  {
    name: "deprecated exchange rules",
    of: "trading",
    folders: ["domain/exchange/deprecated"],
    uses: [...DOMAIN, "exchange rules"],
  },
  { name: "trading", of: "trading", folders: ["apps/trading"], uses: TRADING },
  {
    name: "customers",
    of: "trading",
    folders: ["apps/trading/adapters/customers"],
    uses: TRADING,
  },
  {
    name: "binance",
    of: "trading",
    folders: ["apps/trading/adapters/binance"],
    uses: [...TRADING, "customers"],
  },
  { name: "fix", of: "trading", folders: ["apps/trading/adapters/fix"], uses: TRADING },
  {
    name: "trading application",
    of: "trading",
    folders: [
      "application.ts",
      "index.ts",
      "main.ts",
      "package.json",
      "tsconfig.json",
      "extensions",
      "starter",
    ].map((path) => `apps/trading/${path}`),
    uses: [...TRADING, ...ADAPTERS],
  },
  {
    name: "trading load tests",
    of: "trading",
    folders: ["loadtest/trading"],
    uses: [...TRADING, ...ADAPTERS, "load tests"],
  },

  { name: "ticketing rules", of: "theatre", folders: ["domain/ticketing"], uses: DOMAIN },
  {
    name: "deprecated ticketing rules",
    of: "theatre",
    folders: ["domain/ticketing/deprecated"],
    uses: [...DOMAIN, "ticketing rules"],
  },
  { name: "theatre", of: "theatre", folders: ["apps/theatre"], uses: THEATRE },
  {
    name: "theatre load tests",
    of: "theatre",
    folders: ["loadtest/theatre"],
    uses: [...THEATRE, "load tests"],
  },

  {
    name: "demo",
    of: "demo",
    folders: ["apps/exchange", "apps/client", "loadtest/demo"],
    uses: [...PRODUCTS, "trading application", "load tests", "trading load tests"],
  },
  { name: "deprecated", of: "demo", folders: ["apps/deprecated"], uses: [...PRODUCTS, "demo"] },
];

/** A part of Lockstep to which a fork can be reduced. */
export interface Product {
  /** Folder of the application that `npm start` then runs. */
  readonly application: string;
  /** Page that becomes the beginning of the fork's README. */
  readonly readme: string;
}

export const products: Readonly<Record<string, Product>> = {
  trading: { application: "apps/trading", readme: "apps/trading/README.md" },
  theatre: { application: "apps/theatre", readme: "apps/theatre/README.md" },
  framework: { application: "apps/examples/counter", readme: "apps/framework/host/README.md" },
};

/** @param path relative to the repository, with forward slashes. @returns undefined for a fork's own folder */
export function layerOf(path: string): Layer | undefined {
  const around = layers.flatMap((layer) =>
    layer.folders.filter((folder) => isInside(path, folder)).map(({ length }) => ({ layer, length })),
  );
  return around.toSorted((one, other) => other.length - one.length).at(0)?.layer;
}

export const isInside = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);
