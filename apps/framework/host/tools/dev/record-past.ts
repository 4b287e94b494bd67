import { rmSync } from "node:fs";
import { readBuildNotes } from "@lockstep/cluster/maintenance/build-notes";
import { capture } from "@lockstep/cluster/time-travel/capture";
import { type CaptureManifest, writeCapture } from "@lockstep/cluster/time-travel/capture-file";
import { positionsOf } from "@lockstep/cluster/time-travel/past";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { Service, WrittenPart } from "@lockstep/domain/contract/context";
import type { Application } from "../../application.ts";
import { buildOf } from "../../node/build.ts";
import { declaredServicesOf, noteOf, type ServiceNote } from "../../node/versions/declared-services.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";

/** Manifest of a capture by `lockstep dev`, which later drafts can read. */
export interface DevManifest extends CaptureManifest {
  readonly services?: readonly ServiceNote[];
  readonly writes?: readonly Pick<WrittenPart, "id" | "path" | "total">[];
}

/**
 * Writes the whole log of a node into a capture, with the answers and writes of this build.
 *
 * @param directory directory of the node, which may run
 */
export async function recordPast(application: Application, directory: string, file: string): Promise<void> {
  const past = await StoredPast.open(directory, () => {});
  rmSync(file, { force: true });
  let services: Service[] = [];
  const watched = { ...application, services: () => (services = application.services()) };
  try {
    const { first, last } = positionsOf(past.log);
    if (last < first) return; // Nothing has happened yet.
    const parts = capture({
      past,
      application: replayableOf(watched, past),
      around: last,
      before: Infinity,
      after: 0,
      facts: {
        application: application.name,
        nodeId: past.log.state.nodeId,
        capturedAt: new Date().toISOString(),
        build: buildOf(application),
        builds: readBuildNotes(directory),
      },
    });
    const manifest = {
      ...parts.manifest,
      services: declaredServicesOf(application).map(noteOf),
      writes: services.flatMap(({ writtenParts = [] }) =>
        writtenParts.map(({ id, path, total }) => ({ id, path, total })),
      ),
    };
    writeCapture(file, { ...parts, manifest });
  } finally {
    await past.close();
  }
}
