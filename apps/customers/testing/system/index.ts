import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { BOOKS, customersScenario } from "./customers.ts";

export const system: SystemSimulation = {
  scenarios: [customersScenario],
  mutants: [
    {
      name: "a statement whose second equal transfer of a day passes as known",
      scenario: "customers",
      invariant: BOOKS,
      edits: [
        {
          module: "/service/statements.js",
          from: "|| isKnown(context, entry)",
          to: "|| countOf(context, entry.contentId) > 0",
        },
      ],
    },
  ],
};
