import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { pause } from "@lockstep/test-kit/until";
import { startCluster } from "../../bench/cluster-processes.ts";
import { type OpenedVenue, setUpVenue, symbolOf } from "../orders/venue-setup.ts";
import type { LatencySummary } from "../../bench/latency.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { drawLap } from "../orders/market-orders.ts";
import { OrderFlow } from "../orders/order-flow.ts";
import { type ProcessUsage, usageDuring } from "../../bench/process-usage.ts";
import { measuredPeriod } from "../../bench/measured-period.ts";
import { RunGenerator, type CommandFlow } from "../orders/run-generator.ts";
import type { Book } from "./book-copy.ts";
import { Subscribers, type SubscribersTally } from "./subscribers.ts";
import { measureUpdateDelay, type UpdateDelay } from "./update-delay.ts";
import type { Form } from "../orders/place-order.ts";
import { encoders } from "@lockstep/domain/accounts/accounts-messages";
import type { Output } from "@lockstep/domain/contract/context";

export interface MarketDataOptions {
  readonly seconds: number;
  readonly warmupSeconds: number;
  /** Numbers of subscribers, with one measurement each, and one without any. */
  readonly subscribers: readonly number[];
  /** Order commands a second, open loop; most of them change a price level. */
  readonly rate: number;
  /** `decimals` subscribes to the feed's `book`, `integers` to `exchange.book`. */
  readonly form: Form;
  readonly intervalMs: number;
  readonly markets: number;
  readonly accounts: number;
  readonly nodeFlags: readonly string[];
}

/** Measurement of the same load with this number of subscribers. */
export interface MarketDataMeasurement {
  readonly subscribers: number;
  /** Changes of all books, a second. */
  readonly bookChangesPerSecond: number;
  /** Latency of the orders, from the moment when each was due. */
  readonly orderLatencyUs: LatencySummary;
  /** Transfers answered beside the orders: they show how much of the core is left for other commands. */
  readonly transfersPerSecond: number;
  readonly refused: number;
  readonly wallSeconds: number;
  /** `undefined` without subscribers. */
  readonly heard: SubscribersTally | undefined;
  /** Subscribers whose copies differ from the books when nothing changes any more. */
  readonly wrongCopies: number;
  readonly nodeUsage: ProcessUsage | undefined;
  readonly subscribersUsage: ProcessUsage | undefined;
  readonly generatorUsage: ProcessUsage | undefined;
  /** Transfers a second, divided by those without subscribers. */
  readonly ratioToNone: number;
}

export interface MarketDataReport extends Report<MarketDataOptions> {
  readonly measurements: readonly MarketDataMeasurement[];
  /** Measured afterwards, without other load. */
  readonly delay: UpdateDelay;
}

const LIVE_ORDERS = 100;
const LAP_COMMANDS = 2_000;
const RUN_COMMANDS = 256;
const TRANSFERS_UNDER_WAY = 8_192;
const HEADERS = { "x-lockstep-key": DEVELOPMENT_KEY };
/** Longest time for the copies to reach the books when nothing changes any more. */
const SETTLE_MS_MAX = 20_000;

export async function measureMarketData(
  options: MarketDataOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<MarketDataReport>> {
  tell(`a node, ${options.markets} markets, ${options.accounts} accounts`);
  const cluster = await startCluster(workplace, 1, options.nodeFlags);
  const clients = [cluster.client(), cluster.client()] as const;
  // The last market is for the delay alone.
  const opened = await setUpVenue(clients[0], { ...options, markets: options.markets + 1 });
  const venue = { ...opened, marketIds: opened.marketIds.slice(0, -1) };
  const lap = drawLap(LIVE_ORDERS, LAP_COMMANDS);
  const orders = new RunGenerator({
    client: clients[0],
    flow: new OrderFlow(lap, venue),
    runCommands: RUN_COMMANDS,
    window: TRANSFERS_UNDER_WAY,
    rate: options.rate,
  });
  await orders.open();
  const load: Load = {
    cluster,
    venue,
    orders,
    transfers: new RunGenerator({
      client: clients[1],
      flow: new TransferFlow(venue.accountIds, venue.quoteAssetId),
      runCommands: RUN_COMMANDS,
      window: TRANSFERS_UNDER_WAY,
      rate: undefined,
    }),
  };
  const measurements: MarketDataMeasurement[] = [];
  for (const count of [0, ...options.subscribers]) {
    tell(count === 0 ? "the same without subscribers" : `${count} subscribers`);
    measurements.push(await measure(load, count, measurements[0], options));
  }
  for (const client of clients) client.stop();
  tell("from an order to its book update");
  const quiet = { url: socketUrlOf(cluster), headers: HEADERS, symbol: symbolOf(options.markets) };
  return {
    measurements,
    delay: await measureUpdateDelay({ ...options, ...quiet, accountIds: venue.accountIds }),
  };
}

const socketUrlOf = (cluster: ClusterProcesses): string => `${cluster.urlOf(1).replace("http", "ws")}/v1/ws`;

interface Load {
  readonly cluster: ClusterProcesses;
  readonly venue: OpenedVenue;
  readonly orders: RunGenerator;
  readonly transfers: RunGenerator;
}

async function measure(
  { cluster, venue, orders, transfers }: Load,
  count: number,
  none: MarketDataMeasurement | undefined,
  options: MarketDataOptions,
): Promise<MarketDataMeasurement> {
  const { marketIds } = venue;
  const gateway = cluster.urlOf(1);
  const url = socketUrlOf(cluster);
  const { form, intervalMs } = options;
  const subscribers =
    count === 0
      ? undefined
      : await Subscribers.open({ url, headers: HEADERS, count, form, marketIds, intervalMs });
  try {
    const changesBefore = sequencesOf(await booksOf(gateway, marketIds));
    const beganMs = performance.now();
    orders.start();
    transfers.start();
    await pause(options.warmupSeconds);
    orders.reset();
    transfers.reset();
    await subscribers?.reset();
    const pids = [cluster.programOf(1).pid, subscribers?.pid ?? 0, process.pid];
    const transfersBefore = transfers.answered;
    const answers = async (): Promise<number> => (await subscribers?.tally())?.changes ?? orders.answered;
    const { wallSeconds, usages } = await usageDuring(pids, () => measuredPeriod(options.seconds, answers));
    const transfersPerSecond = (transfers.answered - transfersBefore) / wallSeconds;
    const heard = await subscribers?.tally();
    const orderLatencyUs = orders.latency.summary();
    const refused = [...orders.refused.values(), ...transfers.refused.values()].reduce((a, b) => a + b, 0);
    await Promise.all([orders.stop(), transfers.stop()]);
    const loadSeconds = (performance.now() - beganMs) / 1_000;
    const books = await booksOf(gateway, marketIds);
    const [nodeUsage, subscribersUsage, generatorUsage] = usages;
    return {
      subscribers: count,
      bookChangesPerSecond: (sequencesOf(books) - changesBefore) / loadSeconds,
      orderLatencyUs,
      transfersPerSecond,
      refused,
      wallSeconds,
      heard,
      wrongCopies: subscribers === undefined ? 0 : await wrongCopies(subscribers, books),
      nodeUsage,
      subscribersUsage,
      generatorUsage,
      ratioToNone: transfersPerSecond / (none?.transfersPerSecond ?? transfersPerSecond),
    };
  } finally {
    subscribers?.stop();
  }
}

/** Counts the subscribers whose copies differ from the books although no new message arrives. */
async function wrongCopies(subscribers: Subscribers, books: Readonly<Record<number, Book>>): Promise<number> {
  for (const beganMs = performance.now(); ; await pause(0.1)) {
    const { behind, different } = await subscribers.compare(books);
    if (behind === 0 || performance.now() - beganMs > SETTLE_MS_MAX) return behind + different;
  }
}

async function booksOf(url: string, marketIds: readonly number[]): Promise<Readonly<Record<number, Book>>> {
  const books: Record<number, Book> = {};
  for (const marketId of marketIds) {
    const response = await fetch(`${url}/v1/exchange/book?marketId=${marketId}&decimals=true`, {
      headers: HEADERS,
    });
    if (!response.ok) throw new Error(`no book of market ${marketId}: ${await response.text()}`);
    books[marketId] = (await response.json()) as Book;
  }
  return books;
}

function sequencesOf(books: Readonly<Record<number, Book>>): number {
  return Object.values(books).reduce((sum, { sequence }) => sum + Number(sequence), 0);
}

/** Endless transfers: each account gives the next one a cent, which changes no book. */
class TransferFlow implements CommandFlow {
  /** Index in the accounts. */
  account = 0;
  private readonly transfer = new encoders.Transfer();

  constructor(
    private readonly accountIds: readonly number[],
    private readonly assetId: number,
  ) {}

  nextOfOpening(): boolean {
    return false;
  }

  next(): void {
    this.account = (this.account + 1) % this.accountIds.length;
  }

  encode(output: Output): void {
    const { accountIds, account } = this;
    const transfer = this.transfer.claim(output);
    transfer.accountId = accountIds[account]!;
    transfer.toAccountId = accountIds[(account + 1) % accountIds.length]!;
    transfer.assetId = this.assetId;
    transfer.amount = 1;
  }
}
