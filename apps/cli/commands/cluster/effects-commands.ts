import type { EffectFilter, EffectList } from "@lockstep/cluster/effects/effect-listing";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { type Command, InvalidArgumentError } from "commander";
import type { ServingCluster } from "../../connection/named-cluster.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { effectKindsText, pausedText } from "../../output/effects-text.ts";
import { textTable } from "../../output/text-table.ts";
import { print } from "../../output/terminal.ts";

interface Selection {
  readonly kind?: string;
  readonly unknown?: true;
  readonly after?: number;
}

/** Adds the commands for effects that have not ended (docs/building/effects-and-webhooks.md). */
export function addCommands(program: Command, cluster: ServingCluster): void {
  const effects = program
    .command("effects")
    .description(
      "list, retry and abandon effects such as emails and refunds, or resume them after a restore",
    );
  const selecting = (name: string, description: string, isDefault = false): Command =>
    effects
      .command(name, { isDefault })
      .description(description)
      .argument("[id]", "id of one effect", positiveInteger)
      .option("--kind <name>", "effects of one kind")
      .option("--unknown", "effects whose outcome is unknown");

  selecting("list", "list pending effects, oldest first", true)
    .option("--after <id>", "continue a long list", positiveInteger)
    .option("--json", "print JSON")
    .action(async (id: number | undefined, options: Selection & { json?: true }) => {
      const { effects: list } = await cluster.askLeader(
        { ask: "effects", filter: filterOf(id, options) },
        "effects",
      );
      if (options.json) return print(JSON.stringify(list, null, 2));
      if (id !== undefined && list.effects.length === 0) {
        throw new CodedError("NO_EFFECT", `no effect ${id} is waiting: it may have ended`);
      }
      print(listText(list, id !== undefined, cluster));
    });

  selecting("retry", "retry effects now, with the same idempotency key and a fresh set of attempts").action(
    async (id: number | undefined, options: Selection) => {
      print(`retried: ${await change(cluster, { ask: "retryEffects" }, filterOf(id, options))}`);
    },
  );

  selecting("abandon", "end effects without another attempt, and tell their service; this cannot be undone")
    .option("--reason <text>", "reason, passed to the service and stored in the log")
    .action(async (id: number | undefined, { reason = "", ...options }: Selection & { reason?: string }) => {
      print(`abandoned: ${await change(cluster, { ask: "abandonEffects", reason }, filterOf(id, options))}`);
    });

  effects
    .command("resume")
    .description(
      "declare a restored cluster the successor of the original, which must not run again: effects then run",
    )
    .action(async () => {
      await cluster.askLeader({ ask: "resumeEffects" }, "done");
      print("this cluster is the successor: its effects run");
    });
}

function filterOf(id: number | undefined, { kind, unknown, after }: Selection): EffectFilter {
  return {
    ...(id !== undefined && { id }),
    ...(kind !== undefined && { kind }),
    ...(unknown && { isUnknown: true }),
    ...(after !== undefined && { afterId: after }),
  };
}

/** @returns the number of changed effects */
async function change(
  cluster: ServingCluster,
  request: { ask: "retryEffects" } | { ask: "abandonEffects"; reason: string },
  filter: EffectFilter,
): Promise<number> {
  if (Object.keys(filter).length === 0) {
    throw new InvalidArgumentError("name the effects: give an id, --kind or --unknown");
  }
  const { count, lastId } = (await cluster.askLeader({ ...request, filter }, "changed")).changed;
  return lastId === undefined
    ? count
    : count + (await change(cluster, request, { ...filter, afterId: lastId }));
}

function listText(
  { isPaused, kinds, effects, hasMore }: EffectList,
  isOne: boolean,
  { application, options }: ServingCluster,
): string {
  const rows = effects.map(({ id, kind, state, attempts, startedUs, dueUs, reason }) => [
    id,
    kind,
    state,
    attempts,
    timeText(startedUs),
    state === "retrying" ? timeText(dueUs) : "",
    reason.replaceAll(/\p{Cc}/gu, " "), // It may quote another server.
  ]);
  const head = ["id", "effect", "state", "attempts", "started", "next attempt", "last failure"];
  const none = kinds.some(({ waiting }) => waiting > 0) ? "none of them matches" : "no effects are waiting";
  return [
    ...(isPaused ? [pausedText(application, options)] : []),
    ...(isOne ? [] : effectKindsText(kinds)),
    rows.length === 0 ? none : textTable(head, rows),
    ...(isOne
      ? effects.map(
          ({ idempotencyKey, fields }) => `idempotency key  ${idempotencyKey}\nfields           ${fields}`,
        )
      : []),
    ...(hasMore ? [`there are more: add --after ${effects.at(-1)!.id}`] : []),
  ].join("\n");
}

const timeText = (us: number): string => `${new Date(us / 1_000).toISOString().slice(0, 19)}Z`;
