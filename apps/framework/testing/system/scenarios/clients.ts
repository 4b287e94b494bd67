import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import type { LockstepClient } from "@lockstep/gateway/client/client";
import { type Application, hasKeys } from "@lockstep/host/application";
import { access } from "@lockstep/host/features";
import type { Random } from "../../drawing/random.ts";
import { type Actor, defineActor } from "../actor.ts";
import { Calls } from "../checkers/calls.ts";
import type { VirtualSocket } from "../runtime/network.ts";
import type { SystemScenario } from "../scenario.ts";
import type { Stage } from "../stage.ts";
import { type AnyApi, type Key, SystemCluster } from "../system-cluster.ts";
import { type Fault, trouble } from "../trouble.ts";
import { OUTSIDE_HOST } from "../world.ts";
import { journal, withJournal } from "./journal.ts";

const WRITERS = 4;

/**
 * Programs write to a journal through the client library, while an operator rotates and restricts their keys. The journal
 * then shows whether they were told the truth.
 */
export const clients: Actor = defineActor({
  name: "clients",
  features: [access, journal],
  mustSee: ["calls applied"],
  act: async (stage) => write(await stage.start(), stage),
});

/** Does the same in a project's own application, which need not consist of features. */
export function clientsScenario(application: Application): SystemScenario {
  const deployed = withJournal(application);
  return {
    name: "clients",
    async play(world) {
      const cluster = await SystemCluster.start(world, { application: deployed });
      await write(cluster, { trouble: (options) => trouble([cluster], options) });
    },
  };
}

async function write(cluster: SystemCluster, stage: Pick<Stage, "trouble">): Promise<void> {
  const {
    world,
    deployment: { application },
  } = cluster;
  const writers: Writer[] = [];
  while (writers.length < WRITERS) {
    const principalId = cluster.newPrincipalId();
    const key = hasKeys(application) ? await cluster.addUser(principalId, ["trader"]) : cluster.key;
    writers.push(new Writer(cluster, principalId, key));
  }
  const faults: Record<string, Fault> = {
    "keys rotated": (_, random) => random.pick(writers).replaceKey("access.revoke-api-key", {}),
    "keys restricted": (_, random) =>
      random.pick(writers).replaceKey("access.limit-api-key", { rights: ["read"] }),
    async "keys rotated after a lost answer"() {
      const unanswered = (): VirtualSocket[] =>
        [...world.network.sockets].filter(
          (socket) =>
            socket.remoteAddress === OUTSIDE_HOST && socket.bytesRead > 0 && socket.bytesWritten === 0,
        );
      for (let tries = 0; tries < 1_000 && unanswered().length === 0; tries++) await world.sleep(1);
      const stalled = unanswered();
      if (stalled.length === 0) return;
      for (const socket of stalled) socket.isStalled = true;
      await Promise.all(writers.map((writer) => writer.replaceKey("access.revoke-api-key", {})));
      for (const socket of stalled) socket.reset();
    },
    async "idempotency rates set"({ operator }, random) {
      await operator.command("access.set-idempotency-rate", { keysPerSecond: random.pick([100, 20_000]) });
    },
    "clients closed": (_, random) => random.pick(writers).reopen(),
  };
  const users = writers.map((writer) => () => writer.write());
  await stage.trouble({
    users,
    faults: { "majorities lost": loseMajority, ...(hasKeys(application) && faults) },
  });
  for (const writer of writers) await writer.check();
}

/** Leaves one node alone for longer than a gateway waits, so that it gives up some commands and keeps later ones. */
async function loseMajority({ nodes, world }: SystemCluster, random: Random): Promise<void> {
  const survivor = random.pick(nodes);
  const others = nodes.filter((node) => node !== survivor);
  for (const node of others) node.kill();
  await world.sleep(random.between(5_000, 8_000));
  for (const node of others) node.start();
}

/** A program that sends commands without waiting for their answers. It makes a new client for each new key. */
class Writer {
  readonly #random: Random;
  readonly #style: "numbered" | "keyed" | "mixed" | "http";
  readonly #calls = new Map<number, Calls>();
  #client!: LockstepClient<AnyApi> | HttpClient<AnyApi>;
  #clientId: number;

  constructor(
    private readonly cluster: SystemCluster,
    private readonly principalId: number,
    private key: Key,
  ) {
    this.#random = cluster.world.newRandom();
    this.#style = this.#random.pick(["numbered", "numbered", "numbered", "keyed", "mixed", "http"] as const);
    this.#clientId = principalId * 1_000;
    this.#open();
  }

  async write(): Promise<void> {
    const [random, client, style] = [this.#random, this.#clientId, this.#style];
    for (let burst = style === "http" ? 1 : random.pick([1, 1, 2, 8]); burst > 0; burst--) {
      const isKeyed = style === "keyed" || (style === "mixed" && random.chance(0.3));
      void this.#calls.get(client)!.call((number) => {
        const options = isKeyed ? { idempotencyKey: `${client}-${number}` } : {};
        return this.#client.command("journal.append", { client, number }, options);
      });
    }
    await this.cluster.world.sleep(random.exponential(style === "http" ? 600 : 250));
  }

  /** Makes the present key useless by a command of the operator, and goes on with a new one. */
  async replaceKey(command: string, fields: object): Promise<void> {
    const { cluster, key } = this;
    const next = await cluster.addKey(this.principalId);
    await cluster.operator.command(command, { keyId: key.key, ...fields });
    await cluster.world.sleep(this.#random.exponential(1_000));
    this.key = next;
    this.#open();
  }

  reopen(): void {
    if ("close" in this.#client) this.#client.close();
    this.#open();
  }

  async check(): Promise<void> {
    const { operator, world } = this.cluster;
    for (const calls of this.#calls.values()) await calls.settled();
    for (const [client, calls] of this.#calls) {
      const lines: { number: number }[] = (await operator.query("journal.read", { client })).lines;
      calls.check(lines.map(({ number }) => number));
      world.count("calls", calls.count);
      world.count("calls applied", lines.length);
    }
  }

  #open(): void {
    const { cluster, key } = this;
    const timeoutMs = this.#random.pick([2_000, 15_000, 120_000]);
    const isHttp = this.#style === "http";
    this.#client = isHttp
      ? new HttpClient({ urls: cluster.urls, timeoutMs, ...key })
      : cluster.connect(key, { timeoutMs });
    this.#calls.set(++this.#clientId, new Calls(`client ${this.#clientId} (${this.#style})`, !isHttp));
  }
}
