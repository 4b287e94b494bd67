import { rmSync } from "node:fs";
import { readBuildNotes } from "@lockstep/cluster/maintenance/build-notes";
import { capture } from "@lockstep/cluster/time-travel/capture";
import { type CaptureManifest, writeCapture } from "@lockstep/cluster/time-travel/capture-file";
import type { Entity } from "@lockstep/cluster/time-travel/entity";
import { positionsOf } from "@lockstep/cluster/time-travel/past";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { WrittenPart } from "@lockstep/domain/contract/context";
import type { Application } from "../../application.ts";
import { buildOf } from "../../node/build.ts";
import { declaredServicesOf, noteOf, type ServiceNote } from "../../node/versions/declared-services.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";
import { comparedState } from "../changes/state-changes.ts";

/** Manifest of a capture by `lockstep dev`, which later drafts can read. */
export interface DevManifest extends CaptureManifest {
  readonly services?: readonly ServiceNote[];
  readonly writes?: readonly Pick<WrittenPart, "id" | "path" | "total">[];
  /** State of the declared services and the ledger at its end. */
  readonly state?: readonly Entity[];
}

/**
 * Writes the whole log of a node into a capture, with the answers and writes of this build.
 *
 * @param directory directory of the node, which may run
 */
export async function recordPast(application: Application, directory: string, file: string): Promise<void> {
  const past = await StoredPast.open(directory, () => {});
  rmSync(file, { force: true });
  const services = declaredServicesOf(application).map(noteOf);
  let end: Pick<DevManifest, "writes" | "state"> = {};
  try {
    const { first, last } = positionsOf(past.log);
    if (last < first) return; // Nothing has happened yet.
    const parts = capture({
      past,
      application: replayableOf(application, past),
      around: last,
      before: Infinity,
      after: 0,
      onEnd(machine) {
        const writes = Array.from(machine.outputs.writes.known.values(), ({ id, path, total }) => ({
          id,
          path,
          total,
        }));
        end = {
          writes,
          ...(machine.halt === undefined && {
            state: comparedState(
              machine,
              services.map(({ name }) => name),
            ),
          }),
        };
      },
      facts: {
        application: application.name,
        nodeId: past.log.state.nodeId,
        capturedAt: new Date().toISOString(),
        build: buildOf(application),
        builds: readBuildNotes(directory),
      },
    });
    const manifest = { ...parts.manifest, services, ...end };
    writeCapture(file, { ...parts, manifest });
  } finally {
    await past.close();
  }
}
