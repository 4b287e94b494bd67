import { join } from "node:path";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { Program } from "@lockstep/test-kit/processes/program";
import { exchangeNodeOf, startCluster } from "../../bench/cluster-processes.ts";
import { type Client, type Library, libraryOf } from "../gateway/library-generator.ts";
import { REFERENCE_PRICE_TICKS } from "../orders/market-orders.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import type { Workplace } from "../../workplace.ts";
import type { HttpConnection } from "./http-connection.ts";

export type StageKind = "one node" | "one production node" | "three nodes";

/** A cluster with one market, its book, and a funded trader. */
export interface Stage {
  readonly cluster: ClusterProcesses;
  readonly credentials: { readonly key: string; readonly secret?: string };
  /** The client library of the nodes' build. */
  readonly library: Library;
  /** The trader's client. */
  readonly client: Client;
  /** Open HTTP connections by their node's URL. */
  readonly connections: Map<string, readonly HttpConnection[]>;
  readonly accountId: number;
  readonly marketId: number;
}

/** Price levels on each side of the book. */
export const BOOK_LEVELS = 20;
/** Pays for 100,000 lots. */
const FUNDS = 100_000 * REFERENCE_PRICE_TICKS;

export async function openStage(
  kind: StageKind,
  build: string,
  nodeFlags: readonly string[],
  workplace: Workplace,
): Promise<Stage> {
  const isProduction = kind === "one production node";
  const program = exchangeNodeOf(build);
  const args = isProduction ? [...program.args, "--production"] : program.args;
  const cluster = await startCluster(workplace, kind === "three nodes" ? 3 : 1, nodeFlags, {
    ...program,
    args,
  });
  const venue = await setUpVenue(cluster.client(), { markets: 1, accounts: 1 });
  cluster.stopClients();
  const credentials = isProduction ? await createKey(cluster, build) : { key: DEVELOPMENT_KEY };
  const library = await libraryOf(build);
  const client = new library.LockstepClient({ urls: cluster.urlOf(1), ...credentials });
  // The Binance API trades with the first account of the key's principal.
  const { feeAccountId: accountId, quoteAssetId: assetId } = venue;
  const [marketId] = venue.marketIds;
  const maker = { accountId: venue.accountIds[0], marketId, quantityLots: 10 };
  await client.command("accounts.deposit", { accountId, assetId, amount: FUNDS });
  for (let level = 1; level <= BOOK_LEVELS; level++) {
    await client.command("exchange.place-order", {
      ...maker,
      side: "buy",
      priceTicks: REFERENCE_PRICE_TICKS - level,
    });
    await client.command("exchange.place-order", {
      ...maker,
      side: "sell",
      priceTicks: REFERENCE_PRICE_TICKS + level,
    });
  }
  return { cluster, credentials, library, client, connections: new Map(), accountId, marketId };
}

export function disconnect({ client, connections }: Stage): void {
  client.close();
  for (const { socket } of [...connections.values()].flat()) socket.destroy();
}

/** Creates the operator's key, which in production only the CLI can do. */
async function createKey(cluster: ClusterProcesses, build: string): Promise<Stage["credentials"]> {
  const args = ["create-key", "1", "--client", cluster.addressOf(1), "--data", cluster.data];
  const { stdout, stderr } = await new Program(join(build, "apps/cli/dist/main.js"), args).ended;
  const found = /key\s+(key-\S+)\s+secret\s+(\S+)/.exec(stdout);
  if (found === null) throw new Error(`no key was created: ${stdout}${stderr}`);
  return { key: found[1], secret: found[2] };
}
