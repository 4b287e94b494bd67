import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Application } from "@lockstep/host/application";
import { isInstalled, repositoryRoot } from "@lockstep/host/node/application-folder";
import { appParts } from "@lockstep/web/app-parts";
import { application as accountsOnly } from "./application.ts";

/** Tests run sources; programs run compiled code. */
const isSource = import.meta.url.endsWith(".ts");

/**
 * Folders of the products and examples that have a folder `testing`. The simulator, the torture test and the fuzzer take
 * what they know of a business from there, so deleting a business needs no change here.
 */
export const productFolders: readonly string[] = (
  isInstalled
    ? readdirSync(join(repositoryRoot, "dist"))
        .toSorted()
        .map((name) => join(repositoryRoot, "dist", name))
    : appParts(repositoryRoot).map(({ folder }) => folder)
).filter((folder) => existsSync(join(folder, "testing")));

/**
 * Imports one export of a module from every product that has this module. The module must not import one that awaits
 * this function at its top level: each would wait for the other.
 *
 * @param module path in a product's folder, without extension: `testing/simulation`
 */
export async function fromProducts<Value>(module: string, name: string): Promise<Value[]> {
  const values: Value[] = [];
  for (const folder of productFolders) {
    if (hasModule(folder, module)) values.push(await importFrom<Value>(folder, module, name));
  }
  return values;
}

export function hasModule(folder: string, module: string): boolean {
  return existsSync(join(folder, `${module}.${isInstalled ? "js" : "ts"}`));
}

export async function importFrom<Value>(folder: string, module: string, name: string): Promise<Value> {
  const path = isSource ? `${module}.ts` : join(isInstalled ? "" : "dist", `${module}.js`);
  const exported = (await import(pathToFileURL(join(folder, path)).href)) as Record<string, Value>;
  return exported[name]!;
}

/**
 * Loads the applications of all products, and those that they call. Leaves out an application whose services are all
 * part of a larger one.
 *
 * @returns the application with the most services first
 */
export async function productApplications(): Promise<Application[]> {
  const all: Application[] = [accountsOnly];
  for (const folder of productFolders) {
    const module = ["application", basename(folder)].find((name) => hasModule(folder, name));
    if (module === undefined) continue;
    const application = await importFrom<Application>(folder, module, "application");
    if (application.linkTargets !== undefined) continue; // A partition does not run alone.
    all.push(application, ...(application.calls ?? []));
  }
  return all
    .toSorted((one, other) => other.protocols.length - one.protocols.length)
    .filter((one, at, sorted) => !sorted.slice(0, at).some((larger) => includes(larger, one)));
}

/** Loads the application with the most services among those that have accounts and access. */
export async function largestApplication(): Promise<Application> {
  return (await productApplications()).find((application) => includes(application, accountsOnly))!;
}

export function hasService({ protocols }: Application, name: string): boolean {
  return protocols.some(({ contract }) => contract.name === name);
}

function includes(larger: Application, { protocols }: Application): boolean {
  return protocols.every(({ contract }) => hasService(larger, contract.name));
}
