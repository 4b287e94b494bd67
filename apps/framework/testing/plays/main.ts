import { basename } from "node:path";
import { loadApplication } from "@lockstep/host/node/application-folder";
import { hasModule, importFrom, productFolders } from "../products.ts";
import { PlayRun } from "./play-run.ts";
import type { Play } from "./stage.ts";

/** Folders of the examples that have a play, by name. */
const plays = new Map(
  productFolders
    .filter((folder) => hasModule(folder, "testing/play"))
    .map((folder) => [basename(folder), folder]),
);

/** `npm run example -- NAME`. @returns true if all checks passed */
async function run(name: string | undefined, args: readonly string[]): Promise<boolean> {
  const folder = plays.get(name ?? "");
  if (name === undefined || folder === undefined) {
    const problem = name === undefined ? "name an example" : `there is no example ${name}`;
    throw new RangeError(`${problem}: npm run example -- ${[...plays.keys()].join(" | ")}`);
  }
  const play = await importFrom<Play>(folder, "testing/play", "play");
  const example = new PlayRun(name, args);
  process.once("SIGINT", () => void example.stop().finally(() => process.exit(130)));
  try {
    return await example.play(await loadApplication(name), play);
  } finally {
    await example.stop();
  }
}

try {
  const [name, ...args] = process.argv.slice(2);
  process.exitCode = (await run(name, args)) ? 0 : 1;
} catch (error) {
  // Errors that the user can act on are printed in one line; a stack is for bugs.
  console.error(
    error instanceof Error ? (process.env["DEBUG"] ? error.stack : error.message) : String(error),
  );
  process.exitCode = 1;
}
