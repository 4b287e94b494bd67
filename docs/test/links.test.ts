import { existsSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { expect, test } from "vitest";
import { layers } from "../../apps/framework/tools/layers.ts";
import { layerDocs } from "../../apps/framework/tools/fork/layer-docs.ts";
import { anchorsOf } from "../../apps/framework/tools/fork/pages.ts";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";

/** Templates link to files that only the created project has. */
const pages = repositoryFiles(".", "*.md").filter((path) => !/\/(create|starter)\//.test(path));

/** Links of all pages to files and headings, from the repository's root. */
const links = pages.flatMap((page) =>
  [...readFileSync(page, "utf8").matchAll(/\]\(([^)\s#]*)(?:#([^)]*))?\)/g)]
    .filter(([, target]) => !/^[a-z]+:/.test(target!))
    .map(([, target, heading]) => ({
      page,
      file: target === "" ? page : join(dirname(page), target!),
      heading,
    })),
);

test("every link of a page to a file leads to one", () => {
  const broken = links.filter(({ file }) => !existsSync(file)).map(({ page, file }) => `${page}: ${file}`);
  expect(broken).toEqual([]);
});

test("every link to a heading leads to one", () => {
  const toHeadings = links.filter(({ heading }) => heading !== undefined);
  expect(toHeadings.length).toBeGreaterThan(20);
  const broken = toHeadings
    .filter(({ file, heading }) => !anchorsOf(readFileSync(file, "utf8")).includes(heading!))
    .map(({ page, file, heading }) => `${page}: ${file}#${heading}`);
  expect(broken).toEqual([]);
});

test("every page of the manual is in the index", () => {
  const listed = new Set(links.filter(({ page }) => page === "docs/README.md").map(({ file }) => file));
  listed.add("docs/README.md");
  expect(pages.filter((page) => page.startsWith("docs/") && !listed.has(page))).toEqual([]);
});

test("no two files of the manual have the same name, because its addresses leave out the folder", () => {
  const names = repositoryFiles(".", "docs/*").map((path) => basename(path));
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});

test("every page that the code names exists", () => {
  const dead = repositoryFiles(".", "*.ts", "*.tsx", "*.md", "docs/deploy/*")
    .filter((path) => !path.includes("/test/"))
    .flatMap((path) =>
      [...readFileSync(path, "utf8").matchAll(/(?<!blob\/main\/)\bdocs\/[a-z/-]{1,80}\.md/g)].map(
        ([page]) => ({
          path,
          page,
        }),
      ),
    )
    .filter(({ page }) => !existsSync(page) && !isOfLayer(page));
  expect(dead).toEqual([]);
});

/** True for a page that a fork has deleted with its layer. */
function isOfLayer(page: string): boolean {
  return layers.some(
    ({ name, folders }) =>
      !existsSync(folders[0]) && (layerDocs[name] ?? []).some((path) => page.startsWith(`docs/${path}`)),
  );
}

test("every page and section that a layer lists for npm run keep exists", () => {
  const listed = layers
    .filter(({ folders }) => existsSync(folders[0]))
    .flatMap(({ name }) => layerDocs[name] ?? []);
  expect(layers.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(layerDocs)));
  const missing = listed.filter((each) => {
    const [path, heading] = `docs/${each}`.split("#");
    return (
      !existsSync(path) || (heading !== undefined && !readFileSync(path, "utf8").includes(`# ${heading}\n`))
    );
  });
  expect(missing).toEqual([]);
});
