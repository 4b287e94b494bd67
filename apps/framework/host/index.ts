// The entry point `lockstep`. The CLI and every thread of a node import an application's module, and so this one.
import type { startApplicationNode as start } from "./application-node.ts";
import type { runApplication as run } from "./run-application.ts";

// Services in one file, and extensions.
export * from "./service.ts";
export { defineExtension, type Extension } from "./extension.ts";
export type { Acting, Asking } from "@lockstep/domain/contract/services/extensions/product-requests";
export { defineEffects, EffectThrottled } from "./ports/effect-functions.ts";
export type {
  CommandContext,
  QueryContext,
  Refusal,
} from "@lockstep/domain/contract/services/declaration/declaration";
export type { Fields } from "@lockstep/domain/contract/contract";
export type { FieldValues } from "@lockstep/domain/contract/contract-types";

// Applications and their features.
export type { Application, Brand, Demo, FirstStepsAt } from "./application.ts";
export { defineApplication, defineFeature, type Feature, type NodeHooks, type NodeSetup } from "./feature.ts";
export { access } from "./features/access.ts";
export { accounts } from "./features/accounts.ts";
export { email } from "./features/email/feature.ts";
export { webhooks } from "./features/webhooks/feature.ts";
export type { NodeOption } from "./node/options/node-option.ts";
export type { NodeOptions } from "./node/options/options.ts";

// API keys for a hand-written application.
export { accessContract } from "@lockstep/domain/access/access-contract";
export { accessCodecs, type AccessMessages, accessService } from "@lockstep/domain/access/access-messages";
export { Access } from "@lockstep/domain/access/access-service";

// Routes and pages.
export { ANONYMOUS, type GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
export type { ApiGroup } from "@lockstep/gateway/documentation/api-groups";
export { pagePlugin } from "@lockstep/web/page-plugin";

// Demo data.
export { accepted, ClusterChannel } from "./cluster-channel.ts";
export type { DemoData, FeatureDemo } from "./ports/demo-data.ts";
export { DEVELOPER_PRINCIPAL_ID } from "./node/developer.ts";

export type { ApplicationNode } from "./application-node.ts";

/** Main program of an application: runs a local cluster or one node, as the command line says, until a signal. */
export const runApplication: typeof run = async (application) =>
  (await import("./run-application.ts")).runApplication(application);

/** Starts a node of the application's cluster and its gateway in this process. */
export const startApplicationNode: typeof start = async (...parameters) =>
  (await import("./application-node.ts")).startApplicationNode(...parameters);
