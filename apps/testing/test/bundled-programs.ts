import { existsSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { build, type Plugin } from "rolldown";

/*
 * The slow tests start hundreds of nodes, threads and CLIs, and each would spend most of its start on finding and reading
 * modules. So a run bundles the compiled programs once, and `Program` starts those.
 *
 * A thread must take all of Lockstep from the bundle or none of it, or it would have two copies of each class. Therefore
 * applications and threads are entries too, and an import by a computed URL prefers the bundle. `import.meta` still names
 * the compiled file, so that a module finds the files around it.
 */

const root = resolve(import.meta.dirname, "../../..");
const THREAD = /compiledBeside\(import\.meta\.url, "([\w-]+\.js)"\)/g;
const COMPUTED_IMPORT = /\bimport\((?!")/g;

/** Vitest's global setup. @returns its teardown */
export default async function bundlePrograms(): Promise<() => void> {
  const directory = mkdtempSync(join(tmpdir(), "lockstep-bundle-"));
  writeFileSync(join(directory, "package.json"), '{ "type": "module" }');
  symlinkSync(join(root, "node_modules"), join(directory, "node_modules")); // Scripts take the bundle for a checkout.
  const programs = ["apps", "apps/examples", "apps/examples/upgrade/dist"]
    .flatMap((place) => readdirSync(join(root, place)).map((name) => ({ name, folder: join(place, name) })))
    .map(({ name, folder }) => ({ name, folder: folder.includes("/dist/") ? folder : join(folder, "dist") }))
    .filter(({ folder }) => existsSync(join(root, folder, "main.js")))
    .flatMap(({ name, folder }) => ["main", "application", name].map((file) => join(folder, `${file}.js`)))
    .filter((path) => existsSync(join(root, path)));
  await build({
    input: Object.fromEntries(programs.map((path) => [path, join(root, path)])),
    platform: "node",
    tsconfig: false,
    treeshake: false,
    logLevel: "silent",
    preserveEntrySignatures: "allow-extension",
    plugins: [ownModules(directory)],
    output: { dir: directory, entryFileNames: "[name]", keepNames: true, comments: false },
  });
  process.env["TEST_BUNDLE"] = directory;
  return () => rmSync(directory, { recursive: true });
}

function ownModules(directory: string): Plugin {
  const quoted = JSON.stringify;
  const importBundled = `
    function importBundled(url) {
      const bundled = String(url).replace(${quoted(pathToFileURL(root))}, ${quoted(pathToFileURL(directory))});
      return import(process.getBuiltinModule("fs").existsSync(new URL(bundled, "file:")) ? bundled : url);
    }`;
  return {
    name: "lockstep:own-modules",
    resolveId: {
      filter: { id: { exclude: /^([./]|node:|@lockstep\/)/ } },
      async handler(specifier, importer, options) {
        const found = await this.resolve(specifier, importer, options);
        const isLibrary = found !== null && /\/node_modules\/(?!lockstep\/)/.test(found.id);
        return isLibrary ? { id: pathToFileURL(found.id).href, external: true } : found;
      },
    },
    transform: {
      filter: { code: /\bimport[.(]/ },
      handler(code, path) {
        const meta = { url: pathToFileURL(path), filename: path, dirname: dirname(path) };
        const changed = code
          .replaceAll(THREAD, (_, file: string) => {
            const id = join(meta.dirname, file);
            const fileName = relative(root, id);
            this.emitFile({ type: "chunk", id, fileName });
            return quoted(join(directory, fileName));
          })
          .replaceAll(COMPUTED_IMPORT, "importBundled(")
          .replaceAll(/\bimport\.meta\.(url|filename|dirname)/g, (_, name: "url") => quoted(meta[name]));
        return changed.includes("importBundled(") ? changed + importBundled : changed;
      },
    },
  };
}
