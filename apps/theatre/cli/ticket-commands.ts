import { toolCommandOf } from "@lockstep/host/node/options/command-lines";
import { Assets, type HttpClient, type ticketing, writeAmount } from "../client/index.ts";
import { type Command, InvalidArgumentError } from "commander";
import type { ServingCluster } from "@lockstep/cli/connection/named-cluster";
import { firstAccount } from "@lockstep/cli/connection/first-account";
import { textTable } from "@lockstep/cli/output/text-table";
import { print } from "@lockstep/cli/output/terminal";
import { allShows } from "../client/whole-lists.ts";
import { SeatNames } from "./seat-names.ts";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";

interface HoldOptions {
  readonly best?: number;
  readonly seats?: string;
  readonly places?: number;
  readonly section?: number;
  readonly wheelchairs?: number;
  readonly account?: number;
}

/** Adds the commands of the box office: list shows, hold seats, buy them. */
export function addCommands(program: Command, cluster: ServingCluster): void {
  program
    .command("shows")
    .description("list the shows")
    .action(async () => {
      const shows = await allShows(await cluster.gatewayClient());
      const rows = shows.map((show) => {
        const from = show.onSaleAt === 0 ? "" : instant(show.onSaleAt);
        const begins = show.startsAt === undefined ? "" : instant(show.startsAt);
        return [show.showId, show.name, begins, show.phase, from, show.freeCount];
      });
      print(
        shows.length === 0
          ? "no shows yet; npm start fills a new log with some, unless --no-demo is given"
          : textTable(["id", "show", "begins", "sale", "on sale from", "free"], rows),
      );
    });

  program
    .command("hold")
    .description(
      "hold seats for a few minutes: the best adjacent ones, specific ones, or general-admission places",
    )
    .argument("<show>", "id of the show", positiveInteger)
    .option("--best <n>", "hold the best n adjacent seats", positiveInteger)
    .option(
      "--seats <list>",
      "hold these seats: A12,A13 or A12-13 as on tickets, or 11,12 by their index in the chart",
    )
    .option("--places <n>", "hold n general-admission places in the area given by --section", positiveInteger)
    .option(
      "--section <number>",
      "section of the places or seats, numbered from 1 as in the chart",
      positiveInteger,
    )
    .option("--wheelchairs <n>", "number of wheelchair users", positiveInteger)
    .option("--account <id>", "account; default: your first one", positiveInteger)
    .action(async (show: number, options: HoldOptions) => {
      const client = await cluster.gatewayClient();
      const accountId = options.account ?? (await firstAccount(client));
      const { money, seatNames } = await termsOf(client, show);
      const placed = await hold(client, show, accountId, options, seatNames);
      const seats = await seatNames.namesOf(placed.seats.map(({ seat }) => seat));
      print(
        `hold ${placed.holdId}${seats ? `: seats ${seats}` : ""} for ${money(placed.amount)}, until ${instant(placed.deadline)}`,
      );
      print(`buy it with: ${toolCommandOf(cluster.application)} buy ${placed.holdId}`);
    });

  program
    .command("buy")
    .description("buy the seats of a hold")
    .argument("<hold>", "id of the hold")
    .action(async (holdId: string) => {
      const client = await cluster.gatewayClient();
      const { ticketCount: count, firstTicketId } = await client.command("ticketing.buy-hold", { holdId });
      const position = client.lastPosition;
      const first = BigInt(firstTicketId);
      const tickets = count === 1 ? `ticket ${first}` : `tickets ${first} to ${first + BigInt(count - 1)}`;
      const places = await placesOf(client, first, count);
      print(`${tickets}${places ? `: ${places}` : ""} (position ${position})`);
    });

  program
    .command("release")
    .description("release the seats of a hold")
    .argument("<hold>", "id of the hold")
    .action(async (holdId: string) => {
      await (await cluster.gatewayClient()).command("ticketing.release-hold", { holdId });
      print(`hold ${holdId} released`);
    });
}

async function hold(
  client: HttpClient,
  showId: number,
  accountId: number,
  options: HoldOptions,
  seatNames: SeatNames,
): Promise<ticketing.HoldPlaced> {
  const ways = [options.best, options.seats, options.places].filter((way) => way !== undefined);
  if (ways.length !== 1) throw new InvalidArgumentError("give one of --best, --seats, --places");
  const sectionNumber = options.section;
  if (options.best !== undefined) {
    return client.command("ticketing.hold-best-available", {
      showId,
      accountId,
      seatCount: options.best,
      wheelchairCount: options.wheelchairs,
      attributesAllowed: [],
      together: "row",
      sectionNumber,
    });
  }
  if (options.seats !== undefined) {
    const seats = await seatNames.indexesOf(options.seats, options.section);
    return client.command("ticketing.hold-seats", {
      showId,
      accountId,
      wheelchairCount: options.wheelchairs,
      seats: seats.map((seat) => ({ seat })),
    });
  }
  if (sectionNumber === undefined) throw new InvalidArgumentError("--places requires --section");
  return client.command("ticketing.hold-places", {
    showId,
    accountId,
    seatCount: options.places!,
    sectionNumber,
  });
}

/** Names the products of consecutively numbered tickets, or their seats as `hold` prints them. */
async function placesOf(client: HttpClient, first: bigint, count: number): Promise<string> {
  const tickets = await Promise.all(
    Array.from({ length: count }, (_, nth) =>
      client.query("ticketing.ticket", { ticketId: String(first + BigInt(nth)) }),
    ),
  );
  const products = tickets.flatMap(({ productName }) => productName || []);
  if (products.length > 0) return products.join("; ");
  const { seatNames } = await termsOf(client, tickets[0]!.showId);
  const seats = await seatNames.namesOf(tickets.flatMap(({ seat }) => seat ?? []));
  return seats && `seats ${seats}`;
}

async function termsOf(
  client: HttpClient,
  showId: number,
): Promise<{ money: (minorUnits: number) => string; seatNames: SeatNames }> {
  const [terms, { all: assets }] = await Promise.all([
    client.query("ticketing.show", { showId }),
    Assets.load(client),
  ]);
  const asset = assets.find(({ assetId }) => assetId === terms.assetId);
  return {
    seatNames: await SeatNames.ofChart(client, terms.chartId),
    money: (minorUnits) => `${writeAmount(asset ?? { decimals: 0 }, minorUnits)} ${asset?.code ?? ""}`.trim(),
  };
}

function instant(microseconds: number): string {
  return new Date(microseconds / 1000).toISOString();
}
