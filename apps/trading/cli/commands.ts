import type { CommandGroup } from "@lockstep/host/application";

export const commands: CommandGroup = {
  heading: "Trade, and run markets:",
  module: import.meta.url,
  modules: [
    {
      names: ["markets", "book", "order", "cancel", "amend", "balances"],
      isClient: true,
      load: () => import("./market-commands.ts"),
    },
    {
      names: ["orders", "closed-orders", "fills", "trades", "candles"],
      isClient: true,
      load: () => import("./trading-list-commands.ts"),
    },
    { names: ["calendar"], isClient: true, load: () => import("./calendar-commands.ts") },
    { names: ["import"], load: () => import("./import-commands.ts") },
  ],
};
