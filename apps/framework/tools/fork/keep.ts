import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { checkBrandName } from "@lockstep/host/node/brand";
import { isInside, type Layer, layers, type Option, options, type Product, products } from "../layers.ts";
import { earlierChoices, type OldestVersions } from "./earlier-choices.ts";
import { layerDocs } from "./layer-docs.ts";
import { namePackage, pruneManifests, pruneReferences } from "./manifests.ts";
import { FORK_PAGE, mentions, withoutMentions } from "./mentions.ts";
import {
  forkReadme,
  picturesOf,
  withoutDeadLinks,
  withoutDeadRows,
  withoutScripts,
  withoutSection,
  withTitle,
} from "./pages.ts";
import { foldedPast, oldestVersionsOf, withoutPast } from "./past.ts";
import { planOf } from "./plan.ts";
import { repositoryFiles, unsavedFiles } from "./repository-files.ts";
import { brandNameIn, withBrandName, withoutNames } from "./sources.ts";
import { unneededTestFiles } from "./test-files.ts";

export interface Choices {
  /** Names of `options`, beside those of earlier runs. */
  readonly without?: readonly string[];
  /** Name of the venue's brand. */
  readonly name?: string;
  /** True to keep all versions of the product, for data that has run them. */
  readonly withPast?: boolean;
}

export interface Kept {
  /** Folders and files of code. */
  readonly deleted: readonly string[];
  readonly without: readonly Option[];
  /** Those of `without` that no earlier run has had. */
  readonly added: readonly Option[];
  /** Undefined if the fork has all versions. */
  readonly oldestVersions: OldestVersions | undefined;
  /** Sources that it has edited, and not formatted. */
  readonly edited: readonly string[];
}

/**
 * Deletes all other layers from a clone, and every reference to them, and folds away the versions from before the fork. A second run changes nothing.
 *
 * @param productName of one of the `products`
 * @throws CodedError before anything is changed
 */
export function keep(root: string, productName: string, choices: Choices = {}): Kept {
  const product = products[productName];
  const exists = (path: string): boolean => existsSync(join(root, path));
  if (!exists(product.application)) {
    throw new CodedError(
      "PRODUCT_GONE",
      `this clone no longer has ${product.application}, so it cannot keep ${productName}`,
    );
  }
  const earlier = earlierChoices(root, product);
  const { without, gone } = planOf(productName, [...earlier.without, ...(choices.without ?? [])]);
  // Names and endings are not Lockstep's alone: after the first time, what matches them is the fork's own.
  const fresh = without.filter((option) => !earlier.applied.includes(option));
  const dropped = gone.filter(({ option }) => option !== undefined && fresh.includes(option));
  const oldestVersions = oldestVersionsOf(root, product, earlier, choices.withPast === true);
  const otherProducts = planOf(productName, []).gone.flatMap((layer) => layer.folders);
  const past =
    earlier.isFresh && oldestVersions ? foldedPast(root, product, oldestVersions, otherProducts) : undefined;
  const sources = unlisted(root, dropped, past?.sources);
  const reports = outdatedReports(root, fresh, [...sources.keys()]);
  const naming = named(root, product, choices.name ?? earlier.name, sources);

  const byEnding = fresh
    .flatMap((option) => options[option].ending ?? [])
    .flatMap((ending) => repositoryFiles(root, `*${ending}`));
  const leaving = gone.filter((layer) => layer.folders.some(exists));
  const listed = [
    ...leaving.flatMap((layer) => layer.folders).filter(exists),
    ...byEnding,
    ...reports,
    ...(past?.deleted ?? []),
  ];
  const testFolders = fresh.flatMap((option) => options[option].testFolders ?? []);
  if (testFolders.length > 0) {
    const others = repositoryFiles(root).filter((path) => !listed.some((outer) => isInside(path, outer)));
    listed.push(...unneededTestFiles(root, others, testFolders));
  }
  const deleted = [...new Set(listed)].filter(
    (path) => !listed.some((outer) => outer !== path && isInside(path, outer)),
  );
  const docs = gone.flatMap((layer) => layerDocs[layer.name] ?? []).map((page) => `docs/${page}`.split("#"));
  const paths = [...deleted, ...docs.flatMap(([page, heading]) => (heading === undefined ? page : []))];
  refuseUncommitted(root, [...paths, ...(past?.sources.keys() ?? [])]);

  const pictures = shownPictures(root);
  const page = "apps/framework/web/dist/page"; // It has the screens of all products.
  for (const path of [...paths, ...deleted.flatMap(compiledOf), page]) {
    rmSync(join(root, path), { recursive: true, force: true });
  }
  const edited = [...sources.keys()].filter(exists);
  for (const path of edited) writeFileSync(join(root, path), sources.get(path)!);
  for (const [path, heading] of docs) {
    if (heading !== undefined) rewrite(join(root, path), (text) => withoutSection(text, heading));
  }
  const files = repositoryFiles(root);
  pruneReferences(root, files);
  const scripts = [...dropped, ...fresh.map((option) => options[option])].flatMap(
    (each) => each.scripts ?? [],
  );
  const former = pruneManifests(root, product, { without, oldestVersions }, dropped, scripts);
  // A product takes its adapters with it. It may share an option, such as `packaging`, with layers that stay.
  const parts = [...new Set([...fresh, ...leaving.flatMap(({ option }) => option ?? [])])].filter((part) =>
    layers.every((layer) => layer.option !== part || gone.includes(layer)),
  );
  for (const page of past === undefined ? [] : files.filter((path) => path.endsWith(".md"))) {
    rewrite(join(root, page), (text) => withoutPast(text, page, product, oldestVersions!, exists));
  }
  rewritePages(root, files, product, { former, scripts, parts });
  const stillShown = shownPictures(root);
  const unshown = pictures.filter((path) => !stillShown.includes(path));
  const unsaved = unsavedFiles(root, unshown);
  for (const path of unshown.filter((each) => !unsaved.includes(each))) {
    rmSync(join(root, path), { force: true });
  }
  if (naming !== undefined) {
    const [before, after] = namePackage(root, naming.name, naming.former);
    const packed = new RegExp(`\\b${before}(?=-[\\d.]+\\.tgz)`, "g");
    for (const path of files.filter((each) => each.endsWith(".md"))) {
      rewrite(join(root, path), (text) => text.replaceAll(packed, after));
    }
    const titles = [naming.former, /^# (.*)/.exec(readFileSync(join(root, product.readme), "utf8"))?.[1]];
    rewrite(join(root, "README.md"), (text) => withTitle(text, naming.name, titles));
  }
  return {
    deleted,
    without,
    added: without.filter((option) => !earlier.without.includes(option)),
    oldestVersions,
    edited,
  };
}

/** Returns the new texts of the files that list these layers, by their paths, beside the `earlier` ones. */
function unlisted(
  root: string,
  gone: readonly Layer[],
  earlier?: ReadonlyMap<string, string>,
): Map<string, string> {
  const sources = new Map(earlier);
  for (const { names, files } of gone.flatMap(({ listed }) => listed ?? [])) {
    for (const path of files.filter((each) => existsSync(join(root, each)))) {
      sources.set(path, withoutNames(sources.get(path) ?? readFileSync(join(root, path), "utf8"), names));
    }
  }
  return sources;
}

/** Lists the API reports that no test reads any more, or whose entry point loses exports. */
function outdatedReports(root: string, without: readonly Option[], edited: readonly string[]): string[] {
  const isOutdated = (path: string): boolean =>
    without.includes("packaging") || edited.includes(path.replace(/api\.txt$/, "ts"));
  return repositoryFiles(root, "*.api.txt").filter(isOutdated);
}

/** Puts the name into the application's text in `sources`. @throws CodedError BRAND, OWN_BRAND, NO_APPLICATION */
function named(
  root: string,
  { application }: Product,
  given: string | undefined,
  sources: Map<string, string>,
): { readonly name: string; readonly former: string | undefined } | undefined {
  if (given === undefined) return undefined;
  checkBrandName(given);
  const [path, name] = [`${application}/application.ts`, given.trim()];
  if (!existsSync(join(root, path))) {
    throw new CodedError(
      "NO_APPLICATION",
      `${application} is only an example: omit --name, and set brand in your own service`,
    );
  }
  const source = sources.get(path) ?? readFileSync(join(root, path), "utf8");
  sources.set(path, withBrandName(source, name));
  return { name, former: brandNameIn(source) };
}

/** Lists the places at which a project above a folder or file may have compiled it. */
function compiledOf(path: string): string[] {
  const places: string[] = [];
  for (let project = dirname(path); project !== "."; project = dirname(project)) {
    places.push(join(project, "dist", relative(project, path)));
  }
  if (!path.endsWith(".ts")) return places;
  return places.flatMap((place) =>
    [".js", ".js.map", ".d.ts"].map((ending) => place.replace(/\.ts$/, ending)),
  );
}

/** Git can bring back only what it knows. */
function refuseUncommitted(root: string, paths: readonly string[]): void {
  const changed = unsavedFiles(root, paths);
  if (changed.length === 0) return;
  throw new CodedError(
    "UNCOMMITTED",
    `these files would be deleted or rewritten, and git could not restore them: commit or move them first\n  ${changed.join("\n  ")}`,
  );
}

/** Lists the pictures of the manual that a page shows or links to. */
function shownPictures(root: string): string[] {
  return repositoryFiles(root, "*.md")
    .flatMap((page) => picturesOf(readFileSync(join(root, page), "utf8"), page))
    .filter((path) => isInside(path, "docs"));
}

/** What this run has taken from the fork. */
interface Losses {
  /** Folder of the application that `npm start` ran before. */
  readonly former: string;
  /** Those of the root's `package.json`. */
  readonly scripts: readonly string[];
  readonly parts: readonly Option[];
}

function rewritePages(
  root: string,
  files: readonly string[],
  product: Product,
  { former, scripts, parts }: Losses,
): void {
  const exists = (path: string): boolean => existsSync(join(root, path));
  const read = (path: string): string | undefined =>
    exists(path) ? (path.endsWith(".md") ? readFileSync(join(root, path), "utf8") : "") : undefined;
  if (former !== product.application) {
    rewrite(join(root, "README.md"), (text) => forkReadme(text, product.readme, read(product.readme)!));
  }
  rewrite(join(root, "CONTRIBUTING.md"), (text) => withoutScripts(text, scripts));
  for (const path of files.filter((each) => each.endsWith(".md") && each !== FORK_PAGE)) {
    for (const part of parts) rewrite(join(root, path), (text) => withoutMentions(text, mentions[part]));
  }
  for (const folder of [".", "apps", "docs", dirname(product.readme)]) {
    rewrite(join(root, folder, "README.md"), (text) =>
      withoutDeadRows(text, (path) => exists(join(folder, path))),
    );
  }
  for (const path of files.filter((each) => each.endsWith(".md") || each.startsWith("docs/deploy/"))) {
    rewrite(join(root, path), (text) => {
      const started = text
        .replaceAll(`${former}/dist/`, `${product.application}/dist/`)
        .replaceAll(/(?<![\w/-])data\/(?=node-)/g, `data/${basename(product.application)}/`);
      return path.endsWith(".md") ? withoutDeadLinks(started, path, read) : started;
    });
  }
}

function rewrite(path: string, change: (text: string) => string): void {
  if (existsSync(path)) writeFileSync(path, change(readFileSync(path, "utf8")));
}
