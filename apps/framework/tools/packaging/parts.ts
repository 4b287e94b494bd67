import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, relative, sep } from "node:path";

/** Prefix of the clone's package names: `@lockstep/NAME`. */
export const SCOPE = "@lockstep/";

/** Workspaces that only a clone has. */
const OF_CLONE_ONLY = /^(loadtest|apps\/examples\/.*)$/;
/** Folders in `apps` that no workspace imports, and that are therefore no workspaces themselves. */
export const PLAIN_FOLDERS: readonly string[] = ["partitions", "deprecated"];

/** Sources that only a clone uses, those of the web UI, which are in its bundle, and the core's AssemblyScript. */
const OF_CLONE =
  /^page\/|(^|\/)(dist|node_modules|test|assembly|example|starter|fork|core\/comparison|tools\/bundle|packaging|fuzz|torture|plays|processes|ticker)\/|^(pack|ui\/bundle)\.ts$|(vite\.config|old-paths-plugin|build-page|page-build|page-sources|manual-build|markdown)\.ts$/;

/** A package of the clone that becomes a part of the published package. */
export interface Part {
  /** `domain`, for example: its modules are `lockstep/domain/…`. */
  readonly name: string;
  readonly folder: string;
  /** External packages that it needs, with their versions. */
  readonly libraries: Readonly<Record<string, string>>;
  /** Peer dependencies: large libraries, such as Stripe's, that a project without this part may omit. */
  readonly peers: Readonly<Record<string, string>>;
}

type Versions = Readonly<Record<string, string>>;

interface Manifest {
  readonly name: string;
  readonly workspaces?: readonly string[];
  readonly config?: { readonly application: string };
  readonly dependencies?: Versions;
  readonly optionalDependencies?: Versions;
  readonly peerDependencies?: Versions;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
}

/** @param root of the clone, or of the files of a commit */
export function partsOf(root: string): Part[] {
  const parts = workspacesOf(root)
    .filter((folder) => !OF_CLONE_ONLY.test(relative(root, folder).replaceAll(sep, "/")))
    .map((folder): Part => {
      const { name, dependencies = {}, peerDependencies: peers = {} } = manifestOf(folder);
      const libraries = Object.entries(dependencies).filter(([each]) => !each.startsWith(SCOPE));
      return { name: name.slice(SCOPE.length), folder, libraries: Object.fromEntries(libraries), peers };
    });
  const plain = PLAIN_FOLDERS.map((name) => ({
    name,
    folder: join(root, "apps", name),
    libraries: {},
    peers: {},
  }));
  return [...parts, ...plain.filter(({ folder }) => existsSync(folder))];
}

/** Lists the modules that a part publishes, as paths in its folder without `.ts`. */
export function modulesOf(part: Part): string[] {
  return [...publishedIn(part, ".ts"), ...publishedIn(part, ".tsx")]
    .map((path) => path.replace(/\.tsx?$/, ""))
    .sort();
}

/** Returns the source file of one of these modules. */
export function sourceOf({ folder }: Part, module: string): string {
  const path = join(folder, `${module}.ts`);
  return existsSync(path) ? path : `${path}x`;
}

/** Lists the files that a part's modules read, such as the numbers of its services, as paths in its folder. */
export function dataFilesOf(part: Part): string[] {
  return [...publishedIn(part, ".numbers.json"), ...publishedIn(part, "generated/scripts.json")];
}

function publishedIn({ folder }: Part, ending: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((path) => path.replaceAll(sep, "/"))
    .filter((path) => path.endsWith(ending) && !OF_CLONE.test(path));
}

/** Returns the folders of the clone's packages. */
export function workspacesOf(root: string): string[] {
  const folders = manifestOf(root).workspaces!.flatMap((pattern) => {
    const parent = join(root, pattern.replace(/\/\*$/, ""));
    return pattern.endsWith("/*") ? readdirSync(parent).map((name) => join(parent, name)) : [parent];
  });
  return folders.filter((folder) => existsSync(join(folder, "package.json")));
}

export function manifestOf(folder: string): Manifest {
  return JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
}

/** Lists the libraries of all parts, as the package's own `package.json` must have them. */
export function librariesOf(root: string): {
  readonly dependencies: Part["libraries"];
  readonly peerDependencies: Part["peers"];
} {
  const parts = partsOf(root);
  const joined = (kind: "libraries" | "peers"): Part["libraries"] =>
    Object.fromEntries(
      parts
        .flatMap((part) => Object.entries(part[kind]))
        .toSorted(([one], [other]) => (one < other ? -1 : 1)),
    );
  return { dependencies: joined("libraries"), peerDependencies: joined("peers") };
}
