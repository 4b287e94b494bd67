import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, sep } from "node:path";

/** Prefix of the clone's package names: `@lockstep/NAME`. */
export const SCOPE = "@lockstep/";

/** Entry points: the tool, which runs everything, and the test kit. */
const ENTRIES = ["cli", "test-kit"];
/** Applications of the clone that the test kit uses. */
const EXAMPLES = "apps/examples";
/**
 * Folder that no package imports, and so no package of the clone: the exchange loads it at a start with `--partitions`.
 */
const PARTITIONS = "apps/partitions";

/** Sources that only a clone uses, those of the web UI, which are in its bundle, and the core's AssemblyScript. */
const OF_CLONE =
  /^page\/|(^|\/)(dist|node_modules|test|assembly|example|packaging|fuzz|torture|plays|processes)\/|(vite\.config|build-page|page-build|page-sources|manual-build|markdown)\.ts$/;

/** A package of the clone that becomes a part of the published package. */
export interface Part {
  /** `domain`, for example: its modules are `lockstep/domain/…`. */
  readonly name: string;
  readonly folder: string;
  /** External packages that it needs, with their versions. */
  readonly libraries: Readonly<Record<string, string>>;
}

interface Manifest {
  readonly name: string;
  readonly workspaces?: readonly string[];
  readonly dependencies?: Readonly<Record<string, string>>;
}

/** @param root of the clone, or of the files of a commit */
export function partsOf(root: string): Part[] {
  const folders = workspacesOf(root);
  const parts = new Map<string, Part>();
  const add = (name: string): void => {
    const folder = folders.get(SCOPE + name)!;
    if (parts.has(name) || folder.startsWith(join(root, EXAMPLES))) return;
    const isPart = ([dependency]: [string, string]): boolean => dependency.startsWith(SCOPE);
    const all = Object.entries(manifestOf(folder).dependencies ?? {});
    parts.set(name, { name, folder, libraries: Object.fromEntries(all.filter((each) => !isPart(each))) });
    for (const [dependency] of all.filter(isPart)) add(dependency.slice(SCOPE.length));
  };
  ENTRIES.forEach(add);
  return [...parts.values(), { name: "partitions", folder: join(root, PARTITIONS), libraries: {} }];
}

/** Lists the modules that a part publishes, as paths in its folder without `.ts`. */
export function modulesOf({ folder }: Part): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll(sep, "/"))
    .filter((path) => path.endsWith(".ts") && !OF_CLONE.test(path))
    .map((path) => path.slice(0, -".ts".length))
    .sort();
}

/** Returns the folders of the clone's packages, by name. */
function workspacesOf(root: string): Map<string, string> {
  const folders = manifestOf(root).workspaces!.flatMap((pattern) => {
    const parent = join(root, pattern.replace(/\/\*$/, ""));
    return pattern.endsWith("/*") ? readdirSync(parent).map((name) => join(parent, name)) : [parent];
  });
  const packages = folders.filter((folder) => existsSync(join(folder, "package.json")));
  return new Map(packages.map((folder) => [manifestOf(folder).name, folder]));
}

function manifestOf(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
}
