import { access, accounts, email } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { attempt, checkConservation } from "@lockstep/test-kit/system/checkers/money";
import { checkView } from "@lockstep/test-kit/system/checkers/views";
import { membersDiscount } from "../../extensions/members-discount.ts";
import { theatre } from "../../feature.ts";
import type { Office } from "../../site/office.ts";
import { announceSeason, openVenue } from "../season.ts";
import { PRICE } from "./guest.ts";
import { openSite } from "./site.ts";

const showId = 401;
const [MEMBER, STRANGER] = [1_234, 99];
const MEMBERS_PRICE = 2_400;

/** Members and others buy at the counter. The drawer and the history must have their prices, and each node's site the show. */
export const members: Actor = defineActor({
  name: "members-discount",
  features: [accounts, email, theatre, access, membersDiscount],
  builtIn: ["site"],
  needsFiles: true,
  mustSee: ["tickets sold to members"],
  async act(stage) {
    const cluster = await stage.start({ args: stage.shared(openSite) });
    const { operator, world } = cluster;
    const venue = await openVenue(operator as unknown as Office, "RON", showId);
    await announceSeason(operator as unknown as Office, venue, { showCount: 1, firstShowId: showId });
    await operator.command("members-discount.store-member", { memberNumber: MEMBER, validUntilUs: 2 ** 52 });
    const random = world.newRandom();
    const prices: number[] = [];
    async function buy(): Promise<void> {
      const { holdId } = await operator.command("ticketing.hold-best-available", {
        showId,
        accountId: venue.payeeAccountId,
        seatCount: 1,
      });
      const memberNumber = random.pick([MEMBER, MEMBER, STRANGER]);
      const isMember = memberNumber === MEMBER;
      const taken = await attempt(world, operator, "ticketing.set-custom-fields", {
        holdId,
        customFields: { memberNumber },
      });
      world.check(
        "an extension's hooks take effect",
        (taken !== undefined) === isMember,
        () => `number ${memberNumber} is misjudged`,
      );
      await operator.command("ticketing.sell-hold", { holdId, guestName: `Guest ${prices.length}` });
      prices.push(isMember ? MEMBERS_PRICE : PRICE);
      if (isMember) world.count("tickets sold to members");
      await world.sleep(random.exponential(800));
    }
    await stage.trouble({ seconds: 8, users: [buy] });

    await checkConservation(cluster, { [venue.assetId]: prices.reduce((sum, price) => sum + price, 0) });
    const fresh = async (): Promise<number[]> => {
      const { tickets } = await operator.query("ticketing.sold-tickets", { showId });
      return tickets.map(({ price }: { price: number }) => price).toSorted(ascending);
    };
    await checkView(
      { name: "the clerk's list of prices", kept: () => prices.toSorted(ascending), fresh },
      120_000,
    );
    const { name } = await operator.query("ticketing.show", { showId });
    for (const { url } of cluster.nodes) {
      const kept = async (): Promise<unknown> =>
        (await (await fetch(`${url}/shows/${showId}/dates`)).text()).match(name)?.[0];
      await checkView({ name: `the site at ${url}`, kept, fresh: async () => name });
    }
  },
});

const ascending = (one: number, other: number): number => one - other;
