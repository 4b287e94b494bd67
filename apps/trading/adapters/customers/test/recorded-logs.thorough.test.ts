import { join } from "node:path";
import { trading } from "@lockstep/trading/feature";
import { access, accounts } from "lockstep";
import {
  applicationOf,
  testScenarioLogs,
} from "../../../../framework/testing/test/recorded/scenario-logs.ts";
import { customersExtension } from "../service/extension.ts";

// @before exchange 9
testScenarioLogs(
  join(import.meta.dirname, "recorded/scenarios"),
  applicationOf(accounts, trading, access, customersExtension),
);
