import type { CommandGroup } from "@lockstep/host/application";

export const commands: CommandGroup = {
  heading: "Sell tickets:",
  module: import.meta.url,
  modules: [
    {
      names: ["shows", "hold", "buy", "release"],
      isClient: true,
      load: () => import("./ticket-commands.ts"),
    },
    { names: ["announce"], isClient: true, load: () => import("./announce-command.ts") },
    { names: ["takings"], isClient: true, load: () => import("./takings-command.ts") },
    { names: ["queue"], load: () => import("./queue-command.ts") },
  ],
};
