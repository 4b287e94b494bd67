import { resolve } from "node:path";
import { Catalog } from "@lockstep/gateway/catalog";
import { dataDirectoryOf, isInstalled, repositoryRoot } from "../application-folder.ts";
import type { Application } from "../../application.ts";
import { hasOrigin } from "../files/origin-note.ts";
import { demoSiteOf } from "../../ports/demo-data.ts";
import { shellWord, toolCommandOf } from "../options/command-lines.ts";
import type { NodeOptions } from "../options/options.ts";
import { ownFirst } from "../versions/package-contracts.ts";
import { titleOf } from "../brand.ts";

/** Report of a node that is up, sent to the process that started it. */
export interface Ready {
  readonly nodeId: number;
  /** URL of its gateway. */
  readonly url: string;
  readonly nativeAddress: string;
  /** Undefined in production. */
  readonly developmentKey: string | undefined;
  /** What to do first without that key. */
  readonly firstSteps?: readonly string[];
  readonly position: number;
  readonly halted: string | undefined;
}

/** Text for the terminal: addresses, and first steps to try. */
export function readyText(
  application: Application,
  nodes: readonly Ready[],
  options: Pick<NodeOptions, "data" | "members" | "site"> & Partial<Pick<NodeOptions, "demo" | "production">>,
): string {
  const { data, members, site } = options;
  const { url, developmentKey, firstSteps = [] } = nodes[0]!;
  const tool = toolCommandOf(application);
  const first =
    developmentKey === undefined
      ? [...firstSteps, `${tool} create-key 1`]
      : (application.firstSteps?.({ url, developmentKey, tool, site }) ??
        defaultFirstSteps(application, tool));
  const steps = [...settings(application, data), ...first, ...(nodes.length > 1 ? [`${tool} status`] : [])];
  const sitePath = hasOrigin(data, "real") ? undefined : demoSiteOf(application, options)?.path;
  const rows = [
    ["in a browser", `${url}/`],
    ...(sitePath === undefined
      ? []
      : [
          ["public site", url + sitePath],
          ["emails", `${url}/staff/mails`],
        ]),
    ["HTTP and WebSocket", ...nodes.map((node) => `${node.url}/v1`)],
    ["API documentation", `${url}/docs`],
    ["manual", `${url}/manual`],
    ["native protocol", ...nodes.map((node) => node.nativeAddress)],
    ["development key", developmentKey ?? "none, in production"],
  ];
  return `
${headline(application, nodes, members !== undefined)}

${rows.map(([name, ...values]) => `  ${name!.padEnd(21)}${values.join("  ")}`).join("\n")}

Try:
${steps.map((step) => `  ${step}`).join("\n")}

Ctrl-C stops ${nodes.length === 1 ? "it" : "all of them"}.
`;
}

/** Default first steps: list the contract, then send its first command and query. They work for any contract. */
function defaultFirstSteps({ protocols }: Application, tool: string): string[] {
  const { requests } = new Catalog(ownFirst(protocols));
  const steps = (["command", "query"] as const).flatMap((kind) => {
    const first = requests.find((request) => request.kind === kind);
    if (first === undefined) return [];
    const fields =
      Object.keys(first.example).length === 0 ? "" : ` ${shellWord(JSON.stringify(first.example))}`;
    return [`${tool} ${kind === "command" ? "send" : "ask"} ${first.name}${fields}`];
  });
  return [`${tool} contract`, ...steps];
}

/** Settings that point the tools to this cluster; none if it is their default one. */
function settings(application: Application, data: string): string[] {
  const defaultData = resolve(isInstalled ? "" : repositoryRoot, dataDirectoryOf(application));
  return resolve(data) === defaultData ? [] : [`export LOCKSTEP_DATA=${shellWord(resolve(data))}`];
}

function headline(application: Application, nodes: readonly Ready[], isMember: boolean): string {
  const title = titleOf(application);
  if (nodes.length > 1) {
    const halted = nodes.find((node) => node.halted !== undefined)?.halted;
    const state = halted === undefined ? "ready" : `up, but HALTED: ${halted}`;
    return `${title}: nodes ${nodes.map(({ nodeId }) => nodeId).join(", ")} are ${state}.`;
  }
  const { nodeId, position, halted } = nodes[0]!;
  if (halted !== undefined) {
    return `${title}: node ${nodeId} is up, but HALTED: ${halted.replace(/\.$/, "")}.`;
  }
  return `${title}: node ${nodeId} is ready (position ${position})${isMember ? ", and is connecting to the others" : ""}.`;
}
