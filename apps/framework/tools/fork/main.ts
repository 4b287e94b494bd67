import { spawnSync } from "node:child_process";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { Argument, Command } from "commander";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { keep } from "./keep.ts";
import { products } from "../layers.ts";

/** `npm run keep -- trading`: reduces a fork to one product. */
const program = new Command("npm run keep --")
  .description(
    "Delete all but one product from this clone, with its docs, tests and dependencies. See docs/getting-started/fork.md.",
  )
  .showHelpAfterError()
  .addArgument(new Argument("<product>", "what to keep").choices(Object.keys(products)))
  .action(run);
try {
  program.parse();
} catch (error) {
  if (!(error instanceof CodedError)) throw error;
  console.error(error.message);
  process.exitCode = 1;
}

function run(name: string): void {
  const deleted = keep(repositoryRoot, name);
  for (const [command, ...args] of [
    ["npm", "install", "--no-audit", "--no-fund", "--prefer-offline", "--loglevel=error"], // Removes packages, also from the lock file.
    ["node_modules/.bin/oxfmt", "package.json", "**/package.json", "**/tsconfig*.json"],
  ]) {
    const { status } = spawnSync(command, args, {
      cwd: repositoryRoot,
      stdio: ["ignore", "ignore", "inherit"],
    });
    if (status !== 0) throw new CodedError("NPM_FAILED", `${command} ${args.join(" ")} failed: run it again`);
  }
  console.log(`
Kept ${name}. Deleted: ${deleted.join(", ") || "nothing"}

Next:
  git commit -am "Keep ${name}"
  npm start
  npm test

Until you commit, git restore . brings everything back. docs/getting-started/fork.md shows how to merge later releases.`);
}
