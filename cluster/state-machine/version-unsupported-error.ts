import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/**
 * Thrown when the log, or a snapshot, has activated a version of a service that this build does not support. It must
 * not apply later commands in a version that it supports: only another build can apply them.
 */
export class VersionUnsupportedError extends CodedError {
  /**
   * @param position position at which the version was activated, or is known to be active
   * @param service name of the service; without one, the number counts all services
   */
  constructor(version: number, versionMax: number, position: number, service = "the services") {
    super(
      "VERSION_UNSUPPORTED",
      `version ${version} of ${service} is active at position ${position}, and this build supports versions up to ` +
        `${versionMax}: start a build that supports version ${version}`,
    );
  }

  /** Makes the error for a log or snapshot with an extension that this build lacks. */
  static ofMissing(schemaId: number, position: number): VersionUnsupportedError {
    const error = new VersionUnsupportedError(1, 0, position);
    error.message =
      `the extension with schema id ${schemaId} is active at position ${position}, and this build lacks it: list it in the ` +
      "application's features. If you renamed it, declare renamedFrom with its former name, which keeps its state. " +
      "To get rid of it and drop its state, run lockstep upgrade remove, take a snapshot, and only then delete it. " +
      "If you have done that, begin a replay or backtest after that snapshot, with --from";
    return error;
  }

  /**
   * Makes the error for a log in which one number counts all services, when the version of this one under it is
   * unknown.
   */
  static ofUnknown(number: number, service: string, versionMax: number): VersionUnsupportedError {
    const error = new VersionUnsupportedError(number, versionMax, 0, service);
    error.message =
      `the log is from builds that counted the versions of all services with one number, ${number} here, and nothing tells ` +
      `which version of ${service} ran then. If version ${versionMax} is new, run lockstep upgrade earlier ${service} ` +
      `${versionMax - 1}; if it ran then, lockstep upgrade earlier ${service} ${versionMax}. Then start again`;
    return error;
  }
}

/** Thrown when the log, or a snapshot, needs a version of a service whose behaviour this build no longer has. */
export class VersionRetiredError extends VersionUnsupportedError {
  /** @param position position at which the version is, or becomes, active */
  constructor(service: string, version: number, oldestVersion: number, position: number) {
    super(version, oldestVersion, position, service);
    this.message =
      `version ${version} of ${service} is active at position ${position}, and this build has retired it ` +
      `(oldestVersion: ${oldestVersion}). Replay that part of the log with a build that still has version ${version}: ` +
      "the one from before its retirement or, if npm run keep has removed the version, a fork made with --with-past. " +
      `If a node stops with this after a retirement, first run lockstep upgrade retire ${service} ${oldestVersion - 1} while all nodes have that build`;
  }
}
