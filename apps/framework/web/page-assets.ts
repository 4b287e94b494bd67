import { readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** Addresses of the files that one entry of the bundle loads at once. */
export interface EntryFiles {
  readonly script: string;
  /** Modules that the script imports, directly or not. */
  readonly imports: readonly string[];
  readonly styles: readonly string[];
}

/** Content of `entries.json` in the built page. */
export interface BuiltEntries {
  /** Screens, by the name of the feature's folder. */
  readonly screens: Readonly<Record<string, EntryFiles>>;
  /** Scripts, by the `NAME` of `page/NAME.entry.ts`. */
  readonly scripts: Readonly<Record<string, EntryFiles>>;
}

/**
 * Reads the entries each time, because `npm start` may build the page while the node runs.
 *
 * @returns undefined until the page is built
 */
export async function readEntries(): Promise<BuiltEntries | undefined> {
  const text = await readBuiltFile("entries.json");
  return text === undefined ? undefined : (JSON.parse(text.toString()) as BuiltEntries);
}

/**
 * Reads a file of the built page.
 *
 * @returns undefined if it does not exist. Any other error is thrown, because a build would not mend it
 */
export async function readBuiltFile(path: string): Promise<Buffer | undefined> {
  try {
    return await readFile(join(builtPage, path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}

/**
 * Returns the elements that load `page/NAME.entry.ts` and its styles, for a page that a node writes itself.
 *
 * @returns nothing until the page is built
 */
export async function assetTags(name: string): Promise<string> {
  const entry = (await readEntries())?.scripts[name];
  if (entry === undefined) return "";
  return [scriptTag(entry.script), ...entry.imports.map(preloadTag), ...entry.styles.map(styleTag)].join(
    "\n",
  );
}

/**
 * Adds features to the shell's HTML. Their scripts run before the shell's, which then finds them all; their styles come
 * after the shell's, and override them.
 */
export function withScreens(shell: string, features: readonly EntryFiles[]): string {
  const missing = (paths: readonly string[]): string[] =>
    [...new Set(paths)].filter((path) => !shell.includes(`"${path}"`));
  const scripts = features.map(({ script }) => scriptTag(script));
  const links = [
    ...missing(features.flatMap(({ imports }) => imports)).map(preloadTag),
    ...missing(features.flatMap(({ styles }) => styles)).map(styleTag),
  ];
  return shell
    .replace("<script ", (own) => [...scripts, own].join("\n    "))
    .replace("</head>", (end) => [...links, end].join("\n  "));
}

const scriptTag = (path: string): string => `<script type="module" crossorigin src="${path}"></script>`;
const preloadTag = (path: string): string => `<link rel="modulepreload" crossorigin href="${path}">`;
const styleTag = (path: string): string => `<link rel="stylesheet" crossorigin href="${path}">`;

const here: string = dirname(fileURLToPath(import.meta.url));

/** `apps/framework/web`, also for the compiled code in its `dist`. */
export const packageFolder: string = basename(here) === "dist" ? dirname(here) : here;

/**
 * Folder of the built page, which every node serves. It lies beside the compiled code, also in the installed package.
 */
export const builtPage: string = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "dist/page" : "page", import.meta.url),
);
