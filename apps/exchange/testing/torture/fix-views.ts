import { connect } from "node:net";
import { Acceptor, COMP_ID } from "@lockstep/fix/acceptor";
import { writeTime } from "@lockstep/fix/codec/fix-time";
import { FrameReader } from "@lockstep/fix/codec/frame-reader";
import { type Field, FixMessage, writeMessage } from "@lockstep/fix/codec/message";
import { entriesOf } from "@lockstep/fix/dictionary/dictionary";
import { Tag } from "@lockstep/fix/dictionary/fields";
import { MsgType } from "@lockstep/fix/dictionary/values";
import type { View } from "@lockstep/test-kit/system/checkers/views";
import type { SignedKey, WatchTools } from "@lockstep/test-kit/torture/load/watchers";
import type { exchange } from "@lockstep/trading/client";
import { BUSY_SYMBOL } from "@lockstep/trading/testing/busy-market";

const RECONNECT_MS = 300;
const [BID, OFFER] = ["0", "1"];

/** Keeps the book and an account's open orders from the messages of a FIX gateway in front of the cluster. */
export async function fixViews(
  { urls, operator, undo }: WatchTools,
  key: SignedKey,
  accountId: number,
  marketId: number,
): Promise<View[]> {
  const logger = { info: () => {}, warn: () => {} }; // It warns of the trouble that the run makes.
  const acceptor = await Acceptor.open({ urls, host: "127.0.0.1", port: 0, logger });
  let session: Session;
  let isClosed = false;
  const logOn = (): void => {
    session = new Session(acceptor.port, key, () =>
      setTimeout(() => isClosed || logOn(), RECONNECT_MS).unref(),
    );
  };
  logOn();
  undo.add("the FIX gateway", () => {
    isClosed = true;
    session.close();
    return acceptor.close();
  });
  const shown = (entries: Iterable<readonly unknown[]>): string[] => Array.from(entries, String).toSorted();
  return [
    {
      name: "FIX's book",
      kept: () => shown(session.levels),
      async fresh() {
        const { bids, offers }: exchange.BookImage = await operator.query("exchange.book", { marketId });
        const levels = (type: string, side: typeof bids): unknown[][] =>
          side.map(({ priceTicks, quantityLots }) => [`${type} ${priceTicks}`, quantityLots]);
        return shown([...levels(BID, bids), ...levels(OFFER, offers)]);
      },
    },
    {
      name: "FIX's open orders",
      kept: () => shown(session.orders),
      async fresh() {
        const { orders }: exchange.OpenOrderList = await operator.query("exchange.open-orders", {
          accountId,
        });
        return shown(orders.map(({ orderId, remainingLots }) => [orderId, remainingLots]));
      },
    },
  ];
}

/** One logon. It asks for the state once, and follows the messages after that. A tick is one euro, and a lot one unit. */
class Session {
  /** Sizes by type and price. */
  readonly levels = new Map<string, number>();
  /** Open quantities by order. */
  readonly orders = new Map<string, number>();
  readonly #socket: ReturnType<typeof connect>;
  #next = 1;

  constructor(port: number, { key, secret }: SignedKey, onClose: () => void) {
    const reader = new FrameReader();
    this.#socket = connect(port, "127.0.0.1")
      .on("data", (bytes) => {
        for (const text of reader.push(bytes)) this.#receive(FixMessage.parse(text));
      })
      .on("error", () => this.close())
      .on("close", onClose);
    this.#send(MsgType.Logon, [
      [Tag.EncryptMethod, "0"],
      [Tag.HeartBtInt, "30"],
      [Tag.ResetSeqNumFlag, "Y"],
      [Tag.Username, key],
      [Tag.Password, secret],
    ]);
  }

  close(): void {
    this.#socket.destroy();
  }

  #receive(message: FixMessage): void {
    switch (message.type) {
      case MsgType.Logon:
        return this.#subscribe();
      case MsgType.TestRequest:
        return this.#send(MsgType.Heartbeat, [[Tag.TestReqID, message.get(Tag.TestReqID)!]]);
      case MsgType.Logout:
      case MsgType.BusinessMessageReject:
      case MsgType.MarketDataRequestReject:
        return this.close();
      case MsgType.ExecutionReport:
        return setOrDelete(this.orders, message.get(Tag.OrderID)!, message.get(Tag.LeavesQty));
      case MsgType.MarketDataSnapshotFullRefresh:
      case MsgType.MarketDataIncrementalRefresh:
        for (const entry of entriesOf(message, Tag.NoMDEntries)) {
          const level = `${entry.get(Tag.MDEntryType)} ${Number(entry.get(Tag.MDEntryPx))}`;
          setOrDelete(this.levels, level, entry.get(Tag.MDEntrySize));
        }
    }
  }

  #subscribe(): void {
    this.#send(MsgType.OrderMassStatusRequest, [
      [Tag.MassStatusReqID, "all"],
      [Tag.MassStatusReqType, "7"],
    ]);
    this.#send(MsgType.MarketDataRequest, [
      [Tag.MDReqID, "book"],
      [Tag.SubscriptionRequestType, "1"],
      [Tag.MarketDepth, "0"],
      [Tag.MDUpdateType, "1"],
      [Tag.NoMDEntryTypes, "2"],
      [Tag.MDEntryType, BID],
      [Tag.MDEntryType, OFFER],
      [Tag.NoRelatedSym, "1"],
      [Tag.Symbol, BUSY_SYMBOL],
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
