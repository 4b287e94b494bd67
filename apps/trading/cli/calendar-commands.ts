import { type HttpClient, LockstepError, Markets } from "../client/index.ts";
import { readTextFile } from "@lockstep/host/node/files/text-file";
import type { Command } from "commander";
import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { type ResolvedSession, parseDays, resolveCalendar } from "@lockstep/cli/input/calendar";
import { parseHolidays } from "@lockstep/cli/input/holiday-file";
import { type Disambiguation, notesOfZone } from "@lockstep/cli/input/instants";
import { refusalText } from "@lockstep/cli/output/rejection-text";
import { textTable } from "@lockstep/cli/output/text-table";
import { print } from "@lockstep/cli/output/terminal";
import { disambiguation, printNotes } from "@lockstep/cli/input/zone-options";

const CALENDAR_NOTES = `
Dates can be 2030-03-04, 2030/3/4 or 04.03.2030. 03/04/2030 is rejected as
ambiguous. The file of --holidays is text or CSV, and a date may have a name or
weekday beside it.

--disambiguation resolves times that daylight saving skips or repeats: earlier,
later, reject or compatible. The default is compatible: later if skipped,
earlier if repeated. The output lists each case.

The CLI converts local times to instants, and the log stores those. It takes the
time zone rules from Node.js, and prints their version. It warns about zones
without daylight saving, such as EST and Etc/GMT+5. Sessions that are already
scheduled do not move when you update Node.js.`;

interface CalendarOptions {
  readonly zone: string;
  readonly open: string;
  readonly close: string;
  readonly overnight?: true;
  readonly days: string;
  readonly from: string;
  readonly to: string;
  readonly holidays?: string;
  readonly disambiguation: Disambiguation;
  readonly dryRun?: true;
}

/** Adds `lockstep calendar`. Its times are resolved here; the log has only instants. */
export function addCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("calendar")
    .description("set a market's trading hours for a range of days, in local time; safe to repeat")
    .argument("<market>", "symbol or id")
    .requiredOption("--zone <name>", "time zone, such as America/New_York")
    .requiredOption("--open <time>", "time at which a session opens: 09:30")
    .requiredOption("--close <time>", "time at which it closes: 16:00, up to 24:00")
    .option("--overnight", "sessions close on the day after they open")
    .option("--days <days>", "days on which a session opens: mon-fri, or sat,sun", "mon-fri")
    .requiredOption("--from <date>", "first day: 2026-03-02")
    .requiredOption("--to <date>", "last day, inclusive")
    .option("--holidays <file>", "file of days without a session, one date per line")
    .addOption(disambiguation())
    .option("--dry-run", "print the sessions without sending them")
    .addHelpText("after", CALENDAR_NOTES)
    .action(async (symbol: string, options: CalendarOptions) => {
      const sessions = resolveCalendar({
        ...options,
        isOvernight: options.overnight === true,
        days: parseDays(options.days),
        holidays: options.holidays === undefined ? new Set() : parseHolidays(readTextFile(options.holidays)),
      });
      const isSent = options.dryRun !== true;
      const outcomes = isSent
        ? await schedule(await cluster.gatewayClient(), symbol, sessions)
        : sessions.map(() => "");
      print(
        `times of ${options.zone} by the time-zone data ${process.versions["tz"]}; a time that the zone skips or has twice is taken as "${options.disambiguation}"`,
      );
      const head = ["date", "opens", "closes", "hours", ...(isSent ? ["in the log"] : [])];
      const rows = sessions.map((session, at) => [
        session.date,
        session.opens,
        session.closes,
        lengthOf(session),
        ...(isSent ? [outcomes[at]!] : []),
      ]);
      print(sessions.length === 0 ? "no session on these days" : textTable(head, rows));
      const [first] = sessions;
      printNotes([
        ...(first === undefined ? [] : notesOfZone(options.zone, first.opensAtUs)),
        ...sessions.flatMap(({ notes }) => notes),
      ]);
      if (!isSent) print(`${sessions.length} sessions; nothing was sent (--dry-run)`);
    });
}

/** Sends one command per session, earliest first. @returns the outcome of each */
async function schedule(
  client: HttpClient,
  symbol: string,
  sessions: readonly ResolvedSession[],
): Promise<string[]> {
  const { marketId } = (await Markets.load(client)).market(symbol);
  const outcomes: string[] = [];
  for (const { date, opensAtUs, closesAtUs } of sessions) {
    const hours = { marketId, opensAtUs, closesAtUs };
    try {
      const { isNew } = await client.command("exchange.schedule-trading-hours", hours);
      outcomes.push(isNew ? `position ${client.lastPosition}` : "was there");
    } catch (error) {
      if (!(error instanceof LockstepError)) throw error;
      if (error.code !== "BAD_TRADING_HOURS") {
        const done = outcomes.length === 0 ? "nothing" : `${outcomes.length} sessions before it`;
        throw new Error(`${refusalText(error)} (session of ${date}; ${done} entered the log)`, {
          cause: error,
        });
      }
      outcomes.push("over"); // A session must end after it begins, so the service refused this one because it is over.
    }
  }
  return outcomes;
}

function lengthOf({ opensAtUs, closesAtUs }: ResolvedSession): string {
  const minutes = Math.round((closesAtUs - opensAtUs) / 60_000_000);
  return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, "0")}`;
}
