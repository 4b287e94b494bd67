import { type Api, LockstepError } from "@lockstep/gateway/client";
import type { Command } from "commander";
import type { ApplicationOutline, RequestName } from "../../application-outline.ts";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { pathOf, requestNamed } from "../../input/named-request.ts";
import { fieldError, type Fields, parseFields } from "../../input/request-fields.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { roleChoices, roleParser } from "../../connection/role-names.ts";
import { shownJson } from "../../output/terminal-text.ts";
import { print, printError } from "../../output/terminal.ts";

export interface RequestOptions {
  readonly principal?: number;
  readonly roles?: number;
}

/** Answer to a request, from a gateway or a native port. */
export interface Answered {
  readonly body: unknown;
  readonly position: number;
}

/** Adds the commands that send any command or query of a contract, with fields in JSON. */
export function addCommands(program: Command, cluster: NamedCluster<ApplicationOutline>): void {
  const { requests, roleNaming: naming } = cluster.application;
  const add = (kind: RequestName["kind"], name: string, description: string): void => {
    program
      .command(name)
      .description(description)
      .argument(
        `<${kind}>`,
        "name of the request: open-account, or accounts.open-account if several services have it",
      )
      .argument("[json]", "its fields as JSON; lockstep contract lists them", "{}")
      .option(
        "--principal <id>",
        "send it as this principal, through the native port; works only on a node's machine",
        positiveInteger,
      )
      .option(
        "--roles <names>",
        `comma-separated roles of that principal: ${roleChoices(naming)}; default: all`,
        roleParser(naming),
      )
      .action(async (text: string, json: string, options: RequestOptions) => {
        const entry = requestNamed(requests, kind, text);
        const fields = parseFields(entry, json);
        const answer =
          options.principal === undefined
            ? await overGateway(cluster, entry, fields)
            : await (await import("./native-request.ts")).overNativePort(cluster, entry, fields, options);
        printError(`position ${answer.position}`);
        print(shownJson(answer.body));
      });
  };
  add("command", "send", "send a command to the cluster, and print its reply");
  add("query", "ask", "send a query to the cluster, and print its reply");
}

async function overGateway(
  cluster: NamedCluster<ApplicationOutline>,
  entry: RequestName,
  fields: Fields,
): Promise<Answered> {
  const client = await cluster.gatewayClient<Api>();
  const path = pathOf(entry);
  try {
    const body = await (entry.kind === "command" ? client.command(path, fields) : client.query(path, fields));
    return { body, position: client.lastPosition };
  } catch (error) {
    const isOfField = error instanceof LockstepError && error.status === 400 && "field" in error.problem;
    throw isOfField ? fieldError(entry, error) : error;
  }
}
