import type { Application } from "@lockstep/host/application";
import { application as accountsOnly } from "../application.ts";
import { fromProducts } from "../products.ts";
import type { SystemSimulation } from "./scenario.ts";
import { backupSimulation } from "./scenarios/backup.ts";
import { clientsScenario } from "./scenarios/clients.ts";
import { ERASURE_MUTANTS, erasureScenario } from "./scenarios/erasure.ts";
import { extensionsSimulation } from "./scenarios/extensions.ts";
import { FRAMEWORK_MUTANTS } from "./scenarios/mutants.ts";
import { servicesScenario } from "./scenarios/services.ts";
import { secretsScenario } from "./scenarios/secrets.ts";
import { tablesScenario } from "./scenarios/tables.ts";

/**
 * Lists the scenarios and mutants of the framework and of the products that exist.
 *
 * @param applicationUrl module of a project's own application, which takes the place of the products
 */
export async function loadSimulation(applicationUrl: string | undefined): Promise<SystemSimulation> {
  if (applicationUrl !== undefined) {
    const { application } = (await import(applicationUrl)) as { application: Application };
    return { scenarios: [servicesScenario(application), clientsScenario(application)], mutants: [] };
  }
  const parts: SystemSimulation[] = [
    {
      scenarios: [
        clientsScenario(accountsOnly),
        servicesScenario(accountsOnly),
        secretsScenario,
        tablesScenario,
      ],
      mutants: FRAMEWORK_MUTANTS,
    },
    // Its receivers need a library that projects do not have.
    (await import("./scenarios/effects.ts")).effectsSimulation,
    { scenarios: [erasureScenario(accountsOnly)], mutants: ERASURE_MUTANTS },
    extensionsSimulation,
    backupSimulation,
    ...(await fromProducts<SystemSimulation>("testing/system/index", "system")),
  ];
  return {
    scenarios: parts.flatMap(({ scenarios }) => scenarios),
    mutants: parts.flatMap(({ mutants }) => mutants),
  };
}
