import type { ServicesModule } from "@lockstep/cluster/snapshots/snapshot-worker";
import type { Application } from "./definition.ts";

/**
 * Module that gives another thread the application's services. Threads run compiled code, even when tests run sources.
 */
export function servicesModuleOf({ module }: Pick<Application, "module">): ServicesModule {
  const url = module.endsWith(".ts")
    ? new URL(`dist/${fileOf(module).replace(/ts$/, "js")}`, module).href
    : module;
  return { url, name: "application" };
}

const fileOf = (url: string): string => url.slice(url.lastIndexOf("/") + 1);
