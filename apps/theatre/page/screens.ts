import { addFeature } from "@lockstep/web/page/shell/features.ts";
import { firstScreen } from "@lockstep/web/page/shell/visible-features.ts";
import { ACCESS_LABELS } from "./access-labels.ts";
import { loadBrand } from "./venue-brand.ts";

addFeature({
  name: "theatre",
  title: "Tickets",
  screens: [
    {
      name: "office",
      title: "Office",
      order: 20,
      roles: ["operator", "clerk", "organiser"],
      load: () => import("./tickets/office-screen.tsx").then((module) => module.OfficeScreen),
    },
    {
      name: "orders",
      title: "Orders",
      order: 22,
      roles: ["operator", "clerk"],
      load: () => import("./orders/orders-screen.tsx").then((module) => module.OrdersScreen),
    },
    {
      name: "money",
      title: "Money",
      order: 24,
      roles: ["operator", "clerk", "organiser"],
      load: () => import("./money/money-screen.tsx").then((module) => module.MoneyScreen),
    },
    {
      name: "door",
      title: "Door",
      order: 26,
      roles: ["operator", "clerk", "usher", "organiser"],
      load: () => import("./tickets/door-screen.tsx").then((module) => module.DoorScreen),
    },
    {
      name: "theatre",
      title: "Theatre",
      order: 28,
      homeOf: ["organiser"],
      roles: ["operator", "organiser"],
      load: () => import("./theatre/theatre-screen.tsx").then((module) => module.TheatreScreen),
    },
  ],
  start() {
    // Without an answer, the header keeps the application's name.
    if (firstScreen() !== undefined) loadBrand().catch(console.warn);
  },
  loadPastView: () => import("./past-hall.tsx").then((module) => module.pastHall),
  staffRoles: ["clerk", "usher", "organiser"],
  accessLabels: ACCESS_LABELS,
  holdsMoneyFor: "seats",
});
