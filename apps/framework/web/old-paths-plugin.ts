import { readFileSync } from "node:fs";
import type { Plugin } from "vite";

const TABLE = new URL("../tools/old-paths/generated/forwarded-paths.txt", import.meta.url);

/** Resolves a fork's imports of moved modules. Vite and Vitest read sources, and miss the forwarding files in `dist`. */
export function oldPathsPlugin(): Plugin {
  const rows = readFileSync(TABLE, "utf8").match(/^[^#\n].*/gm) ?? [];
  const presentPaths = new Map(rows.map((row) => row.split(" ", 2) as [old: string, present: string]));
  return {
    name: "lockstep:old-paths",
    enforce: "pre",
    resolveId: {
      filter: { id: /^@?lockstep\// },
      handler(specifier, importer) {
        const path = presentPaths.get(specifier.slice(specifier.indexOf("/") + 1));
        return path === undefined ? null : this.resolve(`@lockstep/${path}`, importer);
      },
    },
  };
}
