import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { LockstepClient, LockstepError } from "@lockstep/gateway/client";
import type { Contract, FieldDefinition } from "@lockstep/domain/contract/contract";
import { allProtocolsOf } from "@lockstep/host/application";
import type { Random } from "../../drawing/random.ts";
import type { Invariant } from "../../simulator/history/violation.ts";
import type { AnyApi, SystemCluster } from "../system-cluster.ts";
import type { SystemNode } from "../system-node.ts";

/** Each round asks every query once, about things that the earlier answers have named. */
const ROUNDS = 4;
const ACCOUNTS_MAX = 40;

type Row = Readonly<Record<string, unknown>>;

interface Answered {
  readonly path: string;
  readonly fields: Row;
  readonly answer: string;
}

/**
 * A node's answers to every query of the application's contracts, to compare another node with. It knows no product: it
 * finds the ids to ask for in earlier answers.
 */
export class Answers {
  readonly #answered = new Map<string, Answered>();
  /** Objects in the answers, each with the fields of those around it, and with its `service`. */
  readonly #rows: Row[] = [];
  readonly #random: Random;

  private constructor(
    private readonly cluster: SystemCluster,
    private readonly node: SystemNode,
  ) {
    this.#random = cluster.world.newRandom();
  }

  static async of(cluster: SystemCluster, node: SystemNode): Promise<Answers> {
    const answers = new Answers(cluster, node);
    const client = answers.#connect(node);
    // No query lists all accounts.
    await Promise.all(
      Array.from({ length: ACCOUNTS_MAX }, (_, at) =>
        answers.#note(client, "accounts.balances", { accountId: at + 1 }),
      ),
    );
    for (let round = 0; round < ROUNDS; round++) {
      const noting = allProtocolsOf(cluster.deployment.application).flatMap(({ contract }) =>
        Object.entries(contract.queries).map(([name, { fields }]) =>
          answers.#note(client, `${contract.name}.${kebab(name)}`, answers.#draw(contract, fields)),
        ),
      );
      await Promise.all(noting);
    }
    client.close();
    return answers;
  }

  /**
   * Checks that another node answers alike. Timers, effects and the clock go on, so an answer counts only if the first node
   * still gives it afterwards.
   */
  async checkAt(other: SystemNode, invariant: Invariant): Promise<void> {
    const { world, operator } = this.cluster;
    const all = [...this.#answered.values()];
    const [first, second] = [this.#connect(this.node), this.#connect(other)];
    const found = await Promise.all(all.map(({ path, fields }) => ask(second, path, fields)));
    await operator.command("accounts.open-account", { ownerPrincipalId: 1 }); // The cluster's time moves only with commands.
    for (const [at, { path, fields, answer }] of all.entries()) {
      if (found[at] === answer) {
        world.count(answer.startsWith("{") ? "answers compared" : "rejections compared");
      } else if ((await ask(first, path, fields)) !== answer) world.count("answers that changed meanwhile");
      else {
        world.fail(
          invariant,
          `${path} ${JSON.stringify(fields)} is ${partNotIn(found[at], answer)} at ${other.name}, and ${partNotIn(answer, found[at])} at ${this.node.name}`,
        );
      }
    }
    for (const client of [first, second]) client.close();
  }

  #connect({ url }: SystemNode): LockstepClient<AnyApi> {
    return this.cluster.connect(this.cluster.key, { urls: [url], followLeader: false });
  }

  async #note(client: LockstepClient<AnyApi>, path: string, fields: Row): Promise<void> {
    const name = path + JSON.stringify(fields);
    if (this.#answered.has(name)) return;
    const answer = await ask(client, path, fields);
    this.#answered.set(name, { path, fields, answer });
    if (answer.startsWith("{")) this.#collect(JSON.parse(answer), { ...fields, service: path.split(".")[0] });
  }

  #collect(object: Row, around: Row): void {
    const row = { ...around, ...object };
    this.#rows.push(row);
    for (const list of Object.values(object).filter(Array.isArray)) {
      for (const each of list.slice(0, 10)) if (typeof each === "object") this.#collect(each, row);
    }
  }

  /** Takes the required fields from one row if it can, so that an order belongs to its account. */
  #draw({ enums, name: service }: Contract, fields: Readonly<Record<string, FieldDefinition>>): Row {
    const random = this.#random;
    const required = Object.entries(fields).filter(
      ([name, { optional }]) => optional !== true || (name === "orderId" && random.chance(0.5)),
    );
    const rowWith = (names: readonly string[]): Row | undefined => {
      const rows = this.#rows.filter((row) => names.every((name) => name in row));
      const own = rows.filter((row) => row["service"] === service);
      return rows.length === 0 ? undefined : random.pick(own.length > 0 && random.chance(0.8) ? own : rows);
    };
    const row = rowWith(required.map(([name]) => name).filter((name) => name.endsWith("Id")));
    const valueOf = (name: string, field: FieldDefinition): unknown => {
      if (field.kind === "enum") {
        return random.pick(Object.keys(enums[field.of].values)).replace(/^./, (first) => first.toLowerCase());
      }
      if (field.kind === "group") return [];
      if (field.kind === "bool") return false;
      if ("format" in field) return undefined;
      if (name === "toUs") return Date.now() * 1_000;
      const isText = field.kind === "ascii" || field.kind === "utf8";
      return row?.[name] ?? rowWith([name])?.[name] ?? (isText ? "Guest" : Number(name.endsWith("Id")));
    };
    return Object.fromEntries(required.map(([name, field]) => [name, valueOf(name, field)]));
  }
}

/** @returns the reply as JSON, without the one field that is meant to tell of a restore; or the code of the error */
function ask(client: LockstepClient<AnyApi>, path: string, fields: object): Promise<string> {
  return client.query(path, fields).then(
    (reply) => JSON.stringify({ ...reply, isRestored: undefined }),
    ({ code }: LockstepError) => code,
  );
}

function partNotIn(text: string, other: string): string {
  let at = 0;
  while (text[at] === other[at]) at++;
  return text.slice(Math.max(0, at - 60), at + 140);
}
