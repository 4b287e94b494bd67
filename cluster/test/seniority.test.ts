import { expect, test } from "vitest";
import { ConsistencyCheck, Subject } from "../consistency/consistency-check.ts";
import { NOT_JOINED, type RunningCode, Seniority, UNKNOWN_CODE } from "../consistency/seniority.ts";

const running = (code: number, sinceIndex: number): RunningCode => ({ code, sinceIndex, isLeaving: false });
const OLD = running(7, 0);

/** Node 1 of three; `others` are connected. */
function seniorityOf(own: RunningCode, others: Record<number, RunningCode>): Seniority {
  const isConnected = (nodeId: number): boolean => nodeId in others;
  const seniority = new Seniority({ nodeId: 1, own: () => own, voters: () => [1, 2, 3], isConnected });
  for (const [nodeId, each] of Object.entries(others)) seniority.onAnnounced(Number(nodeId), each);
  return seniority;
}

test("the build that was there first counts, though two of three run another one", () => {
  const seniority = seniorityOf(running(8, 500), { 2: OLD, 3: running(8, 600) });
  expect([seniority.seniors, seniority.heir]).toEqual([[2], 2]);
});

test("a build that has not caught up yet is the youngest", () => {
  const seniority = seniorityOf(running(8, NOT_JOINED), { 2: running(7, 500), 3: running(7, NOT_JOINED) });
  expect([seniority.seniors, seniority.heir]).toEqual([[2, 3], 2]);
});

test("of two builds that are equally old, neither counts more", () => {
  const seniority = seniorityOf(running(8, 0), { 2: OLD, 3: OLD });
  expect([seniority.seniors, seniority.heir]).toEqual([[1, 2, 3], undefined]);
});

test("no member defers to one that stops or is down", () => {
  expect(
    seniorityOf(running(8, 500), { 2: { ...OLD, isLeaving: true }, 3: running(8, 600) }).heir,
  ).toBeUndefined();
  expect(seniorityOf(running(8, 500), { 3: running(8, 600) }).heir).toBeUndefined();
});

test("with one build, or a member that does not say which it runs, all are equal", () => {
  for (const other of [running(8, 0), UNKNOWN_CODE]) {
    const seniority = seniorityOf(running(8, 500), { 2: other, 3: running(8, 600) });
    expect([seniority.seniors, seniority.heir]).toEqual([[1, 2, 3], undefined]);
  }
});

/** Node 1, whose outputs are `own`; only `judges` are right. */
function checkOf(own: number, judges: readonly number[]): ConsistencyCheck {
  return new ConsistencyCheck({
    nodeId: 1,
    voters: () => [1, 2, 3],
    judges: () => judges,
    own: () => ({ a: own, b: 0 }),
    send: () => {},
  });
}
const says = (a: number) => ({ subject: Subject.Outputs, index: 10, a, b: 0 });

test("a node of the new build waits for the old one's digest, and finds that it differs", () => {
  const check = checkOf(1, [3]);
  check.onClaim(2, says(1), 0);
  expect([check.agreedIndex, check.difference]).toEqual([0, undefined]);
  check.onClaim(3, says(5), 10);
  expect(check.difference).toMatchObject({ index: 10, majority: [3] });
});

test("the node of the old build is right against two", () => {
  const check = checkOf(1, [1]);
  check.onClaim(2, says(5), 0);
  check.onClaim(3, says(5), 0);
  expect([check.agreedIndex, check.difference]).toEqual([10, undefined]);
  expect([...check.differing]).toEqual([2, 3]);
});

test("a verdict stands when another node of the old build connects, which does not know the index", () => {
  const judges = [1];
  const check = checkOf(1, judges);
  check.onClaim(2, says(5), 0);
  judges.push(3);
  expect(check.dissent(5_000)).toBeUndefined();
});

test("an old node that is silent, as when its handler failed, is not waited for for ever", () => {
  const check = checkOf(1, [3]);
  check.onClaim(2, says(1), 0);
  check.catchUp(900);
  expect(check.agreedIndex).toBe(0);
  check.catchUp(1_100);
  expect(check.agreedIndex).toBe(10);
});
