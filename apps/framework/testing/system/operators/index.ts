import { GOOD } from "../checkers/health.ts";
import type { SystemSimulation } from "../scenario.ts";
import { activate } from "./activate.ts";
import { backup } from "./backup.ts";
import { damage, UNTRUSTED } from "./damage.ts";
import { erase } from "./erase.ts";
import { monitor } from "./monitor.ts";
import { replaceMember } from "./replace-member.ts";
import { RESTORES } from "./restore.ts";
import { WHOLE } from "./watched-backup.ts";

/** After the trouble, the operators take their turns in this order. */
export const operators: SystemSimulation = {
  scenarios: [erase, activate, replaceMember, damage, monitor, backup],
  mutants: [
    {
      name: "a node that reports what it has sent, although the backup's log has a gap",
      scenario: "backup",
      foundBy: 7,
      invariant: RESTORES,
      edits: [{ module: "/backup/chain-keeper.js", from: "await survey.gaps(", to: "[] ?? (" }],
    },
    {
      name: "a history that trusts the bytes of its file",
      scenario: "damage",
      foundBy: 2,
      invariant: UNTRUSTED,
      edits: [
        { module: "/history/store/blocks.js", from: "referenceTo(id, bytes) === reference", to: "true" },
      ],
    },
    {
      name: "a node that is good although its history's thread is dead",
      scenario: "monitor",
      invariant: GOOD,
      edits: [
        {
          module: "/history/event-thread.js",
          from: "const isOnProbation",
          to: "return; const isOnProbation",
        },
      ],
    },
    {
      name: "a backup that takes any cluster with its id for its own",
      scenario: "backup",
      foundBy: 6,
      invariant: WHOLE,
      edits: [{ module: "/backup/backup-claim.js", from: "log.hashAt(index) !== hash", to: "false" }],
    },
  ],
};
