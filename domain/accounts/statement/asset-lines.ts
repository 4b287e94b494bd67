import { BlockMarks } from "../../contract/history/block-marks.ts";
import { isAfter } from "../../contract/history/cursor-order.ts";
import { type ChosenEvents, EventBlocks } from "../../contract/history/event-blocks.ts";
import type { ChannelEvents, EventCursor, History } from "../../contract/projection.ts";
import { decoders } from "./statement-messages.ts";

/** Lines of an account after which a block ends. A query reads at most about this many for each line that it wants. */
export const BLOCK_LINES = 256;

/**
 * Finds an account's statement lines in one asset without reading those of its other assets. Each block of its lines is marked
 * with the assets that occur in it. Most accounts never fill one.
 */
export class AssetLines {
  private readonly blocks: EventBlocks;
  private readonly marks: BlockMarks;
  private readonly line = new decoders.StatementLine();

  constructor(history: History, lines: ChannelEvents) {
    this.blocks = new EventBlocks(history, "statement", lines);
    this.marks = new BlockMarks(history.table("statement-marks"));
  }

  /**
   * Makes a block of an account's last lines, before a line of this event is appended.
   *
   * @returns false if the event has a line already: a cursor cannot tell its lines apart, so they belong to one block
   */
  endBlock(accountId: number, lineCount: number, at: EventCursor): boolean {
    const assetIds = new Set<number>();
    let last;
    for (const line of Iterator.from(this.blocks.events.taken(accountId)).take(lineCount)) {
      if (!isAfter(at, line)) return false;
      last ??= { position: line.position, step: line.step, timeUs: line.timeUs };
      assetIds.add(this.line.wrap(line.view, line.offset).assetId);
    }
    if (last === undefined) return true; // The history no longer has these lines.
    this.marks.add(accountId, this.blocks.spanOf(accountId).end, assetIds);
    this.blocks.add(accountId, last);
    return true;
  }

  /** Returns an account's lines, without most of those in other assets. For queries only. */
  of(accountId: number, assetId: number): ChosenEvents {
    const { marks } = this;
    return this.blocks.chosen(function* (from, to, isReverse) {
      // The first block is always read, because it also has the lines that an earlier release wrote, which have no marks.
      const first = from === 0 && to > 0 ? [0] : [];
      if (!isReverse) yield* first;
      yield* marks.find(accountId, assetId, Math.max(from, 1), to, isReverse);
      if (isReverse) yield* first;
    });
  }
}
