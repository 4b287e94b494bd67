import type { NodeStatus } from "@lockstep/cluster/client/admin-messages";

type Node = Pick<NodeStatus, "nodeId" | "build" | "settings">;

/** Names the build of the nodes, or warns that they run several. */
export function buildLines(nodes: readonly Node[]): string[] {
  const commits = new Set(nodes.map(({ build }) => build?.commit));
  // A rebuild without a new commit shows only in the compiled services.
  const hasOtherCode = commits.size < new Set(nodes.map(({ build }) => JSON.stringify(build))).size;
  const groups = groupsOf(nodes, ({ build }) => {
    if (build === undefined) return "an earlier release";
    return hasOtherCode ? `${build.commit} (services ${build.code?.slice(0, 12)})` : build.commit;
  });
  if (groups.length < 2) return nodes[0]?.build === undefined ? [] : [`build ${nodes[0].build.commit}`];
  const list = groups.map(([build, names]) => `${build} on ${names}`).join("; ");
  return [`WARNING: the nodes run different builds: ${list}. Finish the upgrade`];
}

/** Warns of each option that should be equal on all nodes, and is not. */
export function optionWarnings(nodes: readonly Node[]): string[] {
  const options = nodes.flatMap(({ settings = [] }) => settings.filter(({ isRequired }) => !isRequired));
  return [...new Set(options.map(({ name }) => name))].flatMap((name) => {
    const valueOf = ({ settings }: Node): string =>
      settings?.find((each) => each.name === name)?.fingerprint ?? "";
    const groups = groupsOf(
      nodes.filter((node) => valueOf(node) !== ""),
      valueOf,
    );
    if (groups.length < 2) return [];
    const list = groups.map(([, names]) => names).join(" against ");
    return [`WARNING: the nodes differ in ${name} (${list}): start all with the same`];
  });
}

function groupsOf(nodes: readonly Node[], valueOf: (node: Node) => string): [value: string, names: string][] {
  return [...new Set(nodes.map(valueOf))].map((value) => {
    const nodeIds = nodes.filter((node) => valueOf(node) === value).map(({ nodeId }) => nodeId);
    return [value, `node ${nodeIds.join(", ")}`];
  });
}
