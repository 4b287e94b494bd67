import { once } from "node:events";
import type { LogInspection } from "@lockstep/cluster/log/log-inspection";
import type { LogReader } from "@lockstep/cluster/log/log-reader";
import { positionsOf } from "@lockstep/cluster/time-travel/past";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import {
  commandsIn,
  type DecodedCommand,
  messageText,
  senderText,
} from "../../node-data/decoded-commands.ts";
import { type SegmentRow, segmentRows } from "../../node-data/log-segments.ts";
import { inspectDirectory, openLog } from "../../node-data/node-directory.ts";
import { shownJson } from "../../output/terminal-text.ts";
import { print, setExitCode, terminal } from "../../output/terminal.ts";
import { textTable } from "../../output/text-table.ts";
import { addLogCopyCommands } from "./move-commands.ts";

/**
 * Adds the commands that read a node's log, beside the running node or after it has failed. Only `export` and `import`
 * copy it.
 */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const log = program
    .command("log")
    .description("read a node's log and its archive; the node may be running");

  log
    .command("list")
    .description("list the log's segments with their contents and sizes")
    .action(async () => {
      const directory = await cluster.nodeDirectory();
      print(listText(segmentRows(directory, await inspectDirectory(directory))));
    });

  log
    .command("verify")
    .description("verify all checksums and the chain of batches; exits with 1 on an error")
    .action(async () => {
      const directory = await cluster.nodeDirectory();
      const { text, isGood } = verdictOf(directory, await inspectDirectory(directory));
      print(text);
      if (!isGood) setExitCode(1);
    });

  log
    .command("tail")
    .description("print the last commands, decoded")
    .option("--last <n>", "number of commands", positiveInteger, 20)
    .action(async (options: { last: number }) => {
      await withCommands(cluster, ({ last }) => [last - options.last + 1, last], tailLine);
    });

  log
    .command("decode")
    .description("print commands as lines of JSON")
    .option("--from <position>", "first position; default: the oldest in the log", positiveInteger)
    .option("--to <position>", "last position; default: the newest", positiveInteger)
    .action(async (options: { from?: number; to?: number }) => {
      const range = (there: Positions): [number, number] => {
        const [from, to] = [options.from ?? there.first, options.to ?? there.last];
        if (from < there.first && there.last >= there.first) {
          throw new RangeError(`position ${from} was removed: archive and log begin at ${there.first}`);
        }
        if (Math.max(from, to) > there.last) {
          throw new RangeError(`the log ends at position ${there.last}, before ${Math.max(from, to)}`);
        }
        return [from, to];
      };
      await withCommands(cluster, range, (one) => shownJson(one));
    });

  addLogCopyCommands(log, cluster);
}

type Positions = ReturnType<typeof positionsOf>;

/** Writes the commands of a range as lines, at the pace of the reader. */
async function withCommands(
  cluster: NamedCluster,
  rangeOf: (there: Positions) => [from: number, to: number],
  lineOf: (command: DecodedCommand) => string,
): Promise<void> {
  const log: LogReader = await openLog(await cluster.nodeDirectory());
  try {
    const [from, to] = rangeOf(positionsOf(log));
    for (const commands of commandsIn(log, from, to, cluster.application.protocols)) {
      const isTaken = terminal().stdout.write(commands.map((one) => `${lineOf(one)}\n`).join(""));
      if (!isTaken) await once(terminal().stdout, "drain");
    }
  } finally {
    await log.close();
  }
}

function tailLine(one: DecodedCommand): string {
  const message = messageText(one.service, one.command, one.fields);
  return `${one.position} ${one.time} ${senderText(one)} ${message}`;
}

function listText(rows: readonly SegmentRow[]): string {
  const head = ["file", "", "index", "position", "bytes"];
  const cells = rows.map((row) => [
    row.file,
    row.standing,
    rangeText(row.first, row.last),
    rangeText(row.firstPosition, row.lastPosition),
    row.bytes.toLocaleString("en"),
  ]);
  return textTable(head, cells);
}

function verdictOf(directory: string, inspection: LogInspection): { text: string; isGood: boolean } {
  const { recovery, state } = inspection;
  const rows = segmentRows(directory, inspection);
  const lines = rows.map(
    (row) => `${row.file}  ${row.trouble === undefined ? `${row.standing}, good` : `BAD: ${row.trouble}`}`,
  );
  const { firstBad, verdict } = recovery;
  if (firstBad !== undefined) {
    const what = verdict === "torn" ? "torn tail" : "CORRUPT";
    const cut =
      verdict === "torn" ? "nothing after it was acknowledged: the node removes it at its next start" : "";
    const position = firstBad.position === undefined ? "" : `, position ${firstBad.position}`;
    lines.push(`${what} at index ${firstBad.index}${position}: ${firstBad.reason}${cut && `; ${cut}`}`);
  }
  const first =
    (rows.find((row) => row.standing === "archived") ?? rows[0])?.first ?? recovery.base.index + 1;
  lines.push(
    `the log holds index ${rangeText(first, recovery.last.index) || "none"}; ${state.highWater.index} is known to be acknowledged`,
  );
  const isArchiveGood = inspection.givenUp.every((one) => one.verdict.bad === undefined);
  return { text: lines.join("\n"), isGood: verdict !== "corrupt" && isArchiveGood };
}

const rangeText = (first: number | undefined, last: number | undefined): string =>
  first === undefined || last === undefined || last < first ? "" : `${first} to ${last}`;
