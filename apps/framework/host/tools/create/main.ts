import { spawnSync } from "node:child_process";
import { Command } from "commander";
import { repositoryRoot } from "../../node/application-folder.ts";
import { writeService } from "./new-service.ts";
import { NameError } from "./template.ts";

/** `npm run create -- NAME`: writes a new application that compiles, passes its test and runs. */
const program = new Command("npm run create --")
  .description("Generate a ready-to-run service: a contract, a model, a service and a test.")
  .showHelpAfterError()
  .argument("<name>", "in lowercase with hyphens, such as coffee-shop")
  .action(create);
try {
  program.parse();
} catch (error) {
  if (!(error instanceof NameError)) throw error;
  program.error(error.message);
}

function create(name: string): void {
  const { folder, schemaId, files } = writeService(repositoryRoot, name);
  run("node_modules/.bin/vitest", "run", "domain/contract/test/messages.test.ts", "--update", "-t", "fresh");
  run("node_modules/.bin/oxfmt", folder);
  run("npm", "install", "--no-audit", "--no-fund", "--prefer-offline"); // Links the workspace; nothing is fetched.
  const next = [
    [`npm test -w ${folder}`, "its test"],
    [`npm run ${name}`, "a cluster of three, with HTTP, WebSocket and documentation"],
    ["npm run generate", "after changing a contract, for clients in other languages"],
  ];
  const width = Math.max(...next.map(([command]) => command!.length)) + 4;
  console.log(`
${name} is a service now, with schema id ${schemaId}:

${files.map((file) => `  ${file}`).join("\n")}
  ${folder}/….sbe.xml   generated from the contracts

Next:
${next.map(([command, what]) => `  ${command!.padEnd(width)}${what}`).join("\n")}

docs/building/services-in-classes.md builds a service step by step.
`);
}

/** Runs a command and shows its output only if it failed. */
function run(command: string, ...args: readonly string[]): void {
  const { status, stdout, stderr } = spawnSync(command, args, { cwd: repositoryRoot, encoding: "utf8" });
  if (status === 0) return;
  throw new Error(`${command} ${args.join(" ")} ended with ${status}:\n${stdout}${stderr}`);
}
