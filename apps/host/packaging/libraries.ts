import { relative, sep } from "node:path";
import { layerOf } from "../fork/layers.ts";
import { type Part, partsOf } from "./parts.ts";

type Versions = Readonly<Record<string, string>>;

/**
 * Lists the libraries of the package, as its `package.json` must have them. Those that only a business needs, such as
 * Stripe and PDFKit, are peer dependencies: npm installs them by default, and a project without that business omits them.
 */
export function librariesOf(root: string): {
  readonly dependencies: Versions;
  readonly peerDependencies: Versions;
} {
  const parts = partsOf(root);
  const isFramework = ({ folder }: Part): boolean =>
    layerOf(relative(root, folder).replaceAll(sep, "/")) === undefined;
  const of = (some: readonly Part[]): (readonly [string, string])[] =>
    some
      .flatMap(({ libraries }) => Object.entries(libraries))
      .toSorted(([one], [other]) => (one < other ? -1 : 1));
  const dependencies = Object.fromEntries(of(parts.filter(isFramework)));
  return {
    dependencies,
    peerDependencies: Object.fromEntries(of(parts).filter(([name]) => !(name in dependencies))),
  };
}
