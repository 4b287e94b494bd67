import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { repositoryRoot } from "../../node/application-folder.ts";
import { allSamples, sampleFiles } from "./samples.ts";
import { checkSpelling, NameError } from "./template.ts";

/** Tools whose versions the project takes over: this package is compiled and tested with them. Vite is a peer of Vitest. */
const TOOLS = ["@types/node", "typescript", "vite", "vitest"];
const SCHEMA_ID = 100;
const WITHOUT_PEERS = {
  path: ".npmrc",
  text: "# Leaves out Lockstep's libraries for card payments, PDF and Wallet passes. Delete this file if you add the ticket office.\nomit=peer\n",
};

/** The fields of a `package.json` that are read here. */
interface Manifest {
  readonly name: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly allowScripts?: Readonly<Record<string, boolean>>;
}

/**
 * Writes a project of one application, in a new folder, from a sample in the installed package.
 *
 * @param like name of the sample
 * @returns its files
 * @throws NameError before anything is written
 */
export function writeProject(folder: string, name: string, like: string): string[] {
  checkSpelling(name);
  const files = [
    ...sampleFiles(like, name),
    ...(allSamples()[like].needsPeers === true ? [] : [WITHOUT_PEERS]),
  ];
  if (existsSync(folder) && readdirSync(folder).length > 0) {
    throw new NameError(`${relative("", folder)} already exists: choose another name or folder`);
  }
  for (const { path, text } of files) {
    const schemaId = path.endsWith("-history-contract.ts") ? SCHEMA_ID + 1 : SCHEMA_ID;
    write(join(folder, path), text.replace(/schemaId: \d+/, `schemaId: ${schemaId}`));
  }
  takeAlong(folder);
  write(join(folder, "package.json"), `${JSON.stringify(manifestOf(folder, name), null, 2)}\n`);
  return [...files.map(({ path }) => path), "package.json"].toSorted();
}

/**
 * Copies the installed package into the project, because npm would compile a package from git again for each folder.
 */
function takeAlong(folder: string): void {
  const { name } = manifestIn(repositoryRoot);
  if (!sourceOf(name, folder).startsWith("git")) return;
  const installed = join(repositoryRoot, "..");
  cpSync(installed, join(folder, "node_modules"), { recursive: true, verbatimSymlinks: true });
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

function manifestOf(folder: string, name: string): object {
  const { name: own, devDependencies = {}, allowScripts } = manifestIn(repositoryRoot);
  const source = sourceOf(own, folder);
  return {
    name,
    version: "0.1.0",
    private: true,
    type: "module",
    scripts: {
      start: "npm run -s build && exec node --enable-source-maps dist/main.js",
      // Random requests take longer than the usual five seconds on a busy machine.
      test: "npm run -s build && vitest run --dir test --testTimeout 60000",
      simulate: "npm run -s build && lockstep simulate",
      build: "tsc",
      generate: "lockstep generate",
    },
    dependencies: { lockstep: source }, // A fork's package may have another name, and the samples import this one.
    devDependencies: Object.fromEntries(TOOLS.map((tool) => [tool, devDependencies[tool]])),
    // Without this, npm asks whether their install scripts may run; the project does not need them.
    allowScripts: { [source]: false, ...allowScripts },
  };
}

/** Source of this package for the project: the one that the current folder installed it from. */
function sourceOf(name: string, folder: string): string {
  const around = join(repositoryRoot, "../..");
  const { dependencies, devDependencies }: Partial<Manifest> = existsSync(join(around, "package.json"))
    ? manifestIn(around)
    : {};
  const sources = { ...devDependencies, ...dependencies };
  const source = sources[name] ?? sources["lockstep"];
  if (source === undefined) return `file:${relative(folder, repositoryRoot)}`;
  if (!source.startsWith("file:")) return source;
  return `file:${relative(folder, resolve(around, source.slice("file:".length)))}`;
}

const manifestIn = (folder: string): Manifest =>
  JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as Manifest;
