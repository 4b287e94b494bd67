import { join } from "node:path";
import { access, accounts } from "lockstep";
import { applicationOf, testScenarioLogs } from "../../../framework/testing/test/recorded/scenario-logs.ts";
import { marginLending } from "../../extensions/margin-lending.ts";
import { trading } from "../../feature.ts";

// @before exchange 9
testScenarioLogs(
  join(import.meta.dirname, "recorded/scenarios"),
  applicationOf(accounts, trading, access, marginLending),
);
