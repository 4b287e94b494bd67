// The bundler lists the files of each screen where it is imported. Here, those lists stay out of the page's first load.
import type { FunctionComponent } from "preact";
import type { PastView } from "@lockstep/web/page/time-machine/past-view.ts";

export const loadOfficeScreen = async (): Promise<FunctionComponent> =>
  (await import("./tickets/office-screen.tsx")).OfficeScreen;

export const loadOrdersScreen = async (): Promise<FunctionComponent> =>
  (await import("./orders/orders-screen.tsx")).OrdersScreen;

export const loadMoneyScreen = async (): Promise<FunctionComponent> =>
  (await import("./money/money-screen.tsx")).MoneyScreen;

export const loadDoorScreen = async (): Promise<FunctionComponent> =>
  (await import("./tickets/door-screen.tsx")).DoorScreen;

export const loadTheatreScreen = async (): Promise<FunctionComponent> =>
  (await import("./theatre/theatre-screen.tsx")).TheatreScreen;

export const loadPastHall = async (): Promise<PastView> => (await import("./past-hall.tsx")).pastHall;
