import {
  type Asset,
  type HttpClient,
  LockstepError,
  Assets,
  type ticketing,
  writeAmount,
} from "../client/index.ts";
import { csvTable } from "@lockstep/gateway/http/csv";
import { TimeZone } from "@lockstep/host/node/time-zone";
import type { Command } from "commander";
import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { momentOf } from "@lockstep/cli/input/moment-option";
import { textTable } from "@lockstep/cli/output/text-table";
import { print } from "@lockstep/cli/output/terminal";
import { write } from "@lockstep/cli/output/written-table";
import { allShows } from "../client/whole-lists.ts";

/** A moment in microseconds since 1970, or a day such as `2027-03-01`, which begins at each hall's midnight. */
type Bound = number | string;

interface TakingsOptions {
  readonly from?: Bound;
  readonly to?: Bound;
  readonly csv?: true;
}

const AMOUNTS = {
  takings: "paidAmount",
  "tax in it": "taxAmount",
  fees: "feeAmount",
  cash: "cashAmount",
  card: "cardAmount",
} as const;

/** Adds `lockstep takings`, which lists each show's revenue, in the terminal or as CSV. */
export function addCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("takings")
    .description("list the revenue of your shows, with tax and fees, in cash and by card or bank transfer")
    .option(
      "--from <time>",
      "earliest start of a show: 2027-03-01 at its hall, or 2027-03-01T19:30:00Z",
      boundOf,
    )
    .option("--to <time>", "time before which the shows start", boundOf)
    .option("--csv", "print CSV for a spreadsheet")
    .action(async ({ from = 0, to = Infinity, csv }: TakingsOptions) => {
      const client = await cluster.gatewayClient();
      const { all: assets } = await Assets.load(client);
      const zones = new Map<number, Promise<TimeZone>>();
      const zoneOf = (chartId: number): Promise<TimeZone> =>
        zones.getOrInsertComputed(chartId, async () =>
          TimeZone.namedOrLocal((await client.query("ticketing.chart", { chartId })).timeZone),
        );
      const rows: Record<string, string | number>[] = [];
      for (const show of await allShows(client)) {
        const { startsAt = 0 } = show;
        const zone = await zoneOf(show.chartId);
        const timeOf = (bound: Bound): number =>
          typeof bound === "number"
            ? bound
            : Temporal.PlainDate.from(bound).toZonedDateTime(zone.name).epochMilliseconds * 1_000;
        if (startsAt >= timeOf(from) && startsAt < timeOf(to)) {
          rows.push(...(await rowOf(client, show, zone, assets)));
        }
      }
      if (csv === true) return write(csvTable([...COLUMNS, OFFSET], rows));
      const shown = COLUMNS.toSpliced(COLUMNS.indexOf("begins") + 1, 0, OFFSET);
      print(
        rows.length === 0
          ? "none of your shows starts in that period"
          : textTable(
              shown.map((column) => HEADINGS[column] ?? column),
              rows.map((row) => shown.map((column) => row[column]!)),
            ),
      );
    });
}

function boundOf(text: string): Bound {
  const timeUs = momentOf(text);
  return /^\d{4}-\d\d-\d\d$/.test(text.trim()) ? text.trim() : timeUs;
}

/** Headings in the terminal. The CSV keeps the names that spreadsheets refer to. */
const HEADINGS: Readonly<Record<string, string>> = {
  begins: "starts",
  "tax in it": "incl. tax",
  card: "card or transfer",
  "given back": "refunded",
  "came in": "admitted",
};

/** Column with the zone of `begins`. It is the last one in CSV, so that formulas keep their columns. */
const OFFSET = "time zone (UTC offset)";
const COLUMNS = [
  "id",
  "show",
  "begins",
  "tickets",
  ...Object.keys(AMOUNTS),
  "currency",
  "given back",
  "came in",
];

/** @returns undefined if the show belongs to another organizer */
async function rowOf(
  client: HttpClient,
  { showId, name, startsAt }: ticketing.ShowList["shows"][number],
  zone: TimeZone,
  assets: readonly Asset[],
): Promise<Record<string, string | number>[]> {
  try {
    const [report, terms] = await Promise.all([
      client.query("ticketing.show-report", { showId }),
      client.query("ticketing.show", { showId }),
    ]);
    const asset = assets.find(({ assetId }) => assetId === terms.assetId)!;
    const { cashDeficitAmount = 0, cardDeficitAmount = 0 } = report;
    const signed = {
      ...report,
      cashAmount: report.cashAmount - cashDeficitAmount,
      cardAmount: report.cardAmount - cardDeficitAmount,
    };
    const amounts = Object.entries(AMOUNTS).map(([column, field]) => [
      column,
      writeAmount(asset, signed[field]),
    ]);
    const row = {
      id: showId,
      show: name,
      begins: startsAt === undefined ? "" : zone.textAt(startsAt / 1_000),
      [OFFSET]: startsAt === undefined ? "" : `UTC${zone.at(startsAt / 1_000).offset}`,
      tickets: report.sales.reduce((sum, { ticketCount }) => sum + ticketCount, 0),
      ...(Object.fromEntries(amounts) as Record<string, string>),
      currency: asset.code,
      "given back": report.refundedCount,
      "came in": report.enteredCount,
    };
    return [row];
  } catch (error) {
    if (error instanceof LockstepError && error.code === "FORBIDDEN") return [];
    throw error;
  }
}
