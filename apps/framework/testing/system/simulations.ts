import type { Application } from "@lockstep/host/application";
import { DEFAULT_APPLICATION, loadApplication } from "@lockstep/host/node/application-folder";
import { application as accountsOnly } from "../application.ts";
import { fromProducts, hasService } from "../products.ts";
import { isActor } from "./actor.ts";
import type { SystemSimulation } from "./scenario.ts";
import { clients, clientsScenario } from "./scenarios/clients.ts";
import { ERASURE_MUTANTS, erasureScenario } from "./scenarios/erasure.ts";
import { extensionsSimulation } from "./scenarios/extensions.ts";
import { FRAMEWORK_MUTANTS } from "./scenarios/mutants.ts";
import { servicesScenario } from "./scenarios/services.ts";
import { secretsScenario } from "./scenarios/secrets.ts";
import { statements } from "./scenarios/statements.ts";
import { tablesScenario } from "./scenarios/tables.ts";
import { TIME_MUTANTS, timeScenario } from "./scenarios/time.ts";
import { SWARM, swarmScenarios } from "./swarm.ts";

export interface LoadedSimulation extends SystemSimulation {
  /** Names of the scenarios that seeds take in turn, unless one is chosen. */
  readonly rotation: readonly string[];
}

/** Loads the application of `npm start`. A fork without a product gets accounts and access, which the operators need. */
export async function shippedApplication(): Promise<Application> {
  const application = await loadApplication(DEFAULT_APPLICATION);
  return application.features !== undefined && hasService(application, "accounts")
    ? application
    : accountsOnly;
}

/**
 * Lists the scenarios and mutants of the framework and of the products that exist.
 *
 * @param applicationUrl module of a project's own application, which takes the place of the products
 */
export async function loadSimulation(applicationUrl: string | undefined): Promise<LoadedSimulation> {
  if (applicationUrl !== undefined) {
    const { application } = (await import(applicationUrl)) as { application: Application };
    return {
      scenarios: [servicesScenario(application), clientsScenario(application)],
      rotation: ["services", "clients"],
      mutants: [],
    };
  }
  const parts: SystemSimulation[] = [
    {
      scenarios: [clients, statements, servicesScenario(accountsOnly), secretsScenario, tablesScenario],
      mutants: FRAMEWORK_MUTANTS,
    },
    // Its receivers need a library that projects do not have.
    (await import("./scenarios/effects.ts")).effectsSimulation,
    { scenarios: [erasureScenario(accountsOnly)], mutants: ERASURE_MUTANTS },
    { scenarios: [timeScenario], mutants: TIME_MUTANTS },
    extensionsSimulation,
    (await import("./operators/index.ts")).operators,
    ...(await fromProducts<SystemSimulation>("testing/system/index", "system")),
  ];
  const all = parts.flatMap(({ scenarios }) => scenarios);
  return {
    scenarios: [...swarmScenarios(shippedApplication, all.filter(isActor)), ...all],
    // The others cannot share a cluster: they change its limits, send any command, or need several.
    rotation: all.flatMap((scenario) =>
      isActor(scenario) || scenario.isInProcess === true ? [] : [SWARM, scenario.name],
    ),
    mutants: parts.flatMap(({ mutants }) => mutants),
  };
}
