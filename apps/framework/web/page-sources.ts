import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { appParts } from "./app-parts.ts";
import { packageFolder } from "./page-assets.ts";

export const cloneRoot: string = join(packageFolder, "../../..");

/** Lists the folder `page` of each part that has one, the shell's included. */
export function pageFolders(): string[] {
  return appParts(cloneRoot)
    .filter(({ isExample }) => !isExample)
    .map(({ folder }) => join(folder, "page"))
    .filter((folder) => existsSync(folder));
}

/** Finds the module with the screens of each feature, `NAME/page/screens.ts`. @returns paths by `NAME` */
export function screenEntries(): Record<string, string> {
  return entries((folder, file) => (/^screens\.tsx?$/.test(file) ? basename(dirname(folder)) : undefined));
}

/** Finds the scripts that nodes add to pages: `page/NAME.entry.ts`, and the UI kit. @returns paths by `NAME` */
export function scriptEntries(): Record<string, string> {
  const found = entries((_folder, file) => /^(.+)\.entry\.tsx?$/.exec(file)?.[1]);
  return { ...found, ui: join(packageFolder, "ui/bundle.ts") };
}

function entries(nameOf: (folder: string, file: string) => string | undefined): Record<string, string> {
  const found = pageFolders().flatMap((folder) =>
    readdirSync(folder).flatMap((file): [string, string][] => {
      const name = nameOf(folder, file);
      return name === undefined ? [] : [[name, join(folder, file)]];
    }),
  );
  return Object.fromEntries(found);
}
