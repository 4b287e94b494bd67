import { limits } from "@lockstep/cluster/limits";
import { OPEN_OF_ACCOUNT_MAX } from "@lockstep/domain/accounts/funding/withdrawal-book";
import { partitionsContract } from "@lockstep/domain/partitions/partitions-contract";
import { allProtocolsOf } from "@lockstep/host/application";
import { defineApplication } from "@lockstep/host/features";
import { oversizedMessagesOf } from "@lockstep/host/node/message-sizes";
import { expect, test } from "vitest";
import { giftCards } from "../../theatre/extensions/gift-cards.ts";
import { membersDiscount } from "../../theatre/extensions/members-discount.ts";
import { dailyLimit } from "../../trading/extensions/daily-limit.ts";
import { makerRebates } from "../../trading/extensions/maker-rebates.ts";
import { marginLending } from "../../trading/extensions/margin-lending.ts";
import { predictionMarket } from "../../trading/extensions/prediction-market.ts";
import { application } from "../application.ts";

const extensions = [giftCards, membersDiscount, dailyLimit, makerRebates, marginLending, predictionMarket];
const everything = defineApplication({
  name: "test",
  description: "",
  module: import.meta.url,
  features: [...application.features!, ...extensions],
});
const contracts = [...allProtocolsOf(everything).map(({ contract }) => contract), partitionsContract];

test("every reply and event fits into its record, with full lists and the longest texts", () => {
  const [erased, ...others] = contracts.flatMap(oversizedMessagesOf);
  expect(contracts.length).toBeGreaterThan(15);
  expect(others).toEqual([]);

  // This reply lists up to 100 withdrawals, but only the open ones have texts.
  expect(erased!.message).toBe("the reply of accounts.EraseDestinations");
  const [entryBytes, blankBytes] = [Math.ceil(erased!.bytes / 100), 64];
  expect(OPEN_OF_ACCOUNT_MAX * entryBytes + 100 * blankBytes).toBeLessThan(limits.replyBytesMax);
});
