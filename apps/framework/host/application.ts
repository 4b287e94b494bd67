// What an application is, and what nodes and tools derive from one. Code outside `application/` imports it from here.
export type {
  Application,
  Brand,
  EventCounter,
  Feature,
  FirstStepsAt,
  NodeSetup,
  PartitionRouting,
  SharedState,
  StateQuery,
} from "./application/definition.ts";
export type { CommandGroup, CommandModule } from "./ports/cli-commands.ts";
export type { Demo } from "./ports/demo-data.ts";
export type { NodeHooks } from "./ports/node-hooks.ts";

export { feedOf, hasKeys, hasLedger } from "./application/capabilities.ts";
export {
  allProtocolsOf,
  historyOf,
  type HistoryParts,
  historySchemaIdsOf,
  projectionsOf,
} from "./application/history.ts";
export { servicesModuleOf } from "./application/services-module.ts";
export { fingerprintsOf, serviceVersionOf, versionOf } from "./application/versions.ts";
