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
          module: "/markets/symbol-watch.js",
          from: "market && follower.open(market, from)",
          to: "undefined",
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
