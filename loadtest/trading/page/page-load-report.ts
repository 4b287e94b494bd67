import { machineLine } from "../../bench/machine.ts";
import { thousands } from "../../bench/report.ts";
import { table } from "../../bench/table.ts";
import type { PageUsage } from "./open-page.ts";
import type { PageLoadReport } from "./page-load.ts";

/** Formats the report of the page under load. */
export function pageLoadText(report: PageLoadReport): string {
  const { machine, options, bookChangesPerSecond, still, busy, shown, book } = report;
  const isRight = shown.sequence === book.sequence && shown.checksum === book.checksum;
  return [
    `machine    ${machineLine(machine)}`,
    `method     the page in Chromium, 1400 pixels wide and drawn without a graphics card, in front of one node; ${options.seconds} s after`,
    `           ${options.warmupSeconds} s of warm-up. ${thousands(options.rate)} orders a second are offered in the market that it shows. Heaps are read after a`,
    `           collection of garbage. When all is still, the rows of the page are held against the exchange's book.`,
    "",
    table(
      [
        "book",
        "changes/s",
        "frames/s",
        "frame p99",
        "main thread",
        "scripts",
        "styles, layout",
        "heap",
        "after",
      ],
      [row("still", 0, still), row("busy", bookChangesPerSecond, busy)],
    ),
    "",
    `the book on the page is ${isRight ? "right" : "WRONG"}: change ${thousands(shown.sequence)} of ${thousands(book.sequence)}, checksum ${shown.checksum} of ${book.checksum}`,
  ].join("\n");
}

function row(name: string, changes: number, usage: PageUsage): string[] {
  const percent = (share: number): string => `${(share * 100).toFixed(0)} %`;
  const mebibytes = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(1)} MiB`;
  return [
    name,
    thousands(changes),
    usage.framesPerSecond.toFixed(1),
    `${usage.frameMsP99.toFixed(0)} ms`,
    percent(usage.mainThread),
    percent(usage.scripts),
    percent(usage.layout),
    mebibytes(usage.heapBytesBefore),
    mebibytes(usage.heapBytesAfter),
  ];
}
