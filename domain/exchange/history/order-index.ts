import { type EventHandler, type History, type KeptEvent, keptEvents } from "../../contract/projection.ts";
import { IdMap } from "../../contract/values/id-map.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { hashOf } from "../orders/client-order-ids.ts";
import { BlockMarks } from "../../contract/history/block-marks.ts";
import { IdTrie } from "./id-trie.ts";
import { type ChosenEvents, EventBlocks } from "../../contract/history/event-blocks.ts";
import { closesOrder, decoderOf, Template } from "./order-event-kinds.ts";

/** Events that queries list. The numbers are stored. */
export const Kind = { Acceptance: 0, Fill: 1, Closing: 2, Prevention: 3 } as const;
type Kind = (typeof Kind)[keyof typeof Kind];
const KINDS = 4;

/** Ids by which blocks are found. The numbers are stored. Amendments stand apart, because most readers need only the last one. */
const [ORDER, AMENDED_ORDER, CLOSED_CLIENT_ORDER] = [1, 2, 3];

const BLOCK_EVENTS = 1_024;
/** Most blocks that one event makes, if the history is older than its index. */
const CATCH_UP_BLOCKS_MAX = 64;
const ALL_MARKETS = 0;

/**
 * Finds the events of an order, or those of one kind, without reading the rest of an account's past. The history has no row for
 * an order: it notes the ids and kinds in each block of an account's events. Most accounts never fill one.
 *
 * Invariant: the index only rules out blocks that it has read, so a reader misses no event. It gets others too, and filters.
 */
export class OrderIndex {
  /** All events, by account. */
  readonly all: ChosenEvents;
  private readonly blocks: EventBlocks;
  private readonly ids: IdTrie;
  private readonly marks: BlockMarks;
  /** Events in each account's tail. A start counts from 0, which only delays the next block. */
  private readonly tailCounts = new IdMap<number>();
  private readonly content = new BlockContent();

  constructor(history: History) {
    this.blocks = new EventBlocks(history, "order", history.events("exchange.orders"));
    this.all = this.blocks.events;
    this.ids = new IdTrie(history.table("order-ids"));
    this.marks = new BlockMarks(history.table("order-marks"));
  }

  /** Hot path of the history's thread. */
  handlers(): EventHandler[] {
    const kinds = keptEvents([exchangeContract]).filter(({ channel }) => channel === "exchange.orders");
    return kinds.map((kind) => ({
      schemaId: kind.schemaId,
      templateId: kind.templateId,
      handle: (view, offset) => {
        const accountId = kind.readKey(view, offset);
        const count = (this.tailCounts.get(accountId) ?? 0) + 1;
        this.tailCounts.set(accountId, count < BLOCK_EVENTS ? count : this.addBlocks(accountId));
      },
    }));
  }

  ofKind(accountId: number, kind: Kind, marketId: number = ALL_MARKETS): ChosenEvents {
    const mark = markOf(kind, marketId);
    return this.blocks.chosen((from, to, isReverse) => this.marks.find(accountId, mark, from, to, isReverse));
  }

  /** Finds the events of orders. @param amendments with "last", earlier ones may be left out: a quote can have millions */
  ofOrders(
    accountId: number,
    orderIds: readonly number[],
    amendments: "all" | "last" | "none",
  ): ChosenEvents {
    const idKinds = amendments === "none" ? [ORDER] : [ORDER, AMENDED_ORDER];
    const hashes = orderIds.flatMap((orderId) => idKinds.map((idKind) => hashOf(idKind, orderId)));
    const found = this.ids.find(accountId, hashes);
    if (amendments !== "last") return this.among([...found.values()].flat());
    const amendedIn = new Map<number, Set<number>>();
    const blocks = orderIds.flatMap((orderId) => {
      const candidates = within(
        found.get(hashOf(AMENDED_ORDER, orderId))!,
        this.firstOf(accountId),
        Infinity,
        true,
      );
      const last = candidates.find(
        (block) =>
          block === candidates.at(-1) ||
          amendedIn.getOrInsertComputed(block, () => this.amendedIn(accountId, block)).has(orderId),
      );
      return found.get(hashOf(ORDER, orderId))!.concat(last ?? []);
    });
    return this.among(blocks);
  }

  /** Finds the events that closed the orders with a client's id. */
  closingsOf(accountId: number, clientOrderId: number): ChosenEvents {
    const [blocks] = this.ids.find(accountId, [hashOf(CLOSED_CLIENT_ORDER, clientOrderId)]).values();
    return this.among(blocks);
  }

  /** See `OpenProjection.forget`. */
  forget(beforeUs: number, rowsMax: number): boolean {
    let count = 0;
    for (const [accountId, first] of this.blocks.outdated(beforeUs)) {
      if (count >= rowsMax || this.ids.forget(accountId, first, rowsMax)) return true;
      this.marks.forget(accountId, first);
      count += this.blocks.spanOf(accountId).end - this.firstOf(accountId); // About as many rows have changed.
      this.blocks.forget(accountId, first);
    }
    return false;
  }

  private firstOf(accountId: number): number {
    return this.blocks.spanOf(accountId).first;
  }

  private among(blocks: readonly number[]): ChosenEvents {
    return this.blocks.chosen((from, to, isReverse) => within(blocks, from, to, isReverse));
  }

  private amendedIn(accountId: number, block: number): Set<number> {
    const events = Iterator.from(this.blocks.read(accountId, block));
    const amendments = events.filter(({ templateId }) => templateId === Template.OrderAmended);
    return new Set(amendments.map((event) => decoderOf(event).orderId));
  }

  /** Makes blocks of an account's tail. @returns the number of events that are known to remain in it */
  private addBlocks(accountId: number): number {
    const { content } = this;
    const { end, last } = this.blocks.spanOf(accountId);
    content.begin(end);
    for (const event of this.all.oldest(accountId, last)) {
      if (content.add(event) < BLOCK_EVENTS) continue;
      const { block } = content;
      this.ids.add(accountId, content.entries());
      this.marks.add(accountId, block, content.marks);
      this.blocks.add(accountId, event);
      content.begin(block + 1);
      if (content.block === end + CATCH_UP_BLOCKS_MAX) break;
    }
    return content.eventCount;
  }
}

function markOf(kind: Kind, marketId: number): number {
  return marketId * KINDS + kind;
}

/** Sorts the blocks from `from` up to `to`, which is excluded. */
function within(blocks: readonly number[], from: number, to: number, isReverse: boolean): number[] {
  return [...new Set(blocks)]
    .filter((block) => from <= block && block < to)
    .sort((one, other) => (isReverse ? other - one : one - other));
}

/** Ids and kinds of the events of one block. Hot path of the history's thread. */
class BlockContent {
  block = 0;
  eventCount = 0;
  readonly marks = new Set<number>();
  /** Pairs of a hash and the block. An event has up to two ids. */
  private readonly words = new Int32Array(4 * BLOCK_EVENTS);
  private wordCount = 0;
  /** Place in `words` of the last hash with these lower bits. It spares most repeated ones an entry. */
  private readonly places = new Uint16Array(4 * BLOCK_EVENTS);

  begin(block: number): void {
    this.block = block;
    this.eventCount = this.wordCount = 0;
    this.marks.clear();
  }

  /** @returns the number of events so far */
  add(event: KeptEvent): number {
    const { templateId } = event;
    const decoder = decoderOf(event);
    const { marketId } = decoder;
    this.addId(templateId === Template.OrderAmended ? AMENDED_ORDER : ORDER, decoder.orderId);
    if (templateId === Template.OrderAccepted) this.mark(Kind.Acceptance, marketId);
    else if (templateId === Template.OrderFilled) this.mark(Kind.Fill, marketId);
    else if (templateId === Template.SelfTradePrevented) this.mark(Kind.Prevention, marketId);
    if (closesOrder(event)) {
      this.mark(Kind.Closing, marketId);
      if (decoder.hasClientOrderId) this.addId(CLOSED_CLIENT_ORDER, decoder.clientOrderId);
    }
    return ++this.eventCount;
  }

  entries(): Int32Array {
    return this.words.subarray(0, this.wordCount);
  }

  private mark(kind: Kind, marketId: number): void {
    this.marks.add(markOf(kind, marketId)).add(markOf(kind, ALL_MARKETS));
  }

  private addId(idKind: number, id: number): void {
    const { places, words, wordCount } = this;
    const hash = hashOf(idKind, id);
    const slot = hash & (places.length - 1);
    if (places[slot] < wordCount && words[places[slot]] === hash) return;
    places[slot] = wordCount;
    words[wordCount] = hash;
    words[wordCount + 1] = this.block;
    this.wordCount += 2;
  }
}
