import { fileURLToPath } from "node:url";
import { defaultClientConditions, defineConfig, type Plugin, type UserConfig } from "vite";
import { screenEntries, scriptEntries } from "./page-sources.ts";

const page = fileURLToPath(new URL("page", import.meta.url));

const client = fileURLToPath(new URL("../../../gateway/client", import.meta.url));

/** True for modules of the framework, except those that start a page, that only the contracts' page has, or later parts. */
const isOfShell = (id: string): boolean =>
  (id.startsWith(client) && !/(index|http-client|no-answer)\.ts$/.test(id)) ||
  (id.startsWith(page) && !/^.(index|contract)\b|\.entry\.ts$|confirm-button/.test(id.slice(page.length)));

/** Adds the screens of all features to the page in development, as a node does for those of its application. */
const allScreens: Plugin = {
  name: "all-screens",
  apply: "serve",
  transformIndexHtml: (_html, { path }) =>
    !path.endsWith("/index.html")
      ? []
      : Object.values(screenEntries()).map((file) => ({
          tag: "script",
          attrs: { type: "module", src: `/@fs${file}` },
          injectTo: "head-prepend",
        })),
};

/**
 * `npx vite apps/framework/web` serves the page at `/page/` for development, in front of a running cluster, and updates it when its sources
 * change.
 */
const config: UserConfig = defineConfig({
  root: page,
  plugins: [allScreens],
  resolve: { conditions: ["source", ...defaultClientConditions] },
  define: { "globalThis.process": "undefined" }, // Drops the client library's code for Node.
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  build: {
    target: "es2023",
    assetsInlineLimit: 0, // The page's policy does not allow scripts and fonts in data URLs.
    modulePreload: {
      polyfill: false,
      // A later part need not name the scripts of the first load again.
      resolveDependencies: (_file, files, { hostType }) =>
        hostType === "html"
          ? files
          : files.filter((file) => !/\/(shell|rolldown-runtime)-\w{7}\.js$/.test(file)),
    },
    license: { fileName: "licenses.txt" }, // Licences of the bundled libraries, which they require.
    manifest: "manifest.json",
    rolldownOptions: {
      // Otherwise the first load would have all that the index of a client exports.
      treeshake: { moduleSideEffects: (id) => !/\/(gateway|apps\/[^/]+)\/client\//.test(id) },
      preserveEntrySignatures: "allow-extension", // Projects import the exports of the UI kit.
      input: {
        index: `${page}/index.html`,
        contract: `${page}/contract.html`,
        ...screenEntries(),
        ...scriptEntries(),
      },
      // The first load names about fifty files, and their hashes hardly compress.
      output: {
        hashCharacters: "hex",
        chunkFileNames: "assets/[name]-[hash:7].js",
        assetFileNames: "assets/[name]-[hash:7][extname]",
        // Later parts share many small modules with the first load, in which each would be a file and a request. So
        // the first load has one file for the framework and one for each feature, each with all that it imports.
        codeSplitting: {
          groups: [
            { name: "shell", tags: ["$initial"], test: isOfShell },
            ...Object.entries(screenEntries()).map(([name, path]) => ({
              name,
              test: (id: string) => id === path,
            })),
          ],
        },
      },
    },
  },
  server: { proxy: { "/v1": { target: "http://127.0.0.1:8080", ws: true } } },
});
export default config;
