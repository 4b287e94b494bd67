// What no recorded log shows: the commands that a node keeps out of the log.
import { encodeVersionStep } from "@lockstep/cluster/state-machine/system-messages";
import { accessContract } from "@lockstep/domain/access/access-contract";
import { access, accounts } from "@lockstep/host/features";
import { BatchMaker } from "@lockstep/test-kit/drawing/batch-maker";
import { expect, test } from "vitest";
import { newMachine } from "./recorded/replay-tests.ts";
import { applicationOf } from "./recorded/scenario-logs.ts";

// @before access 5
test("commands may name their predecessor only from version 5 of access on, also if the log has yet to reach it", () => {
  const [machine, maker] = [newMachine(applicationOf(accounts, access)), new BatchMaker()];
  const { schemaId } = accessContract;
  machine.apply(maker.system([encodeVersionStep({ schemaId, from: 1, version: 4 })]));
  expect([machine.keepsOrder(), machine.keepsOrder(() => 4), machine.keepsOrder(() => 5)]).toEqual([
    false,
    false,
    true,
  ]);
  machine.apply(maker.system([encodeVersionStep({ schemaId, from: 4, version: 5 })]));
  expect(machine.keepsOrder()).toBe(true);
});
