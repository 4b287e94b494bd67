import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { PROJECT_COMMANDS } from "@lockstep/cli/command-modules";
import { makeProgram } from "@lockstep/cli/program";
import { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { Program } from "@lockstep/test-kit/processes/program";
import type { Command } from "commander";
import type { Subject } from "./every-request.ts";
import type { Steps } from "./trial.ts";

export interface CliPlace {
  /** Path of the compiled checkout. */
  readonly build: string;
  readonly cluster: ClusterProcesses;
  /** New directory for the files that commands write. */
  readonly scratch: string;
  /** A number that is proportional to all data of the node. */
  readonly dataSize: number;
}

/** Commands that need no cluster, never end, change the cluster itself, or need a stopped node, a file or a server. */
const NOT_RUN = new RegExp(
  `^(${PROJECT_COMMANDS.join("|")}|numbers|init|fix|node|skip|keyring|transfer-leader|members (?!list)\\S+|` +
    "upgrade (?!show)\\S+|recover|restore|backup verify|log (export|import)|history rebuild|import|backtest|snapshot diff)( |$)",
);
/** Commands whose purpose is to copy, check or replay all data. That is their answer, however little they print. */
const WHOLE = /^(backup|snapshot|\S+ verify|replay|diff|capture|history|queue audit)$/;
const SECONDS_MAX = 1_800;

/** Runs each command of the CLI with its required arguments. */
export async function runCliCommands(steps: Steps, place: CliPlace, subject: Subject): Promise<void> {
  const { build, cluster, dataSize, scratch } = place;
  mkdirSync(scratch);
  const where = [
    "--url",
    cluster.urlOf(1),
    "--client",
    cluster.addressOf(1),
    "--data",
    cluster.directoryOf(1),
  ];
  const values = valuesOf(subject, await cluster.commitPosition(), scratch);
  for (const [name, command] of commandsOf(await makeProgram(["--help"]))) {
    if (NOT_RUN.test(name)) continue;
    const args = [...where, ...name.split(" "), ...argumentsOf(command, values)];
    await steps.request(`lockstep ${name}`, async () => {
      const program = new Program(join(build, "apps/cli/dist/main.js"), args, { workingDirectory: scratch });
      using _deadline = setTimeout(() => program.signal("SIGKILL"), SECONDS_MAX * 1_000);
      const { code, stdout, stderr } = await program.ended;
      if (code === null) throw new Error(`it was killed: ${stderr.slice(-200)}`);
      // Some commands report a finding with their exit code.
      if (code !== 0 && stdout === "") throw new LockstepError(`EXIT_${code}`, stderr, { status: 400 });
      return WHOLE.test(name) ? dataSize : stdout.length;
    });
  }
}

/** Lists the commands by their full names, without those that only group others. */
function commandsOf(parent: Command, words: readonly string[] = []): [string, Command][] {
  return parent.commands.flatMap((command) => {
    const own = [...words, command.name()];
    const isGroup = command.commands.length > 0 && !("_actionHandler" in command && command._actionHandler);
    return [...(isGroup ? [] : [[own.join(" "), command] as [string, Command]]), ...commandsOf(command, own)];
  });
}

/** Values of arguments and options by their names; any other is 1. Options that are not required are given only if they are here. */
function valuesOf({ ids, symbol }: Subject, position: number, scratch: string): Record<string, string> {
  return {
    market: symbol,
    side: "buy",
    show: `${ids["showId"]}`,
    principal: `${ids["principalId"]}`,
    query: "exchange.fills",
    command: "exchange.cancel-order",
    json: JSON.stringify({ accountId: ids["accountId"] }),
    position: `${position}`,
    before: `${position - 1}`,
    after: `${position}`,
    "--account": `${ids["accountId"]}`,
    "--around": `${position}`,
    "--best": "2",
    "--into": join(scratch, "into"),
    "--price": "1",
  };
}

function argumentsOf({ options, registeredArguments }: Command, values: Record<string, string>): string[] {
  const given = registeredArguments.filter((each) => each.required || each.name() in values);
  return [
    ...given.map((each) => values[each.name()] ?? "1"),
    ...options.flatMap(({ long = "", mandatory }) =>
      mandatory || long in values ? [long, values[long] ?? "1"] : [],
    ),
  ];
}
