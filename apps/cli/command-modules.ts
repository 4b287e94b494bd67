import { type Application, hasKeys } from "@lockstep/host/application";
import type { Command } from "commander";
import type { NamedCluster } from "./connection/named-cluster.ts";

/** A module and the names of its commands. */
interface CommandModule<Needed extends unknown[] = [NamedCluster]> {
  readonly names: readonly string[];
  readonly load: () => Promise<{ addCommands(program: Command, ...needed: Needed): void }>;
  /** Absent if every application has the commands. */
  readonly isFor?: (application: Application) => boolean;
}

interface CommandGroup {
  /** Heading in the help. */
  readonly heading: string;
  readonly modules: readonly CommandModule[];
}

/** Commands that start a cluster or create a project; no application may exist yet. */
const PROJECT_MODULES: readonly CommandModule<[]>[] = [
  { names: ["start", "create"], load: () => import("./commands/services/project-commands.ts") },
  { names: ["dev"], load: () => import("./commands/services/dev-command.ts") },
  { names: ["generate"], load: () => import("./commands/services/schema-commands.ts") },
  { names: ["simulate"], load: () => import("./commands/services/simulate-command.ts") },
];
export const PROJECT_COMMANDS: readonly string[] = PROJECT_MODULES.flatMap(({ names }) => names);

export async function addProjectCommands(program: Command): Promise<void> {
  for (const { load } of PROJECT_MODULES) (await load()).addCommands(program);
}

const FIRST_GROUP: CommandGroup = { heading: "Begin:", modules: PROJECT_MODULES };

/** Groups that follow those of the application's features in `lockstep --help`. */
const GROUPS: readonly CommandGroup[] = [
  {
    heading: "Send any command or query:",
    modules: [
      { names: ["send", "ask"], load: () => import("./commands/services/request-commands.ts") },
      { names: ["contract"], load: () => import("./commands/services/contract-commands.ts") },
    ],
  },
  {
    heading: "Run a cluster:",
    modules: [
      { names: ["status", "transfer-leader"], load: () => import("./commands/cluster/status-commands.ts") },
      { names: ["doctor"], load: () => import("./commands/cluster/doctor-command.ts") },
      { names: ["skip"], load: () => import("./commands/cluster/skip-command.ts") },
      { names: ["node"], load: () => import("./commands/cluster/node-commands.ts") },
      { names: ["init"], load: () => import("./commands/cluster/init-command.ts") },
      { names: ["members"], load: () => import("./commands/cluster/members-commands.ts") },
      { names: ["effects"], load: () => import("./commands/cluster/effects-commands.ts") },
      { names: ["keyring"], load: () => import("./commands/cluster/keyring-commands.ts") },
      { names: ["numbers"], load: () => import("./commands/services/numbers-command.ts") },
      { names: ["upgrade"], load: () => import("./commands/cluster/upgrade-commands.ts") },
      {
        names: ["create-key", "keys", "revoke-key"],
        isFor: hasKeys,
        load: () => import("./commands/cluster/key-commands.ts"),
      },
      {
        names: ["backup", "restore", "recover"],
        load: () => import("./commands/cluster/recover-commands.ts"),
      },
    ],
  },
  {
    heading: "See what happened, and why:",
    modules: [
      { names: ["log"], load: () => import("./commands/log/log-commands.ts") },
      { names: ["snapshot"], load: () => import("./commands/cluster/snapshot-commands.ts") },
      { names: ["replay"], load: () => import("./commands/log/replay-command.ts") },
      { names: ["backtest"], load: () => import("./commands/log/backtest-command.ts") },
      { names: ["state-at", "diff"], load: () => import("./commands/log/state-commands.ts") },
      { names: ["history", "export"], load: () => import("./commands/log/history-command.ts") },
      { names: ["capture"], load: () => import("./commands/log/capture-command.ts") },
    ],
  },
];

/**
 * Adds the called command without loading the modules of the others, which takes most of a second.
 *
 * @param called undefined or an unknown name adds all commands, for the help and for error messages
 */
export async function addCommands(
  program: Command,
  cluster: NamedCluster,
  called: string | undefined,
): Promise<void> {
  const { application } = cluster;
  const isThere = ({ isFor }: CommandModule): boolean => isFor?.(application) ?? true;
  const groups: readonly CommandGroup[] = [FIRST_GROUP, ...(application.commands ?? []), ...GROUPS];
  const there = groups.flatMap(({ heading, modules }) =>
    modules.filter(isThere).map((module) => ({ heading, ...module })),
  );
  const needed = there.filter(({ names }) => called !== undefined && names.includes(called));
  for (const { heading, load } of needed.length > 0 ? needed : there) {
    program.commandsGroup(heading);
    (await load()).addCommands(program, cluster);
  }
  program.commandsGroup(FIRST_GROUP.heading).helpCommand(true); // Otherwise the help command gets a group of its own.
}
