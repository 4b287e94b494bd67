import { readdirSync, statSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { packageFolder } from "./page-assets.ts";

const apps: string = dirname(packageFolder);

/** The folders `apps/NAME/page` that this clone has, the shell's included. */
export function pageFolders(): string[] {
  return readdirSync(apps)
    .toSorted()
    .map((name) => join(apps, name, "page"))
    .filter(
      (folder) => statSync(dirname(folder)).isDirectory() && statSync(folder, { throwIfNoEntry: false }),
    );
}

/** Finds the module with the screens of each feature, `apps/NAME/page/screens.ts`. @returns paths by `NAME` */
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
