import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { repositoryRoot } from "../application-folder.ts";
import { samples } from "../create/samples.ts";
import { templateFiles } from "../create/template.ts";
import { aliasSources } from "./alias-sources.ts";
import { type Alias, planAliases, unexportedPlaces } from "./aliases.ts";
import { movedModules } from "./moved-modules.ts";
import { modulesOf, type Part, partsOf, SCOPE } from "./parts.ts";
import { releasedSurface } from "./releases.ts";
import { importedModule, readSurface } from "./surface.ts";

/**
 * Build step of `npm pack`: puts the compiled parts of the clone into `dist`, as one package. Imports of
 * `@lockstep/domain/…` become `lockstep/domain/…`, and the modules and exports of earlier releases get aliases.
 */
const output = join(repositoryRoot, "dist");
const { name } = JSON.parse(readFileSync(join(repositoryRoot, "package.json"), "utf8")) as { name: string };
const ownImports = (text: string): string => text.replaceAll(SCOPE, `${name}/`);

const present = readSurface(repositoryRoot);
const { aliases, problems } = planAliases(releasedSurface(), present, movedModules);
if (problems.length > 0) throw new Error(`apps/host/packaging/moved-modules.ts: ${problems.join("\n")}`);
const unexported = unexportedPlaces(aliases);
/** Present modules whose names an alias takes, to add former exports. Their code is in a file with this ending. */
const extended = new Set(aliases.map(({ module }) => module).filter((module) => present.has(module)));
const OWN = ".own";
const fileOf = (module: string): string => (extended.has(module) ? module + OWN : module);

rmSync(output, { recursive: true, force: true });
for (const part of partsOf(repositoryRoot)) copyCompiled(part);
aliases.forEach(writeAlias);
cpSync(join(repositoryRoot, "apps/web/dist/page"), join(output, "web/page"), { recursive: true });
for (const [name, { example }] of Object.entries(samples)) copySample(example, join(output, "samples", name));
copyExamples(join(repositoryRoot, "apps/examples"), join(output, "examples"));

/** Copies the compiled output of existing sources; output of deleted sources is left out. */
function copyCompiled(part: Part): void {
  for (const path of modulesOf(part)) {
    const module = `${part.name}/${path}`;
    const [compiled, to] = [join(part.folder, "dist", path), join(output, fileOf(module))];
    const read = (extension: string): string =>
      ownImports(importsOfOwnCode(module, readFileSync(compiled + extension, "utf8")));
    const added = unexported
      .filter((place) => place.module === module)
      .map(({ name }) => `export { ${name} };\n`);
    const end = `${added.join("")}//# sourceMappingURL=${basename(to)}.js.map`;
    write(`${to}.js`, read(".js").replace(/\/\/# sourceMappingURL=\S+\s*$/, end));
    write(`${to}.d.ts`, read(".d.ts"));
    write(`${to}.js.map`, sourceMap(`${compiled}.js.map`, join(part.folder, `${path}.ts`)));
  }
}

/** Lets a module import the code of others, and never an alias: what an alias imports could close a cycle. */
function importsOfOwnCode(module: string, text: string): string {
  return text.replaceAll(/(?<=\b(?:from |import |import\()")[^"\n]+(?=")/g, (specifier) =>
    extended.has(importedModule(module, specifier))
      ? specifier.replace(/(\.[jt]s)?$/, `${OWN}$1`)
      : specifier,
  );
}

function writeAlias(alias: Alias): void {
  const { code, types } = aliasSources(
    alias,
    fileOf,
    (module, name) => present.get(module)?.get(name) === "value",
  );
  write(join(output, `${alias.module}.js`), code);
  write(join(output, `${alias.module}.d.ts`), types);
}

/** Adds the source text to a source map, because the package has no sources. */
function sourceMap(path: string, source: string): string {
  const map = JSON.parse(readFileSync(path, "utf8")) as object;
  return JSON.stringify({
    ...map,
    sources: [basename(source)],
    sourcesContent: [readFileSync(source, "utf8")],
  });
}

/** Writes a sample of `npx lockstep create`: an application, with a project's files around it. */
function copySample(example: string, to: string): void {
  const application = templateFiles(join(repositoryRoot, "apps/examples", example));
  const project = templateFiles(join(repositoryRoot, "apps/host/create/project"));
  const isOfClone = (path: string): boolean => /^(package|tsconfig)\.json$/.test(path);
  for (const { path, text } of project) write(join(to, path), text);
  for (const { path, text } of application) {
    if (!isOfClone(path)) write(join(to, path), ownImports(text)); // A service in one file has a README of its own.
  }
}

/** Copies the examples as sources, for reading and copying: the manual takes its snippets from them. */
function copyExamples(folder: string, to: string): void {
  const examples = readdirSync(folder);
  const paths = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (path) => path.endsWith(".ts") && !/(^|[/\\])(dist|node_modules)[/\\]/.test(path),
  );
  for (const path of paths) {
    // In the clone, examples import each other by package names.
    const up = "../".repeat(path.split(sep).length - 1);
    const text = readFileSync(join(folder, path), "utf8").replaceAll(
      new RegExp(`"${SCOPE}(${examples.join("|")})/(.+)"`, "g"),
      `"${up}$1/$2.ts"`,
    );
    write(join(to, path), ownImports(text));
  }
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
