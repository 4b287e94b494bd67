import { Markets, writeAmount } from "../client/index.ts";
import type { Command } from "commander";
import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { firstAccount } from "@lockstep/cli/connection/first-account";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";
import { textTable } from "@lockstep/cli/output/text-table";
import { print } from "@lockstep/cli/output/terminal";
import { addOrderCommands } from "./order-commands.ts";
import { allBalances } from "@lockstep/gateway/client/units/all-rows";

/**
 * Adds the commands that show markets, order books and balances. Prices and quantities are decimals here, and ticks and
 * lots in the services.
 */
export function addCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("markets")
    .description("list the markets")
    .action(async () => {
      const markets = (await Markets.load(await cluster.gatewayClient())).all;
      const head = ["id", "symbol", "smallest price step", "smallest quantity"];
      const rows = markets.map((market) => [
        market.marketId,
        market.symbol,
        `${market.price(1)} ${market.quote.code}`,
        `${market.quantity(1)} ${market.base.code}`,
      ]);
      print(
        markets.length === 0
          ? "no markets yet: create one with 'send create-market', as docs/exchange/markets.md shows"
          : textTable(head, rows),
      );
    });

  program
    .command("book")
    .description("show the order book of a market")
    .argument("<market>", "symbol or id")
    .option("--levels <n>", "number of price levels on each side", positiveInteger, 10)
    .action(async (symbol: string, options: { levels: number }) => {
      const client = await cluster.gatewayClient();
      const market = (await Markets.load(client)).market(symbol);
      const book = await client.query("exchange.book", { marketId: market.marketId });
      const level = (each: (typeof book.bids)[number]) => [
        market.quantity(each.quantityLots),
        each.orderCount,
        market.price(each.priceTicks),
      ];
      const bids = book.bids.slice(0, options.levels).map(level);
      const offers = book.offers.slice(0, options.levels).map((each) => level(each).reverse());
      const head = ["bid quantity", "orders", "bid", "offer", "orders", "offer quantity"];
      const none = ["", "", ""];
      const rows = Array.from({ length: Math.max(bids.length, offers.length) }, (_, row) => [
        ...(bids[row] ?? none),
        ...(offers[row] ?? none),
      ]);
      print(`${market.symbol} at position ${client.lastPosition}`);
      print(bids.length + offers.length === 0 ? "the book is empty" : textTable(head, rows));
    });

  addOrderCommands(program, cluster);

  program
    .command("balances")
    .description("show the balances of an account")
    .option("--account <id>", "account; default: your first one", positiveInteger)
    .action(async (options: { account?: number }) => {
      const client = await cluster.gatewayClient();
      const accountId = options.account ?? (await firstAccount(client));
      const [balances, { assets }] = await Promise.all([
        allBalances((page) => client.query("accounts.balances", { accountId, ...page })),
        Markets.load(client),
      ]);
      const rows = balances.map(({ assetId, free, held }) => {
        const asset = assets.find((each) => each.assetId === assetId);
        const text = (amount: number): string => writeAmount(asset ?? { decimals: 0 }, amount);
        return [asset?.code ?? assetId, text(free), text(held)];
      });
      const text = rows.length === 0 ? "nothing yet" : textTable(["asset", "free", "held"], rows);
      print(`account ${accountId}\n${text}`);
    });
}
