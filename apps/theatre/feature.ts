import { Role } from "@lockstep/domain/contract/context";
import { protocol } from "@lockstep/domain/contract/protocol";
import { fork } from "@lockstep/domain/ticketing/fork/fork";
import { ticketingStatementLines } from "@lockstep/domain/ticketing/payments/statement-lines";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistory } from "@lockstep/domain/ticketing/ticketing-history";
import type { StatementMessages } from "@lockstep/domain/accounts/statement/statement-messages";
import type { TicketingHistoryMessages } from "@lockstep/domain/ticketing/ticketing-history-messages";
import {
  ticketingCodecs,
  type TicketingMessages,
  ticketingService,
} from "@lockstep/domain/ticketing/ticketing-messages";
import { Ticketing } from "@lockstep/domain/ticketing/ticketing-service";
import { defineFeature, type Feature } from "@lockstep/host/feature";
import { theatreApiGroups } from "./api-groups.ts";
import { commands } from "./cli/commands.ts";
import { theatreDemo } from "./demo/demo.ts";
import { withKnownZones } from "./hall-zones.ts";
import { paymentOptions } from "./payments/payment-options.ts";
import { showWording } from "./show-wording.ts";
import { seatSubject } from "./seat-subject.ts";
import {
  type TheatreHooks,
  theatreHooks,
  type TheatreRequests,
} from "@lockstep/domain/ticketing/extensions/theatre-hooks";
import { ticketingLimits } from "@lockstep/domain/ticketing/ticketing-limits";

/** The ticket office: halls, shows, tickets, payments and a public site. */
export const theatre: Feature<
  TheatreHooks,
  TicketingMessages | TicketingHistoryMessages | StatementMessages,
  TheatreRequests
> = defineFeature({
  name: "theatre",
  needs: ["accounts", "email"],
  roles: { Customer: Role.Trader, Clerk: Role.Clerk, Usher: Role.Usher, Organiser: Role.Organiser },
  services({ ledger, extensions }) {
    const ticketing = new Ticketing(ledger, ticketingLimits, extensions);
    ledger.keepAssets((id) =>
      [...ticketing.catalogue.shows.values()].some(({ terms }) => terms.assetId === id),
    );
    return [ticketingService(ticketing)];
  },
  extensible: theatreHooks,
  fork,
  protocols: [withKnownZones(protocol(ticketingContract, ticketingCodecs))],
  projections: ({ statement }) => [statement, ticketingHistory],
  statementLines: ticketingStatementLines,
  options: paymentOptions,
  plugins: async () => (await import("./routes.ts")).plugins,
  site: async (directory) => (await import("./site/site-plugin.ts")).theatreSite(directory),
  siteName: async (directory, brand) => (await import("./site/venue.ts")).readVenue(directory, brand).name,
  async currentSiteName({ cluster, publicUrl, brand }, directory) {
    const { LiveVenue } = await import("./site/live-venue.ts");
    return (await LiveVenue.of(cluster, directory, publicUrl, brand).refresh()).name;
  },
  counters: [
    {
      name: "lockstep_ticketing_issued_tickets_total",
      help: "Tickets issued.",
      event: "ticketing.tickets-issued",
      sum: "ticketCount",
    },
    {
      name: "lockstep_ticketing_refunded_tickets_total",
      help: "Tickets refunded.",
      event: "ticketing.tickets-refunded",
      sum: "ticketCount",
    },
  ],
  reports: async () => (await import("./reports/theatre-reports.ts")).theatreReports,
  screens: "theatre",
  apiGroups: theatreApiGroups,
  commands,
  demo: theatreDemo,
  firstSteps: ({ url, tool, site }) => [
    `${url}/${site === undefined ? "" : "staff/"}#theatre in a browser: build the hall, announce a show`,
    `${tool} shows`,
  ],
  subjects: [seatSubject],
  units: [showWording],
});
