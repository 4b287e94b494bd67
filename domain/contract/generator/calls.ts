import type { CalledContract, Contract } from "../contract.ts";
import { camel, serviceName } from "../wire/schema/names.ts";

/** Writes the imports from the modules of the called services. */
export function callImports(contract: Contract): string[] {
  return contract.calls.map(({ contract: called, messages }) => {
    const name = serviceName(called);
    return `import type { Bound${name}, ${name}Outcomes } from ${JSON.stringify(messages)};`;
  });
}

/** Writes the interface to each called service: the commands that the contract names. */
export function calledServices(contract: Contract): string[] {
  return contract.calls.flatMap((called) => {
    const name = serviceName(called.contract);
    const methods = calledCommands(called).map((command) => `"${camel(command)}"`);
    return [
      `/** Commands of the ${called.contract.name} service that the ${contract.name} service calls. */`,
      `export type ${serviceName(contract)}${name} = Pick<Bound${name}, ${methods.join(" | ")}>;`,
      "",
    ];
  });
}

/** Lists the interfaces that a model implements besides the handlers of its own contract. */
export function calledOutcomes(contract: Contract): string[] {
  return contract.calls.map((called) => {
    const handlers = calledCommands(called).map((command) => `"on${command}Outcome"`);
    return `Pick<${serviceName(called.contract)}Outcomes, ${handlers.join(" | ")}>`;
  });
}

function calledCommands({ contract, commands }: CalledContract): readonly string[] {
  return commands ?? Object.keys(contract.commands);
}
