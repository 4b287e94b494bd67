import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join, sep } from "node:path";
import { repositoryRoot } from "../application-folder.ts";
import { samples } from "../create/samples.ts";
import { templateFiles } from "../create/template.ts";
import { partsOf, SCOPE } from "./parts.ts";

/** Modules that only a clone uses. */
const OF_CLONE =
  /(^|[/\\])(dist|node_modules|test|example|packaging|translator|fuzz|torture|plays|processes)[/\\]|(vite\.config|build-page|page-build|manual-build|markdown)\.ts$/;

/**
 * Build step of `npm pack`: puts the compiled parts of the clone into `dist`, as one package. Imports of
 * `@lockstep/domain/…` become `lockstep/domain/…`.
 */
const output = join(repositoryRoot, "dist");
const { name } = JSON.parse(readFileSync(join(repositoryRoot, "package.json"), "utf8")) as { name: string };
const ownImports = (text: string): string => text.replaceAll(SCOPE, `${name}/`);

rmSync(output, { recursive: true, force: true });
for (const part of partsOf(repositoryRoot)) copyCompiled(part.folder, join(output, part.name));
cpSync(join(repositoryRoot, "apps/web/dist/page"), join(output, "web/page"), { recursive: true });
for (const [name, { example }] of Object.entries(samples)) copySample(example, join(output, "samples", name));
copyExamples(join(repositoryRoot, "apps/examples"), join(output, "examples"));

/** Copies the compiled output of existing sources; output of deleted sources is left out. */
function copyCompiled(folder: string, to: string): void {
  const sources = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (path) => path.endsWith(".ts") && !OF_CLONE.test(path),
  );
  for (const source of sources) {
    const base = source.slice(0, -".ts".length);
    const compiled = join(folder, "dist", base);
    if (!existsSync(`${compiled}.js`)) continue; // A module of the page, which is in the page's bundle.
    for (const extension of [".js", ".d.ts"]) {
      write(join(to, base + extension), ownImports(readFileSync(compiled + extension, "utf8")));
    }
    write(join(to, `${base}.js.map`), sourceMap(`${compiled}.js.map`, join(folder, source)));
  }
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
