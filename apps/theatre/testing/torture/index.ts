import { chartCommands } from "@lockstep/domain/ticketing/halls/hall-plan";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ACCOUNT, ASSET } from "@lockstep/test-kit/torture/load/people";
import type { ProductLoad } from "@lockstep/test-kit/torture/load/script";
import { encodeRequest } from "../requests.ts";
import { SEATS, SeatsScript, SHOW } from "./seats-script.ts";

/** Duration of a hold that outlasts every run, even if a node's clock is an hour fast. */
const HOLD_US = 20 * 3_600_000_000;

const show = encodeRequest("CreateShow", {
  showId: SHOW,
  chartId: 1,
  assetId: ASSET.quote,
  payeeAccountId: ACCOUNT.house,
  onSaleAt: 0,
  holdDurationUs: HOLD_US,
  extensionUs: 0,
  accountSeatsMax: 10_000,
  prices: [{ category: 1, price: 1 }],
  name: "Show",
});

/** Guests of one show with one section. */
export const load: ProductLoad = {
  contract: ticketingContract,
  setup: [...chartCommands(hall()), show],
  newScript: () => new SeatsScript(),
};

/** Describes a row of separated seats, so that no choice leaves a single one. */
function hall(): Parameters<typeof chartCommands>[0] {
  const seats = Array.from({ length: SEATS }, (_, x) => {
    return { label: `${x}`, x, y: 0, category: 1, attributes: 0, besidePrevious: false };
  });
  const sections = [{ name: "Row", rows: [{ name: "A", seats }] }];
  return { chartId: 1, name: "Hall", focalX: 0, focalY: 0, sections };
}
