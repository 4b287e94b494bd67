import { access, accounts, email } from "@lockstep/host/features";
import { type Actor, defineActor } from "@lockstep/test-kit/system/actor";
import { attempt, checkConservation } from "@lockstep/test-kit/system/checkers/money";
import { openMail } from "@lockstep/test-kit/system/mail";
import { giftCards } from "../../extensions/gift-cards.ts";
import { theatre } from "../../feature.ts";
import type { Office } from "../../site/office.ts";
import { announceSeason, openVenue } from "../season.ts";

const [SHOW, CARDS_SHOW] = [301, 309];
const [CARD_VALUE, SEAT_PRICE] = [5_000, 3_000];

/**
 * Guests buy a card in cash, read its code in their email, and spend it. They pay the rest in cash or give up, and return
 * tickets. The cash in the drawer then equals the valid tickets and the open cards.
 */
export const giftCardsScenario: Actor = defineActor({
  name: "gift-cards",
  features: [accounts, email, theatre, access, giftCards],
  mustSee: ["tickets refunded"],
  async act(stage) {
    const { mail, args } = await stage.shared(openMail);
    const cluster = await stage.start({ args });
    const { operator, world } = cluster;
    const venue = await openVenue(operator as unknown as Office, "SGD", SHOW);
    await announceSeason(operator as unknown as Office, venue, { showCount: 1, firstShowId: SHOW });
    await operator.command("ticketing.create-show", {
      ...venue,
      showId: CARDS_SHOW,
      name: "Gift card",
      prices: [{ category: 1, price: CARD_VALUE }],
    });
    await operator.command("gift-cards.sell-cards-as", { showId: CARDS_SHOW });
    const books = { guestCount: 0, cash: 0, seatCount: 0 };

    async function visit(): Promise<void> {
      const [random, number] = [world.newRandom(), ++books.guestCount];
      const address = `giver${number}@example.org`;
      const { accountId } = await operator.command("accounts.open-account", {
        ownerPrincipalId: cluster.newPrincipalId(),
      });
      await operator.command("ticketing.store-contact", { accountId, name: "Guest", mail: address });
      const hold = async (showId: number, seatCount: number): Promise<string> =>
        (
          await operator.command("ticketing.hold-best-available", {
            showId,
            accountId,
            seatCount,
            together: "row",
          })
        ).holdId;
      await operator.command("ticketing.sell-hold", { holdId: await hold(CARDS_SHOW, 1) });
      books.cash += CARD_VALUE;
      const codeInInbox = (): string | undefined =>
        mail.received
          .find(({ to, text }) => to.includes(address) && text.includes("gift card"))
          ?.text.match(/^\w{4}(-\w{4}){3}/m)?.[0];
      world.check(
        "every guest is told",
        await world.within(120_000, () => codeInInbox() !== undefined),
        () => `${address} gets no code`,
      );

      async function buy(): Promise<void> {
        await world.sleep(random.exponential(300));
        const seatCount = random.between(1, 2);
        const holdId = await hold(SHOW, seatCount);
        await operator.command("ticketing.set-custom-fields", {
          holdId,
          customFields: { giftCardCode: codeInInbox() },
        });
        const asked = await attempt<{ amount: number; orderId: string }>(
          world,
          operator,
          "ticketing.request-payment",
          { holdId },
        );
        if (asked === undefined || (asked.amount > 0 && random.chance(0.4))) {
          return operator.command("ticketing.release-hold", { holdId });
        }
        const { orderId, amount } = asked;
        if (amount > 0) await operator.command("ticketing.pay-order", { orderId, way: "cash", amount });
        books.cash += amount;
        books.seatCount += seatCount;
        for (const { ticketId } of (await operator.query("ticketing.order", { orderId })).tickets) {
          if (random.chance(0.6)) continue;
          const { parts } = await operator.command("ticketing.refund-tickets", { ticketId, ticketCount: 1 });
          for (const part of parts) if (part.way === "cash") books.cash -= part.amount;
          books.seatCount--;
          world.count("tickets refunded");
        }
      }
      await Promise.all([buy(), buy(), buy()]);
      await world.sleep(random.exponential(1_500));
    }
    await stage.trouble({ seconds: 8, users: [visit, visit] });

    await world.sleep(500);
    const { assetId } = venue;
    await checkConservation(cluster, { [assetId]: books.cash });
    const { openAmount, cardCount } = await operator.query("gift-cards.open-balance", { assetId });
    const [{ held }] = (await operator.query("accounts.conservation", { afterId: assetId - 1 })).assets;
    const isRight =
      openAmount === books.cash - books.seatCount * SEAT_PRICE &&
      cardCount === books.guestCount &&
      held === 0;
    world.check(
      "money is conserved",
      isRight,
      () => `${cardCount} cards have ${openAmount}, ${held} of it held: ${JSON.stringify(books)}`,
    );
  },
});
