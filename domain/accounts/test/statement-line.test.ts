import * as fc from "fast-check";
import { expect, test } from "vitest";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { StatementLineWriter } from "../statement/statement-line.ts";
import { encoders, StatementReason } from "../statement/statement-messages.ts";

const line = fc.record({
  assetId: fc.integer({ min: 0, max: 2 ** 32 - 1 }),
  reason: fc.constantFrom(StatementReason.Deposit, StatementReason.Trade, StatementReason.TradeBusted),
  change: fc.maxSafeInteger(),
  feeAmount: fc.maxSafeInteger(),
  balance: fc.option(fc.maxSafeNat(), { nil: undefined }),
});

test("a statement's line has the bytes that the contract's encoder writes", async () => {
  const writer = new StatementLineWriter();
  await fc.assert(
    fc.property(line, (values) => {
      const { assetId, reason, change, feeAmount, balance } = values;
      const encoded = new MessageBuffer();
      new encoders.StatementLine().claim(encoded, 1).set(values);
      expect(writer.write(assetId, reason, change, feeAmount, balance).message()).toEqual(encoded.message());
    }),
  );
});
