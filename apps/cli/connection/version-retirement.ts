/*
 * A build without a version's branches can replay no command of that version. So before it is installed, nothing that a
 * cluster does by itself may lead to such a replay: not a restart, a lost disk or a restore.
 *
 * The step cuts the log at the present, which is after the activation and its migrations whenever they were. It needs no
 * command of its own in the log and leaves no mark, so it can be interrupted and repeated, and the old build keeps working.
 */
import { setTimeout as delay } from "node:timers/promises";
import type {
  LogCut,
  NodeAddress,
  RetirementObstacle,
  RetirementReport,
  RetirementRequest,
} from "@lockstep/cluster/client/admin-messages";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { replyWith } from "../output/refusal.ts";
import { takeWhenFree } from "./cluster-snapshots.ts";
import type { NamedCluster } from "./named-cluster.ts";
import { askMember } from "./native-client.ts";

const ANSWER_MS_MAX = 10_000;
const LOOK_MS = 250;
/** A reader that was behind keeps an old snapshot until the next ones. */
const ROUNDS_MAX = 3;

export interface RetirementOptions {
  readonly service: string;
  /** The highest of the versions to retire. */
  readonly version: number;
  /** Longest time to wait for work that the nodes do in the background. */
  readonly waitMs: number;
  /** Gets each obstacle that it waits for. */
  readonly onWait: (text: string) => void;
}

export interface Retirement {
  /** Position of the oldest snapshot that the nodes have. */
  readonly position: number;
  /** See `RetirementReport.restorePosition`; undefined without a continuous backup. */
  readonly restorePosition: number | undefined;
}

/** Makes a cluster independent of the versions of a service up to this one. @throws CodedError VERSION_IN_USE */
export async function retireVersion(cluster: NamedCluster, options: RetirementOptions): Promise<Retirement> {
  const members = new Members(cluster, options);
  await members.settle(undefined);
  const { status } = await cluster.askLeader({ ask: "status" }, "status");
  const index = status.appliedIndex;
  members.refuseIfStuck(await members.ask({ index, position: status.appliedPosition }));
  for (let round = 1; ; round++) {
    // A node keeps two snapshots, and the log since the older one.
    const position = await members.takeSnapshots();
    await members.takeSnapshots();
    const { obstacles, restorePosition } = await members.settle({ index, position });
    if (obstacles.length === 0) return { position, restorePosition };
    if (round === ROUNDS_MAX) throw members.refusal(obstacles);
  }
}

type Findings = Pick<RetirementReport, "obstacles" | "restorePosition">;

/** Asks all members, learners too, what needs the version. */
class Members {
  private readonly deadlineMs: number;

  constructor(
    private readonly cluster: NamedCluster,
    private readonly options: RetirementOptions,
  ) {
    this.deadlineMs = performance.now() + options.waitMs;
  }

  /** Waits until the nodes have done what they can. @returns what only further snapshots end */
  async settle(cut: LogCut | undefined): Promise<Findings> {
    for (let look = 1; ; look++) {
      const findings = await this.ask(cut);
      this.refuseIfStuck(findings);
      const passing = findings.obstacles.filter(({ endedBy }) => endedBy === "node");
      if (passing.length === 0) return findings;
      if (performance.now() > this.deadlineMs) {
        throw this.refusal(passing, "Run it again, with a longer --wait");
      }
      // After 2 s, 4 s, 8 s and so on.
      if (look >= 8 && Number.isInteger(Math.log2(look))) {
        for (const { text } of passing) this.options.onWait(text);
      }
      await delay(LOOK_MS);
    }
  }

  async ask(cut: LogCut | undefined): Promise<Findings> {
    const { members } = (await this.cluster.askLeader({ ask: "status" }, "status")).status;
    const reports = await Promise.all(members.map((member) => this.askOne(member, cut)));
    const obstacles = reports.flatMap((report, at) =>
      report.obstacles.map(({ text, endedBy }) => ({
        text: `node ${members[at]!.nodeId}: ${text}`,
        endedBy,
      })),
    );
    const leader = reports.find(({ isLeader }) => isLeader);
    if (leader === undefined) obstacles.push({ text: "no leader has answered", endedBy: "node" });
    return { obstacles, restorePosition: leader?.restorePosition };
  }

  /** @returns their position */
  async takeSnapshots(): Promise<number> {
    const reports = await takeWhenFree(this.cluster);
    const failed = reports.filter(({ facts }) => facts === undefined);
    if (failed.length === 0) return reports[0]!.facts!.position;
    throw this.refusal(
      failed.map(({ nodeId, reason }) => ({ text: `node ${nodeId}: it took no snapshot: ${reason}` })),
    );
  }

  refuseIfStuck({ obstacles }: Findings): void {
    const stuck = obstacles.filter(({ endedBy }) => endedBy === "operator");
    if (stuck.length > 0) throw this.refusal(stuck);
  }

  refusal(obstacles: readonly Pick<RetirementObstacle, "text">[], advice?: string): CodedError {
    const { service, version } = this.options;
    const lines = [
      `VERSION_IN_USE: version ${version} of ${service} cannot be retired yet:`,
      ...obstacles.map(({ text }) => `  ${text}`),
      ...(advice === undefined ? [] : [advice]),
    ];
    return new CodedError("VERSION_IN_USE", lines.join("\n"));
  }

  private async askOne(member: NodeAddress, cut: LogCut | undefined): Promise<RetirementReport> {
    const { service, version } = this.options;
    const request: RetirementRequest = { ask: "retireVersion", service, version, ...(cut && { cut }) };
    const stuck = (text: string): RetirementReport => ({
      isLeader: false,
      obstacles: [{ text, endedBy: "operator" }],
    });
    const reply = await askMember(member, this.cluster.secret(), request, ANSWER_MS_MAX).catch(
      (error: Error) => error,
    );
    if (reply instanceof Error) {
      return stuck(
        `it does not answer at ${member.clientAddress}. Start it, or remove it from the members (${reply.message})`,
      );
    }
    if (!("error" in reply)) return replyWith("retirement", reply).retirement;
    const isEarlier = reply.error.code === "BAD_REQUEST";
    return stuck(
      isEarlier ? "its release of Lockstep cannot retire versions. Upgrade it first" : reply.error.message,
    );
  }
}
