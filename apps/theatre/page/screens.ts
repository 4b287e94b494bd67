import { signal } from "@preact/signals";
import { later } from "@lockstep/web/page/controls/later.tsx";
import { addFeature } from "@lockstep/web/page/shell/features.ts";
import type { LockstepClient } from "../client/index.ts";
import { ACCESS_LABELS } from "./access-labels.ts";

const site = import("./site-part.ts");

/** Set once, so that the page does not leave its first screen when a show is announced. */
const beganWithoutShows = signal<boolean>();

addFeature({
  name: "theatre",
  title: "Tickets",
  screens: [
    {
      name: "office",
      title: "Box office",
      order: 20,
      roles: ["operator", "clerk", "organiser"],
      load: async () => (await site).loadOfficeScreen(),
    },
    {
      name: "orders",
      title: "Ticket orders",
      order: 22,
      roles: ["operator", "clerk"],
      load: async () => (await site).loadOrdersScreen(),
    },
    {
      name: "money",
      title: "Accounting",
      order: 24,
      roles: ["operator", "clerk", "organiser"],
      load: async () => (await site).loadMoneyScreen(),
    },
    {
      name: "door",
      title: "Door",
      order: 26,
      roles: ["operator", "clerk", "usher", "organiser"],
      load: async () => (await site).loadDoorScreen(),
    },
    {
      name: "theatre",
      title: "Theatre",
      order: 28,
      homeOf: ["organiser"],
      isNextStep: () => beganWithoutShows.value === true,
      roles: ["operator", "organiser"],
      load: async () => (await site).loadTheatreScreen(),
    },
  ],
  start: () =>
    void site.then(({ followBrand, forgetDoorAtSignOut }) => {
      followBrand();
      forgetDoorAtSignOut();
    }),
  async loadReferenceData(client) {
    if (beganWithoutShows.peek() !== undefined) return () => {};
    const { shows } = await (client as LockstepClient).query("ticketing.shows", {});
    return () => (beganWithoutShows.value = shows.length === 0);
  },
  Footer: later(site.then(({ DemoFooter }) => DemoFooter)),
  loadPastView: async () => (await site).loadPastHall(),
  describeEffect: async (kind, fields) => (await site).describeMailEffect(kind, fields),
  staffRoles: ["clerk", "usher", "organiser"],
  accessLabels: ACCESS_LABELS,
  holdsMoneyFor: "seats",
});
