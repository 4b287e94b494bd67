import type { VersionReport } from "../../client/admin-messages.ts";
import type { Activation } from "../../members/activation.ts";
import { memberOf } from "../../members/member-id.ts";
import type { NodeMembership } from "../../members/node-membership.ts";
import { allVoters } from "../../raft/configuration.ts";
import { REMOVED } from "../../state-machine/services/service-versions.ts";
import type { Raft } from "../../raft/raft.ts";

interface VersionReportParts {
  readonly activation: Activation;
  readonly members: NodeMembership;
  readonly raft: Raft;
}

/** Reports the versions of the services, and those that may be activated. Only the leader knows the others' builds. */
export function versionReport({
  activation,
  members: { membership },
  raft,
}: VersionReportParts): VersionReport {
  const voters = allVoters(raft.configuration).map(memberOf);
  const members = membership.members.map(({ nodeId }) => ({
    nodeId,
    isVoter: voters.includes(nodeId),
    versionMax: activation.buildOf(nodeId)?.versionMax,
  }));
  const counted = activation.counted.map((one) => ({ ...one, possible: activation.possibleOf(one) }));
  const running = counted.filter(({ active }) => active !== REMOVED);
  const raisable = running.filter(({ active, possible }) => possible > active);
  const highest = Math.max(...running.map(({ active }) => active));
  const report = {
    active: Math.min(...raisable.map(({ active }) => active), highest),
    possible: Math.max(...(raisable.length > 0 ? raisable : running).map(({ possible }) => possible)),
    members,
  };
  if (counted[0]?.schemaId === 0) return report;
  const services = counted.map(({ schemaId, name, active, possible }) => {
    const supported = members.flatMap(({ nodeId }) => {
      const edition = activation.buildOf(nodeId)?.fingerprints.find((one) => one.schemaId === schemaId);
      return edition === undefined ? [] : [[nodeId, edition.version ?? 0] as const];
    });
    return { name, active, possible, supported: Object.fromEntries(supported) };
  });
  return { ...report, services };
}
