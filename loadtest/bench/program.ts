import { Command } from "commander";
import { collect, integer, seconds } from "../bench/arguments.ts";
import { type Measure, type Report, reportOf } from "../bench/bench.ts";
import { measureRoute, type Route, routeText } from "../bench/route-load.ts";

export const program: Command = new Command("loadtest").description(
  "Benchmarks, each next to a baseline measured in the same run. loadtest/README.md explains the results.",
);

/** Adds a load, whose command prints the report. @param also does more with it */
export function load<Reported extends Report>(
  name: string,
  measure: Measure<Reported>,
  text: (report: Reported) => string,
  also?: (report: Reported) => void,
): Command {
  return program
    .command(name)
    .option("--json", "print the results as JSON")
    .action(async ({ json, nodeFlag: nodeFlags, ...options }: Output & Reported["options"]) => {
      const report = await reportOf(measure, { ...options, nodeFlags }, tell);
      also?.(report);
      print({ json }, { load: name, ...report }, text(report));
    });
}

/** Adds the option of the loads that start nodes. */
export function withNodes(command: Command): Command {
  return command.option(
    "--node-flag <flag>",
    "flag for the nodes' Node.js runtime, such as --node-flag=--cpu-prof",
    collect,
    [],
  );
}

/** Adds the options of the loads that run for a given time. */
export function timed(command: Command, measured: number = 10, warmup: number = 3): Command {
  return withNodes(command)
    .option("--seconds <n>", "how long to measure", seconds, measured)
    .option("--warmup-seconds <n>", "how long to warm up first", seconds, warmup);
}

export interface Output {
  readonly json?: boolean | undefined;
  readonly nodeFlag?: readonly string[];
}

export function tell(what: string): void {
  console.error(`… ${what}`);
}

export function print({ json }: Output, report: object, text: string): void {
  console.log(json === true ? JSON.stringify(report, null, 2) : `\n${text}`);
}

/** Adds a load of autocannon. In a fork without the exchange, the first of them is also called `http`. */
export function routeLoad(name: string, route: Route): Command {
  const isFirst = !program.commands.some((each) => [each.name(), each.alias()].includes("http"));
  return timed(load(name, (options, bench) => measureRoute(route, options, bench), routeText))
    .aliases(isFirst ? ["http"] : [])
    .option("--nodes <n>", "number of nodes; requests go to the leader", integer(1, 5), 1)
    .option("--connections <n>", "connections, each with one request in flight", integer(1, 1_000), 64);
}
