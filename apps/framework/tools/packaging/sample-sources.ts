import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Sample, samples } from "@lockstep/host/tools/create/samples";
import { type TemplateFile, templateFiles } from "@lockstep/host/tools/create/template";
import { partsOf } from "../parts.ts";

/** A sample of `npx lockstep create`: an application, with a project's files around it. */
export interface SampleSource {
  /** Name after `--like`. */
  readonly like: string;
  readonly files: readonly TemplateFile[];
  /** Undefined for one of the framework's own samples. */
  readonly starter?: Sample;
}

/** Member of a product's `package.json` that offers its folder `starter` as a sample. */
interface StarterManifest {
  readonly starter?: {
    readonly like: string;
    readonly doc: string;
    /** Files of its folder `extensions` that are samples too, by name. */
    readonly extensions?: Readonly<Record<string, ExtensionSample>>;
  };
}

interface ExtensionSample {
  readonly doc: string;
  /** Path of its scenarios in the product's folder. */
  readonly test: string;
  /** For the project's README. */
  readonly firstStep: string;
}

export function sampleSources(root: string): SampleSource[] {
  const project = templateFiles(join(root, "apps/framework/host/tools/create/project"));
  const filesOf = (folder: string): TemplateFile[] => [
    ...project, // A sample may replace the README.
    ...templateFiles(folder).filter(({ path }) => !/^(package|tsconfig)\.json$/.test(path)),
  ];
  const starters = partsOf(root).flatMap(({ folder, peers }): SampleSource[] => {
    if (!existsSync(join(folder, "starter"))) return [];
    const { starter } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as StarterManifest;
    if (starter === undefined) return [];
    const needsPeers = Object.keys(peers).length > 0;
    const sample = { example: "starter", doc: starter.doc, needsPeers };
    const files = filesOf(join(folder, "starter"));
    const extended = Object.entries(starter.extensions ?? {}).map(([like, extension]) => ({
      like,
      files: withExtension(files, folder, like, extension),
      starter: { ...sample, doc: extension.doc },
    }));
    return [{ like: starter.like, files, starter: sample }, ...extended];
  });
  const own = Object.entries(samples).map(([like, { example }]) => ({
    like,
    files: filesOf(join(root, "apps/examples", example)),
  }));
  return [...own, ...starters];
}

/** Adds an extension to a product's starter, with its numbers and screens. Its scenarios replace the starter's. */
function withExtension(
  starter: readonly TemplateFile[],
  folder: string,
  name: string,
  { test, firstStep }: ExtensionSample,
): TemplateFile[] {
  const read = (path: string): string => readFileSync(join(folder, path), "utf8");
  const ui = `${name}-ui.tsx`;
  const hasUi = existsSync(join(folder, "extensions", ui));
  const own = [`${name}.ts`, `${name}.numbers.json`, ...(hasUi ? [ui] : [])];
  const exported = name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  const edits: Readonly<Record<string, (text: string) => string>> = {
    "application.ts": (text) =>
      text
        .replace("\n\n", `\nimport { ${exported} } from "./${name}.ts";\n\n`)
        .replace("],\n", `, ${exported}],\n${hasUi ? `  ui: ["./${ui}"],\n` : ""}`),
    "README.md": (text) =>
      text.replace(
        "\n\n|",
        `\n\nThe extension is \`${name}.ts\`, and \`npx lockstep dev\` reloads it on every save. ${firstStep}\n\n|`,
      ),
  };
  return [
    ...starter
      .filter(({ path }) => !path.startsWith("test/"))
      .map(({ path, text }) => ({ path, text: edits[path]?.(text) ?? text })),
    ...own.map((path) => ({ path, text: read(`extensions/${path}`) })),
    { path: `test/${name}.test.ts`, text: read(test).replaceAll(/"(\.\.\/){1,3}extensions\//g, '"../') },
  ];
}
