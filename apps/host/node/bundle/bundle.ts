import { existsSync, statSync } from "node:fs";
import inspector from "node:inspector";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { cachedDataVersionTag } from "node:v8";
import { Script } from "node:vm";
import { Archive } from "./archive.ts";

/*
 * A node has over a thousand modules, and finding, reading and compiling them took longer than all the rest of its start.
 * So a build of a clone joins them into a few chunks, with V8's bytecode (tools/bundle/). Node 20 has no code cache for ES
 * modules, so each chunk is a function, and this module links them.
 *
 * Invariants:
 * - The bundle is only a cache. If any file that it was made of has changed, programs load the files.
 * - A thread takes all of Lockstep from the bundle or none of it, or it would have two copies of each class.
 * - `import.meta` and stack traces name the original files.
 */

/** This module is `apps/host/dist/node/bundle/bundle.js` in a clone. The installed package has no bundle. */
export const BUNDLE_FOLDER: string = fileURLToPath(new URL("../../../../../.bundle", import.meta.url));
export const CHUNKS_PATH: string = join(BUNDLE_FOLDER, "chunks");

/** The part `index` of the chunks' archive. Each chunk has two more: `NAME`, its code, and `NAME.lines`. */
export interface BundleIndex {
  /** Where it was built: the code has absolute paths. */
  readonly folder: string;
  /** Names of chunks, by the URL of the module whose exports they have. */
  readonly entries: Readonly<Record<string, string>>;
  readonly chunks: readonly string[];
  /** The `stampOf` each file in the bundle, by its path. */
  readonly stamps: Readonly<Record<string, string>>;
}

/** The source line of each line of a chunk; null for the bundler's own code. */
export interface ChunkLines {
  readonly paths: readonly string[];
  readonly lines: readonly (readonly [path: number, line: number, column: number] | null)[];
}

type Importer = (specifier: string | URL) => Promise<unknown>;

/** Evaluates a chunk. @returns its exports */
type ChunkFunction = (importModule: Importer) => Promise<unknown>;

const importFile: Importer = (specifier) => import(String(specifier));
let importer: Importer | undefined;

/** Imports a module from the bundle or from its file. The first module of a thread decides whether it uses the bundle. */
export function importBundled<Exports>(url: string | URL): Promise<Exports> {
  if (importer === undefined) {
    const bundle = isInstrumented() ? undefined : openBundle();
    importer = bundle !== undefined && String(url) in bundle.index.entries ? bundle.import : importFile;
  }
  return importer(url) as Promise<Exports>;
}

/** @returns undefined if there is none, or it is outdated */
export function openBundle(): Bundle | undefined {
  if (!existsSync(CHUNKS_PATH)) return undefined;
  const chunks = new Archive(CHUNKS_PATH);
  const index = JSON.parse(chunks.part("index")!.toString()) as BundleIndex;
  const isCurrent =
    index.folder === BUNDLE_FOLDER &&
    Object.entries(index.stamps).every(([path, stamp]) => stampOf(path) === stamp);
  return isCurrent ? new Bundle(chunks, index) : undefined;
}

export function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${stats?.size} ${stats?.mtimeMs}`;
}

/** Returns the file that runs an entry of the bundle as a thread or process. */
export function launcherOf(path: string): string {
  return join(BUNDLE_FOLDER, relative(dirname(BUNDLE_FOLDER), path));
}

/** V8 accepts only bytecode of its own version and flags, so each combination has a file. */
export function bytecodePath(): string {
  return join(BUNDLE_FOLDER, `bytecode-${cachedDataVersionTag()}`);
}

/** A chunk's name has a hash of its content, so bytecode under that name is of this code. */
export function compileChunk(name: string, code: Buffer, bytecode?: Buffer): Script {
  return new Script(code.toString(), { filename: `bundle:${name}`, cachedData: bytecode });
}

/** `import` would call each getter of the module, and those of `node:http` load all of `fetch`: 5 % of a start. */
function importBuiltin(name: string): Promise<unknown> | undefined {
  const exports = process.getBuiltinModule(name);
  if (exports === undefined) return undefined;
  return Promise.resolve(Object.create(exports, { default: { value: exports } }));
}

/** Debuggers and preloaded hooks, such as those of OpenTelemetry, need the files. */
function isInstrumented(): boolean {
  const flags = [...process.execArgv, process.env["NODE_OPTIONS"] ?? ""].join(" ");
  return (
    inspector.url() !== undefined || /(^| )(-r|--require|--import|--(experimental-)?loader)\b/.test(flags)
  );
}

export class Bundle {
  readonly chunks: Archive;
  readonly index: BundleIndex;
  /** By path: a node may change V8's flags while it starts. */
  readonly #bytecode = new Map<string, Archive | undefined>();
  readonly #evaluated = new Map<string, Promise<unknown>>();
  readonly #lines = new Map<string, ChunkLines>();

  constructor(chunks: Archive, index: BundleIndex) {
    this.chunks = chunks;
    this.index = index;
  }

  /** @param specifier `./NAME` for a chunk; otherwise the URL of a module, or the name of one of Node's */
  readonly import: Importer = (specifier) => {
    const text = String(specifier);
    const name = text.startsWith("./") ? text.slice(2) : this.index.entries[text];
    if (name === undefined) return importBuiltin(text) ?? importFile(text);
    if (this.#evaluated.size === 0) this.#mapStackTraces();
    if (!this.#evaluated.has(name)) this.#evaluated.set(name, this.#evaluate(name));
    return this.#evaluated.get(name)!;
  };

  async #evaluate(name: string): Promise<unknown> {
    const path = bytecodePath();
    if (!this.#bytecode.has(path)) this.#bytecode.set(path, existsSync(path) ? new Archive(path) : undefined);
    const script = compileChunk(name, this.chunks.part(name)!, this.#bytecode.get(path)?.part(name));
    return (script.runInThisContext() as ChunkFunction)(this.import);
  }

  /** Looks up lines, not columns: parsing the source map of a chunk would stall a node at its first logged error. */
  #mapStackTraces(): void {
    // oxlint-disable-next-line typescript/unbound-method -- Node's own uses no `this`.
    const format = Error.prepareStackTrace as (error: Error, frames: NodeJS.CallSite[]) => string;
    Error.prepareStackTrace = (error, frames) =>
      format(error, frames).replaceAll(
        /bundle:([\w.-]+):(\d+):\d+/g,
        (place, name: string, line: string) => this.#sourceOf(name, Number(line)) ?? place,
      );
  }

  #sourceOf(name: string, line: number): string | undefined {
    if (!this.#lines.has(name)) {
      const part = this.chunks.part(`${name}.lines`);
      if (part === undefined) return undefined; // An error's message may have any text.
      this.#lines.set(name, JSON.parse(part.toString()) as ChunkLines);
    }
    const { paths, lines } = this.#lines.get(name)!;
    const source = lines[line - 1];
    return source ? `${paths[source[0]]}:${source[1]}:${source[2]}` : undefined;
  }
}
