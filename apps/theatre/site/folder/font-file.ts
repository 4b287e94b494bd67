import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import type pdfkit from "pdfkit";
import type { FolderReader } from "./folder-reader.ts";
import { readListed } from "../folder-error.ts";

/** Prints a line in a font, because one that the PDF library cannot embed would stop all tickets. @returns its path */
export function checkedFont(reader: FolderReader, path: string): string | undefined {
  const content = readListed(path, () => readFileSync(path));
  try {
    // Loaded only for a venue with a font of its own.
    const Document = createRequire(import.meta.url)("pdfkit") as typeof pdfkit;
    new Document().font(content).text("Row A, Seat 12").end();
    return path;
  } catch (error) {
    return reader.report(path, `tickets cannot be printed in this font: ${(error as Error).message}`);
  }
}
