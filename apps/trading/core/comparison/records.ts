import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import type { Fingerprints } from "../mirrored-code.ts";
import type { EditedModule } from "./edited-module.ts";
import type { RecordedStatement } from "./statements.ts";

const FINGERPRINTS = join(repositoryRoot, "apps/trading/core/fingerprints.ts");
/** One line for each file: its path, and then `digest.trait.trait…` for each statement. */
const STATEMENTS = join(repositoryRoot, "apps/trading/core/compared-statements.txt");
const HEADING =
  "// Written by `npm run generate`. Do not edit; after a merge conflict, take either side and run it again.\n";

/** Reads the statements with which the core was last compared, by source file. */
export function readStatements(): Map<string, RecordedStatement[]> {
  const lines = readFileSync(STATEMENTS, "utf8").trimEnd().split(/\r?\n/).slice(1);
  return new Map(
    lines.map((line) => {
      const [source, ...words] = line.split(" ");
      return [
        source,
        words.map((word) => word.split(".")).map(([digest, ...traits]) => ({ digest, traits })),
      ];
    }),
  );
}

/** Declares that the core mirrors these modules, so that nodes use it. */
export function writeRecords(fingerprints: Fingerprints, modules: readonly EditedModule[]): void {
  const lines = modules.map(({ source, statements }) =>
    [source, ...statements.map(({ digest, traits }) => [digest, ...traits].join("."))].join(" "),
  );
  writeFileSync(STATEMENTS, `${HEADING}${lines.join("\n")}\n`);
  const rows = Object.entries(fingerprints).map(([source, print]) => `  "${source}": "${print}",\n`);
  writeFileSync(
    FINGERPRINTS,
    `${HEADING}export const fingerprints: Readonly<Record<string, string>> = {\n${rows.join("")}};\n`,
  );
}
