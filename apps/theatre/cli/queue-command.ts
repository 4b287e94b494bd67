import { type Entity, valuesOf, visitEntities } from "@lockstep/cluster/time-travel/entity";
import { machineAt, positionsOf } from "@lockstep/cluster/time-travel/past";
import { drawnPlace } from "@lockstep/domain/ticketing/fairness/draw";
import type { Command } from "commander";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import { commandsIn } from "@lockstep/cli/node-data/decoded-commands";
import type { NamedCluster } from "@lockstep/cli/connection/named-cluster";
import { withPast } from "@lockstep/cli/node-data/open-past";
import { positiveInteger } from "@lockstep/cli/input/positive-integer";
import { print, setExitCode } from "@lockstep/cli/output/terminal";

/** Kinds of entities that determine the order. */
const looked: readonly string[] = ["account", "show", "queue", "queued"];

interface Join {
  readonly accountId: number;
  readonly customerId: number;
  readonly position: number;
  readonly timeUs: number;
}

/** Adds `lockstep queue`, which recomputes the order of a queue, for customers with doubts about the lottery. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const { application } = cluster;
  const queue = program.command("queue").description("check the order of the queue for a show");
  queue
    .command("audit")
    .description(
      "recompute the order of the queue from the log and compare it with the places that customers got",
    )
    .argument("<show>", "id of the show", positiveInteger)
    .action((showId: number) =>
      withPast(cluster, ({ past }) => {
        const { first, last } = positionsOf(past.log);
        const entities: Entity[] = [];
        const machine = machineAt(past, replayableOf(application, past), last);
        const isWanted = (_service: string, kind: string): boolean => looked.includes(kind);
        visitEntities(machine, isWanted, (entity) => entities.push(entity), {
          services: ["accounts", "ticketing"],
        });
        const find = (kind: string): Entity | undefined =>
          entities.find((one) => one.kind === kind && one.key === showId);
        const state = find("queue");
        if (state === undefined) throw new RangeError(`show ${showId} has no queue`);
        const [seed, drawAt, drawnCount] = [
          numberOf(state, "seed"),
          numberOf(state, "drawAt"),
          numberOf(state, "drawnCount"),
        ];
        if (seed === 0) throw new RangeError(`the places of show ${showId} are not drawn yet`);
        const queued = entities
          .filter((one) => one.kind === "queued" && numberOf(one, "showId") === showId)
          .map((one) => numberOf(one, "customerId"));
        const owners = new Map(
          entities
            .filter(({ kind }) => kind === "account")
            .map((one) => [one.key, numberOf(one, "ownerPrincipalId")]),
        );
        const isByAccount = numberOf(find("show")!, "limitsByAccount") === 1;
        const customerOf = (accountId: number): number => (isByAccount ? accountId : owners.get(accountId)!);
        const joins = joinsIn(
          commandsIn(past.log, first, last, application.protocols),
          showId,
          new Set(queued),
          customerOf,
        );
        if (joins.length < queued.length) {
          throw new RangeError(
            `${queued.length - joins.length} of ${queued.length} customers joined before position ${first}, where this log begins: use a node or a backup with an older log`,
          );
        }
        const count = joins.filter(({ timeUs }) => timeUs < drawAt).length;
        const order: Join[] = [];
        for (const [nth, join] of joins.entries()) {
          order[nth < count ? drawnPlace(nth, count, seed) : nth] = join;
        }
        const wrong = joins.filter(({ customerId }, nth) => queued[nth] !== customerId);
        const isRight = wrong.length === 0 && count === drawnCount;
        print(`seed ${seed}, drawn at ${new Date(drawAt / 1_000).toISOString()}`);
        for (const [at, { accountId, position }] of order.slice(0, 10).entries()) {
          print(`place ${at + 1}: account ${accountId}, joined at position ${position}`);
        }
        if (order.length > 10) print(`and ${order.length - 10} more`);
        print(
          isRight
            ? `all ${order.length} places match the lottery`
            : `the places differ: the cluster drew ${drawnCount}, the log has ${count}, and ${wrong.length} customers joined at another time`,
        );
        if (!isRight) setExitCode(1);
      }),
    );
}

/** Finds the first time at which each customer joined. */
function joinsIn(
  batches: ReturnType<typeof commandsIn>,
  showId: number,
  queued: ReadonlySet<number>,
  customerOf: (accountId: number) => number,
): Join[] {
  const joins = new Map<number, Join>();
  for (const commands of batches) {
    for (const { service, command, fields, position, time } of commands) {
      const request = fields as { showId?: number; accountId?: number };
      if (service !== "ticketing" || command !== "JoinQueue" || request.showId !== showId) continue;
      const accountId = request.accountId!;
      const customerId = customerOf(accountId);
      if (joins.has(customerId) || !queued.has(customerId)) continue;
      joins.set(customerId, { accountId, customerId, position, timeUs: Date.parse(time) * 1_000 });
    }
  }
  return [...joins.values()];
}

const numberOf = (entity: Entity, field: string): number => Number(valuesOf(entity, field)[0]);
