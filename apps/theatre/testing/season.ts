import type { Office } from "../site/office.ts";

const DAY_US = 86_400_000_000;
const SEASON_DAYS = 330;
/** Dates of each production. */
const RUN_LENGTH = 10;
const HALL = "Stalls\nA-T: 1-20";

/** Hall, currency and account of a generated season. */
export interface SeasonVenue {
  readonly chartId: number;
  readonly assetId: number;
  readonly payeeAccountId: number;
}

export interface SeasonShape {
  readonly showCount: number;
  readonly firstShowId?: number;
  /** Days over which the shows are spread, from the day after tomorrow on; eleven months by default. */
  readonly dayCount?: number;
}

/** Builds a hall of 400 seats, with a new currency. @param office requests of an operator */
export async function openVenue(office: Office, code = "EUR", chartId = 1): Promise<SeasonVenue> {
  const { assetId } = await office.command("accounts.create-asset", { code, decimals: 2 });
  const { accountId } = await office.command("accounts.open-account", { ownerPrincipalId: 1 });
  await office.command("ticketing.build-chart", { chartId, name: "Main stage", plan: HALL });
  await office.command("ticketing.set-time-zone", { chartId, timeZone: "Europe/Berlin" });
  return { chartId, assetId, payeeAccountId: accountId };
}

/** Announces shows in productions of ten dates, named `Play 1`, `Play 2` and so on. @returns their ids */
export async function announceSeason(
  office: Office,
  venue: SeasonVenue,
  { showCount, firstShowId = 1, dayCount = SEASON_DAYS }: SeasonShape,
): Promise<readonly number[]> {
  const firstEveningUs = (Math.floor((Date.now() * 1_000) / DAY_US) + 2.75) * DAY_US;
  const showIds = Array.from({ length: showCount }, (_, nth) => firstShowId + nth);
  await inParallel(showIds, (showId) =>
    office.command("ticketing.create-show", {
      ...venue,
      showId,
      name: `Play ${Math.ceil(showId / RUN_LENGTH)}`,
      startsAt: firstEveningUs + Math.floor(((showId - firstShowId) * dayCount) / showCount) * DAY_US,
      accountSeatsMax: 400,
      taxPpm: 70_000,
      prices: [{ category: 1, price: 3_000 }],
    }),
  );
  return showIds;
}

/** Sells orders of two tickets at the window, evenly over the shows. */
export async function sellOrders(
  office: Office,
  { payeeAccountId: accountId }: SeasonVenue,
  showIds: readonly number[],
  orderCount: number,
): Promise<void> {
  await inParallel(
    Array.from({ length: orderCount }, (_, nth) => nth),
    async (nth) => {
      const party = { showId: showIds[nth % showIds.length]!, accountId, seatCount: 2 };
      const { holdId } = await office.command("ticketing.hold-best-available", {
        ...party,
        together: "section",
      });
      await office.command("ticketing.sell-hold", { holdId, isByCard: false, guestName: `Guest ${nth}` });
    },
  );
}

/** Keeps a hundred requests in flight, so that they share the syncs of the log. */
async function inParallel<Item>(
  items: readonly Item[],
  send: (item: Item) => Promise<unknown>,
): Promise<void> {
  for (let from = 0; from < items.length; from += 100) {
    await Promise.all(items.slice(from, from + 100).map(send));
  }
}
