import { writeTime } from "../codec/fix-time.ts";
import type { Field, FixMessage } from "../codec/message.ts";
import { Tag } from "../dictionary/fields.ts";
import { FixClient } from "./fix-client.ts";

/**
 * Client that keeps its numbers and requests across connections, as a FIX engine does: it takes messages in their order,
 * asks for missing ones, and sends its own again.
 */
export class FixEngine {
  /** Application messages in their order, each number once. */
  readonly messages: FixMessage[] = [];
  readonly #compId: string;
  readonly #credentials: readonly Field[];
  readonly #sent = new Map<number, { type: string; fields: readonly Field[]; time: string }>();
  readonly #early = new Map<number, FixMessage>();
  #client!: FixClient;
  #expected = 1;
  #hasAsked = false;
  #onChange: () => void = () => undefined;

  constructor(compId: string, credentials: readonly Field[]) {
    this.#compId = compId;
    this.#credentials = credentials;
  }

  /** Logs on, and ignores the connection before without closing it: its gateway seems dead. */
  async logOn(port: number, subId?: string): Promise<void> {
    const client = new FixClient(port, this.#compId);
    client.next = this.#client?.next ?? 1;
    client.onMessage = (message) => client === this.#client && this.#receive(message);
    this.#client = client;
    this.#early.clear();
    this.#hasAsked = false;
    const logon: Field[] = [[Tag.EncryptMethod, "0"], [Tag.HeartBtInt, "30"], ...this.#credentials];
    client.send("A", logon, subId === undefined ? [] : [[Tag.SenderSubID, subId]]);
    await client.expect("A");
  }

  send(type: string, fields: readonly Field[]): void {
    const time = writeTime(Date.now());
    this.#sent.set(this.#client.next, { type, fields, time });
    this.#client.send(type, fields, [[Tag.SendingTime, time]]);
  }

  /** Resolves when so many application messages have arrived. */
  async has(count: number): Promise<FixMessage[]> {
    while (this.messages.length < count) await new Promise<void>((resolve) => (this.#onChange = resolve));
    return this.messages;
  }

  #receive(message: FixMessage): void {
    if (message.type === "2") this.#sendAgain(Number(message.get(Tag.BeginSeqNo)));
    if (message.sequence < this.#expected && !message.is(Tag.PossDupFlag)) {
      throw new Error(`the number ${message.sequence} was used twice`);
    }
    this.#early.set(message.sequence, message);
    for (let next; (next = this.#early.get(this.#expected));) {
      this.#early.delete(this.#expected);
      this.#expected = next.type === "4" ? Number(next.get(Tag.NewSeqNo)) : this.#expected + 1;
      if (next.type === "1") this.#client.send("0", [[Tag.TestReqID, next.get(Tag.TestReqID)!]]);
      if (!/^[0-5A]$/.test(next.type)) this.messages.push(next);
    }
    if (message.sequence > this.#expected && !this.#hasAsked) {
      this.#hasAsked = true;
      this.#client.send("2", [
        [Tag.BeginSeqNo, String(this.#expected)],
        [Tag.EndSeqNo, "0"],
      ]);
    }
    this.#onChange();
  }

  #sendAgain(from: number): void {
    for (let number = from; number < this.#client.next; number++) {
      const gapFill: Field[] = [
        [Tag.GapFillFlag, "Y"],
        [Tag.NewSeqNo, String(number + 1)],
      ];
      const { type = "4", fields = gapFill, time = writeTime(Date.now()) } = this.#sent.get(number) ?? {};
      this.#client.send(type, fields, [
        [Tag.MsgSeqNum, String(number)],
        [Tag.PossDupFlag, "Y"],
        [Tag.OrigSendingTime, time],
      ]);
    }
  }
}
