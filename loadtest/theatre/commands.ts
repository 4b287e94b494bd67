import { TicketTable } from "@lockstep/domain/ticketing/tickets/ticket-table";
import { integer, seconds } from "../bench/arguments.ts";
import type { Peers } from "../bench/peers.ts";
import { besidePostgres } from "../bench/postgres/postgres-comparison.ts";
import { heldSeats, holdsRoute } from "./holds-route.ts";
import { onsaleText } from "./onsale-report.ts";
import { measureOnsale } from "./onsale.ts";
import { bytesOfEach, type Sizes } from "../bench/sizes.ts";
import { load, routeLoad, withNodes } from "../bench/program.ts";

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

withNodes(load("onsale", measureOnsale, onsaleText))
  .description("an arena on-sale with a waiting room; the leader is killed halfway through")
  .option(
    "--size <percent>",
    "of 60,000 seats, 500,000 customers and 500 admissions a second; less for slower machines",
    integer(1, 100),
    100,
  )
  .option("--seconds <n>", "how long customers are admitted", seconds, 50);
