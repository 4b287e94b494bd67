import { TicketTable } from "@lockstep/domain/ticketing/tickets/ticket-table";
import { integer, seconds } from "../bench/arguments.ts";
import type { Peers } from "../bench/peers.ts";
import { besidePostgres } from "../bench/postgres/postgres-comparison.ts";
import { heldSeats, holdsRoute, passesRoute } from "./holds-route.ts";
import { onsaleText } from "./onsale-report.ts";
import { measureOnsale, type OnsaleReport } from "./onsale.ts";
import { bytesOfEach, type Sizes } from "../bench/sizes.ts";
import { load, routeLoad, withNodes } from "../bench/program.ts";
import { type ConferenceReport, conferenceText, measureConference } from "./conference-sale.ts";

export const sizes: Sizes = {
  ticket: (count) =>
    bytesOfEach(count, () => {
      const tickets = new TicketTable();
      for (let n = 0; n < count; n++) tickets.issue();
      return tickets;
    }),
};

export const peers: Peers = { seats: besidePostgres(heldSeats) };

routeLoad("holds", holdsRoute).description("autocannon against the routes that hold and release seats");

routeLoad("passes", passesRoute).description("the same with a pass for two days");

withNodes(
  load<OnsaleReport | ConferenceReport>(
    "onsale",
    (options, bench) =>
      options.conference ? measureConference(options, bench) : measureOnsale(options, bench),
    (report) => ("conference" in report ? conferenceText(report) : onsaleText(report)),
  ),
)
  .description("an arena on-sale with a waiting room; the leader is killed halfway through")
  .option(
    "--size <percent>",
    "of 60,000 seats, 500,000 customers and 500 admissions a second; less for slower machines",
    integer(1, 100),
    100,
  )
  .option("--conference", "sell 100 early birds and 5,000 passes to 50,000 buyers instead")
  .option("--seconds <n>", "how long customers are admitted", seconds, 50);
