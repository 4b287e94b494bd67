import { fileURLToPath } from "node:url";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { extensionsRoute } from "@lockstep/web/contract-page";
import { type PageOptions, pagePlugin } from "@lockstep/web/page-plugin";
import { type Feature, servicesModuleOf } from "../application.ts";

/** The part of an application's definition that decides its screens. */
interface WithScreens {
  readonly module: string;
  readonly features: readonly Feature[];
  readonly ui?: readonly string[];
}

/** Serves the products' screens, the application's own, and generated forms for extensions without prebuilt screens. */
export function webUi(definition: WithScreens, options: PageOptions = {}): GatewayPlugin[] {
  const { features, ui = [] } = definition;
  const compiled = (file: string): string =>
    fileURLToPath(new URL(file.replace(/\.tsx?$/, ".js"), servicesModuleOf(definition).url));
  const contracts = features
    .filter((feature) => feature.screens === undefined)
    .flatMap((feature) => feature.extends?.contract ?? [])
    .filter(
      ({ commands, queries, events }) => Object.keys({ ...commands, ...queries, ...events }).length > 0,
    );
  const hasExtensions = contracts.length > 0;
  const screens = features.flatMap((feature) => feature.screens ?? []);
  const page = pagePlugin(screens, { ...options, ui: ui.map(compiled), hasExtensions });
  return hasExtensions ? [page, extensionsRoute(contracts)] : [page];
}
