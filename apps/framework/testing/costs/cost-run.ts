import { Random } from "../drawing/random.ts";
import type { Tested } from "../machine/tested.ts";
import { fromProducts, hasService, productApplications } from "../products.ts";
import { COST_MAX, type Cost } from "./cost-meter.ts";
import { type Costs, playPrincipals } from "./full-states.ts";
import { largestRequest } from "./largest-request.ts";
import { MeasuredMachine } from "./measured-machine.ts";

const applications = await productApplications();
const ofProducts = await fromProducts<Costs>("testing/costs", "costs");

/** Sends the largest values of every command and query, several of each. @returns their costs */
export function costsOfLargest(application: Tested, each: number, seed: number): Cost[] {
  const machine = new MeasuredMachine(application);
  const random = new Random(seed);
  for (const { contract } of application.protocols) {
    for (const name of [...Object.keys(contract.commands), ...Object.keys(contract.queries)]) {
      if (!machine.vocabulary.isClear(name)) continue;
      for (let sent = 0; sent < each; sent++) {
        const fields = largestRequest(contract, name, random);
        if (name in contract.commands) machine.send(name, fields);
        else if (!isAnswered(machine, name, fields)) break;
      }
    }
    machine.after(1_000_000);
  }
  return machine.meter.list;
}

/** Answers a query. A node answers a query that fails with a rejection, and continues. */
function isAnswered(machine: MeasuredMachine, name: string, fields: object): boolean {
  try {
    machine.ask(name, fields);
    return true;
  } catch (error) {
    console.log(`FAILS: query ${name}: ${(error as Error).message}`);
    return false;
  }
}

/** Measures every command, query and timer, with the largest values and on full states. */
export function costsOfAll(each: number, seed: number): Cost[] {
  const all: readonly Costs[] = [...ofProducts, { service: "access", fullStates: [playPrincipals] }];
  const played = all.flatMap(({ service, fullStates }) =>
    fullStates.flatMap((play) => {
      const application = applications.find((each) => hasService(each, service))!;
      play(new MeasuredMachine(application)); // The first run mainly compiles the code, so it is not measured.
      const machine = new MeasuredMachine(application);
      play(machine);
      return machine.meter.list;
    }),
  );
  const tested = [...applications, ...all.flatMap(({ others = [] }) => others)];
  return [...tested.flatMap((application) => costsOfLargest(application, each, seed)), ...played];
}

/** Lists the highest time and memory of each service, one per line, then all costs above the limits. */
export function costTable(costs: readonly Cost[]): string {
  const services = [...new Set(costs.map(({ service }) => service))].toSorted();
  const lines = services.map((service) => {
    const own = costs.filter((cost) => cost.service === service);
    const longest = own.reduce((most, cost) => (cost.milliseconds > most.milliseconds ? cost : most));
    const largest = own.reduce((most, cost) => (cost.mebibytes > most.mebibytes ? cost : most));
    const time = `${longest.milliseconds.toFixed(1).padStart(8)} ms  ${longest.name.padEnd(20)}`;
    return `${service.padEnd(12)}${time}${largest.mebibytes.toFixed(1).padStart(8)} MiB  ${largest.name}`;
  });
  const above = costs.filter(isAbove).map(({ service, name, kind, milliseconds, mebibytes }) => {
    return `ABOVE: ${kind} ${service}.${name} took ${milliseconds.toFixed(0)} ms and ${mebibytes.toFixed(0)} MiB`;
  });
  return [...lines, ...above].join("\n");
}

export function isAbove({ milliseconds, mebibytes }: Cost): boolean {
  return milliseconds > COST_MAX.milliseconds || mebibytes > COST_MAX.mebibytes;
}
