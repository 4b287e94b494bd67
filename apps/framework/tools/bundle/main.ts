import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import {
  applicationFolder,
  DEFAULT_APPLICATION,
  repositoryRoot,
} from "@lockstep/host/node/application-folder";
import { bundledPath, currentBundle } from "@lockstep/host/node/loading/bundle";
import { appParts } from "@lockstep/web/app-parts";

/**
 * Last step of a build: brings the bundle up to date, for the application of `npm start` and for any compiled modules
 * that the arguments name.
 */
const started = applicationFolder(DEFAULT_APPLICATION);
const named = process.argv.slice(2).map((path) => resolve(path));
// Only `launch` looks for a bundle.
if (named.length === 0 && !readFileSync(join(started, "main.ts"), "utf8").includes("launch(")) process.exit();

const modules = new Set(
  [
    join(started, "dist/application.js"),
    // Modules that a node imports by a computed URL.
    join(repositoryRoot, "apps/framework/host/dist/run-application.js"),
    join(repositoryRoot, "apps/exchange/partitions/dist/program.js"),
    join(repositoryRoot, "apps/exchange/partitions/dist/application.js"),
    ...appParts(repositoryRoot).map(({ folder }) => join(folder, "dist/feature.js")),
    ...named,
  ].filter((path) => existsSync(path)),
);

try {
  const bundle = currentBundle();
  if (bundle === undefined || [...modules].some((path) => bundledPath(bundle, path) === path)) {
    const { writeBundle } = await import("./write-bundle.ts");
    await writeBundle([...modules]);
  }
} catch (error) {
  console.error(`Nodes will start more slowly, because bundling failed: ${(error as Error).message}`);
}
