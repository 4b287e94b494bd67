import {
  type Build,
  type BuildNote,
  buildDifferences,
  isSameBuild,
  readBuildNotes,
} from "@lockstep/cluster/maintenance/build-notes";
import { Capture } from "@lockstep/cluster/time-travel/capture-file";
import type { Past } from "@lockstep/cluster/time-travel/past";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { Application } from "@lockstep/host/application";
import { hasHadName } from "@lockstep/host/node/versions/declared-services";
import { buildOf } from "@lockstep/host/node/build";
import type { NamedCluster } from "../connection/named-cluster.ts";
import { printError } from "../output/terminal.ts";
import { checkDirectory } from "./node-directory.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import { isPresent, statIfPresent } from "@lockstep/cluster/optional-file";

/** A past, and the builds that made its state. */
export interface OpenedPast {
  readonly past: Past;
  readonly builds: readonly BuildNote[];
  /** Undefined if the past is a node's directory. */
  readonly capture: Capture | undefined;
}

/**
 * Opens a capture file, or the node's directory or file that `--data` names, for the duration of `use`. The node may be
 * running. Prints a notice on stderr if another build made the state.
 *
 * @throws NoPastError, NoNodeDirectoryError, CaptureFileError, ForeignCaptureError, LogCorruptError, and the errors of
 * `use`
 */
export async function withPast<Result>(
  cluster: NamedCluster,
  use: (opened: OpenedPast) => Result | Promise<Result>,
  capture?: string,
): Promise<Result> {
  const { application } = cluster;
  const path = capture ?? (isFile(cluster.path) ? cluster.path : await cluster.nodeDirectory());
  const opened = await open(path, application);
  try {
    for (const line of buildNotices(application, opened)) printError(line);
    return await use(opened);
  } finally {
    await opened.past.close();
  }
}

async function open(path: string, application: Application): Promise<OpenedPast> {
  if (isFile(path)) {
    const capture = Capture.open(path);
    const { application: name, builds } = capture.manifest;
    if (!hasHadName(application, name)) {
      throw new CodedError(
        "FOREIGN_CAPTURE",
        `${path} was captured from the application ${name}, this is ${application.name}: use --app ${name}`,
      );
    }
    return { past: capture, builds, capture };
  }
  if (!isPresent(path)) {
    throw new CodedError(
      "NO_PAST",
      `${path} does not exist: name a capture, or the data directory of a node`,
    );
  }
  checkDirectory(path);
  const past = await StoredPast.open(path, printError);
  return { past, builds: readBuildNotes(path), capture: undefined };
}

const isFile = (path: string): boolean => statIfPresent(path)?.isFile() === true;

/** Lists where the build that applied the log, or made the capture, differs from the one that replays it. */
function buildNotices(application: Application, { past, builds, capture }: OpenedPast): string[] {
  const own = buildOf(application);
  const captor = capture?.manifest.build;
  const nameOf = (id: number): string | undefined =>
    application.protocols.find(({ contract }) => contract.schemaId === id)?.contract.name;
  const differencesFrom = (other: Build): string[] => buildDifferences(own, other, nameOf);
  const notices = builds.flatMap((note, at) => {
    const lastIndex = builds[at + 1]?.afterIndex ?? Infinity;
    const isHere = lastIndex >= past.log.firstIndex && note.afterIndex < past.log.lastIndex;
    const found = differencesFrom(note);
    const isToldBelow = captor !== undefined && isSameBuild(captor, note);
    return isHere && !isToldBelow && found.length > 0
      ? [
          `from index ${note.afterIndex + 1} on, another build applied the log: this one has ${found.join("; ")}`,
        ]
      : [];
  });
  const found = captor === undefined ? [] : differencesFrom(captor);
  return found.length === 0
    ? notices
    : [...notices, `another build captured this: this one has ${found.join("; ")}`];
}
