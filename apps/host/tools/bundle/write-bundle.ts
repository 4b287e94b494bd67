import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { SourceMap, type SourceMapPayload } from "node:module";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type OutputChunk, type Plugin } from "rolldown";
import { repositoryRoot } from "../../node/application-folder.ts";
import { writeArchive } from "../../node/bundle/archive.ts";
import {
  BUNDLE_FOLDER,
  type BundleIndex,
  type ChunkLines,
  CHUNKS_PATH,
  stampOf,
  launcherOf,
} from "../../node/bundle/bundle.ts";
import { chunkFunction } from "./chunk-function.ts";
import { writeBytecode } from "./write-bytecode.ts";

/** Libraries that every node loads, and that have no native code. Others stay in their files. */
const BUNDLED_LIBRARY =
  /^(commander|fastify|fastify-plugin|pino|prom-client|ws|@fastify\/(cors|proxy-addr|rate-limit|static|swagger|websocket))$/;
/** Large parts of those that are loaded only on demand. */
const UNBUNDLED_PART = /^@fastify\/(ajv-compiler|fast-json-stringify-compiler)$/;
const THREAD = /compiledBeside\(import\.meta\.url, "([\w-]+\.js)"\)/g;
const LOADER = join(repositoryRoot, "apps/host/dist/node/bundle/bundle.js");

/**
 * Bundles compiled modules, and the threads that they start. Each of these entries gets a launcher at its own path under
 * `.bundle`, which runs it as a thread or process.
 *
 * @param modules paths of compiled modules
 */
export async function writeBundle(modules: readonly string[]): Promise<void> {
  const entries = new Set(modules);
  const stamps: Record<string, string> = {};
  const { output } = await build({
    input: [...modules],
    platform: "node",
    tsconfig: false,
    treeshake: false,
    preserveEntrySignatures: "allow-extension",
    onLog: (_level, { code, message }) => {
      if (code === "UNRESOLVED_IMPORT" && !message.includes("node_modules")) throw new Error(message);
    },
    plugins: [libraries(), originalFiles(entries, stamps)],
    write: false,
    output: {
      dir: BUNDLE_FOLDER,
      entryFileNames: "[name]-[hash].js",
      keepNames: true,
      comments: false,
      sourcemap: "hidden",
      sourcemapExcludeSources: true,
    },
  });
  const chunks = output.filter((file) => file.type === "chunk");
  checkAcyclic(chunks);
  const chunkOf = (path: string): string =>
    chunks.find(({ isEntry, facadeModuleId }) => isEntry && facadeModuleId === path)!.fileName;
  const index: BundleIndex = {
    folder: BUNDLE_FOLDER,
    entries: Object.fromEntries([...entries].map((path) => [pathToFileURL(path).href, chunkOf(path)])),
    chunks: chunks.map(({ fileName }) => fileName),
    stamps: { ...stamps, [LOADER]: stampOf(LOADER) },
  };
  const parts = new Map([["index", Buffer.from(JSON.stringify(index))]]);
  for (const chunk of chunks) {
    parts.set(chunk.fileName, Buffer.from(chunkFunction(chunk.code, pathToFileURL(CHUNKS_PATH).href)));
    parts.set(`${chunk.fileName}.lines`, Buffer.from(JSON.stringify(linesOf(chunk))));
  }
  for (const path of entries) writeLauncher(path);
  writeBytecode(index.chunks, (name) => parts.get(name)!); // First, so that no node finds chunks that do not compile.
  writeArchive(CHUNKS_PATH, parts);
}

function writeLauncher(path: string): void {
  const [loader, module] = [LOADER, path].map((each) => JSON.stringify(pathToFileURL(each)));
  const text = `import { importBundled } from ${loader};\nawait importBundled(${module});\n`;
  // A running node may start this thread at any time, so the file is never rewritten in vain.
  if (existsSync(launcherOf(path)) && readFileSync(launcherOf(path), "utf8") === text) return;
  mkdirSync(dirname(launcherOf(path)), { recursive: true });
  writeFileSync(launcherOf(path), text);
}

/** Leaves the loader and most libraries outside, and names them by URL, because a chunk has no folder to search from. */
function libraries(): Plugin {
  return {
    name: "lockstep:libraries",
    resolveId: {
      filter: { id: [/^(?![./\0]|node:|@lockstep\/)/, /\/bundle\.js$/] },
      async handler(specifier, importer = "", options) {
        if (UNBUNDLED_PART.test(specifier)) return { id: specifier, external: true };
        if (isLibrary(importer) || BUNDLED_LIBRARY.test(specifier)) return null;
        const found = await this.resolve(specifier, importer, options);
        const isOutside = found !== null && (isLibrary(found.id) || found.id === LOADER);
        return isOutside ? { id: pathToFileURL(found.id).href, external: true } : found;
      },
    },
  };
}

const isLibrary = (path: string): boolean => /\/node_modules\/(?!lockstep\/)/.test(path);

/** Stamps each file, lets its code find the files around it, and adds the threads that it starts to the entries. */
function originalFiles(entries: Set<string>, stamps: Record<string, string>): Plugin {
  return {
    name: "lockstep:original-files",
    load: {
      filter: { id: /^\/.*\.([cm]?js|json)$/ },
      handler(path) {
        stamps[path] = stampOf(path); // Before it is read, so that a change during the build outdates the bundle.
        const own = { url: pathToFileURL(path), filename: path, dirname: dirname(path) };
        const code = readFileSync(path, "utf8")
          .replaceAll(THREAD, (_, file: string) => {
            const id = join(own.dirname, file);
            if (!entries.has(id)) this.emitFile({ type: "chunk", id });
            entries.add(id);
            // Somebody may delete the bundle while a node runs.
            return `[${JSON.stringify(launcherOf(id))}, ${JSON.stringify(id)}].find(process.getBuiltinModule("fs").existsSync)`;
          })
          .replaceAll(
            isLibrary(path) ? /\b__(filename|dirname)\b/g : /\bimport\.meta\.(url|filename|dirname)\b/g,
            (_, name: keyof typeof own) => JSON.stringify(own[name]),
          );
        const hasMap = !isLibrary(path) && existsSync(`${path}.map`);
        return { code, map: hasMap ? readFileSync(`${path}.map`, "utf8") : null };
      },
    },
  };
}

/** The loader evaluates a chunk's imports first, so a cycle would never end. */
function checkAcyclic(chunks: readonly OutputChunk[]): void {
  const waiting = new Map(chunks.map(({ fileName, imports }) => [fileName, imports]));
  while (waiting.size > 0) {
    const ready = [...waiting].filter(([, imports]) => !imports.some((name) => waiting.has(name)));
    if (ready.length === 0) {
      throw new Error(`some of these import each other: ${[...waiting.keys()].join(", ")}`);
    }
    for (const [name] of ready) waiting.delete(name);
  }
}

function linesOf({ code, map }: OutputChunk): ChunkLines {
  if (map === null) return { paths: [], lines: [] };
  const { sources, mappings } = map;
  const sourceMap = new SourceMap({ sources, mappings, names: map.names } as SourceMapPayload);
  const lines = code.split("\n").map((text, line) => {
    const entry = sourceMap.findEntry(line, text.length - text.trimStart().length);
    if (!("originalSource" in entry)) return null;
    return [sources.indexOf(entry.originalSource), entry.originalLine + 1, entry.originalColumn + 1] as const;
  });
  return { paths: sources.map((source) => resolve(BUNDLE_FOLDER, source)), lines };
}
