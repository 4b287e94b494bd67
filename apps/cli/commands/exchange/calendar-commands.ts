import { type HttpClient, LockstepError, Markets } from "@lockstep/trading/client";
import { readTextFile } from "@lockstep/host/files/text-file";
import { type Command, Option } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import {
  DISAMBIGUATIONS,
  type Disambiguation,
  type ResolvedSession,
  parseDays,
  notesOfZone,
  parseHolidays,
  resolveCalendar,
  resolveInstant,
} from "../../input/calendar.ts";
import { refusalText } from "../../output/rejection-text.ts";
import { textTable } from "../../output/text-table.ts";
import { TimeZone } from "@lockstep/host/time-zone";
import { positiveInteger } from "../../input/positive-integer.ts";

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

interface AnnounceOptions {
  readonly like: number;
  readonly name: string;
  readonly onSale: string;
  readonly begins?: string;
  readonly zone?: string;
  readonly disambiguation: Disambiguation;
}

/** Adds the commands that take times with zones. They are resolved here; the log has only instants. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("calendar")
    .description(
      "set a market's trading hours for a range of days, in the local time of a place; repeating the command changes nothing",
    )
    .argument("<market>", "symbol or id")
    .requiredOption("--zone <name>", "time zone, such as America/New_York")
    .requiredOption("--open <time>", "time at which a session opens: 09:30")
    .requiredOption("--close <time>", "time at which it closes: 16:00, up to 24:00")
    .option("--overnight", "sessions close on the day after they open")
    .option("--days <days>", "days on which a session opens: mon-fri, or sat,sun", "mon-fri")
    .requiredOption("--from <date>", "first day: 2026-03-02")
    .requiredOption("--to <date>", "last day, included")
    .option("--holidays <file>", "file of days without a session, one date per line")
    .addOption(disambiguation())
    .option("--dry-run", "print the sessions without sending them")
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
      console.log(
        `times of ${options.zone} by the time-zone data ${TimeZone.dataVersion}; a time that the zone skips or has twice is taken as "${options.disambiguation}"`,
      );
      const head = ["date", "opens", "closes", "hours", ...(isSent ? ["in the log"] : [])];
      const rows = sessions.map((session, at) => [
        session.date,
        session.opens,
        session.closes,
        lengthOf(session),
        ...(isSent ? [outcomes[at]!] : []),
      ]);
      console.log(sessions.length === 0 ? "no session on these days" : textTable(head, rows));
      const [first] = sessions;
      printNotes([
        ...(first === undefined ? [] : notesOfZone(options.zone, first.opensAtUs)),
        ...sessions.flatMap(({ notes }) => notes),
      ]);
      if (!isSent) console.log(`${sessions.length} sessions; nothing was sent (--dry-run)`);
    });

  program
    .command("announce")
    .description("announce a show with the hall, prices and terms of another one, at new times")
    .argument("<show>", "id for the new show", positiveInteger)
    .requiredOption("--like <show>", "id of the show to copy", positiveInteger)
    .requiredOption("--name <text>", "its name")
    .requiredOption("--on-sale <time>", "start of the sale: 2026-03-08T10:00")
    .option("--begins <time>", "start of the show: 2026-04-11T19:30")
    .option(
      "--zone <name>",
      "time zone, such as America/New_York, for times without an offset; a time whose offset contradicts it is refused",
    )
    .addOption(disambiguation())
    .action(async (showId: number, options: AnnounceOptions) => {
      const resolve = (time: string): ReturnType<typeof resolveInstant> =>
        resolveInstant(time, options.zone, options.disambiguation);
      const { atUs: onSaleAt, notes } = resolve(options.onSale);
      const begins = options.begins === undefined ? undefined : resolve(options.begins);
      const client = await cluster.gatewayClient();
      const like = await client.query("ticketing.show", { showId: options.like });
      const terms = [
        "chartId",
        "assetId",
        "payeeAccountId",
        "holdDurationUs",
        "extensionUs",
        "accountSeatsMax",
        "limitsByAccount",
        "prices",
        "feeAccountId",
        "feeAmount",
        "feePpm",
        "taxPpm",
        "payLaterUs",
        "proofUs",
        "organiserAccountId",
        "commissionPpm",
      ] as const;
      await client.command("ticketing.create-show", {
        ...(Object.fromEntries(terms.map((term) => [term, like[term]])) as Pick<
          typeof like,
          (typeof terms)[number]
        >),
        showId,
        name: options.name,
        onSaleAt,
        startsAt: begins?.atUs,
      });
      const at = new Date(onSaleAt / 1_000).toISOString();
      console.log(
        `show ${showId} is on sale from ${at} (position ${client.lastPosition}); an ambiguous time is resolved as "${options.disambiguation}"`,
      );
      printNotes([
        ...(options.zone === undefined ? [] : notesOfZone(options.zone, onSaleAt)),
        ...notes,
        ...(begins?.notes ?? []),
      ]);
    });
}

function printNotes(notes: readonly string[]): void {
  for (const note of notes) console.log(`note: ${note}`);
}

function disambiguation(): Option {
  return new Option("--disambiguation <which>", "instant to use for a time that the zone skips or has twice")
    .choices(DISAMBIGUATIONS)
    .default(DISAMBIGUATIONS[0]);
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
