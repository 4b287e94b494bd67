import { expect, test } from "vitest";
import { ClusterTime } from "../log/batches/cluster-time.ts";
import { LOG_SERVERS } from "../log/batches/member-clocks.ts";

const SECOND = 1_000_000;
const HOUR = 3600 * SECOND;

test("one voter's time follows its own wall clock", () => {
  const time = new ClusterTime([1]);
  time.observeWall(1, 1_000 * SECOND, 5 * SECOND);
  time.takeOver(5 * SECOND);
  expect(time.advance(6 * SECOND)).toBe(1_001 * SECOND);
});

test("takeover jumps forward to the median of the walls, never back", () => {
  const ahead = new ClusterTime([1, 2, 3]);
  ahead.observeStamp(100 * SECOND);
  ahead.observeWall(1, 400 * SECOND, 0);
  ahead.observeWall(2, 300 * SECOND, 0);
  ahead.takeOver(0);
  expect(ahead.lastUs).toBe(300 * SECOND);

  const behind = new ClusterTime([1]);
  behind.observeStamp(100 * SECOND);
  behind.observeWall(1, 50 * SECOND, 0);
  behind.takeOver(0);
  expect(behind.lastUs).toBe(100 * SECOND);
});

test("without the clocks of a majority time goes on from the last stamp alone", () => {
  const time = new ClusterTime([1, 2, 3]);
  time.observeStamp(100 * SECOND);
  time.observeWall(1, 9 * HOUR, 0);
  time.takeOver(0);
  expect(time.advance(SECOND)).toBe(101 * SECOND);
});

test("one wrong clock of three does not move the cluster's time", () => {
  const time = new ClusterTime([1, 2, 3]);
  for (const [member, wall] of [
    [1, 1_000 * SECOND],
    [2, 1_000 * SECOND],
    [3, 1_000 * SECOND + HOUR],
  ]) {
    time.observeWall(member, wall, 0);
  }
  time.takeOver(0);
  expect(time.advance(10 * SECOND)).toBe(1_010 * SECOND);
});

test("clocks of members that are gone count no longer, and those of new ones are waited for", () => {
  const time = new ClusterTime([1, 2, 3]);
  time.observeStamp(100 * SECOND);
  for (const member of [1, 2]) time.observeWall(member, 1_000 * SECOND, 0);
  time.setVoters([1, 4, 5]); // Of three, one is known.
  time.takeOver(0);
  expect(time.advance(SECOND)).toBe(101 * SECOND);
  time.observeWall(4, 1_000 * SECOND, 0);
  time.takeOver(SECOND);
  expect(time.lastUs).toBe(1_001 * SECOND);
});

test("time that is ahead of the clocks, or a little late, is slewed by one percent", () => {
  const ahead = new ClusterTime([1]);
  ahead.observeWall(1, 1_000 * SECOND, 0);
  ahead.takeOver(0);
  ahead.observeWall(1, 1_000 * SECOND - HOUR, 0); // The wall was set back.
  expect(ahead.advance(100 * SECOND)).toBe(1_099 * SECOND);

  const late = new ClusterTime([1]);
  late.observeWall(1, 1_000 * SECOND, 0);
  late.takeOver(0);
  late.observeWall(1, 1_000.25 * SECOND, 0);
  expect(late.advance(10 * SECOND)).toBe(1_010.1 * SECOND);
});

/** A leader of three whose time is 1,000 s when its monotonic clock is 0. */
function ledByAgreeingClocks(): ClusterTime {
  const time = new ClusterTime([1, 2, 3]);
  for (const member of [1, 2, 3]) time.observeWall(member, 1_000 * SECOND, 0);
  time.takeOver(0);
  return time;
}

test("late time jumps forward as soon as a majority of the clocks is ahead, as after a sleep", () => {
  const time = ledByAgreeingClocks();
  time.observeWall(1, 1_001 * SECOND + HOUR, SECOND);
  expect(time.advance(SECOND)).toBe(1_001 * SECOND);
  time.observeWall(3, 1_002 * SECOND + HOUR, 2 * SECOND);
  expect(time.advance(2 * SECOND)).toBe(1_002 * SECOND + HOUR);
});

test.each([-HOUR, HOUR])(
  "while one of three is silent, a clock that is %i us off changes nothing",
  (errorUs) => {
    const time = ledByAgreeingClocks();
    time.observeWall(1, 1_100 * SECOND, 100 * SECOND);
    time.observeWall(2, 1_100 * SECOND + errorUs, 100 * SECOND);
    expect(time.advance(100 * SECOND)).toBe(1_100 * SECOND);
    expect([time.offsetOf(1), time.offsetOf(2)]).toEqual([0, errorUs]);
  },
);

test("the old error of a silent member makes no majority with another member's new one", () => {
  const time = ledByAgreeingClocks();
  time.observeWall(3, 1_000 * SECOND + HOUR, 0);
  time.observeWall(1, 1_060 * SECOND, 60 * SECOND);
  time.observeWall(2, 1_060 * SECOND + HOUR, 60 * SECOND);
  expect(time.advance(60 * SECOND)).toBe(1_060 * SECOND);
});

test("two wrong clocks of five change nothing while two others are silent", () => {
  const time = new ClusterTime([1, 2, 3, 4, 5]);
  time.observeWall(1, 1_000 * SECOND, 0);
  for (const member of [2, 3]) time.observeWall(member, HOUR, 0);
  time.takeOver(0);
  expect(time.lastUs).toBe(1_000 * SECOND);
});

test("the last member takes over an idle log at the time that the majority had", () => {
  const time = new ClusterTime([1, 2, 3]);
  time.observeStamp(100 * SECOND);
  for (const member of [1, 2]) time.observeWall(member, HOUR, 0);
  time.follow(0);
  time.observeWall(1, 9 * HOUR, 60 * SECOND);
  time.takeOver(60 * SECOND);
  expect(time.lastUs).toBe(HOUR + 60 * SECOND);
});

test.each([
  [HOUR, HOUR, HOUR],
  [9 * HOUR, HOUR, HOUR],
  [HOUR, 9 * HOUR, HOUR],
])("a lone writer whose clock says %i and whose servers say %i begins at %i", (ownUs, serversUs, timeUs) => {
  const time = new ClusterTime([1, 2, 3]);
  time.observeStamp(100 * SECOND);
  time.observeWall(1, ownUs, 0);
  time.observeWall(LOG_SERVERS, serversUs, 0);
  time.takeOver(0);
  expect(time.advance(SECOND)).toBe(timeUs + SECOND);
});

test("many small advances are slewed like one large one", () => {
  const time = new ClusterTime([1]);
  time.observeWall(1, 1_000 * SECOND, 0);
  time.takeOver(0);
  time.observeWall(1, 999 * SECOND, 0);
  let last = time.lastUs;
  let wentBack = false;
  for (let now = 1; now <= 10 * SECOND; now += 17) {
    const stamp = time.advance(now);
    if (stamp < last) wentBack = true;
    last = stamp;
  }
  expect(wentBack).toBe(false);
  expect(last).toBeGreaterThan(1_009.89 * SECOND);
  expect(last).toBeLessThan(1_009.91 * SECOND);
});

test("a clock that goes back stops time instead of turning it", () => {
  const time = new ClusterTime([1]);
  time.observeWall(1, 1_000 * SECOND, 0);
  time.takeOver(10 * SECOND);
  const stamp = time.advance(20 * SECOND);
  expect(time.advance(15 * SECOND)).toBe(stamp);
  expect(time.advance(20 * SECOND)).toBe(stamp);
  expect(time.advance(21 * SECOND)).toBe(stamp + SECOND);
});

test("a member that does not lead knows the time also between the leader's stamps", () => {
  const time = new ClusterTime([1, 2, 3]);
  time.follow(0);
  time.observeStamp(200 * SECOND);
  time.follow(5 * SECOND);
  time.observeWall(1, 9 * HOUR, 5 * SECOND);
  time.follow(65 * SECOND);
  expect(time.followedUs).toBe(260 * SECOND);
  expect(time.lastUs).toBe(200 * SECOND);
});

test("a stamp from before this node was started is as old as the members' clocks say", () => {
  const time = new ClusterTime([1, 2, 3]);
  time.observeStamp(100 * SECOND);
  time.follow(0);
  expect(time.followedUs).toBe(100 * SECOND);
  for (const member of [1, 2]) time.observeWall(member, HOUR, SECOND);
  time.follow(61 * SECOND);
  expect(time.followedUs).toBe(HOUR + 60 * SECOND);
});
