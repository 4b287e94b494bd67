import { parseSync, type Span, type StaticExportEntry, type StaticImport } from "oxc-parser";

const IMPORT = "__importModule";
const DEFAULT = "__defaultExport";
const EXPORT_DEFAULT = "export default";

/**
 * Rewrites an ES module of the bundler as an async function that takes `import()` and returns the exports. Every line
 * keeps its number.
 *
 * Imports become constants, so they are no live bindings: a variable that is assigned later cannot be exported.
 *
 * @param chunk with each `export { … }` on a line of its own
 * @param url for `import.meta.url`
 * @throws Error if the module needs a live binding
 */
export function chunkFunction(chunk: string, url: string): string {
  const code = chunk.trimEnd().replaceAll(/^#!.*|export \{\};$/g, "");
  const { module } = parseSync("chunk.js", code);
  const exported = module.staticExports.flatMap(({ entries }) => entries);
  const edits: (readonly [Span, string])[] = [
    ...module.staticImports.map((each) => [each, importText(each)] as const),
    ...exported.map((each) => exportEdit(code, each)),
    ...module.dynamicImports.map(({ start }) => [{ start, end: start + "import".length }, IMPORT] as const),
    ...module.importMetas.map((each) => [each, `(${JSON.stringify({ url })})`] as const),
  ];
  let body = "";
  let copied = 0;
  for (const [{ start, end }, text] of edits.toSorted(([one], [other]) => one.start - other.start)) {
    body += code.slice(copied, start) + text;
    copied = end;
  }
  body += code.slice(copied);
  const variables = new Set(code.match(/(?<=^let )[\w$]+/gm));
  const members = exported.map((each) => exportText(code, each, variables));
  return `(async function (${IMPORT}) { "use strict"; ${body}\nreturn { ${members.join(", ")} }; })`;
}

/** Removes the statement of an export, or turns `export default` into a constant. */
function exportEdit(code: string, entry: StaticExportEntry): readonly [Span, string] {
  const start = code.lastIndexOf("\n", entry.start) + 1;
  return code.startsWith(EXPORT_DEFAULT, start)
    ? [{ start, end: start + EXPORT_DEFAULT.length }, `const ${DEFAULT} =`]
    : [{ start, end: code.indexOf(";", entry.end - 1) + 1 }, ""];
}

const imported = (specifier: string): string => `(await ${IMPORT}(${JSON.stringify(specifier)}))`;

function importText({ moduleRequest, entries }: StaticImport): string {
  const module = imported(moduleRequest.value);
  const names = entries.filter(({ importName }) => String(importName.kind) !== "NamespaceObject");
  const namespace = entries.find((entry) => !names.includes(entry));
  const pattern = names.map(
    ({ importName, localName }) => `${importName.name ?? "default"}: ${localName.value}`,
  );
  return `const { ${pattern.join(", ")} } = ${module}${namespace ? `, ${namespace.localName.value} = ${module}` : ""};`;
}

function exportText(code: string, entry: StaticExportEntry, variables: ReadonlySet<string>): string {
  const { moduleRequest, importName, localName, exportName } = entry;
  if (variables.has(localName.name!)) throw new Error(`${localName.name} is exported, but is not a constant`);
  const name = exportName.name ?? "default";
  if (moduleRequest === null) return `${name}: ${localName.name ?? DEFAULT}`;
  // The parser describes the export of an imported name as if it had that import's `from`.
  if (moduleRequest.end < entry.start) return `${name}: ${code.slice(entry.start, entry.end).split(" ")[0]}`;
  const module = imported(moduleRequest.value);
  return importName.name === null ? `...${module}` : `${name}: ${module}.${importName.name}`;
}
