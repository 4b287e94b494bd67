import { cpSync, rmSync } from "node:fs";
import type { Step } from "../scenario.ts";
import type { Stage, NodeChoice } from "../stage.ts";

function copyOf(stage: Stage, nodeId: number): string {
  return `${stage.cluster.directoryOf(nodeId)}.copy`;
}

/** Empties the directories of stopped nodes. */
export const wipe: Step = {
  text: "empty its directory",
  run: (stage) => {
    for (const nodeId of stage.victims) {
      rmSync(stage.cluster.directoryOf(nodeId), { recursive: true });
    }
    return Promise.resolve();
  },
};

/** Stops a node for a backup of its directory. */
export function copyDirectory(who: NodeChoice): Step {
  return {
    text: `stop ${who.text}, copy its directory, start it again`,
    run: async (stage) => {
      const nodeIds = await stage.choose(who);
      await Promise.all(nodeIds.map((nodeId) => stage.cluster.terminate(nodeId)));
      for (const nodeId of nodeIds) {
        cpSync(stage.cluster.directoryOf(nodeId), copyOf(stage, nodeId), { recursive: true });
      }
      await stage.cluster.startNodes(...nodeIds);
    },
  };
}

export const restoreCopy: Step = {
  text: "put the copy in the place of its directory",
  run: (stage) => {
    for (const nodeId of stage.victims) {
      const directory = stage.cluster.directoryOf(nodeId);
      rmSync(directory, { recursive: true });
      cpSync(copyOf(stage, nodeId), directory, { recursive: true });
    }
    return Promise.resolve();
  },
};
