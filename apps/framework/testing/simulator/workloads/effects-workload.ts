import type { AdminRequest } from "@lockstep/cluster/client/admin-messages";
import type { ServedClient } from "@lockstep/cluster/client-protocol/served-client";
import type { Attempt, AttemptEnd } from "@lockstep/cluster/effects/effect-runner";
import type { Node } from "@lockstep/cluster/node/node";
import { encodeRestored } from "@lockstep/cluster/state-machine/system-messages";
import type { Service } from "@lockstep/domain/contract/context";
import type { Random } from "../../drawing/random.ts";
import type { Historian } from "../history/historian.ts";
import { type Invariant, InvariantViolation } from "../history/violation.ts";
import { type Backup, backupOf, RestoredCopy } from "../world/restored-copy.ts";
import type { SimulatedCluster } from "../world/simulated-cluster.ts";
import type { SimulatedNode } from "../world/simulated-node.ts";
import { MS, SECOND } from "../world/simulated-process.ts";
import { encodeJobs, type Jobs, jobsService, WORK } from "./jobs.ts";
import type { Workload, WorkloadCommand } from "./workload.ts";

const POLICY = { attemptsMax: 3, backoffMs: 20, backoffMsMax: 100, timeoutMs: 150, concurrency: 4 };
const OPERATOR_MS = 200;
const LINES = ["", "", "a", "b", "c"];
const ORIGINAL = "the original";

/**
 * Clients add jobs, whose effects call an outside that fails in every way. An operator retries, abandons, pauses and
 * takes backups. At the end, two copies of a backup run beside the original.
 */
export class EffectsWorkload implements Workload {
  readonly setup: readonly WorkloadCommand[] = [];
  /** Number of calls of the outside. */
  calls = 0;
  /** Number of copies that were restored and finished their jobs. */
  restores = 0;
  /** Number of calls that began before the log had the outcome of the previous job. */
  pipelinedCalls = 0;
  private readonly succeeded = new Set<number>();
  private readonly jobByKey = new Map<string, string>();
  private readonly keyByJob = new Map<string, string>();
  private backup: (Backup & { readonly added: number }) | undefined;
  private isFinishing = false;

  constructor(private readonly pipelineMax: number = 1) {}

  makeServices(): Service[] {
    return [jobsService()];
  }

  newHistorian(): Historian {
    return {
      partsOf: () => [],
      modelOf: (object) => {
        throw new RangeError(`no model of ${object}`);
      },
    };
  }

  draw(random: Random, client: number): WorkloadCommand {
    return {
      caller: { principalId: client + 1, roles: 0 },
      message: encodeJobs("Add", { line: random.pick(LINES) }),
    };
  }

  ask(): WorkloadCommand {
    return { caller: { principalId: 1, roles: 0 }, message: encodeJobs("Count", {}) };
  }

  onNodeStart(running: SimulatedNode, random: Random): void {
    const { node, process, log } = running;
    this.connect(
      running,
      random,
      () => ORIGINAL,
      () => node.applier.machine.effects.isPaused,
    );
    process.every(OPERATOR_MS, () => {
      if (!node.nodeState.isLeader) return;
      if (node.report.isPaused) return request(node, { ask: "resumeEffects" });
      if (this.isFinishing) return;
      // The first command of a restored cluster, here among all faults of the original.
      if (random.chance(0.03)) node.builder.addOwn(encodeRestored(1 + random.below(1_000_000)));
      if (log.firstIndex === 1 && (this.backup === undefined || random.chance(0.2))) this.backUp(running);
    });
  }

  finish(cluster: SimulatedCluster, runUntil: (isDone: () => boolean, what: string) => void): void {
    this.isFinishing = true;
    // The faults may have left the operator no moment for a backup.
    for (const running of cluster.running.values()) {
      if (this.backup === undefined && running.log.firstIndex === 1) this.backUp(running);
    }
    // Removed members stay behind.
    const nodes = (): Node[] =>
      [...cluster.running.values()].flatMap(({ node }) =>
        node.nodeState.appliedIndex === cluster.committedIndex ? [node] : [],
      );
    const hasFinished = (node: Node): boolean =>
      node.nodeState.isLeader && node.applier.machine.effects.count === 0;
    runUntil(() => nodes().some(hasFinished), "all effects end");
    nodes().forEach(checkOutcomes);
    const { backup } = this;
    if (backup === undefined) return;
    for (const name of ["the first copy", "the second copy"]) {
      let isResumed = false;
      const copy = new RestoredCopy(
        backup,
        cluster.events,
        cluster.random,
        () => this.makeServices(),
        (running) =>
          this.connect(
            running,
            cluster.random,
            (job) => (job <= backup.added ? ORIGINAL : name),
            () => !isResumed,
          ),
      );
      const runAndCrash = (): void => {
        for (let crashes = 0; crashes < 3; crashes++) {
          const endUs = cluster.events.now + cluster.random.below(cluster.random.pick([MS, SECOND / 2]));
          runUntil(() => cluster.events.now >= endUs, "time passes");
          copy.crashAndStart();
        }
      };
      runAndCrash();
      runUntil(
        () => copy.node.nodeState.isLeader && copy.node.applier.machine.effects.isPaused,
        `${name} is paused`,
      );
      isResumed = true;
      request(copy.node, { ask: "resumeEffects" });
      runUntil(() => !copy.node.report.isPaused, `${name} is resumed`);
      runAndCrash();
      runUntil(() => hasFinished(copy.node) && !copy.node.applier.isBehind, `all effects of ${name} end`);
      checkOutcomes(copy.node);
      copy.stop();
      this.restores++;
    }
  }

  private backUp(running: SimulatedNode): void {
    const backup = backupOf(running);
    if (backup.batches.length > 0) this.backup = { ...backup, added: jobsOf(running.node).added };
  }

  /** @param originOf names the cluster that has started a job */
  private connect(
    { node, process }: SimulatedNode,
    random: Random,
    originOf: (job: number) => string,
    isPaused: () => boolean,
  ): void {
    node.effects.provide(WORK, {
      ...POLICY,
      pipelineMax: this.pipelineMax,
      begin: (attempt, onEnd) => {
        const { job } = attempt.fields as { job: number };
        demand("a paused cluster calls nothing", !isPaused(), `job ${job} runs`);
        this.checkCall(attempt, `job ${job} of ${originOf(job)}`, jobsOf(node));
        // Some ends come after the timeout, or after the node has lost the leadership.
        process.post(random.delay(random.chance(0.1) ? 200 : 5) * MS, () => {
          const end = drawEnd(random, job);
          if (end.status === "succeeded") this.succeeded.add(job);
          onEnd(end);
        });
        return () => {};
      },
    });
    process.every(OPERATOR_MS, () => {
      if (!node.nodeState.isLeader) return;
      const filter = random.chance(0.8) ? { isUnknown: true as const } : { kind: WORK.name };
      request(node, { ask: random.chance(0.9) ? "retryEffects" : "abandonEffects", filter });
    });
  }

  private checkCall({ fields, idempotencyKey: key }: Attempt, name: string, { open }: Jobs): void {
    this.calls++;
    const { job, line } = fields as { job: number; line: string };
    const [owner = name, before = key] = [this.jobByKey.get(key), this.keyByJob.get(name)];
    demand("an effect has one key of its own", owner === name, `${name} has the key of ${owner}`);
    demand("an effect has one key of its own", before === key, `${name} has the keys ${before} and ${key}`);
    this.jobByKey.set(key, name);
    this.keyByJob.set(name, key);
    demand("each effect has one outcome", open.has(job), `${name} runs after its final outcome`);
    const ahead = [...open].flatMap(([other, each]) =>
      line !== "" && each === line && other < job ? other : [],
    );
    const isInOrder = ahead.length < this.pipelineMax && ahead.every((other) => this.succeeded.has(other));
    demand("effects run in order", isInOrder, `${name} runs before the jobs ${ahead.join(", ")}`);
    if (ahead.length > 0) this.pipelinedCalls++;
  }
}

function drawEnd(random: Random, job: number): AttemptEnd {
  if (random.chance(0.6)) return { status: "succeeded", result: { job } };
  const status = random.pick(["error", "error", "error", "failed", "unknown", "postponed"] as const);
  const reason = "drawn";
  return status === "postponed"
    ? { status, reason, delayMs: random.below(100), holdsAll: random.chance(0.3) }
    : { status, reason };
}

function checkOutcomes(node: Node): void {
  const jobs = jobsOf(node);
  const faults = [
    ...jobs.violations(),
    ...Array.from(jobs.open.keys(), (job) => `job ${job} has no final outcome`),
  ];
  demand("each effect has one outcome", faults.length === 0, faults.slice(0, 3).join("; "));
}

function jobsOf({ applier }: Node): Jobs {
  return (applier.machine.services.inOrder[0] as ReturnType<typeof jobsService>).jobs;
}

function request(node: Node, asked: AdminRequest): void {
  node.admin.onRequest({ send: () => {} } as unknown as ServedClient, 1, JSON.stringify(asked));
}

function demand(invariant: Invariant, holds: boolean, detail: string): void {
  if (!holds) throw new InvariantViolation(invariant, detail);
}
