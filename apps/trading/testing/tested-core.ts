import { fingerprints } from "../core/fingerprints.ts";
import { editedFiles } from "../core/mirrored-code.ts";

/** Tests and simulations leave out an outdated core, as nodes do. CI and `npm run generate` set `REQUIRE_CORE`. */
export const isCoreTested: boolean =
  process.env["REQUIRE_CORE"] === "1" || editedFiles(fingerprints).length === 0;
