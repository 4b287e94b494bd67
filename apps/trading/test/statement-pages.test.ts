import { BLOCK_LINES } from "@lockstep/domain/accounts/statement/asset-lines";
import { decoders } from "@lockstep/domain/accounts/statement/statement-messages";
import { Side } from "@lockstep/domain/exchange/exchange-messages";
import { expect, test, vi } from "vitest";
import { alice, bob, market, MONEY, operator, order, scenario, SHARE } from "./share-market.ts";

test("the statement of an asset has each of its lines once, and a rare asset's reads few of the others", () =>
  scenario(
    (play) => {
      const { given, answer } = play;
      const { accountId } = bob;
      market(play);
      const { assetId: rareId } = given(operator, "CreateAsset", { code: "RARE", decimals: 0 });
      const amounts = [1];
      given(operator, "Deposit", { accountId, assetId: rareId, amount: 1 });
      const tradeCount = 4 * BLOCK_LINES;
      for (let nth = 0; nth < tradeCount; nth++) {
        given(alice, "PlaceOrder", order(alice.accountId, Side.Sell, 1, 100));
        given(bob, "PlaceOrder", order(accountId, Side.Buy, 1, 100)); // Two lines of one event.
        if (![BLOCK_LINES, BLOCK_LINES + 1, tradeCount - 1].includes(nth)) continue;
        amounts.unshift(2 + nth);
        given(operator, "Deposit", { accountId, assetId: rareId, amount: 2 + nth });
      }
      const changesOf = (assetId: number, pageSize: number): number[] => {
        let page = answer(bob, "Statement", { accountId, assetId, pageSize });
        const changes = [...page.changes];
        while (page.cursor !== undefined) {
          page = answer(bob, "Statement", { accountId, assetId, pageSize, cursor: page.cursor });
          changes.push(...page.changes);
        }
        return changes.map(({ change }) => change);
      };
      for (const pageSize of [1, 2, 100]) expect(changesOf(rareId, pageSize)).toEqual(amounts);
      for (const assetId of [SHARE, MONEY]) expect(changesOf(assetId, 97)).toHaveLength(1 + tradeCount);
      using reads = vi.spyOn(decoders.StatementLine.prototype, "wrap");
      changesOf(rareId, 100);
      // Of eight blocks: the first, one or two in the middle, and the last.
      expect(reads.mock.calls.length).toBeLessThan(4.1 * BLOCK_LINES);
    },
    { variants: [] },
  ));
