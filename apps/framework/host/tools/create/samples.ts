import { readFileSync } from "node:fs";
import { join } from "node:path";
import { isInstalled, repositoryRoot } from "../../node/application-folder.ts";
import { checkMeaning, NameError, renamed, type TemplateFile, templateFiles } from "./template.ts";

/** A sample that a new project can begin as. */
export interface Sample {
  /** Folder of `apps/examples`, or `starter` in a product's folder. It is also the name that a project replaces. */
  readonly example: string;
  /** Completes "a project like …:". */
  readonly doc: string;
  /** True if it needs the package's peer dependencies. */
  readonly needsPeers?: boolean;
}

/** The framework's samples for `lockstep create --like`. All but the last one are services in one file. */
export const samples: Readonly<Record<string, Sample>> = {
  counter: { example: "counter", doc: "a command, a query and an event" },
  auction: { example: "auction-house", doc: "lots and bids; a late bid extends the bidding" },
  booking: { example: "booking", doc: "rooms that are never booked twice" },
  appointments: { example: "appointments", doc: "an index, a reminder, an outside call and sign-in" },
  wallet: { example: "wallet", doc: "money: accounts, a hold, a payment" },
  classes: { example: "template", doc: "a counter in classes, with its history: for services that grow" },
};

/** Returns the framework's samples, and the starters of the products in the installed package. */
export function allSamples(): Readonly<Record<string, Sample>> {
  const list = join(repositoryRoot, "dist/samples/starters.json");
  return {
    ...samples,
    ...(isInstalled && (JSON.parse(readFileSync(list, "utf8")) as Record<string, Sample>)),
  };
}

/** Sample of a project for which none was named. */
export const DEFAULT_SAMPLE = "classes";

/**
 * Returns a sample with the new name in place of its own.
 *
 * @param given files of the sample; by default those in the installed package
 * @throws NameError
 */
export function sampleFiles(like: string, name: string, given?: readonly TemplateFile[]): TemplateFile[] {
  const all = allSamples();
  if (!Object.hasOwn(all, like)) {
    throw new NameError(`there is no sample ${like}; there are: ${Object.keys(all).join(", ")}`);
  }
  const files = given ?? templateFiles(join(repositoryRoot, "dist/samples", like));
  const { example } = all[like]!;
  if (example === TEMPLATE) checkMeaning(name, files);
  else if (name === "main") throw new NameError("main.ts runs the service: choose another name");
  const withName = (text: string): string =>
    example === TEMPLATE ? renamed(text, name) : renamedFile(text, example, name);
  return files
    .filter(({ path }) => path !== `${example}.numbers.json`) // The first start numbers the service under its own name, as version 1.
    .map(({ path, text }) => ({
      path: path === "gitignore" ? ".gitignore" : withName(path), // npm packs no .gitignore.
      text: withName(path === `${example}.ts` ? text.replace(/^ {2}version: \d+,\n/m, "") : text),
    }));
}

/** Template whose name stands for that of the project everywhere. */
const TEMPLATE = "template";

/** Renames a service in one file where its name is that of the application or a file; other words stay. */
function renamedFile(text: string, example: string, name: string): string {
  return text.replaceAll(new RegExp(`(?<=^|^# |["/\`])${example}(?=$|[."\`])`, "gm"), name);
}
