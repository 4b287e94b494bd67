import type {
  AdminReply,
  LogCut,
  RetirementObstacle,
  RetirementReport,
  RetirementRequest,
} from "../../client/admin-messages.ts";
import { NOT_ADDED } from "../../state-machine/services/service-versions.ts";
import type { NodeParts } from "../node-parts.ts";

/**
 * A part of a node that may need a version, such as the history: it hurries to pass the request's cut, and says if it has not.
 * An error that it throws is an obstacle too.
 */
export type RetirementCheck = (
  request: RetirementRequest,
) => RetirementFindings | Promise<RetirementFindings>;

export type RetirementFindings = Pick<RetirementReport, "obstacles" | "restorePosition">;

type RetirementParts = Pick<NodeParts, "applier" | "log" | "nodeState" | "report" | "snapshots">;

/** Lists what on this node still needs a version. The request may be repeated at any time. */
export async function prepareRetirement(
  parts: RetirementParts,
  request: RetirementRequest,
): Promise<AdminReply> {
  const { applier, nodeState, report } = parts;
  const { service, version, cut } = request;
  const { isLeader } = nodeState;
  const blocked = (text: string, endedBy: RetirementObstacle["endedBy"]): AdminReply => ({
    retirement: { isLeader, obstacles: [{ text, endedBy }] },
  });
  const trouble = nodeState.haltedReason ?? nodeState.quarantine?.text;
  if (trouble !== undefined) {
    return blocked(`it has no sound state (${trouble}). Repair it first`, "operator");
  }
  const { all } = applier.machine.services;
  const served = all.find((each) => each.service.name === service);
  if (served === undefined) {
    const names = all.map((each) => each.service.name).join(", ");
    return {
      error: {
        code: "NO_SERVICE",
        message: `its build has no service called ${service}; there are ${names}`,
      },
    };
  }
  if (served.version <= version) {
    if (!isLeader) return blocked(`it has not applied version ${version + 1} yet`, "node");
    const active = served.version === NOT_ADDED ? "no version" : `version ${served.version}`;
    const step = `lockstep upgrade activate ${service} ${version + 1}`;
    return blocked(`${active} of ${service} is active. Activate a later one first: ${step}`, "operator");
  }
  const inFiles = cut === undefined ? [] : releaseFiles(parts, cut);
  const findings = await Promise.all(report.retirementChecks.map((check) => findingsOf(check, request)));
  const obstacles = [...inFiles, ...findings.flatMap((each) => each.obstacles)];
  const { restorePosition } = findings.find((each) => each.restorePosition !== undefined) ?? {};
  return { retirement: { isLeader, obstacles, restorePosition } };
}

/** Checks a reader of events that would, after a restart, replay the log from the snapshot before its saved position. */
export function readerFindings(
  name: string,
  savedPosition: number,
  problem: string | undefined,
  cut: LogCut | undefined,
): RetirementFindings {
  if (cut === undefined || savedPosition >= cut.position) return { obstacles: [] };
  return behind(`${name} is at position ${savedPosition}, before ${cut.position}`, problem);
}

/** @param problem why the part cannot catch up by itself; undefined if it can */
export function behind(what: string, problem: string | undefined): RetirementFindings {
  const obstacle: RetirementObstacle =
    problem === undefined
      ? { text: `${what}, and is catching up`, endedBy: "node" }
      : { text: `${what}. Fix this first: ${problem}`, endedBy: "operator" };
  return { obstacles: [obstacle] };
}

/**
 * Ends the log's segment, so that the next two snapshots move it to the archive. A leader sends a member with an empty disk all
 * the log that it has, and a snapshot only if that does not go back to the beginning.
 */
function releaseFiles({ log, snapshots }: RetirementParts, { index }: LogCut): RetirementObstacle[] {
  if (snapshots === undefined) {
    return [{ text: "it takes no snapshots, so each start replays the whole log", endedBy: "operator" }];
  }
  log.endSegment?.(index);
  const old = snapshots.store.list.filter((each) => each.index < index);
  const texts = [
    ...(log.firstIndex <= index ? [`its log begins at index ${log.firstIndex}, not after ${index}`] : []),
    ...old.map(({ position }) => `it keeps the snapshot at position ${position}`),
  ];
  return texts.map((text) => ({ text: `${text}. Later snapshots end that`, endedBy: "snapshots" }));
}

async function findingsOf(check: RetirementCheck, request: RetirementRequest): Promise<RetirementFindings> {
  try {
    return await check(request);
  } catch (error) {
    return {
      obstacles: [
        { text: `a check has failed: ${(error as Error).message}. Try again`, endedBy: "operator" },
      ],
    };
  }
}
