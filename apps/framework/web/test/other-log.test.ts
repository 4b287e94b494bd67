import { expect, test } from "vitest";
import type { NodeView } from "../page/session/nodes.ts";
import { LogWatch } from "../page/session/other-log.ts";

const node = (nodeId: number, role: string, position: number): NodeView =>
  ({ nodeId, report: { role, lastPosition: position, appliedPosition: position } }) as unknown as NodeView;
const down = (nodeId: number): NodeView => ({ nodeId, report: undefined }) as unknown as NodeView;

test("nodes that begin anew have another log; elections, dead nodes and emptied followers change none", () => {
  const watch = new LogWatch();
  expect(watch.isOther([node(1, "leader", 900), node(2, "follower", 899)])).toBe(false);
  expect(watch.isOther([down(1), node(2, "leader", 900)])).toBe(false);
  expect(watch.isOther([node(1, "follower", 0), node(2, "leader", 950)])).toBe(false);
  expect(watch.isOther([down(1), down(2)])).toBe(false);
});

test("the first leader of another log gives it away", () => {
  const watch = new LogWatch();
  watch.isOther([node(1, "leader", 900), node(2, "follower", 900)]);
  expect(watch.isOther([node(1, "candidate", 0), node(2, "follower", 0)])).toBe(false);
  expect(watch.isOther([node(1, "follower", 0), node(2, "leader", 594)])).toBe(true);
});
