import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { generateApplicationTypes } from "@lockstep/domain/contract/generator/json-types";
import { rejectionsContract } from "@lockstep/domain/contract/rejections-contract";
import { exchangeContract } from "@lockstep/domain/exchange/exchange-contract";
import { exchangeHistoryContract } from "@lockstep/domain/exchange/exchange-history-contract";
import { positionsContract } from "@lockstep/domain/exchange/positions/positions-contract";
import { statementContract } from "@lockstep/domain/accounts/statement/statement-contract";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistoryContract } from "@lockstep/domain/ticketing/ticketing-history-contract";
import { build } from "vite";

/**
 * Build step of `npm pack -w @lockstep/client`, whose package comes without the rest of Lockstep. It bundles the three
 * parts of the client, and writes the types of messages out, because there are no contracts to infer them from.
 */
const compiled = dirname(fileURLToPath(import.meta.url));
const root = join(compiled, "../../..");
const types = join(compiled, "types");
/** Folders with declarations, by the package name under which others import them. */
const PARTS: Readonly<Record<string, string>> = {
  "gateway/client": "gateway/dist/client",
  "trading/client": "apps/trading/dist/client",
  "theatre/client": "apps/theatre/dist/client",
  "": "apps/client/dist",
};
/** Modules that infer types from contracts; the generated file replaces them. */
const API_MODULE = /^(lockstep|trading|theatre)-api\.d\.ts$/;
/** What those modules say about the feed, which has no contract. */
const FEED_TYPES = `
import type { AccountChannels } from "./gateway/client/feed-types.js";
import type * as feed from "./trading/client/feed.js";

export type FeedChannels = AccountChannels & feed.Channels;
export type { feed };
`;
const contracts = [
  accessContract,
  accountsContract,
  exchangeContract,
  exchangeHistoryContract,
  positionsContract,
  rejectionsContract,
  statementContract,
  ticketingContract,
  ticketingHistoryContract,
];

rmSync(types, { recursive: true, force: true });
for (const [part, folder] of Object.entries(PARTS)) copyDeclarations(join(root, folder), join(types, part));
writeFileSync(join(types, "api.d.ts"), generateApplicationTypes(contracts, "LockstepApi") + FEED_TYPES);

await build({
  configFile: false,
  logLevel: "warn",
  resolve: { conditions: ["source"] },
  build: {
    target: "es2023",
    outDir: compiled,
    emptyOutDir: false,
    minify: false,
    sourcemap: true,
    lib: { entry: join(compiled, "../index.ts"), formats: ["es"], fileName: "index" },
    rolldownOptions: { output: { codeSplitting: false } },
  },
});
rmSync(join(compiled, "tsconfig.tsbuildinfo"), { force: true }); // The next build of the clone replaces the bundle.

function copyDeclarations(from: string, to: string): void {
  const files = readdirSync(from, { recursive: true, encoding: "utf8" }).filter(
    (path) => path.endsWith(".d.ts") && !/^(examples|messages|types|pack)\b/.test(path),
  );
  for (const file of files.filter((path) =>
    existsSync(join(root, relative(root, from).replace("/dist", ""), path.replace(".d.ts", ".ts"))),
  )) {
    const path = join(to, file);
    const pathTo = (module: string): string => `./${relative(dirname(path), join(types, `${module}.js`))}`;
    const text = API_MODULE.test(file)
      ? `export * from "${pathTo("api")}";\n`
      : readFileSync(join(from, file), "utf8");
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(
      path,
      text.replaceAll(/(?<=")@lockstep\/([^"]+)(?=")/g, (_, module: string) =>
        pathTo(module.replace(/^\w+\/client$/, "$&/index")),
      ),
    );
  }
}
