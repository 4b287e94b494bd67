import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { exchangeScenario } from "./exchange.ts";

export const system: SystemSimulation = {
  scenarios: [exchangeScenario],
  mutants: [],
};
