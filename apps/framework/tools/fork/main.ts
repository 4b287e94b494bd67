import { spawnSync } from "node:child_process";
import { extname } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Argument, Command } from "commander";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { type Choices, keep } from "./keep.ts";
import { type Option, options, products } from "../layers.ts";
import { optionsOf } from "./plan.ts";

/** `npm run keep -- trading`: reduces a fork to one product. */
const program = new Command("npm run keep --")
  .description(
    "Delete all but one product from this clone, with its docs, tests and dependencies. See docs/getting-started/fork.md.",
  )
  .showHelpAfterError()
  .addArgument(new Argument("<product>", "what to keep").choices(Object.keys(products)))
  .option(
    "--without <parts...>",
    "also delete these, separated by commas or spaces; later runs remember them",
    (text: string, before: string[] | undefined) => [
      ...(before ?? []),
      ...text
        .toLowerCase()
        .split(/[,\s]+/)
        .filter(Boolean),
    ],
  )
  .option(
    "--name <name>",
    "name of your venue, for the web UI, the API reference, emails, the README and the package",
  )
  .option(
    "--with-past",
    "keep the rules of earlier versions, to open data that has run them; later runs remember it",
  )
  .addHelpText("after", `\nParts:\n${tableOf(Object.keys(options) as Option[])}`)
  .action(run);
try {
  program.parse();
} catch (error) {
  if (!(error instanceof CodedError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

function run(name: string, choices: Choices): void {
  const { deleted, without, added, oldestVersions, edited } = keep(repositoryRoot, name, choices);
  for (const [command, ...args] of [
    ["npm", "install", "--no-audit", "--no-fund", "--prefer-offline", "--loglevel=error"], // Removes packages, also from the lock file.
    // Folding may leave only the types of an import in use.
    ...(edited.length > 0
      ? [["node_modules/.bin/oxlint", "--fix", "-A", "all", "-D", "consistent-type-imports", ...edited]]
      : []),
    ["node_modules/.bin/oxfmt", "package.json", "**/package.json", "**/tsconfig*.json", ...edited],
  ]) {
    const { status } = spawnSync(command, args, {
      cwd: repositoryRoot,
      stdio: ["ignore", "ignore", "inherit"],
    });
    if (status !== 0) throw new CodedError("NPM_FAILED", `${command} ${args.join(" ")} failed: run it again`);
  }
  const folders = deleted.filter((path) => extname(path) === "");
  const files = deleted.length - folders.length;
  const offered = optionsOf(name).filter((option) => !without.includes(option));
  const versions = Object.entries(oldestVersions ?? {}).map((entry) => entry.join(" "));
  const paragraphs = [
    `Kept ${name}${without.length > 0 ? `, without ${without.join(", ")}` : ""}. ` +
      `Deleted: ${[...folders, ...(files > 0 ? [`single files: ${files}`] : [])].join(", ") || "nothing"}`,
    ...(versions.length > 0
      ? [`This fork begins with these versions, and opens no data of earlier ones: ${versions.join(", ")}.`]
      : []),
    ...added.flatMap((option) => options[option].warning ?? []),
    ...(offered.length > 0
      ? [`To delete more, run it again with --without and any of these:\n${tableOf(offered)}`]
      : []),
  ];
  console.log(`
${paragraphs.join("\n\n")}

Next:
  git commit -am "Keep ${name}"
  npm start
  npm run test:product

Until you commit, git restore . brings everything back. docs/getting-started/fork.md shows how to merge later releases.`);
}

function tableOf(names: readonly Option[]): string {
  return names.map((name) => `  ${name.padEnd(17)}${options[name].doc}`).join("\n");
}
