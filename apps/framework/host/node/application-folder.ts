import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { appParts } from "@lockstep/web/app-parts";
import type { Application } from "../application.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Root folder of the clone, or of the package that npm installed from it. */
export const repositoryRoot: string = rootOf(dirname(fileURLToPath(import.meta.url)));

/** True when this code runs from the installed package; a clone has the sources beside it. */
export const isInstalled: boolean = !existsSync(join(repositoryRoot, "apps"));

/** Application that `npm start` runs, and that the CLI uses when none is named and the current folder has no project. */
export const DEFAULT_APPLICATION: string = (
  JSON.parse(readFileSync(join(repositoryRoot, "package.json"), "utf8")) as {
    config: { application: string };
  }
).config.application;

/** Folder with the compiled parts of the installed package. */
const PARTS = join(repositoryRoot, "dist");

/** Applications in the package. */
const packagedApplications: readonly string[] = isInstalled
  ? readdirSync(PARTS).filter(
      (name) =>
        name !== "test-kit" &&
        ["application.js", "main.js"].every((file) => existsSync(join(PARTS, name, file))),
    )
  : [];

/** Applications that have no folder, by name: the simulator composes its own, and runs the CLI on them. */
export const composedApplications: Map<string, Application> = new Map();

/**
 * Loads an application by name, as it was last compiled.
 *
 * @throws UnknownApplicationError, NotCompiledError
 */
export async function loadApplication(name: string): Promise<Application> {
  if (composedApplications.has(name)) return composedApplications.get(name)!;
  const module = (await import(compiledModule(name, "application"))) as { application: Application };
  return module.application;
}

/**
 * URL of a compiled module of an application: `application`, or `main`, which runs it.
 *
 * @throws UnknownApplicationError, NotCompiledError
 */
export function compiledModule(name: string, module: "application" | "main"): string {
  const isPackaged = packagedApplications.includes(name) && name !== projectName();
  const own = isPackaged ? join(PARTS, name) : applicationFolder(name);
  const file = module === "application" && !isPackaged ? applicationFile(own, name)! : module;
  const path = join(own, isPackaged ? "" : "dist", `${file}.js`);
  if (!existsSync(path)) throw new CodedError("NOT_COMPILED", `${name} is not compiled yet: npm run build`);
  return pathToFileURL(path).href;
}

/** URL of a compiled module of one of Lockstep's own packages, such as `fix`. */
export function moduleOfPart(part: string, module: string): string {
  const folder = isInstalled ? join(PARTS, part) : join(folderOfPart(part), "dist");
  return pathToFileURL(join(folder, `${module}.js`)).href;
}

/** False for one of Lockstep's own packages that a fork has deleted. */
export function hasPart(part: string): boolean {
  return existsSync(isInstalled ? join(PARTS, part) : folderOfPart(part));
}

/** For a part that a fork has deleted, returns a folder that does not exist. */
function folderOfPart(part: string): string {
  return (
    appParts(repositoryRoot).find(({ name }) => name === part)?.folder ?? join(repositoryRoot, "apps", part)
  );
}

/** @throws UnknownApplicationError */
export function applicationFolder(name: string): string {
  if (isInstalled && name === projectName()) return process.cwd();
  const folder = applicationFolders().find((each) => basename(each) === name);
  if (folder === undefined) {
    throw new CodedError(
      "UNKNOWN_APPLICATION",
      `there is no application ${name}; there are: ${applicationNames().join(", ")}`,
    );
  }
  return folder;
}

/** Default directory for the data of an application's nodes. */
export function dataDirectoryOf({
  name,
  dataDirectory,
}: Pick<Application, "name" | "dataDirectory">): string {
  return dataDirectory ?? `data/${name}`;
}

/** Names of all applications. */
export function applicationNames(): string[] {
  if (isInstalled) return [...new Set([defaultApplicationName(), ...packagedApplications])];
  return applicationFolders().map((folder) => basename(folder));
}

/** Lists the applications of a clone. The examples come last, so that a fork's own application of the same name wins. */
function applicationFolders(): string[] {
  return appParts(repositoryRoot)
    .toSorted((one, other) => Number(one.isExample) - Number(other.isExample))
    .map(({ folder }) => folder)
    .filter(isApplication);
}

/** Application that tools use when none is named: the project in the current folder, else the default one. */
export function defaultApplicationName(): string {
  return (isInstalled ? projectName() : undefined) ?? DEFAULT_APPLICATION;
}

/** Name of the project in the current folder, as `npx lockstep create` makes one; undefined if the folder has none. */
export function projectName(): string | undefined {
  if (!existsSync("package.json")) return undefined;
  const { name = "" } = JSON.parse(readFileSync("package.json", "utf8")) as { name?: string };
  return applicationFile(".", name) === undefined ? undefined : name;
}

/**
 * Name of the module that exports the application: `application`, or the folder's name for a service in one file. A source
 * counts before compiled code, which may be left from an earlier build.
 */
function applicationFile(folder: string, name: string): string | undefined {
  const names = ["application", name];
  const isThere = (file: string): boolean => existsSync(join(folder, file));
  return names.find((file) => isThere(`${file}.ts`)) ?? names.find((file) => isThere(`dist/${file}.js`));
}

const isApplication = (folder: string): boolean =>
  existsSync(join(folder, "main.ts")) && applicationFile(folder, basename(folder)) !== undefined;

/**
 * Finds the nearest folder above whose package has workspaces. Only the clone's root and the installed package list
 * them.
 */
function rootOf(folder: string): string {
  const manifest = join(folder, "package.json");
  if (existsSync(manifest) && "workspaces" in JSON.parse(readFileSync(manifest, "utf8"))) return folder;
  return rootOf(dirname(folder));
}
