import { join } from "node:path";
import type { Logger } from "@lockstep/cluster/node/ports";
import type { TaskHealth } from "@lockstep/cluster/node/watches/task-health";
import type { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { Application } from "../../application.ts";
import { declaredServicesOf, FILLED_FILE, filledOf, readFilled, writeFilled } from "./lost-data.ts";

const INTERVAL_MS = 250;

/**
 * Keeps a node's note of the fields that have data. While the node runs, the note only grows, which needs no scan of the rows.
 *
 * @param directory that of the node
 * @returns a function that ends the watch, and removes the emptied fields from the note
 */
export function watchFilledFields(
  application: Application,
  directory: string,
  machineNow: () => StateMachine,
  logger: Pick<Logger, "warn">,
  tasks?: TaskHealth,
): () => void {
  const declared = declaredServicesOf(application);
  if (declared.length === 0) return () => {};
  const path = join(directory, FILLED_FILE);
  let note = readFilled(path) ?? { position: 0, services: {} };
  let scanned: StateMachine | undefined;
  let scannedPosition = 0;
  let problem: string | undefined;
  tasks?.watch("field-notes", () => problem);

  const update = (isLast: boolean): void => {
    const machine = machineNow();
    if (!isLast && machine === scanned && machine.appliedPosition === scannedPosition) return;
    scannedPosition = machine.appliedPosition;
    const filled = filledOf(machine.services.inOrder, isLast || machine !== scanned);
    scanned = machine;
    const isComplete = isLast && machine.appliedPosition >= note.position && machine.halt === undefined;
    const entries = declared.map(({ schemaId, lost }): [number, string[]] => {
      // Fields of messages stay: the log and pending timers have them, whatever the state is.
      const kept = (note.services[schemaId] ?? []).filter(
        (place) => !lost.some((one) => one.place === place) && !(isComplete && place.startsWith("state.")),
      );
      return [schemaId, [...new Set([...kept, ...(filled[schemaId] ?? [])])].sort()];
    });
    const services = Object.fromEntries(entries);
    if (!isLast && problem === undefined && JSON.stringify(services) === JSON.stringify(note.services)) {
      return;
    }
    note = { position: Math.max(note.position, machine.appliedPosition), services };
    try {
      writeFilled(path, note);
      problem = undefined;
    } catch (error) {
      problem = `could not record which fields have data: ${String(error)}`;
      logger.warn({ error: String(error) }, "could not record which fields have data");
    }
  };

  update(false);
  const timer = setInterval(() => update(false), INTERVAL_MS).unref();
  return () => {
    clearInterval(timer);
    update(true);
  };
}
