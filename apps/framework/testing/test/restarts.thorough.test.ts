import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import type { StateSection } from "@lockstep/cluster/state-machine/state-machine-snapshot";
import { encodeOpenSession } from "@lockstep/cluster/state-machine/system-messages";
import {
  RECORD_HEADER_BYTES,
  REPLIES_FRAME_HEADER_BYTES,
} from "@lockstep/cluster/state-machine/tables/outputs";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { expect, test } from "vitest";
import { BatchMaker, CLUSTER_ID } from "../drawing/batch-maker.ts";
import { Random } from "../drawing/random.ts";
import type { Workload } from "../simulator/workloads/workload.ts";
import { WORKLOADS } from "../simulator/workloads/workloads.ts";

const COMMANDS = 600;
const SEED = Number(process.env["SEED"] ?? 3);
const REPLY_OFFSET = REPLIES_FRAME_HEADER_BYTES + RECORD_HEADER_BYTES;
const SESSION = { principalId: 1, roles: 255, timeoutMs: 600_000, replyRingBytes: 65_536, flags: 0 };

function newMachine(workload: Workload): StateMachine {
  const versionMax = workload.builds ?? 1;
  const services = () => workload.makeServices(versionMax);
  return new StateMachine({ services, versionMax, seed: 1, clusterId: CLUSTER_ID });
}

function restart(machine: StateMachine, workload: Workload): StateMachine {
  const sections: StateSection[] = [];
  machine.save((section) => sections.push({ ...section, bytes: section.bytes.slice() }));
  const loaded = newMachine(workload);
  loaded.load(sections);
  return loaded;
}

// State that a snapshot does not restore shows only if a command needs it soon after the restart.
test.each(Object.keys(WORKLOADS))(
  "restarts between the commands of %s change no reply and no event",
  (name) => {
    const [random, workload, maker] = [new Random(SEED), WORKLOADS[name]!(SEED), new BatchMaker()];
    maker.timeUs = 1_700_000_000_000_000; // Workloads schedule around this instant.
    const steady = newMachine(workload);
    steady.countTogether(steady.versionMax, 0);
    steady.apply(maker.system([encodeOpenSession({ ...SESSION, nonce: new Uint8Array(16) })]));
    let restarted = restart(steady, workload);
    const outcomes = new Set<number>();
    for (let count = 0; count < COMMANDS; count++) {
      const command = workload.setup[count] ?? workload.draw(random, 0);
      const commands = [{ ...command.caller, message: command.message }];
      const run = { sessionId: 1, first: count + 1, acknowledged: count, commands };
      const batch = maker.make([run], random.below(60_000));
      if (random.chance(0.1)) restarted = restart(restarted, workload);
      const { digest, replies } = steady.apply(batch)!;
      expect(restarted.apply(batch)?.digest, `command ${count}`).toBe(digest);
      workload.onReply?.(command, replies.bytes.slice(REPLY_OFFSET, replies.end));
      outcomes.add(replies.view.getUint16(REPLY_OFFSET + 2, true));
    }
    expect(restarted.stateHash()).toBe(steady.stateHash());
    outcomes.delete(REJECTED_TEMPLATE_ID);
    expect(outcomes.size).toBeGreaterThan(0);
  },
);
