import { type exchange, inDecimals, type Market, Markets, writeAmount } from "../client/index.ts";
import type { CustomValues } from "@lockstep/domain/contract/contract";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { firstAccount } from "@lockstep/cli/connection/first-account";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";
import { print } from "@lockstep/cli/output/terminal";

interface CancelOptions {
  readonly all?: true;
  readonly market?: string;
  readonly account?: number;
}

interface AmendOptions {
  readonly price?: string;
  readonly quantity?: string;
  readonly trigger?: string;
  readonly trail?: string;
  readonly account?: number;
}

interface OrderOptions {
  readonly price?: string;
  readonly stop?: string;
  readonly takeProfit?: string;
  readonly account?: number;
  readonly ioc?: true;
  readonly fok?: true;
  readonly postOnly?: true;
  readonly clientOrderId?: string;
  readonly customFields?: CustomValues;
}

/** Adds the commands for orders. Prices and quantities are decimals here, and ticks and lots in the services. */
export function addOrderCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("order")
    .description("place an order; without --price it is a market order")
    .argument("<side>", "buy or sell", oneOf("buy", "sell"))
    .argument("<market>", "symbol or id")
    .argument("<quantity>", "decimal, in the base asset")
    .option("--price <decimal>", "limit price, in the quote asset")
    .addOption(
      new Option("--stop <price>", "stop-loss trigger: wait for a trade at this price or worse").conflicts(
        "takeProfit",
      ),
    )
    .option("--take-profit <price>", "take-profit trigger: wait for a trade at this price or better")
    .option("--account <id>", "account to trade for; default: your first one", positiveInteger)
    .addOption(new Option("--ioc", "immediate or cancel (IOC)").conflicts("fok"))
    .option("--fok", "fill or kill (FOK)")
    .option("--post-only", "reject the order if it would trade immediately")
    .option("--client-order-id <id>", "your own id for the order; repeating it returns the first result")
    .option("--custom-fields <json>", `fields of extensions, such as '{"strategyId":7}'`, jsonObject)
    .action(async (side: exchange.Side, symbol: string, quantity: string, options: OrderOptions) => {
      const client = await cluster.gatewayClient();
      const market = (await Markets.load(client)).market(symbol);
      const isMarket = options.price === undefined;
      const placed = client.command("exchange.place-order", {
        accountId: options.account ?? (await firstAccount(client)),
        marketId: market.marketId,
        side,
        type: isMarket ? "market" : "limit",
        timeInForce: options.fok
          ? "fillOrKill"
          : options.ioc || isMarket
            ? "immediateOrCancel"
            : "goodTillCancelled",
        selfTradePrevention: "cancelNewest",
        postOnly: options.postOnly ?? false,
        quantityLots: market.quantityGrid.readTyped(quantity),
        ...triggerOf(market, options),
        ...(options.price === undefined ? {} : { priceTicks: market.priceGrid.readTyped(options.price) }),
        ...(options.clientOrderId === undefined ? {} : { clientOrderId: options.clientOrderId }),
        ...(options.customFields === undefined ? {} : { customFields: options.customFields }),
      });
      const order = await placed;
      const executed = market.quantity(order.executedLots);
      const open = market.quantity(order.remainingLots);
      const amount = `${writeAmount(market.quote, order.quoteAmount)} ${market.quote.code}`;
      const status = order.reason === undefined ? order.status : `${order.status} (${spaced(order.reason)})`;
      print(
        `order ${order.orderId}: ${status}, ${executed} executed for ${amount}, ${open} open (position ${client.lastPosition})`,
      );
    });

  program
    .command("cancel")
    .description("cancel an order, or all orders of an account")
    .argument("[orderId]", "order id")
    .option("--all", "cancel every open order of the account")
    .option("--market <market>", "with --all: only orders in this market")
    .option("--account <id>", "account of the order; default: your first one", positiveInteger)
    .action(async (orderId: string | undefined, options: CancelOptions) => {
      const { market } = options;
      if ((orderId === undefined) !== (options.all === true)) {
        throw new InvalidArgumentError("name an order, or add --all");
      }
      if (orderId !== undefined && market !== undefined) {
        throw new InvalidArgumentError("--market needs --all");
      }
      const client = await cluster.gatewayClient();
      const accountId = options.account ?? (await firstAccount(client));
      const trader = inDecimals(client);
      if (orderId === undefined) {
        const { orderCount } = await trader.command("exchange.cancel-all-orders", { accountId, market });
        print(`${orderCount} ${orderCount === 1 ? "order" : "orders"} cancelled`);
        return;
      }
      const { cancelled, executed } = await trader.command("exchange.cancel-order", { accountId, orderId });
      print(`order ${orderId}: ${cancelled} cancelled, ${executed} executed before`);
    });

  program
    .command("amend")
    .description(
      "amend an open order; it keeps its queue priority only if the quantity decreases and the price is unchanged",
    )
    .argument("<orderId>", "order id")
    .option("--price <decimal>", "new limit price")
    .option("--quantity <decimal>", "new total quantity, including the executed part")
    .option("--trigger <decimal>", "new trigger price of an untriggered stop or take-profit order")
    .option("--trail <decimal>", "new distance of a trailing stop from the best price so far")
    .option("--account <id>", "account of the order; default: your first one", positiveInteger)
    .action(async (orderId: string, options: AmendOptions) => {
      const { price, quantity, trigger, trail } = options;
      if ((price ?? quantity ?? trigger ?? trail) === undefined) {
        throw new InvalidArgumentError("name the change: --price, --quantity, --trigger or --trail");
      }
      const client = await cluster.gatewayClient();
      const accountId = options.account ?? (await firstAccount(client));
      const order = { accountId, orderId };
      const { marketId, quantityLots } = await client.query("exchange.order", order);
      const { priceGrid, quantityGrid } = (await Markets.load(client)).market(marketId);
      const ticksOf = (typed: string | undefined): number | undefined =>
        typed === undefined ? undefined : priceGrid.readTyped(typed);
      const amended = await inDecimals(client).command("exchange.amend-order", {
        ...order,
        priceTicks: ticksOf(price),
        triggerPriceTicks: ticksOf(trigger),
        trailingTicks: ticksOf(trail),
        quantityLots: quantity === undefined ? quantityLots : quantityGrid.readTyped(quantity),
      });
      const { keptPriority, status, remaining, triggerPrice } = amended;
      const place = keptPriority ? "kept its place" : "has a new place in the queue";
      const isWaiting = triggerPrice !== undefined;
      print(
        `order ${orderId}: ${status}, ${amended.quantity} at ${amended.price}, ${remaining} open; it ${isWaiting ? `waits for ${triggerPrice}` : place}`,
      );
    });
}

function triggerOf(market: Market, { stop, takeProfit }: OrderOptions): object {
  if (stop !== undefined) return { trigger: "stop", triggerPriceTicks: market.priceGrid.readTyped(stop) };
  if (takeProfit === undefined) return {};
  return { trigger: "takeProfit", triggerPriceTicks: market.priceGrid.readTyped(takeProfit) };
}

/** Writes `noLiquidity` as `no liquidity`. */
const spaced = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

function oneOf(...choices: string[]): (text: string) => string {
  return (text) => {
    const choice = text.toLowerCase();
    if (!choices.includes(choice)) throw new InvalidArgumentError(`it takes ${choices.join(" or ")}`);
    return choice;
  };
}

/** The gateway checks the members. */
function jsonObject(text: string): CustomValues {
  try {
    return JSON.parse(text) as CustomValues;
  } catch (error) {
    throw new InvalidArgumentError(`It is not valid JSON: ${(error as Error).message}`);
  }
}
