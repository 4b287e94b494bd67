import { existsSync } from "node:fs";
import { join } from "node:path";
import { isInstalled, repositoryRoot, defaultApplicationName } from "../application-folder.ts";
import type { Application } from "../../application.ts";

/** Only a clone can run npm's scripts. The image has a clone's layout without them, and the CLI on its path. */
const hasScripts = existsSync(join(repositoryRoot, "apps/framework/tools/run.sh"));
const CLI = hasScripts ? "npm run lockstep --" : isInstalled ? "npx lockstep" : "lockstep";

/** Returns the shell command that starts the application with some options. */
export function startCommandOf(
  application: Pick<Application, "name" | "startCommand">,
  options: string,
): string {
  const { name, startCommand = `npm run ${name}` } = application;
  return hasScripts ? `${startCommand} -- ${options}` : `${toolCommandOf(application)} start ${options}`;
}

/** Command that starts the default application. */
export const defaultStartCommand: string = hasScripts ? "npm start" : `${CLI} start`;

export function defaultStartCommandWith(options: string): string {
  return `${defaultStartCommand}${hasScripts ? " --" : ""} ${options}`;
}

/** Command that calls the command line tool for an application. */
export function toolCommandOf({ name }: Pick<Application, "name">): string {
  return name === defaultApplicationName() ? CLI : `${CLI} --app ${name}`;
}

/** Returns the arguments of this process as shell words, without some of the options and their values. */
export function givenWithout(options: readonly string[]): string[] {
  const given = process.argv.slice(2);
  return given
    .filter((each, at) => !options.includes(each.split("=")[0]!) && !options.includes(given[at - 1] ?? ""))
    .map(shellWord);
}

/** Quotes text as one word of a shell command, so that printed commands can be copied even with blanks and quotes. */
export function shellWord(text: string): string {
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
