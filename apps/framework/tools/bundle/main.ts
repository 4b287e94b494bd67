import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { applicationFolder, DEFAULT_APPLICATION, repositoryRoot } from "../../node/application-folder.ts";
import { bundledPath, currentBundle } from "../../node/loading/bundle.ts";

/**
 * Last step of a build: brings the bundle up to date, for the application of `npm start` and for any compiled modules
 * that the arguments name.
 */
const apps = join(repositoryRoot, "apps");
const started = applicationFolder(DEFAULT_APPLICATION);
const named = process.argv.slice(2).map((path) => resolve(path));
// Only `launch` looks for a bundle.
if (named.length === 0 && !readFileSync(join(started, "main.ts"), "utf8").includes("launch(")) process.exit();

const modules = new Set(
  [
    join(started, "dist/application.js"),
    // Modules that a node imports by a computed URL.
    join(apps, "host/dist/run-application.js"),
    join(apps, "partitions/dist/program.js"),
    join(apps, "partitions/dist/application.js"),
    ...readdirSync(apps).map((name) => join(apps, name, "dist/feature.js")),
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
