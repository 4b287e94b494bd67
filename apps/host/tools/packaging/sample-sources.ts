import { readFileSync } from "node:fs";
import { join } from "node:path";
import { type Sample, samples } from "../create/samples.ts";
import { type TemplateFile, templateFiles } from "../create/template.ts";
import { partsOf } from "./parts.ts";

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
  readonly starter?: { readonly like: string; readonly doc: string };
}

export function sampleSources(root: string): SampleSource[] {
  const project = templateFiles(join(root, "apps/host/tools/create/project"));
  const filesOf = (folder: string): TemplateFile[] => [
    ...project, // A sample may replace the README.
    ...templateFiles(folder).filter(({ path }) => !/^(package|tsconfig)\.json$/.test(path)),
  ];
  const starters = partsOf(root).flatMap(({ name, folder, peers }): SampleSource[] => {
    if (name === "partitions") return []; // It is no package.
    const { starter } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as StarterManifest;
    if (starter === undefined) return [];
    const needsPeers = Object.keys(peers).length > 0;
    const sample = { example: "starter", doc: starter.doc, needsPeers };
    return [{ like: starter.like, files: filesOf(join(folder, "starter")), starter: sample }];
  });
  const own = Object.entries(samples).map(([like, { example }]) => ({
    like,
    files: filesOf(join(root, "apps/examples", example)),
  }));
  return [...own, ...starters];
}
