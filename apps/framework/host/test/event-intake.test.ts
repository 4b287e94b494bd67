import type { EventStretch, EventTaker } from "@lockstep/cluster/history/event-taker";
import { LAST_STEP } from "@lockstep/cluster/history/history";
import { takeStretch } from "@lockstep/cluster/history/stretch-events";
import type { EventCursor } from "@lockstep/domain/contract/projection";
import { expect, test } from "vitest";
import type { Application } from "../application.ts";
import { EventIntake } from "../history/event-intake.ts";
import type { FromTaker } from "../history/thread-messages.ts";

const at = (position: number): EventCursor => ({ position, step: LAST_STEP });
const stretchOf = (after: number, through: number): EventStretch => ({
  after: at(after),
  records: new Uint8Array(0),
  times: [],
  through: at(through),
});

function intakeAt(position: number, onTaken: () => Promise<void> | void = () => {}) {
  const taker = {
    cursor: at(position),
    take: (stretch) => void (taker.cursor = takeStretch(stretch, taker.cursor, () => {})),
    beginAfter() {},
  } as EventTaker & { cursor: EventCursor };
  const told: FromTaker[] = [];
  const tell = (word: FromTaker): void => void told.push(word);
  return {
    taker,
    told,
    intake: new EventIntake({ directory: "", application: {} as Application, taker, tell, onTaken }),
  };
}

test("events that were on their way to replaced rows are requested again from the place of the new rows", async () => {
  const { taker, told, intake } = intakeAt(500);
  await intake.moveTaker(async () => void (taker.cursor = at(200)));
  await intake.hear({ kind: "events", stretch: stretchOf(500, 510) });
  expect(taker.cursor).toEqual(at(200));
  expect(told.at(-1)).toEqual({ kind: "begin", cursor: at(200) });
  await intake.hear({ kind: "events", stretch: stretchOf(200, 510) });
  expect(taker.cursor).toEqual(at(510));
});

test("rows are not replaced while they pause or make room", async () => {
  let resume = (): void => {};
  const paused = new Promise<void>((resolve) => (resume = resolve));
  const { taker, told, intake } = intakeAt(500, () => paused);
  void intake.hear({ kind: "events", stretch: stretchOf(500, 510) });
  const moved = intake.moveTaker(async () => void (taker.cursor = at(200)));
  await new Promise((resolve) => setImmediate(resolve));
  expect(taker.cursor).toEqual(at(510));
  resume();
  await moved;
  expect(told.map(({ kind }) => kind)).toEqual(["next", "begin"]);
});
