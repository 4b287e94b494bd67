import { MessageBuffer } from "../../contract/message-buffer.ts";
import type { EventTime, History, OwnList } from "../../contract/projection.ts";
import { IdMap } from "../../contract/values/id-map.ts";
import { HOUR_US } from "../../contract/values/wall-clock.ts";
import { assetsMax } from "../accounts-limits.ts";
import type { BalanceRow, BalanceRows } from "./balance-rows.ts";
import { decoders, encoders } from "./statement-messages.ts";

/** Balances of an account until a change. */
export interface BalancesBefore extends BalanceRow {
  readonly timeUs: number;
}

/**
 * Balances of accounts at the end of past hours. An account has a message for each hour in which its balances
 * changed: its balances at any earlier full hour are those of the next message.
 */
export class ClosingBalances {
  private readonly list: OwnList;
  private readonly encoder = new encoders.ClosingBalances();
  private readonly buffer = new MessageBuffer();
  /** Accounts whose balances were noted in the present hour. */
  private noted = new IdMap<true>();
  private hourEndsUs = 0;

  constructor(history: History) {
    this.list = history.list("statement.closing-balances");
  }

  /** Notes an account's balances before a change, if it is the account's first one in the hour. */
  note(accountId: number, balances: BalanceRows, at: EventTime): void {
    if (at.timeUs >= this.hourEndsUs || this.noted.get(accountId) === undefined) {
      this.noteFirst(accountId, balances, at);
    }
  }

  private noteFirst(accountId: number, balances: BalanceRows, at: EventTime): void {
    if (at.timeUs >= this.hourEndsUs) {
      this.noted = new IdMap();
      this.hourEndsUs = at.timeUs - (at.timeUs % HOUR_US) + HOUR_US;
    }
    this.noted.set(accountId, true);
    const hourUs = this.hourEndsUs - HOUR_US;
    for (const { timeUs } of this.list.taken(accountId)) {
      if (timeUs >= hourUs) return; // Noted before the last start.
      break;
    }
    const { isWhole, assetIds, totals } = balances.rowOf(accountId);
    const message = this.encoder.claim(this.buffer);
    message.isWhole = isWhole && assetIds.length <= assetsMax;
    for (const [place, assetId] of assetIds.slice(0, assetsMax).entries()) {
      message.balances.add().set({ assetId, total: totals[place] });
    }
    this.list.append(accountId, this.buffer, at);
  }

  /** Iterates over an account's balances, the newest first. For queries only. */
  *newest(accountId: number): Iterable<BalancesBefore> {
    const decoder = new decoders.ClosingBalances();
    for (const { view, offset, timeUs } of this.list.newest(accountId)) {
      const { isWhole, balances } = decoder.wrap(view, offset).toObject();
      const assetIds = balances.map(({ assetId }) => assetId);
      yield { timeUs, isWhole, assetIds, totals: balances.map(({ total }) => total) };
    }
  }
}
