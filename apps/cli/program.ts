import { isDirectory } from "@lockstep/cluster/optional-file";
import { Command } from "commander";
import type { Application } from "@lockstep/host/application";
import { loadApplication, defaultApplicationName } from "@lockstep/host/node/application-folder";
import { ownerOf } from "@lockstep/host/node/files/owner-file";
import { refuseMissingValues } from "@lockstep/host/node/options/missing-values";
import { maskLogins } from "@lockstep/host/node/options/quoted-logins";
import { RELEASE } from "@lockstep/host/node/release";
import { type ApplicationOutline, cachedOutline, cacheOutline, outlineOf } from "./application-outline.ts";
import type { BuildCache } from "./build-cache.ts";
import {
  addCommands,
  addProjectCommands,
  clientGroupOf,
  type CommandGroup,
  groupsOf,
  PROJECT_COMMANDS,
} from "./command-modules.ts";
import { addNameOptions, namesGiven } from "./input/name-options.ts";
import { NamedCluster } from "./connection/named-cluster.ts";
import { clusterDirectoryIn } from "./node-data/node-directory.ts";
import { refusePastedWords } from "./input/pasted-words.ts";
import { EarlyExit, terminal } from "./output/terminal.ts";

/**
 * Makes the program for this command line. It loads the module of the called command, or those of all.
 *
 * @param cache without it, the application is loaded for every command
 */
export async function makeProgram(args: readonly string[], cache?: BuildCache): Promise<Command> {
  refusePastedWords(args);
  const called = readAhead(args);
  const isForProject = [...PROJECT_COMMANDS, "--version", "-V"].includes(called.command ?? "");
  const loaded = isForProject ? undefined : await load(applicationOf(called), called.subject, cache);
  const program = addNameOptions(new Command("lockstep"), loaded?.application)
    .description("Run a Lockstep cluster, send it requests, and read its log.")
    .configureHelp({ showGlobalOptions: true })
    .showHelpAfterError();
  // After a command, `--version` may name a field of a request.
  if (/^(-|help$)/.test(called.command ?? "help")) {
    program.version(RELEASE, "-V, --version", "print Lockstep's version");
  }
  if (loaded === undefined) {
    await addProjectCommands(program);
  } else {
    const { application, groups, outline } = loaded;
    await addCommands(
      program,
      groups,
      async (isClient) =>
        new NamedCluster(isClient ? await outline() : application, () => namesGiven(program)),
    );
  }
  refuseMissingValues(program);
  useTerminal(program, args);
  pointToHelp(program.commands, "lockstep");
  program.showHelpAfterError("lockstep --help lists all commands");
  return program;
}

interface Loaded {
  /** Only the outline if all modules of the groups are clients. */
  readonly application: Application | ApplicationOutline;
  readonly outline: () => Promise<ApplicationOutline>;
  readonly groups: readonly CommandGroup[];
}

async function load(
  name: string,
  command: string | undefined,
  cache: BuildCache | undefined,
): Promise<Loaded> {
  let known = cache && cachedOutline(cache, name);
  const outline = async (): Promise<ApplicationOutline> => {
    if (known !== undefined) return known;
    known = await outlineOf(await loadApplication(name), name);
    if (cache !== undefined) cacheOutline(cache, known);
    return known;
  };
  const group =
    known === undefined || command === undefined ? undefined : await clientGroupOf(known, command);
  if (group !== undefined) return { application: known!, outline, groups: [group] };
  const application = await loadApplication(name);
  return { application, outline, groups: groupsOf(application, command) };
}

/** Makes commander write to the call's terminal, and throw where it would end the process. */
function useTerminal(command: Command, args: readonly string[]): void {
  const { stdout, stderr } = terminal();
  command
    .exitOverride(({ exitCode }) => {
      throw new EarlyExit(exitCode);
    })
    .configureOutput({
      writeOut: (text) => stdout.write(text),
      writeErr: (text) => stderr.write(maskLogins(text, args)),
    });
  for (const each of command.commands) useTerminal(each, args);
}

/** Points to the help after an error; printing all of it would push the error off the screen. */
function pointToHelp(commands: readonly Command[], path: string): void {
  for (const command of commands) {
    const name = `${path} ${command.name()}`;
    command.showHelpAfterError(`Usage: ${name} ${command.usage()}\n${name} --help shows the details`);
    pointToHelp(command.commands, name);
  }
}

interface Called {
  readonly app?: string;
  readonly data?: string;
  readonly command: string | undefined;
  /** The command, or the one that `help` is asked about. */
  readonly subject?: string | undefined;
}

/** Parses the name of the application and the command first, because the other options depend on them. */
function readAhead(args: readonly string[]): Called {
  const program = addNameOptions(new Command())
    .helpOption(false)
    .allowUnknownOption()
    .allowExcessArguments()
    .exitOverride()
    .configureOutput({ writeErr: () => {} });
  try {
    program.parse(args, { from: "user" });
  } catch {
    return { command: undefined }; // The complete program reports the mistake.
  }
  const [command, next] = program.args;
  return {
    ...program.opts<Omit<Called, "command">>(),
    command,
    subject: command === "help" ? next : command,
  };
}

/**
 * Returns the named application, else the one whose logs are in the named data directory.
 *
 * @throws Error if both are given and differ: another application's services would misread the logs
 */
function applicationOf({ app, data }: Called): string {
  // Some commands take a file, such as a capture.
  const owner = data !== undefined && isDirectory(data) ? ownerOf(clusterDirectoryIn(data)) : undefined;
  if (app !== undefined && owner !== undefined && app !== owner) {
    throw new Error(`${data} holds logs of ${owner}, not of ${app}: use --app ${owner}`);
  }
  return app ?? owner ?? defaultApplicationName();
}
