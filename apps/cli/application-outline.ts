import { readFileSync } from "node:fs";
import type { SetNaming } from "@lockstep/domain/contract/contract";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Application } from "@lockstep/host/application";
import { compiledModule, composedApplications } from "@lockstep/host/node/application-folder";
import type { BuildCache } from "./build-cache.ts";

/** Members that an application has in common with its outline. */
export interface ApplicationBasics extends Pick<Application, "name" | "dataDirectory" | "startCommand"> {
  readonly protocols: readonly { readonly contract: { readonly name: string; readonly schemaId: number } }[];
}

export type RequestName = Pick<RequestEntry, "kind" | "service" | "name">;

/** All that a client of a running cluster needs of its application, as JSON. */
export interface ApplicationOutline extends ApplicationBasics {
  /** Argument of `loadApplication`. */
  readonly loadedAs: string;
  readonly requests: readonly RequestName[];
  readonly roleNaming: SetNaming;
  /** The `module` of each group of commands that has one. */
  readonly commandGroups: readonly { readonly module: string; readonly names: readonly string[] }[];
}

/** Returns the outline that an earlier call has cached. @throws UnknownApplicationError, NotCompiledError */
export function cachedOutline(cache: BuildCache, name: string): ApplicationOutline | undefined {
  if (composedApplications.has(name)) return undefined;
  const text = cache.get(`outline-${name}`, compiledModule(name, "application"));
  return text === undefined ? undefined : (JSON.parse(text) as ApplicationOutline);
}

/** An application that reads the environment may have another data directory at the next call, so it is not cached. */
export function cacheOutline(cache: BuildCache, outline: ApplicationOutline): void {
  const { loadedAs: name } = outline;
  if (composedApplications.has(name)) return;
  const module = compiledModule(name, "application");
  if (/\bprocess\b(\.|")/.test(readFileSync(new URL(module), "utf8"))) return;
  cache.set(`outline-${name}`, module, JSON.stringify(outline));
}

export async function outlineOf(application: Application, loadedAs: string): Promise<ApplicationOutline> {
  // These are loaded late for the same reason as the application.
  const { allProtocolsOf } = await import("@lockstep/host/application");
  const { roleNamingOf } = await import("@lockstep/host/node/application-roles");
  const { Catalog } = await import("@lockstep/gateway/catalog");
  const { name, dataDirectory, startCommand, protocols, commands = [] } = application;
  const { requests } = new Catalog(allProtocolsOf(application));
  return {
    name,
    loadedAs,
    ...(dataDirectory !== undefined && { dataDirectory }),
    ...(startCommand !== undefined && { startCommand }),
    protocols: protocols.map(({ contract }) => ({
      contract: { name: contract.name, schemaId: contract.schemaId },
    })),
    requests: requests.map((each) => ({ kind: each.kind, service: each.service, name: each.name })),
    roleNaming: roleNamingOf(application),
    commandGroups: commands.flatMap(({ module, modules }) =>
      module === undefined ? [] : { module, names: modules.flatMap(({ names }) => names) },
    ),
  };
}
