import { existsSync, globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { parseSync } from "oxc-parser";
import { build } from "rolldown";
import { startChunks, THREAD, withOriginalLocation } from "../bundle/joining.ts";

const CHUNKS = "chunks";
/** Prefix of a made-up module that exports what a joined one does, and takes its path. */
const FACADE = "\0facade:";
/** Modules that a node loads at its start, for a project or for the demo. */
const START_STEPS = [
  "public/index.js",
  "host/run-application.js",
  "host/application-node.js",
  "gateway/gateway.js",
  "exchange/application.js",
];
/** Other modules with which a program or a part of it begins. */
const ROOTS = [
  "public/**/*.js",
  "*/{main,application,feature}.js",
  // The CLI's clients of a running cluster, which must not get the application with a chunk.
  "cli/{program,connection/native-client}.js",
  "cli/commands/*/{status,effects,keyring,request}-commands.js",
  "*/cli/{commands,{ticket,market,trading-list,calendar}-commands,{announce,takings}-command}.js",
];

/**
 * Joins the modules that a node of the installed package loads at its start, as a clone's bundle does.
 *
 * Invariant: every module keeps its path. A joined one only exports what is now in its chunk, so each class exists once, whichever
 * way a thread, a dynamic import or a project reaches it. Libraries stay outside, because the project installs them.
 */
export async function bundlePackage(dist: string): Promise<void> {
  const pathsOf = (patterns: readonly string[]): string[] =>
    globSync(patterns, { cwd: dist }).map((path) => join(dist, path));
  const codes = new Map(pathsOf(["**/*.js"]).map((path) => [path, readFileSync(path, "utf8")]));
  const threads = codes
    .entries()
    .flatMap(([module, code]) => code.matchAll(THREAD).map(([, file]) => join(dirname(module), file!)));
  const imports = new Map(codes.entries().map(([module, code]) => [module, staticImportsOf(module, code)]));
  const steps = pathsOf(START_STEPS);
  const roots = [...steps, ...pathsOf(ROOTS), ...threads];
  const chunks = startChunks(roots, steps, (module) => imports.get(module) ?? []);

  const fromChunk = (path: string): string => relative(join(dist, CHUNKS), path);
  const { output } = await build({
    input: Array.from(chunks.keys(), (module) => FACADE + module),
    platform: "node",
    tsconfig: false,
    treeshake: false,
    preserveEntrySignatures: "allow-extension",
    makeAbsoluteExternalsRelative: false,
    logLevel: "silent",
    write: false,
    plugins: [
      {
        name: "lockstep:package",
        resolveId(specifier, importer) {
          if (importer === undefined || importer.startsWith(FACADE)) return specifier;
          if (specifier.startsWith("\0")) return null;
          if (!specifier.startsWith(".")) return { id: specifier, external: true };
          const path = join(dirname(importer), specifier);
          return chunks.has(path) ? path : { id: fromChunk(path), external: true };
        },
        load(path) {
          if (path.startsWith(FACADE)) return facadeOf(path.slice(FACADE.length), codes);
          if (!chunks.has(path)) return null;
          const map = existsSync(`${path}.map`) ? readFileSync(`${path}.map`, "utf8") : null;
          return { code: withOriginalLocation(codes.get(path)!, fromChunk(path)), map };
        },
      },
    ],
    output: {
      dir: dist,
      entryFileNames: ({ facadeModuleId }) => relative(dist, facadeModuleId!.slice(FACADE.length)),
      chunkFileNames: `${CHUNKS}/[name].js`,
      codeSplitting: {
        groups: [{ name: (path) => chunks.get(path), includeDependenciesRecursively: false }],
      },
      keepNames: true,
      comments: false,
      sourcemap: true,
    },
  });
  for (const module of chunks.keys()) rmSync(`${module}.map`, { force: true });
  mkdirSync(join(dist, CHUNKS));
  for (const file of output) {
    const isMisplaced = file.type === "chunk" && file.isEntry && file.moduleIds.some((id) => chunks.has(id));
    if (isMisplaced) {
      throw new Error(`${file.fileName} has the code of a chunk, whose paths would be wrong there`);
    }
    writeFileSync(join(dist, file.fileName), file.type === "chunk" ? file.code : file.source);
  }
}

/** Lists the package's own modules that one imports or exports from. */
function staticImportsOf(module: string, code: string): string[] {
  const { staticImports, staticExports } = parseSync(module, code).module;
  return [...staticImports, ...staticExports.flatMap(({ entries }) => entries)].flatMap(({ moduleRequest }) =>
    moduleRequest?.value.startsWith(".") ? join(dirname(module), moduleRequest.value) : [],
  );
}

function facadeOf(module: string, codes: ReadonlyMap<string, string>): string {
  const lists = ["*", ...(/^export default /m.test(codes.get(module)!) ? ["{ default }"] : [])];
  return lists.map((list) => `export ${list} from ${JSON.stringify(module)};`).join("\n");
}
