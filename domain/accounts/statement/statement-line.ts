import { MessageBuffer } from "../../contract/message-buffer.ts";
import type { FixedLayout } from "../../contract/wire/schema/fixed-layouts.ts";
import { encoders, type StatementReason } from "./statement-messages.ts";

const TWO_TO_32 = 4_294_967_296;

export const statementLineLayout: FixedLayout = {
  message: "StatementLine",
  version: 1,
  files: ["domain/accounts/statement/statement-line.ts"],
  fields: "assetId u32, reason u8 StatementReason, change i53, feeAmount i53, balance u53 optional",
};

/**
 * Writes the message `StatementLine` in whole words, as the history copies it. Each fill makes three lines, and the
 * encoder's setters take several times as long. Hot path of the history's thread.
 */
export class StatementLineWriter {
  private readonly buffer = new MessageBuffer();

  constructor() {
    new encoders.StatementLine().claim(this.buffer, statementLineLayout.version); // Writes the header, which stays.
  }

  /**
   * @param balance undefined if it is unknown
   * @returns a buffer with the message, valid until the next call
   */
  write(
    assetId: number,
    reason: StatementReason,
    change: number,
    feeAmount: number,
    balance: number | undefined,
  ): MessageBuffer {
    const { words } = this.buffer;
    const changeHigh = Math.floor(change / TWO_TO_32);
    const feeHigh = Math.floor(feeAmount / TWO_TO_32);
    const balanceLow = balance === undefined ? -1 : balance | 0;
    const balanceHigh = balance === undefined ? -1 : (balance / TWO_TO_32) | 0;
    // The reason has one byte, so each word begins with the last byte of the number before.
    words[2] = assetId;
    words[3] = reason | (change << 8);
    words[4] = (change >>> 24) | (changeHigh << 8);
    words[5] = (changeHigh >>> 24) | (feeAmount << 8);
    words[6] = (feeAmount >>> 24) | (feeHigh << 8);
    words[7] = (feeHigh >>> 24) | (balanceLow << 8);
    words[8] = (balanceLow >>> 24) | (balanceHigh << 8);
    words[9] = balanceHigh >>> 24;
    return this.buffer;
  }
}
