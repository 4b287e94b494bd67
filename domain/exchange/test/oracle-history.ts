import { History, LAST_STEP } from "@lockstep/cluster/history/history";
import { OutputBuffer, RecordStamp } from "@lockstep/cluster/state-machine/tables/outputs";
import { historyOf } from "@lockstep/host/application";
import { MemoryHistoryStore } from "@lockstep/test-kit/memory/memory-history-store";
import { accountsContract } from "../../accounts/accounts-contract.ts";
import { accountsCodecs } from "../../accounts/accounts-messages.ts";
import { Role } from "../../contract/context.ts";
import { MessageBuffer } from "../../contract/message-buffer.ts";
import { type MessageCodec, protocol } from "../../contract/protocol.ts";
import type { Message } from "../../contract/test/scenario.ts";
import { exchangeContract } from "../exchange-contract.ts";
import { exchangeHistory } from "../exchange-history.ts";
import { exchangeHistoryCodecs } from "../exchange-history-messages.ts";
import { exchangeCodecs } from "../exchange-messages.ts";
import { positions } from "../positions/positions.ts";
import { positionsCodecs } from "../positions/positions-messages.ts";
import { OPERATOR } from "./oracle-commands.ts";
import { same } from "./order-follower.ts";

const codecs = new Map<string, MessageCodec>(
  [...exchangeCodecs, ...exchangeHistoryCodecs, ...positionsCodecs].map((codec) => [codec.name, codec]),
);
const definition = historyOf({
  protocols: [protocol(accountsContract, accountsCodecs), protocol(exchangeContract, exchangeCodecs)],
  projections: [exchangeHistory, positions],
});

type Figures = Record<"tradeId" | "quantityLots" | "quoteAmount" | "feeAmount", number>;
type Fill = Figures & Record<"accountId" | "marketId" | "orderId", number> & { isBusted?: boolean };

/** Gives the events to a history, and checks that it, the positions and the order queries tell the same fills and fees. */
export class OracleHistory {
  private readonly history = new History(new MemoryHistoryStore(), definition, (error) => {
    throw error;
  });
  private readonly records = new OutputBuffer(new RecordStamp());
  private readonly query = new MessageBuffer();
  /** From the events, which the run compares with the naive exchange. */
  private readonly fills: Fill[] = [];
  private position = 0;
  private now = 0;

  /** @param askExchange answers a query of an operator */
  constructor(private readonly askExchange: (name: string, fields: object) => Message) {}

  /** Takes the events of one command, or of timers. */
  follow(events: readonly Message[], now: number): void {
    if (events.length === 0) return;
    this.record(events, now);
    const changed = new Map<number, Fill>();
    for (const event of events) {
      const fill = event as unknown as Fill;
      if (event.template === "OrderFilled") this.fills.push({ ...fill });
      else if (event.template === "FillBusted") this.bust(event);
      else if (event.template !== "OrderCancelled" && event.template !== "OrderExpired") continue;
      changed.set(fill.orderId, fill);
    }
    for (const fill of changed.values()) this.compare(fill);
  }

  private record(events: readonly Message[], now: number): void {
    const { history, records } = this;
    const position = ++this.position;
    this.now = now;
    records.clear();
    records.stamp.at(position);
    for (const { template, ...fields } of events) codecs.get(template)!.encode(fields, records);
    history.take({
      after: history.cursor,
      records: records.bytes.slice(0, records.end),
      times: [position, now],
      through: { position, step: LAST_STEP },
    });
  }

  private bust(event: Message): void {
    const fill = this.fills.find(
      (one) => one.orderId === event["orderId"] && one.tradeId === event["tradeId"],
    )!;
    same(figuresOf(event as unknown as Fill), figuresOf(fill), "a bust differs from its fill");
    fill.isBusted = true;
  }

  private compare({ accountId, marketId, orderId }: Fill): void {
    const fills = this.fills.filter((fill) => fill.orderId === orderId);
    if (fills.length === 0) return;
    const listed = this.ask("Fills", "FillList", { accountId, orderId, pageSize: 500 })["fills"] as Fill[];
    same(
      listed.map(figuresOf).toReversed(),
      fills.map(figuresOf),
      "the history's fills differ from the events",
    );

    const totals = { quoteAmount: sumOf(fills, "quoteAmount"), feeAmount: sumOf(fills, "feeAmount") };
    const state = this.askExchange("Order", { accountId, orderId });
    if (state.template === "OrderState") {
      same(totalsOf(state), totals, "the order query differs from the events");
    }
    if (!state["remainingLots"]) {
      const closed = this.ask("ClosedOrders", "ClosedOrderList", { accountId, orderId })[
        "orders"
      ] as Message[];
      same(closed.map(totalsOf), [totals], "the history's closed order differs from the events");
    }

    const standing = this.fills.filter(
      (one) => one.accountId === accountId && one.marketId === marketId && !one.isBusted,
    );
    const all = this.ask("Positions", "PositionList", { accountId })["positions"] as Fill[];
    const position = all.find((one) => one.marketId === marketId);
    same(position?.feeAmount ?? 0, sumOf(standing, "feeAmount"), "a position's fees differ from the events");
  }

  private ask(name: string, replyName: string, fields: object): Record<string, unknown> {
    codecs.get(name)!.encode(fields, this.query);
    const { buffer, byteOffset } = this.history.query(
      this.query.message(),
      OPERATOR,
      Role.Operator,
      this.now,
    );
    return codecs.get(replyName)!.decode(new DataView(buffer, byteOffset), 0) as Record<string, unknown>;
  }
}

function figuresOf({ tradeId, quantityLots, quoteAmount, feeAmount }: Figures): Figures {
  return { tradeId, quantityLots, quoteAmount, feeAmount };
}

function totalsOf({ quoteAmount, feeAmount }: Message): object {
  return { quoteAmount, feeAmount };
}

function sumOf(fills: readonly Fill[], name: keyof Figures): number {
  return fills.reduce((sum, fill) => sum + fill[name], 0);
}
