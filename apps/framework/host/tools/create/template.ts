import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const NAME = /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/;
const NAME_LENGTH_MAX = 40;
/** Generated files: they are made from the contract under its new name. */
const isGenerated = (path: string): boolean => path.endsWith(".sbe.xml");

/** A name that cannot be used; the message gives the reason. */
export class NameError extends Error {
  override readonly name = "NameError";
  readonly code = "BAD_NAME";
}

export interface TemplateFile {
  /** Path relative to the template's folder. */
  readonly path: string;
  readonly text: string;
}

/** Reads the files of a template, without compiled and generated ones. */
export function templateFiles(folder: string): TemplateFile[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .map((entry) => ({ entry, path: join(entry.parentPath, entry.name).slice(folder.length + 1) }))
    .filter(({ entry, path }) => entry.isFile() && !/^(dist|node_modules)\b|tsbuildinfo$/.test(path))
    .filter(({ path }) => !isGenerated(path))
    .map(({ path }) => ({ path, text: readFileSync(join(folder, path), "utf8") }))
    .toSorted((one, other) => (one.path < other.path ? -1 : 1));
}

/** Puts the new name into a text of the template, in all three spellings. */
export function renamed(text: string, name: string): string {
  const pascal = pascalOf(name);
  return text
    .replaceAll(/\btemplate(?=[A-Z])/g, pascal.charAt(0).toLowerCase() + pascal.slice(1))
    .replaceAll("Template", pascal)
    .replaceAll("template", name);
}

/** @throws NameError */
export function checkSpelling(name: string): void {
  if (!NAME.test(name) || name.length > NAME_LENGTH_MAX) {
    throw new NameError(
      `"${name}" is not a valid name for a service: write it in lower case, with hyphens between words, such as coffee-shop`,
    );
  }
}

/** @throws NameError for a name that the template's code uses for something else */
export function checkMeaning(name: string, template: readonly TemplateFile[]): void {
  const pascal = pascalOf(name);
  const isUsed = new RegExp(`\\b(on)?${pascal}(Decoder|Encoder|State)?\\b`);
  if (template.some(({ text }) => isUsed.test(text)) || pascal in globalThis) {
    throw new NameError(
      `${pascal} means something else in the code of a service: choose another name than ${name}`,
    );
  }
}

function pascalOf(name: string): string {
  return name.replaceAll(/(?:^|-)(.)/g, (_, letter: string) => letter.toUpperCase());
}
