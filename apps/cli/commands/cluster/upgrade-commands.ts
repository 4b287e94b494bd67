import { dirname, resolve } from "node:path";
import type { ServiceVersions, VersionReport } from "@lockstep/cluster/client/admin-messages";
import { NOT_ADDED, REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import { toolCommandOf } from "@lockstep/host/node/options/command-lines";
import { noteJointVersion } from "@lockstep/host/node/versions/service-versions";
import { type Command, InvalidArgumentError } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { type Retirement, retireVersion } from "../../connection/version-retirement.ts";
import { textTable } from "../../output/text-table.ts";
import { print, printError } from "../../output/terminal.ts";
import { positiveInteger } from "../../input/positive-integer.ts";

/** Time for the activation, which is committed and applied within a round trip. */
const ACTIVATE_TIMEOUT_MS = 10_000;

/** Adds the commands that show the versions of the services, and activate the next ones (docs/operating/upgrade.md). */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const upgrade = program
    .command("upgrade")
    .description("show the active versions of the services, or activate the next one");

  upgrade
    .command("show", { isDefault: true })
    .description("show the active version of each service, and the versions that the members' builds support")
    .option("--json", "print JSON")
    .action(async (options: { json?: true }) => {
      const { versions } = await cluster.askLeader({ ask: "versions" }, "versions");
      print(
        options.json
          ? JSON.stringify(versions, null, 2)
          : upgradeText(versions, toolCommandOf(cluster.application)),
      );
    });

  upgrade
    .command("activate")
    .usage("[service] <version>")
    .description("activate a version on all nodes, at one position of the log; this cannot be undone")
    .argument("<service>", "name of the service; default: all services that have the version")
    .argument("[version]", "version to activate; every voter must support it")
    .action(async (first: string, second: string | undefined) => {
      const service = second === undefined ? undefined : first;
      const version = versionFrom(second ?? first);
      const named = service === undefined ? {} : { service };
      await cluster.askLeader({ ask: "activateVersion", version, ...named }, "done", ACTIVATE_TIMEOUT_MS);
      print(`version ${version}${service === undefined ? "" : ` of ${service}`} is active`);
    });

  upgrade
    .command("retire")
    .description(
      "make the cluster independent of a service's versions up to this one, so that you can delete their branches",
    )
    .argument("<service>", "name of the service")
    .argument("<version>", "highest version to retire", (text) => (text === "0" ? 0 : positiveInteger(text)))
    .option(
      "--wait <seconds>",
      "longest wait for the history, the backup and readers of events",
      positiveInteger,
      600,
    )
    .action(async (service: string, version: number, { wait }: { wait: number }) => {
      const onWait = (text: string): void => printError(`waiting: ${text}`);
      const retirement = await retireVersion(cluster, { service, version, waitMs: wait * 1_000, onWait });
      print(retiredText(service, version, retirement));
    });

  upgrade
    .command("remove")
    .description(
      "remove an extension with its state and timers on all nodes; this cannot be undone. To rename one and keep its state, declare renamedFrom instead",
    )
    .argument("<extension>", "name of the extension")
    .action(async (service: string) => {
      await cluster.askLeader({ ask: "removeService", service }, "done", ACTIVATE_TIMEOUT_MS);
      print(`${service} is removed. Keep it in the application while you keep the log in which it ran`);
    });

  upgrade
    .command("earlier")
    .description(
      "record which version of a service ran when all services shared one version number; run it only if a node asks for it at startup",
    )
    .argument("<service>", "name of the service")
    .argument("<version>", "highest version that ran at the time", positiveInteger)
    .action(async (service: string, version: number) => {
      const data = dirname(resolve(await cluster.nodeDirectory()));
      noteJointVersion(data, cluster.application, service, version);
      print(`noted in ${data}: version ${version} of ${service} ran then. Restart the nodes`);
    });
}

/** @throws InvalidArgumentError */
function versionFrom(text: string): number {
  if (/^\d/.test(text)) return positiveInteger(text);
  throw new InvalidArgumentError(`the version is missing: lockstep upgrade activate ${text} 2`);
}

function retiredText(service: string, version: number, { position, restorePosition }: Retirement): string {
  const versions = version > 1 ? `versions up to ${version}` : `version ${version}`;
  return [
    `No node needs ${versions} of ${service} any more. Delete the old branches, and add this beside version in the source:`,
    "",
    `  oldestVersion: ${version + 1},`,
    "",
    `That build cannot replay the archived log before position ${position}. Keep the present build for:`,
    "  - replay, backtest and the time machine before that position",
    "  - rebuilding the history from the log, as after a change of a projection; a node that loses its history gets a copy from a member or the backup",
    ...(restorePosition === undefined
      ? []
      : [`  - restoring the continuous backup to a point before position ${restorePosition}`]),
    "  - restoring a copy that lockstep backup made before now; make a new one",
  ].join("\n");
}

/** Formats the report for the terminal. @param tool command that calls the tool */
function upgradeText(report: VersionReport, tool: string): string {
  return report.services === undefined ? textOfAll(report, tool) : textOfEach(report, report.services, tool);
}

function textOfEach({ members }: VersionReport, services: readonly ServiceVersions[], tool: string): string {
  const rows = services.map(({ name, active, supported }) => [
    name,
    { [NOT_ADDED]: "not yet", [REMOVED]: "removed" }[active] ?? active,
    ...members.map(
      ({ nodeId, versionMax }) => supported[nodeId] ?? (versionMax === undefined ? "not connected" : "none"),
    ),
  ]);
  const supporting = members.map(({ nodeId, isVoter }) => `node ${nodeId}${isVoter ? "" : " (learner)"}`);
  const next = services
    .filter(({ active, possible }) => possible > active)
    .map(({ name, possible }) => `  ${tool} upgrade activate ${name} ${possible}`);
  return [
    "Each service has its own version. A node's column shows the highest that its build supports.",
    textTable(["service", "active", ...supporting], rows),
    ...(next.length === 0
      ? ["No higher version is supported by all voters."]
      : [
          "All voters support a higher version. Until you activate it, each node can go back to the older build. To activate it:",
          ...next,
        ]),
  ].join("\n");
}

/** Formats the report while the log, or an older build, counts all services with one number. */
function textOfAll({ active, possible, members }: VersionReport, tool: string): string {
  const rows = members.map(({ nodeId, isVoter, versionMax }) => [
    nodeId,
    isVoter ? "voter" : "learner",
    versionMax === undefined ? "not connected" : `up to ${versionMax}`,
  ]);
  const next =
    possible > active
      ? `All voters support version ${possible}. Until you activate it, each node can go back to the older build: ${tool} upgrade activate ${possible}`
      : "No higher version is supported by all voters.";
  return [`version ${active} is active`, textTable(["node", "state", "supports"], rows), next].join("\n");
}
