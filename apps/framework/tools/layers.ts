/*
 * The repository's dependency rule. A file belongs to the layer that lists its deepest folder, and may import its own layer and
 * those that it `uses`. The architecture test enforces that, and `npm run keep` deletes whole layers, which therefore leaves no
 * broken import. The one exception is a layer that a fork may leave out: the files in its `listed` import it only to list it.
 * Imports point left:
 *
 *     contract < shared services, cluster, gateway < framework < one product < its adapters < demo
 */

export interface Layer {
  readonly name: string;
  /** An entry may also be a single file. */
  readonly folders: readonly string[];
  readonly uses: readonly string[];
  /** What it belongs to; absent if every fork keeps it. */
  readonly of?: "trading" | "theatre" | "demo";
  /** The value of `keep --without` that deletes it. */
  readonly option?: Option;
  /** Files of other layers that have these exports of it in lists or tables, and nowhere else. `keep` takes them out there. */
  readonly listed?: { readonly names: readonly string[]; readonly files: readonly string[] };
  /** Libraries that only it imports, although it shares its `package.json` with other layers. */
  readonly libraries?: readonly string[];
  /** Its scripts in the root's `package.json`. */
  readonly scripts?: readonly string[];
}

export type Option =
  | "fix"
  | "binance"
  | "customers"
  | "bank"
  | "packaging"
  | "release-tests"
  | "framework-tests";

interface OptionDefinition {
  /** What goes, for `--help`. */
  readonly doc: string;
  readonly implies?: readonly Option[];
  /** Ending of the files that go, in whatever layer they are. */
  readonly ending?: string;
  /** Folders whose tests go. The helpers that other tests use stay. */
  readonly testFolders?: readonly string[];
  /** Its scripts in the root's `package.json`, if it is no layer. */
  readonly scripts?: readonly string[];
  /** What a venue with data must do first. */
  readonly warning?: string;
}

/** What a fork can leave out. */
export const options: Readonly<Record<Option, OptionDefinition>> = {
  fix: { doc: "the FIX gateway" },
  binance: { doc: "the Binance API" },
  customers: {
    doc: "sign-up, wallet and back office of the exchange, and bank",
    implies: ["bank"],
    warning:
      "If your nodes have data, remove the service customers before they run this build: see Leave out parts in docs/getting-started/fork.md.",
  },
  bank: { doc: "bank statements, payment files and reconciliation" },
  packaging: { doc: "npm pack and the API reports" },
  "release-tests": {
    doc: "the tests of npm run test:release",
    ending: ".release.test.ts",
    scripts: ["test:release"],
  },
  "framework-tests": {
    doc: "the tests of the cluster, the gateway, the host and the CLI, if you never edit those",
    testFolders: [
      "cluster",
      "gateway",
      "apps/cli",
      ...["contract", "access", "accounts", "partitions"].map((name) => `domain/${name}`),
      ...["host", "testing", "web"].map((name) => `apps/framework/${name}`),
    ].map((folder) => `${folder}/test`),
  },
};

const within = (folder: string, ...paths: readonly string[]): string[] =>
  paths.map((path) => `${folder}/${path}`);

const DOMAIN = ["contract", "shared services"];
const FRAMEWORK = [...DOMAIN, "raft", "cluster", "client library", "gateway", "framework"];
const TRADING = [...FRAMEWORK, "exchange rules", "trading"];
const THEATRE = [...FRAMEWORK, "bank rules", "bank", "ticketing rules", "theatre"];
const PRODUCTS = [...TRADING, "customers", "binance", "fix", ...THEATRE];
const TRADING_LOADS = [...TRADING, "load tests", "trading load tests"];
const WITH_ADAPTERS = within(
  "apps/trading",
  "application.ts",
  "index.ts",
  "extensions/application.ts",
  "starter/application.ts",
);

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

  { name: "bank rules", option: "bank", folders: ["domain/bank"], uses: DOMAIN },
  {
    name: "bank",
    option: "bank",
    folders: [
      ...within(
        "apps/framework/host",
        "features/bank",
        "test/bank-details.test.ts",
        "test/bank-files.test.ts",
        "test/bank-payment-schema.release.test.ts",
        "test/bank-texts.test.ts",
        "test/payees.test.ts",
      ),
      ...within("apps/framework/testing", "providers/bank", "reconciliation", "test/simulated-bank.test.ts"),
    ],
    uses: [...FRAMEWORK, "bank rules"],
    libraries: ["any-ascii", "csv-parse", "ibantools", "iconv-lite", "jschardet"],
  },
  {
    name: "packaging",
    option: "packaging",
    folders: [
      "apps/framework/tools/packaging",
      ...["api-reports", "link-package", "packaging", "release"].map(
        (name) => `apps/framework/tools/test/${name}.test.ts`,
      ),
    ],
    uses: [...FRAMEWORK, "tools"],
    scripts: ["prepack", "record:api", "record:release"],
  },

  { name: "exchange rules", of: "trading", folders: ["domain/exchange"], uses: DOMAIN },
  { name: "trading", of: "trading", folders: ["apps/trading"], uses: TRADING },
  {
    name: "customers",
    of: "trading",
    option: "customers",
    folders: ["apps/trading/adapters/customers"],
    uses: [...TRADING, "bank rules", "bank"],
    listed: { names: ["customers", "depositAddresses", "CustomerRoutes"], files: WITH_ADAPTERS },
  },
  {
    name: "binance",
    of: "trading",
    option: "binance",
    folders: ["apps/trading/adapters/binance"],
    uses: [...TRADING, "customers"],
    listed: { names: ["binance"], files: WITH_ADAPTERS },
  },
  {
    name: "fix",
    of: "trading",
    option: "fix",
    folders: ["apps/trading/adapters/fix"],
    uses: TRADING,
    listed: { names: ["fix"], files: WITH_ADAPTERS },
  },
  {
    name: "trading application",
    of: "trading",
    folders: within(
      "apps/trading",
      "application.ts",
      "index.ts",
      "main.ts",
      "package.json",
      "tsconfig.json",
      "extensions",
      "starter",
    ),
    uses: TRADING,
  },
  { name: "trading load tests", of: "trading", folders: ["loadtest/trading"], uses: TRADING_LOADS },
  {
    name: "customers load tests",
    of: "trading",
    option: "customers",
    folders: ["loadtest/trading/matching/customer-size.ts"],
    uses: [...TRADING_LOADS, "customers"],
    listed: { names: ["bytesOfCustomer"], files: ["loadtest/trading/commands.ts"] },
  },
  {
    name: "binance load tests",
    of: "trading",
    option: "binance",
    folders: ["loadtest/trading/requests/binance-calls.ts"],
    uses: [...TRADING_LOADS, "binance"],
    listed: { names: ["binanceCalls"], files: ["loadtest/trading/requests/request-rows.ts"] },
  },
  {
    name: "fix load tests",
    of: "trading",
    option: "fix",
    folders: within("loadtest/trading", "fix", "test/fix.release.test.ts"),
    uses: [...TRADING_LOADS, "fix"],
    listed: { names: ["fixRound"], files: ["loadtest/trading/against/against.ts"] },
  },

  { name: "ticketing rules", of: "theatre", folders: ["domain/ticketing"], uses: [...DOMAIN, "bank rules"] },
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
];

/** A service whose earlier versions `keep` folds away in a new fork. */
export interface VersionedService {
  readonly name: string;
  readonly folder: string;
  /** File with a constant for each feature, whose value is the version that has added it. */
  readonly versions: string;
  /** File that states its `version`. */
  readonly contract: string;
  /** The only file of its rules that may load a `legacy` folder. */
  readonly legacyUser: string;
  /** Other folders whose comments mean this service when they name a version. */
  readonly described?: readonly string[];
  /** Its numbers file, if it is a declared service. */
  readonly numbers?: string;
}

const versioned = (name: string, legacyUser: string, ...described: string[]): VersionedService => ({
  name,
  described,
  folder: `domain/${name}`,
  versions: `domain/${name}/${name}-versions.ts`,
  contract: `domain/${name}/${name}-contract.ts`,
  legacyUser: `domain/${name}/${legacyUser}`,
});

const SHARED_SERVICES = [
  versioned("accounts", "accounts-service.ts", "domain/bank"),
  versioned("access", "access-service.ts"),
  versioned("partitions", "partitions.ts"),
];
const CUSTOMERS = "apps/trading/adapters/customers";
const CUSTOMERS_SERVICE: VersionedService = {
  name: "customers",
  folder: CUSTOMERS,
  versions: `${CUSTOMERS}/service/versions.ts`,
  contract: `${CUSTOMERS}/service/extension.ts`,
  legacyUser: `${CUSTOMERS}/service/extension.ts`,
  numbers: `${CUSTOMERS}/service/customers.numbers.json`,
};

/** A part of Lockstep to which a fork can be reduced. */
export interface Product {
  /** Folder of the application that `npm start` then runs. */
  readonly application: string;
  /** For the root's `package.json`. */
  readonly description: string;
  /** Page that becomes the fork's README. */
  readonly readme: string;
  /** What `npm run test:product` runs, in under a minute: files of any tier, and folders for their fast tier. */
  readonly tests: readonly string[];
  /** Its own service is the first. */
  readonly services: readonly VersionedService[];
}

export const products: Readonly<Record<string, Product>> = {
  trading: {
    application: "apps/trading",
    description: "An exchange on a replicated, durable log.",
    readme: "apps/trading/README.md",
    services: [
      versioned("exchange", "trading/trading.ts", "apps/trading"),
      CUSTOMERS_SERVICE,
      ...SHARED_SERVICES,
    ],
    tests: [
      "domain/exchange",
      ...within(
        "apps/trading/test",
        "exchange-scenarios.test.ts",
        "fork*.test.ts",
        "recorded-logs.thorough.test.ts",
      ),
    ],
  },
  theatre: {
    application: "apps/theatre",
    description: "A ticket office on a replicated, durable log.",
    readme: "apps/theatre/README.md",
    services: [versioned("ticketing", "office/office.ts", "apps/theatre"), ...SHARED_SERVICES],
    tests: [
      "domain/ticketing",
      "domain/ticketing/test/ticketing-oracle.thorough.test.ts",
      ...within(
        "apps/theatre/test",
        "ticket-office.test.ts",
        "fork*.test.ts",
        "recorded-logs.thorough.test.ts",
      ),
    ],
  },
  framework: {
    application: "apps/examples/counter",
    description: "Deterministic services on a replicated, durable log.",
    readme: "apps/framework/host/README.md",
    services: [],
    tests: ["apps/examples/counter"],
  },
};

/** @param path relative to the repository, with forward slashes. @returns undefined for a fork's own folder */
export function layerOf(path: string): Layer | undefined {
  const around = layers.flatMap((layer) =>
    layer.folders.filter((folder) => isInside(path, folder)).map(({ length }) => ({ layer, length })),
  );
  return around.toSorted((one, other) => other.length - one.length).at(0)?.layer;
}

export const isInside = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);
