import { test } from "vitest";
import { expectGenerated, grouped, table } from "../../../../../docs/test/generated-blocks.ts";
import { constantIn } from "../../../../../docs/test/source-facts.ts";

test("the manual has the customers' tables", () => {
  expectGenerated(
    "reference/limits",
    "customers-tables",
    table(
      ["Table", "Maximum", "When full", "An entry is freed"],
      [
        [
          "Customers' deposits, withdrawals and statement entries",
          `${grouped(constantIn("apps/trading/adapters/customers/service/model.ts", "ROWS_MAX"))} of each`,
          "`FUNDING_RECORDS_FULL`",
          "After 400 days",
        ],
        [
          "Open differences in the reconciliation",
          grouped(constantIn("apps/trading/adapters/customers/service/model.ts", "DIFFERENCES_MAX")),
          "`FUNDING_RECORDS_FULL`",
          "When staff resolve them",
        ],
        [
          "Saved destinations",
          `${grouped(constantIn("apps/trading/adapters/customers/service/destinations.ts", "DESTINATIONS_MAX"))} per customer`,
          "`TOO_MANY_SAVED_DESTINATIONS`",
          "When the customer removes one",
        ],
        [
          "Funding methods",
          grouped(constantIn("apps/trading/adapters/customers/service/model.ts", "METHODS_MAX")),
          "`TOO_MANY_FUNDING_METHODS`",
          "Never. You need one for each asset that customers pay in",
        ],
      ],
    ),
  );
});
