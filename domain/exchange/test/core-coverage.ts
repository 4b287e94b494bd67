// `npm run generate` puts probes into edited code (apps/trading/core/comparison). Their outcomes count only if the core
// executed the same command: on any other, both sides of the comparison run the classes, and always agree.
import { channel } from "node:diagnostics_channel";
import type { Service } from "../../contract/context.ts";

const outcomes = channel("lockstep:core:outcome");
const compared = channel("lockstep:core:compared");
const pending = new Set<unknown>();
const note = (outcome: unknown): void => void pending.add(outcome);
let isOfCore = false;

/** Collects the outcomes of a service's commands, but not those of its timers, queries and invariants. */
export function withCoverage(service: Service): Service {
  const { compiled } = service;
  if (compiled !== undefined) {
    const run = compiled.run.bind(compiled);
    compiled.run = (offset, ...rest) => {
      const end = run(offset, ...rest);
      isOfCore = end > offset;
      return end;
    };
  }
  return Object.assign(Object.create(service) as Service, {
    onCommand(...command: Parameters<Service["onCommand"]>): void {
      outcomes.subscribe(note);
      try {
        service.onCommand(...command);
      } finally {
        outcomes.unsubscribe(note);
      }
    },
  });
}

/** @param compare sends one command to both exchanges, and throws if they differ */
export function countCoverage(compare: () => void): void {
  pending.clear();
  isOfCore = false;
  compare();
  if (isOfCore) for (const outcome of pending) compared.publish(outcome);
}
