import { accountsRejections } from "../../accounts/accounts-rejections.ts";
import { defineContract } from "../../contract/define-contract.ts";
import {
  bool,
  enumOf,
  enumeration,
  group,
  i53,
  optional,
  u32,
  u53,
  whenAbsent,
} from "../../contract/fields.ts";
import {
  completeSinceUs,
  cursor,
  PAGE_ROWS_MAX,
  pageFields,
  pageRejections,
} from "../../contract/history-page.ts";

const accountId = u32("the account");

/** Profit and loss of an account's trades, and the worth of everything that it has. */
export const positionsContract = defineContract({
  name: "positions",
  partOf: "exchange",
  schemaId: 14,
  version: 1,
  doc: "An account's positions, its profit and loss in each market, and its portfolio value.",
  enums: {
    WorthInterval: enumeration("u8", { Hour: 1, Day: 2, Week: [3, "begins on Monday"], Month: 4 }),
  },
  queries: {
    Positions: {
      id: 1,
      doc: "Position of an account in each market in which it has traded, by market id.",
      reply: "PositionList",
      fields: { accountId, pageSize: pageFields.pageSize, cursor: pageFields.cursor },
    },
    Worth: {
      id: 2,
      doc: "Portfolio value of an account, expressed in one asset: now, and at the start of each past interval.",
      reply: "WorthList",
      fields: {
        accountId,
        assetId: u32("asset in which the value is expressed"),
        interval: whenAbsent("day", enumOf("WorthInterval", "interval between two values, aligned to UTC")),
        pageSize: pageFields.pageSize,
      },
    },
  },
  replies: {
    PositionList: {
      id: 40,
      doc: "Page of an account's positions. Busted trades do not count; deposits and withdrawals do not either.",
      fields: {
        accountId,
        cursor,
        completeSinceUs,
        positions: group(PAGE_ROWS_MAX, "positions, by market id", {
          marketId: u32("the market"),
          quantity: i53(
            "bought minus sold quantity; negative if the account has sold more than it bought",
            "minor units of the base asset",
          ),
          entryAmount: u53(
            "amount at which the account bought the quantity, or sold it if negative; divided by the quantity, the average entry price",
            "minor units of the quote asset",
          ),
          marketAmount: optional(
            u53(
              "amount of the quantity at the price of the market's last trade; absent if no trade is left",
              "minor units of the quote asset",
            ),
          ),
          realisedAmount: i53(
            "realised profit of the trades that reduced the position, before fees; negative for a loss",
            "minor units of the quote asset",
          ),
          unrealisedAmount: optional(
            i53(
              "unrealised profit if the position were closed at the last price; negative for a loss",
              "minor units of the quote asset",
            ),
          ),
          feeAmount: u53("fees of all trades", "minor units of the quote asset"),
        }),
      },
    },
    WorthList: {
      id: 41,
      doc: "Portfolio value of an account over time, at the prices of each moment.",
      fields: {
        accountId,
        assetId: u32("asset in which the value is expressed"),
        completeSinceUs,
        isWhole: bool("false if the account has an asset without a price or with an unknown balance"),
        values: group(PAGE_ROWS_MAX, "values, the current one first", {
          timeUs: u53("moment of the value", "microseconds since 1970"),
          amount: u53("value of the free and held balances of all assets", "minor units of the asset"),
        }),
      },
    },
  },
  rejections: {
    ...accountsRejections,
    ...pageRejections,
    AssetNotTraded: {
      code: 103,
      doc: "No market trades [{value:assetName}|this asset], so it has no price.",
    },
  },
});
