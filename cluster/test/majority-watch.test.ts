import { expect, test } from "vitest";
import { MajorityWatch, type VoterTrouble } from "../node/watches/majority-watch.ts";

/** The loss that is reported after ten seconds without a leader. */
function lossOf(
  voters: readonly number[],
  troubles: Readonly<Record<number, VoterTrouble>>,
): string | undefined {
  const logger = { debug() {}, info() {}, warn() {}, error() {} };
  const watch = new MajorityWatch({ voters: () => voters, troubleOf: (nodeId) => troubles[nodeId], logger });
  watch.look(false, 1);
  watch.look(false, 10_001);
  return watch.loss;
}

test("voters that do not answer are to be started: nothing is lost that a recovery could bring back", () => {
  expect(lossOf([1, 2, 3], { 2: "no answer", 3: "no answer" })).toBe(
    "NO MAJORITY: 2 of 3 voters are needed to elect a leader: no answer from node 2, 3. " +
      "Start the nodes that do not answer, or check the network between the nodes",
  );
  expect(lossOf([1, 2, 3], { 2: "no answer" })).toBeUndefined();
});

test("one lost disk is named, and the others are still enough", () => {
  const loss = lossOf([1, 2, 3], { 2: "no answer", 3: "disk lost" });
  expect(loss).toContain("no answer from node 2; data lost on node 3. Start the nodes");
  expect(loss).not.toContain("recover");
});

test("restore and recovery are named when no majority is possible without the lost disks", () => {
  expect(lossOf([1, 2, 3], { 2: "disk lost", 3: "disk lost" })).toMatch(
    /data lost on node 2, 3\. Restore the data directories .* lockstep recover --force-single$/,
  );
});

test("a cluster that is not founded yet has lost none", () => {
  expect(lossOf([], {})).toBeUndefined();
});

test("the time for the first election begins when the cluster is founded", () => {
  const logger = { info() {}, warn() {}, error() {} };
  const voters: number[] = [];
  const watch = new MajorityWatch({ voters: () => voters, troubleOf: () => "no answer", logger });
  for (const nowMs of [1, 10_000]) watch.look(false, nowMs);
  voters.push(1, 2, 3);
  watch.look(false, 10_100);
  expect(watch.loss).toBeUndefined();
  watch.look(false, 20_000);
  expect(watch.loss).toContain("NO MAJORITY");
});
