import type { Application } from "@lockstep/host/application";
import type { Command } from "commander";
import type { ApplicationOutline } from "./application-outline.ts";
import type { NamedCluster } from "./connection/named-cluster.ts";

/** A module and the names of its commands. */
interface CommandModule<Needed extends unknown[] = [never]> {
  readonly names: readonly string[];
  /** True if its cluster has only the outline of the application. */
  readonly isClient?: boolean;
  readonly load: () => Promise<{ addCommands(program: Command, ...needed: Needed): void }>;
  /** Name of the service without which an application lacks the commands. */
  readonly service?: string;
}

export interface CommandGroup {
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
      {
        names: ["send", "ask"],
        isClient: true,
        load: () => import("./commands/services/request-commands.ts"),
      },
      { names: ["contract"], load: () => import("./commands/services/contract-commands.ts") },
    ],
  },
  {
    heading: "Run a cluster:",
    modules: [
      {
        names: ["status", "transfer-leader"],
        isClient: true,
        load: () => import("./commands/cluster/status-commands.ts"),
      },
      { names: ["doctor"], load: () => import("./commands/cluster/doctor-command.ts") },
      { names: ["skip"], load: () => import("./commands/cluster/skip-command.ts") },
      { names: ["node"], load: () => import("./commands/cluster/node-commands.ts") },
      { names: ["init"], load: () => import("./commands/cluster/init-command.ts") },
      { names: ["members"], load: () => import("./commands/cluster/members-commands.ts") },
      { names: ["effects"], isClient: true, load: () => import("./commands/cluster/effects-commands.ts") },
      { names: ["keyring"], isClient: true, load: () => import("./commands/cluster/keyring-commands.ts") },
      { names: ["numbers"], load: () => import("./commands/services/numbers-command.ts") },
      { names: ["upgrade"], load: () => import("./commands/cluster/upgrade-commands.ts") },
      {
        names: ["create-key", "keys", "revoke-key"],
        service: "access",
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

/** Finds the module of a command that needs only the outline of the application. */
export async function clientGroupOf(
  { commandGroups }: ApplicationOutline,
  called: string,
): Promise<CommandGroup | undefined> {
  const own = commandGroups.find(({ names }) => names.includes(called));
  const groups =
    own === undefined ? GROUPS : [((await import(own.module)) as { commands: CommandGroup }).commands];
  return withCommand(groups, called).find(({ modules }) => modules.every(({ isClient }) => isClient));
}

/**
 * Lists the module of the called command, because loading the others takes most of a second.
 *
 * @param called undefined or an unknown name lists all commands, for the help and for error messages
 */
export function groupsOf(application: Application, called: string | undefined): readonly CommandGroup[] {
  const isThere = ({ service }: CommandModule): boolean =>
    service === undefined || application.protocols.some(({ contract }) => contract.name === service);
  const there = [FIRST_GROUP, ...(application.commands ?? []), ...GROUPS].map(({ heading, modules }) => ({
    heading,
    modules: modules.filter(isThere),
  }));
  const needed = called === undefined ? [] : withCommand(there, called);
  return needed.length > 0 ? needed : there;
}

/** @param clusterFor returns the cluster with the outline for a client, and else with the application */
export async function addCommands(
  program: Command,
  groups: readonly CommandGroup[],
  clusterFor: (isClient: boolean) => Promise<NamedCluster<Application | ApplicationOutline>>,
): Promise<void> {
  for (const { heading, modules } of groups) {
    for (const { isClient = false, load } of modules) {
      program.commandsGroup(heading);
      (await load()).addCommands(program, (await clusterFor(isClient)) as never);
    }
  }
  program.commandsGroup(FIRST_GROUP.heading).helpCommand(true); // Otherwise the help command gets a group of its own.
}

function withCommand(groups: readonly CommandGroup[], called: string): CommandGroup[] {
  return groups
    .map(({ heading, modules }) => ({
      heading,
      modules: modules.filter(({ names }) => names.includes(called)),
    }))
    .filter(({ modules }) => modules.length > 0);
}
