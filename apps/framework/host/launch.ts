import inspector from "node:inspector";
import { join } from "node:path";
import type { Application } from "./application.ts";
import { bundledUrl, currentBundle } from "./node/loading/bundle.ts";
import { useCompileCache } from "./node/loading/compile-cache.ts";
import type * as Runner from "./run-application.ts";

/**
 * Main program of a product: `runApplication`, with a quicker start.
 *
 * @param main `import.meta.url` of a `main.ts` that imports nothing else, beside its `application.ts`
 */
export async function launch(main: string): Promise<void> {
  const urls = prepareImports(
    new URL("application.js", main),
    new URL("run-application.js", import.meta.url),
  );
  const [{ application }, { runApplication }] = (await Promise.all(urls.map((url) => import(url)))) as [
    { application: Application },
    typeof Runner,
  ];
  await runApplication(application);
}

/** Turns on the compile cache, and returns the URLs to import: the bundle's, if it is up to date and has all of the modules. */
export function prepareImports(...modules: readonly URL[]): string[] {
  const files = modules.map(String);
  const bundle = isInstrumented() ? undefined : currentBundle();
  const entries = bundle === undefined ? files : files.map((file) => bundledUrl(bundle, file));
  if (bundle === undefined || entries.some((entry) => files.includes(entry))) {
    useCompileCache();
    return files;
  }
  useCompileCache(join(bundle, "cache")); // It goes when the bundle does.
  return entries;
}

/** Debuggers and preloaded hooks, such as those of OpenTelemetry, need the files. */
function isInstrumented(): boolean {
  const flags = [...process.execArgv, process.env["NODE_OPTIONS"] ?? ""].join(" ");
  return (
    inspector.url() !== undefined || /(^| )(-r|--require|--import|--(experimental-)?loader)\b/.test(flags)
  );
}
