import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { readBuildNotes } from "@lockstep/cluster/maintenance/build-notes";
import { capture } from "@lockstep/cluster/time-travel/capture";
import { writeCapture } from "@lockstep/cluster/time-travel/capture-file";
import { positionsOf } from "@lockstep/cluster/time-travel/past";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { Service } from "@lockstep/domain/contract/context";
import type { Application } from "../../application.ts";
import { buildOf } from "../../node/build.ts";
import { FILLED_FILE, filledOf, writeFilled } from "../../node/versions/lost-data.ts";
import { replayableOf } from "../../node/versions/service-versions.ts";

/**
 * Writes the whole log of a node into a capture, with the answers of this build, and beside it the fields that have data.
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
    writeFilled(join(dirname(file), FILLED_FILE), { position: last, services: filledOf(services, true) });
    writeCapture(file, parts);
  } finally {
    await past.close();
  }
}
