import { inspect } from "node:util";
import type { LockstepError } from "@lockstep/gateway/client";
import type { Command } from "commander";
import type { BuildCache } from "./build-cache.ts";
import { shownText } from "./output/terminal-text.ts";
import {
  EarlyExit,
  printError,
  setExitCode,
  type Terminal,
  terminal,
  withTerminal,
} from "./output/terminal.ts";

/**
 * Runs one command line. Calls may overlap; they share the environment and the working directory of this process.
 *
 * `start`, `create`, `dev`, `fix`, `backtest` and `replay --break-at` need a process of their own, because they take
 * over its signals, input, globals or debugger.
 *
 * @param args the words after `lockstep`
 * @param cache spares most commands the loading of the application
 * @returns the exit code, which a failure also leaves in `io`
 */
export async function runCli(args: readonly string[], io: Terminal, cache?: BuildCache): Promise<number> {
  await withTerminal(io, () => run(args, cache).catch(report));
  return Number(io.exitCode ?? 0);
}

/** True if a command line asks for the list of commands of the default application. */
export function isDefaultHelp(args: readonly string[]): boolean {
  const isNamed = ["LOCKSTEP_APP", "LOCKSTEP_DATA"].some((name) => Boolean(process.env[name]));
  return !isNamed && args.length <= 1 && ["--help", "-h", "help"].includes(args[0] ?? "help");
}

async function run(args: readonly string[], cache: BuildCache | undefined): Promise<void> {
  const makeProgram = async (): Promise<Command> => (await import("./program.ts")).makeProgram(args, cache);
  if (isDefaultHelp(args)) {
    const width = String(process.stdout.columns);
    const cached = cache?.get("help", width);
    const help = cached ?? (await makeProgram()).helpInformation();
    if (cached === undefined) cache?.set("help", width, help);
    terminal().stdout.write(help);
    return;
  }
  const program = await makeProgram();
  if (args.length === 0) program.help(); // On the standard output, for `lockstep | less`.
  await program.parseAsync(args, { from: "user" });
}

async function report(error: unknown): Promise<void> {
  if (error instanceof EarlyExit) return setExitCode(error.exitCode);
  // Errors that the user can act on are printed in one line; a stack is for bugs.
  if (process.env["DEBUG"]) printError(inspect(error));
  else for (const line of (await textOf(error)).split("\n")) printError(shownText(line));
  setExitCode(1);
}

async function textOf(error: unknown): Promise<string> {
  if (!(error instanceof Error)) return String(error);
  if (error.name !== "LockstepError") return error.message;
  const { refusalText } = await import("./output/rejection-text.ts"); // Loaded late: most commands never need it.
  return refusalText(error as LockstepError);
}
