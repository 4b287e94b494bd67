import { makeProgram } from "@lockstep/cli/program";
import type { Application } from "@lockstep/host/application";
import { composedApplications } from "@lockstep/host/node/application-folder";
import { application as plain } from "@lockstep/test-kit/application";
import type { Command } from "commander";
import { startNodeInProcess } from "../../apps/framework/host/test/node-in-process.ts";
import { capitalised, table } from "./generated-blocks.ts";

type Row = readonly [name: string, ...cells: string[]];

/** Lists the CLI's commands: those of every application, or those that a product adds. */
export async function commandTable(product?: Application): Promise<string> {
  return table(["`lockstep …`", "Does"], await rowsOf(commandsOf, product));
}

/** Lists a node's metrics in the same way. */
export async function metricTable(product?: Application): Promise<string> {
  return table(["Metric", "Type", "Meaning"], await rowsOf(metricsOf, product));
}

async function rowsOf(
  list: (application: Application) => Promise<Row[]>,
  product?: Application,
): Promise<Row[]> {
  const common = await list(plain);
  if (product === undefined) return common;
  return (await list(product)).filter(([name]) => !common.some(([each]) => each === name));
}

async function commandsOf(application: Application): Promise<Row[]> {
  const below = ({ commands }: Command, prefix: string): Row[] =>
    commands.flatMap((command): Row[] => {
      const name = prefix + command.name();
      const words = command.registeredArguments.map((each) => {
        const word = each.name().toUpperCase();
        return each.required ? word : `[${word}]`;
      });
      return [
        [`\`${[name, ...words].join(" ")}\``, capitalised(command.description())],
        ...below(command, `${name} `),
      ];
    });
  composedApplications.set("documented", application);
  try {
    return below(await makeProgram(["--app", "documented"]), "");
  } finally {
    composedApplications.delete("documented");
  }
}

async function metricsOf(application: Application): Promise<Row[]> {
  const node = await startNodeInProcess(application, { demo: false });
  try {
    const text = await (await fetch(`${node.url}/metrics`)).text();
    const found = text.matchAll(
      /^# HELP (lockstep_\w+|nodejs_eventloop_lag_max_seconds) (.*)\n# TYPE \1 (\w+)/gm,
    );
    return [...found]
      .map(([, name, help, type]): Row => [`\`${name}\``, type, capitalised(help)])
      .toSorted(([one], [other]) => (one < other ? -1 : 1));
  } finally {
    await node.stop();
  }
}
