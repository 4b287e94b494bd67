import { join } from "node:path";
import { testRecordedLogs } from "../../framework/testing/test/recorded/replay-tests.ts";
import { application } from "../application.ts";
import { TicketingWorkload } from "../testing/workloads/ticketing-workload.ts";

// Up to version 5, these are the demo application's logs. This one rejects the other product's commands in them.
testRecordedLogs({
  application,
  folder: join(import.meta.dirname, "recorded"),
  workloads: [new TicketingWorkload()],
  wanted: ["HOLD_TIMED_OUT", "RefundMade"],
});
