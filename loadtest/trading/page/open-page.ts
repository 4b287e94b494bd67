import { crc32 } from "node:zlib";
import type { Browser, CDPSession, Page } from "playwright-core";
import { pause } from "@lockstep/test-kit/until";

/** Resources that a page used, and its frame rate. */
export interface PageUsage {
  readonly framesPerSecond: number;
  /** Time between two frames, in milliseconds: 99 of 100 are shorter. */
  readonly frameMsP99: number;
  /** Share of the time in which the page's main thread was busy, and the parts of it for scripts, styles and layout. */
  readonly mainThread: number;
  readonly scripts: number;
  readonly layout: number;
  /** Size of the heap after a collection of garbage. */
  readonly heapBytesBefore: number;
  readonly heapBytesAfter: number;
}

/** Sequence of a book, and the CRC-32 of its ten best levels of both sides, as the exchange calculates it. */
export interface BookInSight {
  readonly sequence: number;
  readonly checksum: number;
}

const CHECKED_LEVELS = 10;

/** Page of the exchange, measured from outside. */
export class OpenPage {
  private constructor(
    private readonly page: Page,
    private readonly session: CDPSession,
  ) {}

  static async open(browser: Browser, url: string): Promise<OpenPage> {
    const page = await browser.newPage({ viewport: { width: 1_400, height: 900 } });
    await page.goto(`${url}/#trade`);
    await page.getByText("in sync", { exact: true }).waitFor();
    await page.getByRole("list", { name: "Offers" }).getByRole("button").first().waitFor();
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable");
    return new OpenPage(page, session);
  }

  async measure(seconds: number): Promise<PageUsage> {
    const heapBytesBefore = await this.heapBytes();
    await this.page.evaluate(COUNT_FRAMES);
    const before = await this.metrics();
    await pause(seconds);
    const after = await this.metrics();
    const frameMs = (await this.page.evaluate<number[]>(TAKE_FRAMES)).toSorted((one, other) => one - other);
    const wall = after.get("Timestamp")! - before.get("Timestamp")!;
    const share = (...names: string[]): number =>
      names.reduce((sum, name) => sum + after.get(name)! - before.get(name)!, 0) / wall;
    return {
      framesPerSecond: frameMs.length / wall,
      frameMsP99: frameMs[Math.floor(frameMs.length * 0.99)] ?? 0,
      mainThread: share("TaskDuration"),
      scripts: share("ScriptDuration"),
      layout: share("LayoutDuration", "RecalcStyleDuration"),
      heapBytesBefore,
      heapBytesAfter: await this.heapBytes(),
    };
  }

  /** Reads the book from the text of the page. */
  async book(): Promise<BookInSight> {
    const title = await this.page.locator(".ladder .panel-head [title]").getAttribute("title");
    const sides = await Promise.all(
      ["Bids", "Offers"].map((name) =>
        this.page.getByRole("list", { name }).getByRole("listitem").allInnerTexts(),
      ),
    );
    const levels = Array.from({ length: CHECKED_LEVELS }, (_, at) => sides.map((side) => side[at] ?? ""));
    const numbers = levels.flat().flatMap((row) => row.split(/\s+/).slice(0, 2));
    const text = numbers.map((number) => number.replaceAll(/[,.]/g, "")).filter((number) => number !== "");
    return { sequence: Number(/\d+/.exec(title!)?.[0]), checksum: crc32(text.join(":")) };
  }

  private async heapBytes(): Promise<number> {
    await this.session.send("HeapProfiler.collectGarbage");
    return (await this.metrics()).get("JSHeapUsedSize")!;
  }

  private async metrics(): Promise<ReadonlyMap<string, number>> {
    const { metrics } = await this.session.send("Performance.getMetrics");
    return new Map(metrics.map(({ name, value }) => [name, value]));
  }
}

/** Script that measures the time between frames in the page. */
const COUNT_FRAMES = `
  window.frameMs = [];
  let last = performance.now();
  const count = (now) => {
    if (window.frameMs === undefined) return;
    window.frameMs.push(now - last);
    last = now;
    requestAnimationFrame(count);
  };
  requestAnimationFrame(count);
`;
const TAKE_FRAMES = `(() => {
  const taken = window.frameMs;
  window.frameMs = undefined;
  return taken;
})()`;
