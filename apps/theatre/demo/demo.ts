import { demoHall } from "@lockstep/domain/ticketing/halls/demo-hall";
import { DEMO_CHART_ID, DEMO_SHOW_IDS } from "@lockstep/domain/ticketing/halls/demo-shows";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { decodeTicketingReply, TicketingClient } from "@lockstep/domain/ticketing/ticketing-messages";
import { accepted } from "@lockstep/host/cluster-channel";
import { BOTS_PRINCIPAL_ID, type DemoData, type FeatureDemo } from "@lockstep/host/ports/demo-data";
import { DAY_US, HOUR_US } from "@lockstep/domain/contract/values/wall-clock";
import { announceConference } from "./demo-conference.ts";

/** Path of the programme on the demo's public site. */
export const DEMO_SITE_PATH = "/programme";
/** Number of bots that buy tickets. They have the last accounts of the bots' principal. */
export const THEATREGOER_COUNT = 2;
/** Time from the first start to the sale of the last show. */
const LAST_SHOW_AFTER_US = 10 * 60 * 1_000_000;
/**
 * Distance of the theatre's season. A show leaves memory some weeks after it began, and a demo may be used again after
 * months.
 */
const SEASON_AFTER_DAYS = 180;
const BANDS = ["Front stalls", "Rear stalls and balcony", "Box", "Standing"].map((name, at) => ({
  category: at + 1,
  name,
}));

/** A hall with its shows, and a conference. One show is for the theatregoers (main.ts). */
export const theatreDemo: FeatureDemo = {
  fill,
  async isComplete(channel) {
    // The hall is created last, except for its shows, which leave memory when they are over.
    const hall = await new TicketingClient(channel).chart({ chartId: DEMO_CHART_ID });
    return hall.template !== "Rejected" && hall.isSealed;
  },
  site: { path: DEMO_SITE_PATH, plugin: async () => (await import("./demo-site.ts")).demoSite },
  bots: { name: "Demo guests", program: new URL("./main.js", import.meta.url).href },
};

async function fill(data: DemoData): Promise<void> {
  const { channel, nowUs, usd } = data;
  await data.developerAccount();
  const payeeAccountId = await data.revenueAccount();
  for (let count = 0; count < THEATREGOER_COUNT; count++) await data.openAccount(BOTS_PRINCIPAL_ID);

  const shows = { onSaleAt: nowUs + LAST_SHOW_AFTER_US, startsAt: seasonOpening(nowUs) };
  for (const message of demoHall({ assetId: usd, payeeAccountId, ...shows })) {
    accepted(decodeTicketingReply(await channel.request(ticketingContract.schemaId, message)));
  }
  const { timeZone } = Intl.DateTimeFormat().resolvedOptions();
  const ticketing = new TicketingClient(channel);
  await ticketing.setTimeZone({ chartId: DEMO_CHART_ID, timeZone });
  for (const showId of DEMO_SHOW_IDS) await ticketing.namePriceBands({ showId, bands: BANDS });
  const morning = seasonOpening(nowUs + 60 * DAY_US) - 10.5 * HOUR_US;
  await announceConference(ticketing, { assetId: usd, payeeAccountId, startsAt: morning });
}

/** Returns the next evening at half past seven, by the clock of this machine. */
function seasonOpening(nowUs: number): number {
  const evening = new Date(nowUs / 1_000);
  evening.setDate(evening.getDate() + SEASON_AFTER_DAYS);
  return evening.setHours(19, 30, 0, 0) * 1_000;
}
