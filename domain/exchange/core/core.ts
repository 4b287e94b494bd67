import type { Ledger } from "../../accounts/ledger.ts";
import type { CompiledOutput, CompiledOutputs, CompiledPart, Context } from "../../contract/context.ts";
import { bytesOf, floatsOf } from "../../contract/memory.ts";
import { base64Decode } from "../../contract/values/base64.ts";
import { CHANGED_TRIGGERS, ORDER_TIMES } from "../exchange-versions.ts";
import { bookChecksum } from "../markets/book-checksum.ts";
import type { Market } from "../markets/market.ts";
import type { Trading } from "../trading/trading.ts";
import { coreCode } from "./core-code.ts";
import { CoreMemory } from "./core-memory.ts";
import { webAssembly, type WebAssemblyMemory } from "./web-assembly.ts";

// Words of `Turn` in assembly/records.ts, and floats.
const POSITION_LOW = 0;
const POSITION_HIGH = 1;
const NOW = 1;
const BAND_RESTS_US = 2;
const REMEMBERED_US = 3;
const REMEMBERED_MAX = 8;
const REMEMBERED_OF_ACCOUNT_MAX = 9;
const CLOSED_ORDERS_MAX = 10;
const COMMAND = 11;
const STEP = 12;
const RECORDS = 13;
const REPLIES = 14;
const EVENTS = 15;
const REPLIES_MAX = 16;
const EVENTS_MAX = 17;
const MATCHES_MAX = 18;
const ORDERS_MAX = 19;
const ACCOUNTS_END = 20;
const HAS_FEES = 21;
const TELLS_BALANCES = 22;
const HAS_GROUPS = 23;
const AMENDS = 24;
const READ_UNTIL = 26;
const TURN_WORDS = 28;

/** Largest output of one command in bytes: 320 for each match, and a part that all commands have. */
const OUTPUT_BYTES_PER_MATCH = 320;
const OUTPUT_BYTES = 65_536;
/** Size of most batches in words. */
const BATCH_WORDS = 65_536;
/** Number of markets up to which the core does not read ahead: with fewer, that takes more time than it saves. */
const CACHED_MARKETS_MAX = 32;

/**
 * The compiled core of an exchange: it places, amends and cancels plain orders, on the same memory and with the
 * same result as the classes of the exchange, which handle all other commands. Its source is in `assembly/`.
 */
export class Core implements CompiledPart {
  readonly memory: CoreMemory;
  private readonly trading: Trading;
  private readonly compiled: CompiledCore;
  private readonly turn: Int32Array;
  private readonly turnFloats: Float64Array;
  private readonly outputBytes: number;
  /** Bytes of the batch, and their copy for the core, which is made when the first command is executed. */
  private batch: Uint8Array = new Uint8Array();
  private copy: Int32Array;
  private isCopied = false;
  /** Context of the running commands, for the functions that the core calls. */
  private context!: Context;

  /** @returns the core of an exchange whose accounts are in a `CoreMemory`; else undefined */
  static of(trading: Trading): Core | undefined {
    const { memory } = trading.accounts;
    return memory instanceof CoreMemory ? new Core(memory, trading) : undefined;
  }

  private constructor(memory: CoreMemory, trading: Trading) {
    const { limits } = trading;
    this.memory = memory;
    this.trading = trading;
    this.turn = memory.ints(TURN_WORDS, "turn");
    this.copy = memory.ints(BATCH_WORDS, "batch");
    memory.ints(16, "incoming");
    this.turn[MATCHES_MAX] = limits.matchesMax;
    this.turn[ORDERS_MAX] = limits.ordersMax;
    this.turn[REMEMBERED_MAX] = limits.rememberedMax;
    this.turn[REMEMBERED_OF_ACCOUNT_MAX] = limits.rememberedOfAccountMax;
    this.turn[CLOSED_ORDERS_MAX] = limits.closedOrdersMax;
    this.turnFloats = floatsOf(this.turn);
    this.turnFloats[BAND_RESTS_US] = limits.bandRestsUs;
    this.turnFloats[REMEMBERED_US] = limits.rememberedUs;
    this.outputBytes = OUTPUT_BYTES + limits.matchesMax * OUTPUT_BYTES_PER_MATCH;
    this.compiled = instantiateCore(memory.memory, this.rareFunctions());
  }

  begin(batch: Uint8Array): void {
    this.batch = batch;
    this.isCopied = false;
  }

  /** Executes plain orders, amendments and cancellations by the owners of their accounts, and by operators. */
  run(offset: number, count: number, context: Context, outputs: CompiledOutputs): number {
    if (context.version < ORDER_TIMES || !this.memory.hasRoom || this.trading.hooks.concernPlainOrders) {
      return offset;
    }
    if (!this.isCopied) this.copyBatch();
    const { copy, turn } = this;
    this.context = context;
    this.beginTurn(copy.byteOffset + offset, context, outputs);
    let executed = 0;
    try {
      executed = this.compiled.run(count);
    } finally {
      // After an exception, the position is that of the command which failed.
      this.endTurn(executed, outputs);
    }
    return (turn[COMMAND] - copy.byteOffset) | 0;
  }

  private copyBatch(): void {
    const { batch, memory } = this;
    if (batch.length > this.copy.byteLength) this.copy = memory.ints(batch.length, "batch", this.copy);
    bytesOf(this.copy).set(batch);
    this.turn[READ_UNTIL] = this.trading.markets.nextId > CACHED_MARKETS_MAX ? 0 : -1;
    this.isCopied = true;
  }

  /** @param command address of the first command */
  private beginTurn(command: number, { now, version }: Context, { events, replies }: CompiledOutputs): void {
    const { outputBytes, trading, turn } = this;
    const { stamp } = events;
    turn[COMMAND] = command;
    turn[RECORDS] = 0;
    turn[REPLIES] = replies.lend(outputBytes);
    turn[EVENTS] = events.lend(outputBytes);
    turn[REPLIES_MAX] = endOf(replies) - outputBytes;
    turn[EVENTS_MAX] = endOf(events) - outputBytes;
    turn[POSITION_LOW] = stamp.positionLow;
    turn[POSITION_HIGH] = stamp.positionHigh;
    turn[ACCOUNTS_END] = Math.min(trading.orders.accountsEnd, (trading.accounts as Ledger).accountsCount);
    turn[HAS_FEES] = trading.terms.hasFees ? 1 : 0;
    turn[TELLS_BALANCES] = trading.terms.hasToldBalances ? 1 : 0;
    turn[HAS_GROUPS] = trading.terms.hasGroups ? 1 : 0;
    turn[AMENDS] = version >= CHANGED_TRIGGERS ? 1 : 0;
    this.turnFloats[NOW] = now;
  }

  private endTurn(executed: number, { events, replies }: CompiledOutputs): void {
    const { turn } = this;
    const { stamp } = events;
    stamp.positionLow = turn[POSITION_LOW];
    stamp.positionHigh = turn[POSITION_HIGH];
    stamp.step = turn[STEP];
    replies.takeBack(turn[REPLIES], executed);
    events.takeBack(turn[EVENTS], turn[RECORDS] - executed);
  }

  private rareFunctions(): RareFunctions {
    const { accounts, markets, orders } = this.trading;
    const bookOf = (marketId: number): Market["book"] => markets.find(marketId)!.book;
    return {
      openPage: (marketId, price) => void bookOf(marketId).ladder.openPage(price),
      holdPage: (slot) => orders.holdPage(slot),
      closePage: (marketId, price) => bookOf(marketId).ladder.closePage(price),
      nextPrice: (marketId, side, price) => bookOf(marketId).behind(side, price),
      leavePage(slot) {
        const { pool } = orders;
        orders.leavePage(slot, bookOf(pool.market(slot)).firstInPageOf(pool.price(slot)));
      },
      giveRow: (accountId) => (accounts as Ledger).giveRow(accountId),
      rememberClosed: (slot) => orders.close(slot, this.context),
      checksumOf: (marketId) => bookChecksum(bookOf(marketId)),
      forgetExpiry: (slot) => this.trading.matching.forgetExpiry(slot, this.context),
    };
  }
}

/** Module that all exchanges of the process share. */
let module: object | undefined;

/** Functions that the core calls in rare cases; see assembly/exchange.ts. */
export type RareFunctions = Readonly<Record<string, (...values: number[]) => number | void>>;

/** Exports of assembly/core.ts. */
export interface CompiledCore {
  run(count: number): number;
}

/** Starts the WebAssembly code on the memory of an exchange. */
export function instantiateCore(memory: WebAssemblyMemory, rareFunctions: RareFunctions): CompiledCore {
  module ??= new webAssembly.Module(base64Decode(coreCode)!);
  const instance = new webAssembly.Instance(module, { env: { memory }, exchange: rareFunctions });
  return instance.exports as CompiledCore;
}

/** Address behind the bytes of an output. */
function endOf({ view }: CompiledOutput): number {
  return view.byteOffset + view.byteLength;
}
