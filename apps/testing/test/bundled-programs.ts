import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { SHORT_RUN_OPTIONS } from "../v8-options.ts";
import { withSnapshot } from "./quick-starts.ts";

const root = resolve(import.meta.dirname, "../../..");
/** Applications that only tests start. */
const OF_TESTS = ["apps/testing/dist/ticker", "apps/trading/dist/extensions"];

/** Vitest's global setup. The slow tests start hundreds of nodes and CLIs, so it adds all programs to the bundle. */
export default function bundlePrograms(): void {
  const programs = ["apps", "apps/examples", "apps/examples/upgrade/dist"]
    .flatMap((place) => readdirSync(join(root, place)).map((name) => ({ name, folder: join(place, name) })))
    .map(({ name, folder }) => ({ name, folder: folder.includes("/dist/") ? folder : join(folder, "dist") }))
    .concat(OF_TESTS.map((folder) => ({ name: basename(folder), folder })))
    .filter(({ folder }) => existsSync(join(root, folder, "main.js")))
    .flatMap(({ name, folder }) => ["main", "application", name].map((file) => join(folder, `${file}.js`)));
  // Bytecode is for one set of V8 options.
  for (const options of [[], SHORT_RUN_OPTIONS]) {
    const args = [...withSnapshot(options), "apps/host/dist/tools/bundle/main.js", ...programs];
    const { stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: "utf8" });
    if (stderr !== "") throw new Error(stderr); // A build only warns.
  }
}
