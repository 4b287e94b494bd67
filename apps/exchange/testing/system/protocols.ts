import { binance } from "@lockstep/binance/feature";
import { BinanceScreen } from "@lockstep/binance/testing/binance-screen";
import { fix } from "@lockstep/fix/feature";
import { BID, FixSession, OFFER } from "@lockstep/fix/testing/fix-session";
import { access, accounts } from "@lockstep/host/features";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import type { SystemScenario } from "@lockstep/test-kit/system/scenario";
import { playTogether, type Stage } from "@lockstep/test-kit/system/stage";
import { trading } from "@lockstep/trading/feature";
import { BusyMarket } from "@lockstep/trading/testing/busy-market";
import { BookCopy, type FeedMessage, FeedReader } from "@lockstep/trading/testing/feed-reader";

const SYMBOL = "OPAL-PEN";
const FIX_PORT = 9_878;
const ROUNDS = 6;

/**
 * One market is read through the feed, FIX and the Binance streams at once, while it halts, holds auctions, busts trades and is
 * listed again. Nodes do not fail here, so no reader has an excuse for a missing trade.
 */
export const protocolsScenario: SystemScenario = {
  name: "protocols",
  play(world) {
    const features = [accounts, trading, access, fix, binance];
    const actor = { name: "protocols", features, needsFiles: true, mustSee: [], act };
    return playTogether(world, [actor], { mode: "development" });
  },
};

async function act(stage: Stage): Promise<void> {
  const cluster = await stage.start({ args: ["--fix-port", String(FIX_PORT)] });
  const { world, operator, urls } = cluster;
  const random = world.newRandom();
  const ownerIds = [1, 2, 3].map(() => cluster.newPrincipalId());
  const key = await cluster.addUser(ownerIds[1], ["trader"]);
  const market = await BusyMarket.open(operator, world.newRandom(), ownerIds, SYMBOL);
  const book = new BookCopy();
  const tape: string[] = [];
  const phases = new Map<string, string>();
  const onMessage = (message: FeedMessage): void => {
    const { type, channel, phase, tradeId, price, quantity } = message;
    if (phase !== undefined) phases.set(channel, phase);
    if (channel === "book" && (type === "snapshot" || type === "update")) book.apply(message);
    if (channel === "trades" && type === "update") tape.push(`${tradeId} ${price} ${quantity}`);
  };
  const symbols = [SYMBOL];
  const subscriptions = [
    { channel: "book", symbols, depth: 100 },
    ...["trades", "markets"].map((channel) => ({ channel, symbols })),
  ];
  const feed = new FeedReader({ urls, random: world.newRandom(), key, subscriptions, onMessage });
  const address = { host: new URL(random.pick(urls)).hostname, port: FIX_PORT };
  const broker = new FixSession(address, key, SYMBOL, () => undefined, true);
  const screen = new BinanceScreen(random.pick(urls), SYMBOL.replace("-", ""));

  const compare = async (): Promise<void> => {
    const { marketId } = market;
    const { bids, offers } = await operator.query("exchange.book", { marketId, decimals: true });
    const { phase } = await operator.query("exchange.market", { marketId });
    const sides: string[][][] = [bids, offers].map((side) =>
      side.map((level: FeedMessage) => [level["price"], level["quantity"]]),
    );
    const levels = linesOf(sides[0], sides[1]);
    const views = {
      "the feed's book": [() => linesOf(book.bids, book.asks), levels],
      "the feed's phases": [() => [...phases.values()], [phase, phase]],
      "the FIX book": [() => Array.from(broker.levels, (level) => level.join(" ")).toSorted(), levels],
      "the Binance book": [() => linesOf(screen.bids, screen.asks), levels],
      "Binance's best levels": [
        () => [screen.best.bids, screen.best.asks],
        sides.map((side) => side.slice(0, 5)),
      ],
      "Binance's best prices": [
        () => screen.top.map(Number),
        sides.flatMap(([best = ["0", "0"]]) => best).map(Number),
      ],
    } as const;
    for (const [name, [kept, expected]] of Object.entries(views)) {
      await checkView({ name, kept, fresh: async () => expected });
    }
    for (const [name, other] of Object.entries({ FIX: broker.tape, Binance: screen.tape })) {
      await checkView({ name: `the ${name} tape`, kept: () => other, fresh: async () => tape });
    }
  };
  const trade = async (): Promise<void> => {
    for (let count = random.between(5, 25); count > 0; count--) await market.act();
  };

  await world.sleep(3_000); // All three have subscribed.
  for (let round = 0; round < ROUNDS; round++) {
    await trade();
    const { marketId } = market;
    const event = random.pick(["halted", "auction", "relisting"] as const);
    if (event === "relisting") await market.relist(() => world.sleep(random.pick([0, 500])));
    else await operator.command("exchange.set-market-phase", { marketId, phase: event });
    await trade();
    await compare();
    if (event !== "relisting") await operator.command("exchange.resume-market", { marketId });
    world.count(`protocols: ${event}`);
  }
  await compare();
  world.count("protocols: trades compared", tape.length);
  for (const reader of [feed, broker, screen]) reader.close();
}

type Side = Iterable<readonly string[]>;

/** Writes levels as a FIX session keeps them. */
function linesOf(bids: Side, asks: Side): string[] {
  const lines = (type: string, side: Side): string[] =>
    Array.from(side, ([price, quantity]) => `${type} ${Number(price)} ${Number(quantity)}`);
  return [...lines(BID, bids), ...lines(OFFER, asks)].toSorted();
}
