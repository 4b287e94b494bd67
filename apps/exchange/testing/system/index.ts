import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { protocolsScenario } from "./protocols.ts";

export const system: SystemSimulation = {
  scenarios: [protocolsScenario],
  mutants: [
    {
      name: "a FIX subscription that stays with a delisted market",
      scenario: "protocols",
      invariant: "a view equals a fresh query",
      edits: [
        {
          module: "/client/feed-book.js",
          from: "onDelisted: () => {",
          to: "onDelisted: () => { this.close();",
        },
      ],
    },
    {
      name: "a Binance depth stream whose ids begin again without a word",
      scenario: "protocols",
      invariant: "a view equals a fresh query",
      edits: [{ module: "/streams/market-streams.js", from: "each.onRelisted?.(name)", to: "each" }],
    },
  ],
};
