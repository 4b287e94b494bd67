import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** Folders of a clone whose children are parts; apps/README.md explains them. */
const GROUPS = ["apps", "apps/examples", "apps/exchange", "apps/framework", "apps/trading/adapters"];

/** A package or an application in `apps`. */
export interface AppPart {
  /** Name of its folder: `fix`. */
  readonly name: string;
  /** Absolute path. */
  readonly folder: string;
  readonly isExample: boolean;
}

/**
 * Lists the parts that a clone has: a fork deletes some and adds its own. Whatever looks for applications, features, screens or
 * test tools starts here, so that no other code knows how `apps` is nested. The web UI is the lowest package that needs it.
 *
 * @returns them by name, with the examples together under `examples/`. Simulation seeds depend on this order
 */
export function appParts(root: string): AppPart[] {
  const keyOf = ({ name, isExample }: AppPart): string => (isExample ? `examples/${name}` : name);
  return GROUPS.filter((group) => existsSync(join(root, group)))
    .flatMap((group) =>
      readdirSync(join(root, group)).map((name) => ({
        name,
        folder: join(root, group, name),
        isExample: group === "apps/examples",
      })),
    )
    .filter(({ folder }) => ["package.json", "main.ts"].some((file) => existsSync(join(folder, file))))
    .toSorted((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
}
