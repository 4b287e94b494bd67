import { CoreMemory } from "@lockstep/domain/exchange/core/core-memory";
import { createExchange } from "@lockstep/domain/exchange/exchange-service";
import type { Application } from "@lockstep/host/application";
import { type ApplicationDefinition, defineApplication, type Feature } from "@lockstep/host/feature";
import { trading } from "../feature.ts";
import { isCoreTested } from "../testing/tested-core.ts";

/** Gives the exchange its core whatever the fingerprints say: recorded logs are among the tests that decide whether it may run. */
export function coreVariant(application: Application): Record<string, Application> {
  if (!isCoreTested) return {};
  const definition = application as Application & ApplicationDefinition;
  const unchecked: Feature = {
    ...trading,
    services: ({ ledger }) => [createExchange(ledger, new CoreMemory())],
  };
  const features = definition.features.map((feature) => (feature === trading ? unchecked : feature));
  return { "with the core in WebAssembly": defineApplication({ ...definition, features }) };
}
