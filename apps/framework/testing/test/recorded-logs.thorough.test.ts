import { join } from "node:path";
import { access, accounts } from "@lockstep/host/features";
import { applicationOf, testScenarioLogs } from "./recorded/scenario-logs.ts";

// @before accounts 9
testScenarioLogs(join(import.meta.dirname, "recorded/scenarios"), applicationOf(accounts, access));
