import { readFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * Returns the elements that load the scripts and styles of a built page, for a page that a node writes itself. It reads
 * the file each time, because `npm start` may build the page while the node runs.
 *
 * @returns nothing until the page is built
 */
export async function assetTags(name: "site"): Promise<string> {
  const page = await readFile(join(builtPage, `${name}.html`), "utf8").catch(() => "");
  const tags = page.match(/<(?:script|link)\s[^<>]*>(?:<\/script>)?/g) ?? [];
  return tags.filter((tag) => tag.includes('"/assets/')).join("\n");
}

const here: string = dirname(fileURLToPath(import.meta.url));

/** `apps/web`, also for the compiled code in its `dist`. */
export const packageFolder: string = basename(here) === "dist" ? dirname(here) : here;

/**
 * Folder of the built page, which every node serves. It lies beside the compiled code, also in the installed package.
 */
export const builtPage: string = fileURLToPath(
  new URL(import.meta.url.endsWith(".ts") ? "dist/page" : "page", import.meta.url),
);
