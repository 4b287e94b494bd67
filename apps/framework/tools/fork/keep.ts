import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isInside, layers, type Product, products } from "../layers.ts";
import { layerDocs } from "./layer-docs.ts";
import { pruneManifests, pruneReferences } from "./manifests.ts";
import { withIntroduction, withoutDeadLinks, withoutDeadRows, withoutSection } from "./pages.ts";
import { repositoryFiles, unsavedFiles } from "./repository-files.ts";

/**
 * Deletes all other layers from a clone, and every reference to them. A second run changes nothing.
 *
 * @param name of one of the `products`
 * @returns the folders that it deleted
 * @throws CodedError PRODUCT_GONE, NO_REPOSITORY, UNCOMMITTED before anything is changed
 */
export function keep(root: string, name: string): string[] {
  const product = products[name];
  if (!existsSync(join(root, product.application))) {
    throw new CodedError(
      "PRODUCT_GONE",
      `this clone no longer has ${product.application}, so it cannot keep ${name}`,
    );
  }
  const others = layers.filter(({ of }) => of !== undefined && of !== name);
  const listed = others.flatMap((layer) => layer.folders).filter((folder) => existsSync(join(root, folder)));
  const folders = listed.filter(
    (folder) => !listed.some((outer) => outer !== folder && isInside(folder, outer)),
  );
  const docs = others
    .flatMap((layer) => layerDocs[layer.name] ?? [])
    .map((page) => `docs/${page}`.split("#"));
  const paths = [...folders, ...docs.flatMap(([page, heading]) => (heading === undefined ? page : []))];
  refuseUncommitted(root, paths);

  const compiled = folders.map((folder) => join(dirname(folder), "dist", basename(folder)));
  const page = "apps/framework/web/dist/page"; // It has the screens of all products.
  for (const path of [...paths, ...compiled, page]) {
    rmSync(join(root, path), { recursive: true, force: true });
  }
  for (const [path, heading] of docs) {
    if (heading !== undefined) rewrite(join(root, path), (text) => withoutSection(text, heading));
  }
  const files = repositoryFiles(root);
  pruneReferences(root, files);
  const former = pruneManifests(root, product);
  rewritePages(root, files, product, former);
  return folders;
}

/** Git can bring back only what it knows. */
function refuseUncommitted(root: string, paths: readonly string[]): void {
  const changed = unsavedFiles(root, paths);
  if (changed.length === 0) return;
  throw new CodedError(
    "UNCOMMITTED",
    `these files would be deleted, and git could not restore them: commit or move them first\n  ${changed.join("\n  ")}`,
  );
}

/** @param former folder of the application that `npm start` ran before */
function rewritePages(root: string, files: readonly string[], product: Product, former: string): void {
  const exists = (path: string): boolean => existsSync(join(root, path));
  const read = (path: string): string | undefined =>
    exists(path) ? (path.endsWith(".md") ? readFileSync(join(root, path), "utf8") : "") : undefined;
  if (former !== product.application) {
    rewrite(join(root, "README.md"), (text) =>
      withIntroduction(withoutDeadRows(text, exists), product.readme, read(product.readme)!),
    );
  }
  for (const folder of ["apps", "docs"]) {
    rewrite(join(root, folder, "README.md"), (text) =>
      withoutDeadRows(text, (path) => exists(join(folder, path))),
    );
  }
  for (const path of files.filter((each) => each.endsWith(".md") || each.startsWith("docs/deploy/"))) {
    rewrite(join(root, path), (text) => {
      const started = text
        .replaceAll(`${former}/dist/`, `${product.application}/dist/`)
        .replaceAll(/(?<![\w/-])data\/(?=node-)/g, `data/${basename(product.application)}/`);
      return path.endsWith(".md") ? withoutDeadLinks(started, path, read) : started;
    });
  }
}

function rewrite(path: string, change: (text: string) => string): void {
  if (existsSync(path)) writeFileSync(path, change(readFileSync(path, "utf8")));
}
