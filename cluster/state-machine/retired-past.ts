import { Batch } from "../log/batches/batch.ts";
import { replay, type ReplayLog, versionStepsIn } from "./replay.ts";
import type { SupportedVersion } from "./services/service-versions.ts";
import type { StateMachine } from "./state-machine.ts";
import { VersionRetiredError } from "./version-unsupported-error.ts";

const READ_BYTES = 1_048_576;

export function hasRetiredVersions(versions: readonly SupportedVersion[] = []): boolean {
  return versions.some(({ oldestVersion }) => oldestVersion !== undefined);
}

/**
 * Finds out whether a replay from a state to the end of the log would need a retired version, without running it. Versions
 * only rise, so it would either from the start, or from a step that adds an extension.
 *
 * @param makeMachine makes that state. A new machine is used up; a loaded one stays as it is
 * @returns the error with which the replay would stop
 */
export function retiredVersionNeeded(
  log: ReplayLog,
  makeMachine: () => StateMachine,
): VersionRetiredError | undefined {
  try {
    const machine = makeMachine();
    const { services } = machine;
    if (!hasRetiredVersions(services.all.map(({ supported }) => supported))) return undefined;
    while (
      services.retired !== undefined &&
      machine.halt === undefined &&
      machine.appliedIndex < log.lastIndex
    ) {
      replay({ log, machine, toIndex: machine.appliedIndex + 1 });
    }
    if (machine.halt?.error instanceof VersionRetiredError) return machine.halt.error;
    const batch = new Batch();
    for (let next = machine.appliedIndex + 1; next <= log.lastIndex;) {
      next = log.read(
        next,
        READ_BYTES,
        (bytes) => {
          for (const { schemaId, version } of versionStepsIn(batch.wrap(bytes))) {
            services.find(schemaId)?.refuseRetired(version, batch.firstPosition);
          }
        },
        log.lastIndex,
      );
    }
    return undefined;
  } catch (error) {
    if (error instanceof VersionRetiredError) return error;
    throw error;
  }
}
