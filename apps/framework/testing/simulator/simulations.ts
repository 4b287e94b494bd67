import type { AnyModel } from "../checkers/history-check.ts";
import { registerModel } from "../checkers/linearizability/register-model.ts";
import { toSequential } from "../checkers/linearizability/sequential-model.ts";
import { accountModel } from "../models/account-model.ts";
import { fromProducts } from "../products.ts";
import { REGISTER_MUTANTS } from "./faults/register-mutants.ts";
import type { Simulation } from "./simulation.ts";
import { EffectsWorkload } from "./workloads/effects-workload.ts";
import { RegisterWorkload } from "./workloads/register-workload.ts";

const framework: Simulation = {
  workloads: [
    { name: "register", turn: 3, create: () => new RegisterWorkload() },
    { name: "effects", turn: 10, create: () => new EffectsWorkload() },
  ],
  mutants: REGISTER_MUTANTS,
  models: {
    register: () => toSequential(registerModel) as AnyModel,
    account: () => toSequential(accountModel) as AnyModel,
  },
};

/** The framework's own simulation, then those of the products that exist. */
export const SIMULATIONS: readonly Simulation[] = [
  framework,
  ...(await fromProducts<Simulation>("testing/simulation", "simulation")),
];
