import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { appParts } from "@lockstep/web/app-parts";
import { checkMeaning, checkSpelling, NameError, renamed, templateFiles } from "./template.ts";

/** Template of new services: an application that is compiled and tested with the others. */
const TEMPLATE = "apps/examples/template";
/** New services begin here, so that the schema ids of the project's own services stay together. */
const SCHEMA_ID_MIN = 100;
const SCHEMA_ID_MAX = 65_535;

export interface NewService {
  /** Path relative to the repository. */
  readonly folder: string;
  readonly schemaId: number;
  /** Paths relative to the repository, without generated files. */
  readonly files: readonly string[];
}

/**
 * Writes a new application from the template and registers it with the compiler, the npm scripts and the workspaces.
 * Its messages are not generated yet.
 *
 * @param root of the repository
 * @throws NameError before anything is written
 */
export function writeService(root: string, name: string): NewService {
  const template = templateFiles(join(root, TEMPLATE));
  checkSpelling(name);
  checkFree(root, name);
  checkMeaning(name, template);
  const folder = `apps/${name}`;
  const schemaIds = freeSchemaIds(root);
  const [schemaId] = schemaIds;
  const files = template.map(({ path, text }) => {
    const file = join(folder, renamed(path, name));
    const id = schemaIds[path.endsWith("-history-contract.ts") ? 1 : 0];
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), moved(text, name).replace(/schemaId: \d+/, `schemaId: ${id}`));
    return file;
  });
  addReference(join(root, "tsconfig.json"), folder);
  addScript(join(root, "package.json"), name, `exec apps/framework/tools/run.sh ${folder}/dist/main.js`);
  return { folder, schemaId, files };
}

/** Returns the template's text with the new name, for a folder one level higher. */
function moved(text: string, name: string): string {
  const higher = text
    .replaceAll(TEMPLATE, `apps/${name}`)
    .replaceAll("../../../", "../../")
    .replaceAll("../../framework", "../framework")
    .replaceAll("cd ../../..", "cd ../..");
  return renamed(higher, name);
}

/** @throws NameError if the repository uses the name already */
function checkFree(root: string, name: string): void {
  const taken =
    [name, `apps/${name}`].find((path) => existsSync(join(root, path))) ??
    appParts(root)
      .filter((part) => part.name === name)
      .map(({ folder }) => relative(root, folder))
      .at(0);
  if (taken !== undefined) {
    throw new NameError(`${taken} already exists: choose another name instead of ${name}`);
  }
  const { scripts } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { scripts: object };
  if (Object.hasOwn(scripts, name)) {
    throw new NameError(`npm run ${name} already exists: choose another name`);
  }
  if (contracts(root).some((text) => text.includes(`name: "${name}"`))) {
    throw new NameError(`a contract ${name} already exists: choose another name`);
  }
}

/** The first two free schema ids: for the service and for its history. */
function freeSchemaIds(root: string): [number, number] {
  const ids = new Set(contracts(root).map((text) => Number(/schemaId: (\d+)/.exec(text)?.[1])));
  for (let id = SCHEMA_ID_MIN; id < SCHEMA_ID_MAX; id++) {
    if (!ids.has(id) && !ids.has(id + 1)) return [id, id + 1];
  }
  throw new NameError("no schema id is free");
}

/** Sources of all contracts. */
function contracts(root: string): string[] {
  return ["domain", "apps"].flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith("-contract.ts") && !/(^|\/)(node_modules|dist)\//.test(path))
      .map((path) => readFileSync(join(root, folder, path), "utf8")),
  );
}

/** Appends a reference to a tsconfig and keeps the rest of the file. */
function addReference(path: string, folder: string): void {
  const text = readFileSync(path, "utf8");
  const longer = text.replace(/(\{ "path": "[^"]+" \})(\s*\])/, `$1,\n    { "path": "${folder}" }$2`);
  if (longer === text) throw new Error(`${path} has no list of references to add { "path": "${folder}" } to`);
  writeFileSync(path, longer);
}

function addScript(path: string, name: string, script: string): void {
  const manifest = JSON.parse(readFileSync(path, "utf8")) as { scripts: Record<string, string> };
  manifest.scripts[name] = script;
  writeFileSync(path, `${JSON.stringify(manifest, null, 2)}\n`);
}
