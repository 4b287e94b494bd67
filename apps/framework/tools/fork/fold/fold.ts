import { isInside, type VersionedService } from "../../layers.ts";
import { withoutOldComments, withoutOldStrings } from "./comments.ts";
import { comparisons, MARK, numbers, type Past } from "./comparisons.ts";
import { withLiterals } from "./dead-branches.ts";
import { bypassEmptySubclasses } from "./empty-subclasses.ts";
import { nameOf } from "./module.ts";
import { SourceTree } from "./source-tree.ts";
import {
  deleteUnusedExports,
  deleteUnusedFiles,
  deleteUnusedMembers,
  unpickLostMembers,
} from "./unused-exports.ts";
import { dropUnusedParameters } from "./unused-parameters.ts";

export interface FoldedService extends VersionedService {
  readonly oldest: number;
}

export interface Folded {
  /** New texts by their paths, not formatted. */
  readonly sources: ReadonlyMap<string, string>;
  readonly deleted: readonly string[];
}

/** A file that declares another service means that service's versions. */
const DECLARATION = /\bdefine(Extension|Service)\(/;

/** Reads the constants of a service's file of versions. */
export function versionsIn(text: string): Map<string, number> {
  const versions = new Map<string, number>();
  for (const [, name, value] of text.matchAll(/^export const (\w+)(?:: number)? = (\w+);/gm)) {
    versions.set(name, versions.get(value) ?? Number(value));
  }
  return versions;
}

/**
 * Rewrites sources as if the services had begun with their oldest versions. It deletes only what this makes dead, so whatever a
 * later version needs stays, also in `legacy`.
 *
 * @param texts all TypeScript files, by their paths from the repository's root
 * @param workspaces folders by the names of their packages
 */
export function fold(
  texts: ReadonlyMap<string, string>,
  workspaces: ReadonlyMap<string, string>,
  services: readonly FoldedService[],
): Folded {
  const [before, tree] = [new SourceTree(texts, workspaces), new SourceTree(texts, workspaces)];
  for (const [path, text] of texts) {
    const past = pastOf(path, before, services);
    const mayCompare = past.ownOldest !== undefined && /version|activate/.test(text);
    if (!mayCompare && past.constants.size === 0 && !MARK.test(text)) continue;
    tree.rewrite(path, comparisons(past));
    if (past.constants.size > 0) tree.rewrite(path, numbers(past));
  }
  for (const service of services) retire(service, tree);

  const checked = new Map<string, string>();
  for (let revision = -1; revision !== tree.revision;) {
    ({ revision } = tree);
    bypassEmptySubclasses(tree);
    deleteUnusedFiles(tree);
    deleteUnusedExports(tree, before);
    if (revision !== tree.revision) continue;
    deleteUnusedMembers(
      tree,
      before,
      services.map(({ folder }) => folder),
    );
    for (const path of tree.changed) {
      if (tree.texts.get(path) === checked.get(path) || !tree.texts.has(path)) continue;
      dropUnusedParameters(tree, path);
      checked.set(path, tree.texts.get(path)!);
    }
  }
  for (const service of services) {
    unpickLostMembers(tree, before, service.folder);
    deleteOldComments(service, tree, before);
  }
  const left = [...tree.changed].filter((path) => tree.texts.has(path));
  return {
    sources: new Map(left.map((path) => [path, withLiterals(tree.texts.get(path)!)])),
    deleted: [...tree.changed].filter((path) => !tree.texts.has(path)),
  };
}

function pastOf(path: string, tree: SourceTree, services: readonly FoldedService[]): Past {
  const constants = services.flatMap(({ versions, oldest }) => {
    const names = tree.importsOf(path).flatMap((each) => (each.from === versions ? each.names : []));
    const known = names.length === 0 ? [] : [...versionsIn(tree.texts.get(versions)!)];
    return known
      .filter(([name, version]) => names.includes(name) && version <= oldest)
      .map(([name, version]) => [name, { version, oldest }] as const);
  });
  return {
    oldest: Object.fromEntries(services.map(({ name, oldest }) => [name, oldest])),
    constants: new Map(constants),
    ownOldest: services.find((service) => isOwn(path, service))?.oldest,
  };
}

/** The versions in `fork` are the fork's. */
const isOwn = (path: string, { folder }: FoldedService): boolean =>
  isInside(path, folder) && !isInside(path, `${folder}/fork`);

const isAround = (path: string, { described = [] }: FoldedService): boolean =>
  described.some((folder) => isInside(path, folder)) && !path.includes("/extensions/");

/** Deletes the constants of a service, and declares its oldest version, so that it refuses older data. */
function retire({ name, versions, contract, oldest }: FoldedService, tree: SourceTree): void {
  const numbered = versionsIn(tree.texts.get(versions)!);
  tree.rewrite(versions, (node, module) => {
    const isGone = node.type === "VariableDeclarator" && numbered.get(nameOf(node.id)!)! <= oldest;
    return isGone ? module.removing(module.parentOf(node)) : undefined;
  });
  const declared = tree.texts
    .get(contract)!
    .replace(/^ {2}version: .*\n/m, `$&  oldestVersion: ${oldest},\n`);
  if (declared === tree.texts.get(contract)) {
    throw new Error(`${contract} does not state the version of ${name}`);
  }
  tree.set(contract, declared);
}

function deleteOldComments(service: FoldedService, tree: SourceTree, before: SourceTree): void {
  const declaredIn = (source: SourceTree): Set<string> =>
    new Set(
      [...tree.changed].flatMap((path) => source.texts.get(path)?.match(/(?<=^export \w+ )\w+/gm) ?? []),
    );
  const gone = declaredIn(before).difference(declaredIn(tree));
  for (const [path, text] of tree.texts) {
    const mayHave =
      /versions?[\s*/]+\d|(earlier|older)[\s*/]+version|legacy\//i.test(text) || tree.changed.has(path);
    if (!mayHave || path.includes("/legacy/")) continue;
    const isOfService = isOwn(path, service);
    if (!isOfService && !(isAround(path, service) && !DECLARATION.test(text))) continue;
    tree.set(path, withoutOldComments(tree.parse(path), service.oldest, gone));
    if (isOfService || path.includes("/test/")) {
      tree.set(path, withoutOldStrings(tree.parse(path), service.oldest));
    }
  }
}
