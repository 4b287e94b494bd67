import { modelOf } from "@lockstep/test-kit/models/models";
import { simulateCluster } from "@lockstep/test-kit/simulator/cluster-simulation";
import { expect, test } from "vitest";
import { TicketingWorkload } from "../testing/workloads/ticketing-workload.ts";

test.each([[2, 3]])(
  "all invariants hold, whatever happens to real nodes (seed %i, %i nodes)",
  (seed, nodes) => {
    const result = simulateCluster(seed, { workload: new TicketingWorkload(), seconds: 2, nodes });
    expect(result.violation?.message).toBeUndefined();
    expect(result.acknowledged).toBeGreaterThan(5);
    expect(result.judged).toBeGreaterThan(0);
  },
);

test("a history file must say whether the holds of a seat map time out", () => {
  expect(() => modelOf("key", { model: "seat map", seatCount: 4 })).toThrow(
    "key: a seat map's holdsTimeOut is true or false",
  );
});
