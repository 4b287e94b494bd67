import { readFileSync } from "node:fs";
import { posix } from "node:path";
import { parseSync } from "oxc-parser";
import { layerOf } from "../../apps/framework/tools/layers.ts";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";
import { entryPointTable } from "../../apps/framework/tools/entry-points.ts";

/** A file's use of another file or folder of the repository. */
export interface Dependency {
  readonly from: string;
  readonly to: string;
  /** True if loading `from` loads `to` first; false for types, `import()`, project references and manifests. */
  readonly isLoaded: boolean;
}

/** Tests, a product's test tools, and the projects and manifests that list what these need too. */
const FOR_TESTS = /(^|\/)test\/|(?<!^apps\/framework)\/testing\/|(^|\/)(package|tsconfig[\w.]*)\.json$/;
/** The one example that calls another. */
const CALLED_EXAMPLES: Readonly<Record<string, string>> = { atm: "account" };

/**
 * Lists all dependencies between the repository's files, also those of tests, projects and manifests.
 *
 * @param importers all files by default
 */
export function readDependencies(
  importers?: readonly string[],
  read: (path: string) => string = (path) => readFileSync(path, "utf8"),
): Dependency[] {
  const files = repositoryFiles(".");
  const manifests = files.filter((path) => path.endsWith("/package.json"));
  const folders = new Map(manifests.map((path) => [nameIn(path), posix.dirname(path)]));
  const known = new Set(files);
  return (importers ?? files).flatMap((from) =>
    specifiersOf(from, read).flatMap(({ specifier, isLoaded }) => {
      const [, name = "", inner = ""] = /^(@lockstep\/[^/]+)(.*)$/.exec(scoped(specifier)) ?? [];
      if (!specifier.startsWith(".") && !folders.has(name)) return [];
      const path = posix.join(folders.get(name) ?? posix.dirname(from), name === "" ? specifier : inner);
      const to = [`${path}.ts`, `${path}/index.ts`].find((each) => known.has(each)) ?? path;
      return [{ from, to, isLoaded }];
    }),
  );
}

/** Returns the workspace's name for what `lockstep` exports. */
function scoped(specifier: string): string {
  return specifier in entryPointTable ? `@lockstep/${entryPointTable[specifier][0]}` : specifier;
}

const nameIn = (manifest: string): string =>
  (JSON.parse(readFileSync(manifest, "utf8")) as { name: string }).name;

function specifiersOf(
  path: string,
  read: (path: string) => string,
): { readonly specifier: string; readonly isLoaded: boolean }[] {
  const named = (pattern: RegExp): ReturnType<typeof specifiersOf> =>
    [...read(path).matchAll(pattern)].map(([, specifier]) => ({
      specifier,
      isLoaded: false,
    }));
  if (/\/tsconfig[\w.]*\.json$/.test(path)) return named(/"path": "([^"]+)"/g);
  if (path.endsWith("/package.json")) return named(/"(@lockstep\/[^"]+)":/g);
  if (!/\.(tsx?|mjs)$/.test(path)) return [];
  const source = read(path);
  const { staticImports, staticExports, dynamicImports } = parseSync(path, source).module;
  // `import { type A }` still loads its module; only `import type` is erased.
  const isLoaded = (start: number): boolean =>
    !/^(import|export) type\b/.test(source.slice(start, start + 12));
  return [
    ...staticImports.map(({ start, moduleRequest }) => ({
      specifier: moduleRequest.value,
      isLoaded: isLoaded(start),
    })),
    ...staticExports.flatMap(({ start, entries }) =>
      entries.flatMap(({ moduleRequest, isType }) =>
        moduleRequest === null
          ? []
          : { specifier: moduleRequest.value, isLoaded: !isType && isLoaded(start) },
      ),
    ),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => ({
      specifier: source.slice(start + 1, end - 1),
      isLoaded: false,
    })),
  ];
}

/** @returns why the layers forbid a dependency; undefined if they allow it */
export function layerViolation({ from, to }: Omit<Dependency, "isLoaded">): string | undefined {
  return mayUse(from, to)
    ? undefined
    : `${from} (${layerOf(from)?.name}) may not use ${to} (${layerOf(to)?.name})`;
}

function mayUse(from: string, to: string): boolean {
  const [own, other] = [layerOf(from), layerOf(to)];
  // Lockstep's layers say nothing about a fork's own folders.
  if (own === undefined || other === undefined) return true;
  if (own.name === "examples" && other === own) return isOwnOrCalled(exampleOf(from), exampleOf(to));
  if (other === own || own.uses.includes(other.name)) return true;
  if (other.listed?.files.includes(from)) return true;
  // The load tests of all products are one project, whose references `keep` prunes.
  if (/^loadtest\/(tsconfig|package)\.json$/.test(from)) return true;
  if (!FOR_TESTS.test(from)) return false;
  if (own.of === "demo") return true;
  // A test may also use what every fork has, and the rest of its own product, unless an option deletes that alone.
  const isKeptWithIt = other.option === undefined || other.option === own.option || isManifest(from);
  return isKeptWithIt && (other.of === undefined || other.of === own.of);
}

/** True for the files whose references `keep` prunes. */
export const isManifest = (path: string): boolean => /(^|\/)(package|tsconfig[\w.]*)\.json$/.test(path);

const exampleOf = (path: string): string => path.split("/")[2];

/** Each example is a business of its own. */
const isOwnOrCalled = (own: string, other: string): boolean =>
  other === own || CALLED_EXAMPLES[own] === other;

/** Finds files that load each other, directly or not. @returns one path for each edge that closes a cycle */
export function cyclesOf(dependencies: readonly Dependency[]): string[] {
  const loads = new Map<string, Set<string>>();
  for (const { from, to, isLoaded } of dependencies) {
    if (isLoaded) loads.set(from, (loads.get(from) ?? new Set<string>()).add(to));
  }
  const cycles: string[] = [];
  const done = new Set<string>();
  const visit = (file: string, path: readonly string[]): void => {
    if (path.includes(file)) cycles.push([...path.slice(path.indexOf(file)), file].join(" > "));
    else if (!done.has(file)) {
      for (const next of loads.get(file) ?? []) visit(next, [...path, file]);
      done.add(file);
    }
  };
  for (const file of loads.keys()) visit(file, []);
  return cycles;
}

/** Lists the modules inside `cluster` and the host's node and history that the products and their adapters import, without tests. */
export function importedInternals(dependencies: readonly Dependency[]): string[] {
  const isOfProduct = (path: string): boolean =>
    /^apps\/(trading|theatre)\/.*\.tsx?$/.test(path) && !/\/(test|testing)\//.test(path);
  const internals = dependencies
    .filter(
      ({ from, to }) => isOfProduct(from) && /^(cluster|apps\/framework\/host\/(node|history))\//.test(to),
    )
    .map(({ to }) => to);
  return [...new Set(internals)].toSorted();
}
