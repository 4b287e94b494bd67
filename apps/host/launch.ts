import type { Application } from "./application.ts";
import { importBundled } from "./node/bundle/bundle.ts";
import type * as Runner from "./run-application.ts";

/**
 * Main program of a product in a clone: `runApplication`, loaded from the bundle if that is up to date.
 *
 * @param main `import.meta.url` of a `main.ts` that imports nothing else, beside its `application.ts`
 */
export async function launch(main: string): Promise<void> {
  const { application } = await importBundled<{ application: Application }>(new URL("application.js", main));
  const { runApplication } = await importBundled<typeof Runner>(
    new URL("run-application.js", import.meta.url),
  );
  await runApplication(application);
}
