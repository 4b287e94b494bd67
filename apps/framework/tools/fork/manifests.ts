import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { librariesOf, PACKAGE, SCOPE, workspacesOf } from "../parts.ts";
import { isInside, type Layer, type Option, type Product } from "../layers.ts";
import type { OldestVersions } from "./earlier-choices.ts";

type Versions = Record<string, string>;

/** The members of a `package.json` that a fork changes. */
interface Manifest {
  name: string;
  description: string;
  config: { application: string; without?: readonly string[]; oldestVersions?: OldestVersions };
  scripts: Record<string, string>;
  dependencies?: Versions;
  peerDependencies?: Versions;
  devDependencies?: Versions;
}

/** Removes the references to TypeScript projects that no longer exist. The files may have comments. */
export function pruneReferences(root: string, files: readonly string[]): void {
  for (const file of files.filter((path) => /(^|\/)tsconfig[\w.]*\.json$/.test(path))) {
    const path = join(root, file);
    const text = readFileSync(path, "utf8");
    const pruned = text.replace(/(?<="references": )\[[^[\]]*\]/, (list) => {
      const references = JSON.parse(list) as { path: string }[];
      const left = references.filter((reference) => existsSync(join(dirname(path), reference.path)));
      return left.length === references.length ? list : JSON.stringify(left);
    });
    if (pruned !== text) writeFileSync(path, pruned);
  }
}

/**
 * Removes the dependencies and scripts of folders that no longer exist, and points the other scripts at the
 * product. `config` records the choices, for the next run.
 *
 * @param dropped layers that this run deletes because of an option
 * @param goneScripts that go with the options of this run
 * @returns the folder of the application that `npm start` ran before
 */
export function pruneManifests(
  root: string,
  { application, description }: Product,
  {
    without,
    oldestVersions,
  }: { readonly without: readonly Option[]; readonly oldestVersions: OldestVersions | undefined },
  dropped: readonly Layer[],
  goneScripts: readonly string[],
): string {
  const exists = (path: string): boolean => existsSync(join(root, path));
  let former = "";
  change(root, (manifest) => {
    former = / (\S+)\/dist\/main\.js$/.exec(manifest.scripts["start"])?.[1] ?? application;
    if (former !== application) manifest.description = description;
    manifest.config.application = basename(application);
    if (without.length > 0) manifest.config.without = without;
    if (oldestVersions !== undefined) manifest.config.oldestVersions = oldestVersions;
    const scripts = Object.entries(manifest.scripts).map(([name, line]) => {
      return [name, line.replaceAll(`${former}/dist/`, `${application}/dist/`)] as const;
    });
    const isRunnable = (line: string): boolean =>
      [...line.matchAll(/(?<= )apps\/[\w-]+\b/g)].every(([folder]) => exists(folder));
    manifest.scripts = Object.fromEntries(
      scripts.filter(([name, line]) => isRunnable(line) && !goneScripts.includes(name)),
    );
  });
  const folders = workspacesOf(root);
  const names = new Set(folders.map((folder) => read(folder).name));
  for (const folder of folders) {
    const goneLibraries = dropped
      .filter((layer) => isInside(join(root, layer.folders[0]), folder))
      .flatMap(({ libraries = [] }) => libraries);
    change(folder, ({ dependencies = {}, devDependencies = {} }) => {
      for (const versions of [dependencies, devDependencies]) {
        for (const name of Object.keys(versions)) {
          if (name.startsWith(SCOPE) ? !names.has(name) : goneLibraries.includes(name)) delete versions[name];
        }
      }
    });
  }
  change(root, (manifest) => Object.assign(manifest, librariesOf(root)));
  return former;
}

/**
 * Names the root's package after the venue, unless the fork has chosen a name itself.
 *
 * @param former name of the venue
 * @returns the package's name before and afterwards
 */
export function namePackage(root: string, venue: string, former: string | undefined): [string, string] {
  const before = read(root).name;
  const isOurs = before === PACKAGE || (former !== undefined && before === packageNameOf(former));
  const after = isOurs ? packageNameOf(venue) : before;
  change(root, (manifest) => (manifest.name = after));
  return [before, after];
}

/** npm takes lower-case ASCII only, so a name in another script gives `venue`. */
export function packageNameOf(venue: string): string {
  const words = venue
    .normalize("NFKD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll("ß", "ss")
    .match(/[a-z\d]+/g);
  return words?.join("-").slice(0, 100) ?? "venue";
}

const read = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;

function change(folder: string, edit: (manifest: Manifest) => unknown): void {
  const manifest = read(folder);
  const before = JSON.stringify(manifest);
  edit(manifest);
  if (JSON.stringify(manifest) === before) return; // A newer file would make the compiler check its workspace again.
  writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, undefined, 2)}\n`);
}
