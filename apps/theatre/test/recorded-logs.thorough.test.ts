import { join } from "node:path";
import { access, accounts, email } from "@lockstep/host/features";
import { testRecordedLogs } from "../../framework/testing/test/recorded/replay-tests.ts";
import { applicationOf, testScenarioLogs } from "../../framework/testing/test/recorded/scenario-logs.ts";
import { application } from "../application.ts";
import { giftCards } from "../extensions/gift-cards.ts";
import { theatre } from "../feature.ts";
import { TicketingWorkload } from "../testing/workloads/ticketing-workload.ts";

// Up to version 5, these are the demo application's logs. This one rejects the other product's commands in them.
testRecordedLogs({
  application,
  folder: join(import.meta.dirname, "recorded"),
  workloads: [new TicketingWorkload()],
  wanted: ["HOLD_TIMED_OUT", "RefundMade"],
});

// @before ticketing 9
testScenarioLogs(
  join(import.meta.dirname, "recorded/scenarios"),
  applicationOf(accounts, email, theatre, access),
);
// @before ticketing 9
testScenarioLogs(
  join(import.meta.dirname, "recorded/gift-card-scenarios"),
  applicationOf(accounts, email, theatre, access, giftCards),
);
