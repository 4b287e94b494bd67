import { differences } from "@lockstep/cluster/time-travel/entity-differences";
import { type Entity, idOf, visitEntities } from "@lockstep/cluster/time-travel/entity";
import { machineAt } from "@lockstep/cluster/time-travel/past";
import { idFrom } from "@lockstep/cluster/time-travel/subject";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Application } from "@lockstep/host/application";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import {
  countLines,
  differenceJson,
  differenceText,
  entityJson,
  entityText,
} from "../../output/entity-text.ts";
import { withPast } from "../../node-data/open-past.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { shownJson } from "../../output/terminal-text.ts";
import { print, printError, setExitCode } from "../../output/terminal.ts";

interface StateOptions {
  readonly kind?: string;
  readonly id?: number;
  readonly cluster?: true;
  readonly json?: true;
  readonly limit: number;
}

/**
 * Adds the commands that show past states and their differences. They start from the nearest earlier snapshot and
 * replay the log from there.
 */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const { application } = cluster;
  const command = (name: string): Command =>
    program
      .command(name)
      .option("--kind <kind>", 'print only entities of a kind: balance, or "accounts balance"')
      .option("--id <number>", "print only the entity with this id", idFrom)
      .option("--cluster", "include sessions, timers and idempotency keys")
      .option("--json", "print a line of JSON for each entity");

  command("state-at")
    .description("print all entities of the state as it was after a position")
    .argument("<position>", "position of a command", positiveInteger)
    .action((position: number, options: StateOptions) =>
      withPast(cluster, ({ past }) => {
        const machine = machineAt(past, replayableOf(application, past), position);
        if (options.json !== true) print(`position ${position}, ${timeOf(machine)}`);
        const lineOf = (entity: Entity): string =>
          options.json ? shownJson(entityJson(entity)) : entityText(application, entity);
        visitWanted(machine, options, (entity) => print(lineOf(entity)));
      }),
    );

  command("diff")
    .description("print the entities that changed between two positions; exits with 1 if any did")
    .argument("<before>", "a position", positiveInteger)
    .argument("<after>", "position to compare with", positiveInteger)
    .option("--limit <n>", "number of entities to print", positiveInteger, 100)
    .action((before: number, after: number, options: StateOptions) =>
      withPast(cluster, ({ past }) => {
        const entitiesAt = (position: number): Entity[] => {
          const entities: Entity[] = [];
          const machine = machineAt(past, replayableOf(application, past), position);
          visitWanted(machine, options, (entity) => entities.push(entity));
          return entities;
        };
        const found = differences(entitiesAt(before), entitiesAt(after));
        if (options.json) for (const one of found) print(shownJson(differenceJson(one)));
        else printDifferences(application, found, options.limit);
        if (found.length > 0) setExitCode(1);
      }),
    );
}

/** Prints up to `limit` differences, then the number of each kind. */
export function printDifferences(
  application: Application,
  found: ReturnType<typeof differences>,
  limit: number,
): void {
  if (found.length === 0) print("the states are the same");
  for (const one of found.slice(0, limit)) print(differenceText(application, one));
  if (found.length > limit) print(`and ${found.length - limit} more`);
  for (const line of found.length > 0 ? ["", ...countLines(found)] : []) print(line);
}

/** Lists the existing kinds if the wanted one has no entity: its name may be mistyped. */
function visitWanted(machine: StateMachine, options: StateOptions, visit: (entity: Entity) => void): void {
  const { kind, id } = options;
  const kinds = new Set<string>();
  const isWanted = (service: string, each: string): boolean => {
    if (kind === undefined) return options.cluster === true || service !== "cluster";
    kinds.add(each).add(`${service} ${each}`);
    return kind === each || kind === `${service} ${each}`;
  };
  visitEntities(machine, isWanted, (entity) => {
    if (id === undefined || idOf(entity) === id) visit(entity);
  });
  if (kind === undefined || kinds.has(kind)) return;
  const there = [...kinds].filter((each) => each.includes(" ")).join(", ");
  printError(`there is no ${kind} at position ${machine.appliedPosition}; there are: ${there}`);
}

const timeOf = ({ clusterTimeUs }: StateMachine): string => new Date(clusterTimeUs / 1000).toISOString();
