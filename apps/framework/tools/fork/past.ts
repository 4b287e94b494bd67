import { existsSync, readFileSync } from "node:fs";
import { basename, join, relative } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isInside, type Product } from "../layers.ts";
import { manifestOf, workspacesOf } from "../parts.ts";
import type { EarlierChoices, OldestVersions } from "./earlier-choices.ts";
import { fold, type Folded, versionsIn } from "./fold/fold.ts";
import { withoutOldDescription } from "./fold/remarks.ts";
import { withoutMentions } from "./mentions.ts";
import { repositoryFiles } from "./repository-files.ts";

/** A recorded log begins in the version, or with the versions of the release, that its name has. */
const RECORDED_LOG = /\/(?:recorded\/version|from-release)-(\d+)\.[\w.]+$/;

/**
 * Decides with which versions a fork begins. Only a new fork without data can choose: all others stay with what they have.
 *
 * @returns undefined if it keeps all versions
 * @throws CodedError PAST_GONE
 */
export function oldestVersionsOf(
  root: string,
  { application, services }: Product,
  earlier: EarlierChoices,
  withPast: boolean,
): OldestVersions | undefined {
  if (withPast && !earlier.isFresh && earlier.oldestVersions !== undefined) {
    throw new CodedError(
      "PAST_GONE",
      "this fork no longer has the earlier versions: give --with-past when you merge a release, or in a new clone",
    );
  }
  if (withPast || services.length === 0) return undefined;
  if (earlier.isFork) return earlier.oldestVersions;
  if (existsSync(join(root, "data", basename(application)))) return undefined;
  const newestIn = (path: string): number =>
    Math.max(...versionsIn(readFileSync(join(root, path), "utf8")).values());
  return Object.fromEntries(services.map(({ name, versions }) => [name, newestIn(versions)]));
}

/**
 * Computes a product without the versions below its oldest ones, and changes no file.
 *
 * @param others folders of the other products. Optional parts count as present, so that `--without` does not affect the result
 */
export function foldedPast(
  root: string,
  { application, services }: Product,
  oldest: OldestVersions,
  others: readonly string[],
): Folded {
  const files = repositoryFiles(root).filter((path) => !others.some((folder) => isInside(path, folder)));
  const read = (path: string): string => readFileSync(join(root, path), "utf8");
  const texts = files.filter((path) => /\.tsx?$/.test(path)).map((path) => [path, read(path)] as const);
  const workspaces = workspacesOf(root).map(
    (folder) => [manifestOf(folder).name, relative(root, folder)] as const,
  );
  const folded = services.flatMap((service) =>
    service.name in oldest ? { ...service, oldest: oldest[service.name] } : [],
  );
  const { sources, deleted } = fold(new Map(texts), new Map(workspaces), folded);
  const renumbered = folded.flatMap(({ numbers, contract }) =>
    numbers === undefined
      ? []
      : [[numbers, withoutLostMigrations(read(numbers), sources.get(contract)!)] as const],
  );
  const schemas = folded.flatMap((service) =>
    files
      .filter((path) => isInside(path, service.folder) && path.endsWith(".sbe.xml"))
      .map((path) => [path, withoutOldDescriptions(read(path), service.oldest)] as const),
  );
  const first = Math.max(...Object.values(oldest));
  // The API reports list members that are gone, and whole contracts.
  const isOutdated = (path: string): boolean =>
    path.endsWith(".api.txt")
      ? isInside(path, application) || folded.some(({ name }) => read(path).includes(`name: "${name}";`))
      : Number(RECORDED_LOG.exec(path)?.[1]) < first;
  return {
    sources: new Map([...sources, ...renumbered, ...schemas]),
    deleted: [...deleted, ...files.filter(isOutdated)],
  };
}

/** Gives an SBE schema the descriptions that its folded contract generates. A unit follows them in brackets. */
function withoutOldDescriptions(schema: string, oldest: number): string {
  return schema.replaceAll(/(?<= description=")[^"]*/g, (text) => {
    const words = [text.replace(/ \([^()]*\)$/, ""), text].find((each) => /\bversion \d/.test(each));
    return words === undefined ? text : withoutOldDescription(words, oldest) + text.slice(words.length);
  });
}

/** A declaration that lacks a part of its released outline would count as the draft of another version. */
function withoutLostMigrations(numbers: string, declaration: string): string {
  return numbers.replaceAll(/^ *"migration (\w+)": .*\n/gm, (line, name: string) =>
    declaration.includes(`${name}: {`) ? line : "",
  );
}

/** Removes what a page says about the versions that are gone, and about a service's files that have gone with them. */
export function withoutPast(
  text: string,
  page: string,
  { services }: Product,
  oldest: OldestVersions,
  exists: (path: string) => boolean,
): string {
  if (page === "CHANGELOG.md") return text;
  const phrases = services.flatMap(({ name, folder, versions }) => {
    const gone = Array.from({ length: oldest[name] ?? 0 }, (_, below) => below + 1);
    const isOwn = isInside(page, folder);
    return [
      `version (${gone.join("|")}) of the ${name}`,
      `Activate the ${name}'s newest version first`,
      ...(isOwn && !exists(versions) ? [basename(versions), "legacy/", "^Earlier versions$"] : []),
    ];
  });
  return withoutMentions(text, new RegExp(phrases.join("|")));
}
