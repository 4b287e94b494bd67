import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Service, StateWriter } from "@lockstep/domain/contract/context";

/** Returns the state of all services as text, one entity per line, as they write it into snapshots. */
export function stateOf(machine: StateMachine): string {
  return machine.services.served.map(({ service, version }) => stateOfService(service, version)).join("\n");
}

function stateOfService(service: Service, version: number): string {
  const lines = [service.name];
  const add = (text: string): void => {
    lines[lines.length - 1] += text;
  };
  const writer: StateWriter = {
    entity: (kind, key) => void lines.push(`  ${kind} ${key}`),
    number: (name, value) => add(` ${name}=${Object.is(value, -0) ? "-0" : value}`),
    text: (name, value) => add(` ${name}=${JSON.stringify(value)}`),
  };
  service.takeSnapshot(writer, version);
  return lines.join("\n");
}
