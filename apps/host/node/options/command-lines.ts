import { isInstalled, usualApplication } from "../application-folder.ts";
import type { Application } from "../../application.ts";

/** Returns the shell command that starts the application with some options. */
export function startCommandOf(application: Application, options: string): string {
  const { name, startCommand = `npm run ${name}` } = application;
  return isInstalled ? `${toolCommandOf(application)} start ${options}` : `${startCommand} -- ${options}`;
}

/** Command that starts the default application. */
export const usualStartCommand: string = isInstalled ? "npx lockstep start" : "npm start";

/** Command that calls the command line tool for an application. */
export function toolCommandOf({ name }: Pick<Application, "name">): string {
  const tool = isInstalled ? "npx lockstep" : "npm run lockstep --";
  return name === usualApplication() ? tool : `${tool} --app ${name}`;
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
