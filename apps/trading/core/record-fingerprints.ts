// Last step of `npm run generate`, after the tests that compare the core with the classes have passed.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { takeFingerprints } from "./mirrored-code.ts";

const path = "apps/trading/core/fingerprints.ts";
const lines = Object.entries(takeFingerprints()).map(([source, print]) => `  "${source}": "${print}",\n`);
writeFileSync(
  join(repositoryRoot, path),
  `// Written by \`npm run generate\`. Do not edit; after a merge conflict, take either side and run it again.
export const fingerprints: Readonly<Record<string, string>> = {
${lines.join("")}};
`,
);
console.log(`Recorded ${lines.length} files in ${path}.`);
