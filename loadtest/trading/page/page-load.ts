import { launchChromium } from "@lockstep/test-kit/processes/chromium";
import { DEVELOPMENT_KEY } from "@lockstep/test-kit/processes/node-request";
import { pause } from "@lockstep/test-kit/until";
import { startCluster } from "../../bench/cluster-processes.ts";
import { setUpVenue } from "../orders/venue-setup.ts";
import type { Bench, FiguresOf, Report } from "../../bench/bench.ts";
import { drawLap } from "../orders/market-orders.ts";
import { OrderFlow } from "../orders/order-flow.ts";
import { RunGenerator } from "../orders/run-generator.ts";
import { type BookInSight, OpenPage, type PageUsage } from "./open-page.ts";

export interface PageLoadOptions {
  readonly seconds: number;
  readonly warmupSeconds: number;
  /** Order commands a second in the market that the page shows; nearly each changes its book. */
  readonly rate: number;
  readonly nodeFlags: readonly string[];
}

export interface PageLoadReport extends Report<PageLoadOptions> {
  readonly bookChangesPerSecond: number;
  /** The same page while its market is still: the baseline. */
  readonly still: PageUsage;
  readonly busy: PageUsage;
  /** Book on the page and book of the exchange when nothing changes any more. */
  readonly shown: BookInSight;
  readonly book: BookInSight;
}

const LIVE_ORDERS = 100;
const LAP_COMMANDS = 20_000;
const RUN_COMMANDS = 256;
const ACCOUNTS = 100;
const STILL_SECONDS = 5;
/** Longest time for the page to show the last change. */
const SETTLE_SECONDS_MAX = 20;

/** Measures the page in a browser, in front of a market that changes many thousand times a second. */
export async function measurePageLoad(
  options: PageLoadOptions,
  { workplace, tell }: Bench,
): Promise<FiguresOf<PageLoadReport>> {
  tell("a node with one market");
  const cluster = await startCluster(workplace, 1, options.nodeFlags);
  const url = cluster.urlOf(1);
  const client = cluster.client();
  const venue = await setUpVenue(client, { markets: 1, accounts: ACCOUNTS });
  const orders = new RunGenerator({
    client,
    flow: new OrderFlow(drawLap(LIVE_ORDERS, LAP_COMMANDS), venue),
    runCommands: RUN_COMMANDS,
    window: RUN_COMMANDS,
    rate: options.rate,
  });
  orders.start(); // Started first, so that the page finds a book.
  await pause(1);
  await orders.stop();

  const browser = await launchChromium();
  try {
    const page = await OpenPage.open(browser, url);
    tell("the page, with a book that is still");
    const still = await page.measure(STILL_SECONDS);
    tell(`${options.rate} orders a second`);
    orders.start();
    await pause(options.warmupSeconds);
    const [before, beganMs] = [await bookOf(url), performance.now()];
    const busy = await page.measure(options.seconds);
    const after = await bookOf(url);
    const bookChangesPerSecond = (after.sequence - before.sequence) / ((performance.now() - beganMs) / 1_000);
    await orders.stop();

    const book = await bookOf(url);
    let shown = await page.book();
    for (let waited = 0; shown.sequence !== book.sequence && waited < SETTLE_SECONDS_MAX; waited += 0.2) {
      await pause(0.2);
      shown = await page.book();
    }
    return { bookChangesPerSecond, still, busy, shown, book };
  } finally {
    await browser.close();
  }
}

async function bookOf(url: string): Promise<BookInSight> {
  const headers = { "x-lockstep-key": DEVELOPMENT_KEY };
  const response = await fetch(`${url}/v1/exchange/book?market=SHARE0-USD`, { headers });
  const { sequence, checksum } = (await response.json()) as BookInSight;
  return { sequence: Number(sequence), checksum };
}
