import { connect } from "node:net";
import type { SignedKey } from "@lockstep/test-kit/torture/load/watchers";
import { COMP_ID } from "../acceptor.ts";
import { writeTime } from "../codec/fix-time.ts";
import { FrameReader } from "../codec/frame-reader.ts";
import { type Field, FixMessage, writeMessage } from "../codec/message.ts";
import { entriesOf } from "../dictionary/dictionary.ts";
import { Tag } from "../dictionary/fields.ts";
import { MsgType } from "../dictionary/values.ts";

export const BID = "0";
export const OFFER = "1";
const TRADE = "2";

/** One logon. It asks for the state once, and follows the messages after that. A tick is one euro, and a lot one unit. */
export class FixSession {
  /** Sizes by type and price. */
  readonly levels: Map<string, number> = new Map();
  /** Open quantities by order. */
  readonly orders: Map<string, number> = new Map();
  /** `ClOrdID` of each order that it has sent, and the `OrderID` once that is reported. */
  readonly placed: Map<string, string | undefined> = new Map();
  /** Id, price and size of each trade. */
  readonly tape: string[] = [];
  #isLoggedOn = false;
  readonly #socket: ReturnType<typeof connect>;
  #next = 1;

  constructor(
    address: { host: string; port: number },
    { key, secret }: SignedKey,
    private readonly symbol: string,
    onClose: () => void,
    private readonly readsTrades: boolean = false,
  ) {
    const reader = new FrameReader();
    this.#socket = connect(address)
      .on("data", (bytes: Buffer) => {
        for (const text of reader.push(bytes)) this.#receive(FixMessage.parse(text));
      })
      .on("error", () => this.close()) // Nodes are killed on purpose, and `onClose` follows.
      .on("close", onClose);
    this.#send(MsgType.Logon, [
      [Tag.EncryptMethod, "0"],
      [Tag.HeartBtInt, "30"],
      [Tag.ResetSeqNumFlag, "Y"],
      [Tag.Username, key],
      [Tag.Password, secret],
    ]);
  }

  /** Sends a limit order for two lots, if it is logged on. */
  place(name: string, side: "buy" | "sell", price: number): void {
    if (!this.#isLoggedOn || this.#socket.destroyed) return;
    this.placed.set(name, undefined);
    this.#send(MsgType.NewOrderSingle, [
      [Tag.ClOrdID, name],
      [Tag.Symbol, this.symbol],
      [Tag.Side, side === "buy" ? "1" : "2"],
      [Tag.TransactTime, writeTime(Date.now())],
      [Tag.OrderQty, "2"],
      [Tag.OrdType, "2"],
      [Tag.Price, String(price)],
      [Tag.TimeInForce, "1"],
    ]);
  }

  close(): void {
    this.#socket.destroy();
  }

  #receive(message: FixMessage): void {
    switch (message.type) {
      case MsgType.Logon:
        this.#isLoggedOn = true;
        return this.#subscribe();
      case MsgType.TestRequest:
        return this.#send(MsgType.Heartbeat, [[Tag.TestReqID, message.get(Tag.TestReqID)!]]);
      case MsgType.Logout:
      case MsgType.BusinessMessageReject:
      case MsgType.MarketDataRequestReject:
        return this.close();
      case MsgType.ExecutionReport:
        if (message.get(Tag.ExecType) === "0" && this.placed.has(message.get(Tag.ClOrdID) ?? "")) {
          this.placed.set(message.get(Tag.ClOrdID)!, message.get(Tag.OrderID));
        }
        return setOrDelete(this.orders, message.get(Tag.OrderID)!, message.get(Tag.LeavesQty));
      case MsgType.MarketDataSnapshotFullRefresh:
      case MsgType.MarketDataIncrementalRefresh:
        if (message.type === MsgType.MarketDataSnapshotFullRefresh) this.levels.clear();
        for (const entry of entriesOf(message, Tag.NoMDEntries)) {
          if (entry.get(Tag.MDEntryType) === TRADE) {
            this.tape.push(
              [Tag.MDEntryID, Tag.MDEntryPx, Tag.MDEntrySize].map((tag) => entry.get(tag)).join(" "),
            );
            continue;
          }
          const level = `${entry.get(Tag.MDEntryType)} ${Number(entry.get(Tag.MDEntryPx))}`;
          setOrDelete(this.levels, level, entry.get(Tag.MDEntrySize));
        }
    }
  }

  #subscribe(): void {
    const types = this.readsTrades ? [BID, OFFER, TRADE] : [BID, OFFER];
    this.#send(MsgType.OrderMassStatusRequest, [
      [Tag.MassStatusReqID, "all"],
      [Tag.MassStatusReqType, "7"],
    ]);
    this.#send(MsgType.MarketDataRequest, [
      [Tag.MDReqID, "book"],
      [Tag.SubscriptionRequestType, "1"],
      [Tag.MarketDepth, "0"],
      [Tag.MDUpdateType, "1"],
      [Tag.NoMDEntryTypes, String(types.length)],
      ...types.map((type): Field => [Tag.MDEntryType, type]),
      [Tag.NoRelatedSym, "1"],
      [Tag.Symbol, this.symbol],
    ]);
  }

  #send(type: string, fields: readonly Field[]): void {
    const header: Field[] = [
      [Tag.MsgType, type],
      [Tag.SenderCompID, "torture"],
      [Tag.TargetCompID, COMP_ID],
      [Tag.MsgSeqNum, String(this.#next++)],
      [Tag.SendingTime, writeTime(Date.now())],
    ];
    this.#socket.write(writeMessage([...header, ...fields]), "latin1");
  }
}

function setOrDelete(quantities: Map<string, number>, name: string, quantity = "0"): void {
  if (Number(quantity) === 0) quantities.delete(name);
  else quantities.set(name, Number(quantity));
}
