import { expect, test } from "vitest";
import { type Claim, ConsistencyCheck, Subject } from "../consistency/consistency-check.ts";
import { claimMessage, claimOf } from "../consistency/digest-messages.ts";
import type { Digest } from "../consistency/digest-window.ts";
import { UNKNOWN_CODE } from "../consistency/seniority.ts";
import { inVersion2 } from "../transport/peers/legacy/version-2.ts";

/** Node 1 of `voters`, whose digest at every index up to `applied` is that of the index, or `own`. */
function checkOf(
  voters: readonly number[],
  own?: Digest,
): { check: ConsistencyCheck; said: Claim[]; at: { applied: number } } {
  const said: Claim[] = [];
  const at = { applied: 100 };
  const check = new ConsistencyCheck({
    nodeId: 1,
    voters: () => voters,
    own: (_subject, index) => (index > at.applied ? undefined : (own ?? right(index))),
    send: (claim) => said.push(claim),
  });
  return { check, said, at };
}

const right = (index: number): Digest => ({ a: index, b: 7 });
const claim = (index: number, digest: Digest = right(index), subject: Subject = Subject.Outputs): Claim => ({
  subject,
  index,
  ...digest,
});

test("a member that receives a digest for an index replies with its own digest, once", () => {
  const { check, said } = checkOf([1, 2, 3]);
  check.onClaim(2, claim(10), 0);
  check.onClaim(3, claim(10), 0);
  expect(said).toEqual([claim(10)]);
  expect(check.agreedIndex).toBe(10);
  expect(check.difference).toBeUndefined();
});

test("a member that is behind sends its digest when it has applied the index", () => {
  const { check, said, at } = checkOf([1, 2, 3]);
  check.onClaim(2, claim(101), 0);
  check.catchUp(1);
  expect(said).toEqual([]);
  at.applied = 101;
  check.catchUp(2);
  expect(said).toEqual([claim(101)]);
});

test("states of snapshots are compared as outputs are", () => {
  const { check } = checkOf([1, 2, 3], { a: 1, b: 1 });
  check.beginState(50, 0);
  check.onClaim(2, claim(50, right(50), Subject.State), 0);
  expect(check.difference).toBeUndefined();
  check.onClaim(3, claim(50, right(50), Subject.State), 0);
  expect(check.difference).toEqual({ subject: Subject.State, index: 50, majority: [2, 3] });
});

test("a learner's digest has no vote, but the learner recognises its own difference", () => {
  const { check } = checkOf([2, 3, 4], { a: 1, b: 1 });
  check.onClaim(2, claim(10), 0);
  expect(check.difference).toBeUndefined();
  expect(check.dissent(5_000)).toBeUndefined();
  check.onClaim(4, claim(10), 0);
  expect(check.difference).toMatchObject({ index: 10, majority: [2, 4] });
});

test("of five, three that agree are right, whatever the other two have", () => {
  const { check } = checkOf([1, 2, 3, 4, 5]);
  check.begin(20, 0);
  check.onClaim(2, claim(20, { a: 9, b: 9 }), 0);
  check.onClaim(3, claim(20, { a: 8, b: 8 }), 0);
  check.onClaim(4, claim(20), 0);
  expect(check.dissent(500)).toBeUndefined();
  check.onClaim(5, claim(20), 600);
  expect(check.dissent(5_000)).toBeUndefined();
  expect([...check.differing]).toEqual([2, 3]);
});

test("a difference without a majority is reported when all voters have answered, or after a time-out", () => {
  const all = checkOf([1, 2]).check;
  all.begin(20, 0);
  all.onClaim(2, claim(20, { a: 9, b: 9 }), 0);
  expect(all.dissent(0)).toMatchObject({ index: 20, parties: [[1], [2]] });

  const { check, said } = checkOf([1, 2, 3]);
  check.begin(20, 0);
  check.onClaim(2, claim(20, { a: 9, b: 9 }), 0);
  expect(check.dissent(999)).toBeUndefined();
  expect(check.dissent(1_000)).toMatchObject({ parties: [[1], [2]] });
  expect(said).toHaveLength(2); // Sent again, for a member that may reconnect.
  check.onClaim(3, claim(20), 1_500);
  expect(check.dissent(1_500)).toBeUndefined();
  expect([...check.differing]).toEqual([2]);
});

/** Nodes 1 and 2 of three differ at index 20. */
function inDispute(): ReturnType<typeof checkOf> {
  const made = checkOf([1, 2, 3]);
  made.check.begin(20, 0);
  made.check.onClaim(2, claim(20, { a: 9, b: 9 }), 0);
  return made;
}

test("an undecided comparison is kept while later ones are made", () => {
  const { check } = inDispute();
  for (let index = 101; index < 500; index++) check.onClaim(2, claim(index), 0);
  expect(check.dissent(2_000)).toMatchObject({ index: 20 });
});

test.each([
  { what: "this node has applied", index: 21 },
  { what: "this node has yet to apply", index: 101 },
])("a dispute ends when the absent voter sends a later digest, at an index that $what", ({ index }) => {
  const { check } = inDispute();
  check.onClaim(3, claim(19), 0);
  expect(check.dissent(2_000)).toBeDefined();
  check.onClaim(3, claim(index), 2_000);
  expect(check.dissent(2_000)).toBeUndefined();
});

test("a dispute ends when the other party agrees at a later index, as after its rebuild", () => {
  const { check } = inDispute();
  check.onClaim(2, claim(21), 0);
  expect(check.dissent(2_000)).toBeUndefined();
});

test("a dispute of two others does not stop a node that has yet to apply the index", () => {
  const { check } = checkOf([1, 2, 3]);
  check.onClaim(2, claim(101), 0);
  check.onClaim(3, claim(101, { a: 9, b: 9 }), 0);
  expect(check.dissent(2_000)).toBeUndefined();
});

test("a member that repeats its digest, or asks about too old an index, is answered at most once a second", () => {
  const { check, said } = checkOf([1, 2, 3]);
  for (const nowMs of [0, 10, 1_000, 1_010]) check.onClaim(2, claim(10), nowMs);
  expect(said.splice(0)).toEqual([claim(10), claim(10)]);
  for (const nowMs of [1_020, 1_030, 2_020]) check.offer(100, nowMs);
  expect(said).toEqual([claim(100), claim(100)]);
});

const storing = (stored: number): Digest => ({ ...right(10), stored });

test("a member whose services have stored something else differs, although its outputs agree", () => {
  const { check } = checkOf([1, 2, 3], storing(4));
  for (const nodeId of [2, 3]) check.onClaim(nodeId, claim(10, storing(8)), 0);
  expect(check.difference).toEqual({
    subject: Subject.Outputs,
    index: 10,
    majority: [2, 3],
    isInStored: true,
  });
});

test("a member of an earlier release, whose digest lacks the stored state, takes no side on that", () => {
  const { check } = checkOf([2, 3, 1], storing(4));
  check.onClaim(2, claim(10, storing(8)), 0);
  check.onClaim(3, claim(10), 0);
  expect([check.difference, check.dissent(5_000), check.agreedIndex]).toEqual([undefined, undefined, 10]);
});

test("a member that returns with another digest for a settled index is told the right one again", () => {
  const { check, said } = checkOf([1, 2, 3], storing(8));
  for (const nodeId of [2, 3]) check.onClaim(nodeId, claim(10, storing(8)), 0);
  check.onClaim(3, claim(10, storing(4)), 5_000);
  expect(said).toEqual([claim(10, storing(8)), claim(10, storing(8))]);
});

test.each([0, 0x1_0000, 0xffff_ffff])(
  "a claim with the stored digest %i arrives whole, and without it in version 2",
  (stored) => {
    const outputs = { a: 0xffff_ffff, b: 0x8000_0001 };
    const message = claimMessage(1, 2, claim(10, { ...outputs, stored }), UNKNOWN_CODE);
    expect(claimOf(message)).toEqual(claim(10, { ...outputs, stored }));
    expect(inVersion2(message)).toEqual(claimMessage(1, 2, claim(10, outputs), UNKNOWN_CODE));
  },
);
