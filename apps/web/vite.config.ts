import { fileURLToPath } from "node:url";
import { defaultClientConditions, defineConfig, type UserConfig } from "vite";

const page = fileURLToPath(new URL("page", import.meta.url));

/**
 * `npx vite apps/web` serves the page for development, in front of a running cluster, and updates it when its sources
 * change.
 */
const config: UserConfig = defineConfig({
  root: page,
  resolve: { conditions: ["source", ...defaultClientConditions] },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  build: {
    target: "es2023",
    assetsInlineLimit: 0, // The page's policy does not allow scripts and fonts in data URLs.
    modulePreload: { polyfill: false },
    license: { fileName: "licenses.txt" }, // Licences of the bundled libraries, which they require.
    rolldownOptions: {
      input: {
        exchange: `${page}/exchange.html`,
        contract: `${page}/contract.html`,
        site: `${page}/site.html`,
      },
      // The first load names about fifty files, and their hashes do not compress.
      output: {
        chunkFileNames: "assets/[name]-[hash:6].js",
        assetFileNames: "assets/[name]-[hash:6][extname]",
        // Later parts of the page share these small modules, so each would be a file and a request of the first load.
        codeSplitting: {
          includeDependenciesRecursively: false,
          groups: [{ name: "shared", test: /\/(answered|frame|keep-trying|order-draft)\.ts$/ }],
        },
      },
    },
  },
  server: { proxy: { "/v1": { target: "http://127.0.0.1:8080", ws: true } } },
});
export default config;
