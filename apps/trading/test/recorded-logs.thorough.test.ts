import { join } from "node:path";
import { access, accounts } from "@lockstep/host/features";
import { testRecordedLogs } from "../../framework/testing/test/recorded/replay-tests.ts";
import { applicationOf, testScenarioLogs } from "../../framework/testing/test/recorded/scenario-logs.ts";
import { application } from "../application.ts";
import { trading } from "../feature.ts";
import { ExchangeWorkload } from "../testing/workloads/exchange-workload.ts";
import { TradingWorkload } from "../testing/workloads/trading-workload.ts";

// Up to version 5, these are the demo application's logs. This one rejects the other product's commands in them.
testRecordedLogs({
  application,
  folder: join(import.meta.dirname, "recorded"),
  workloads: [new ExchangeWorkload(), new TradingWorkload()],
  wanted: ["TradeExecuted", "OrderExpired"],
});

const exchange = applicationOf(accounts, trading, access);
// @before exchange 9
testScenarioLogs(join(import.meta.dirname, "recorded/scenarios"), exchange);
