import { connect, type Socket } from "node:net";
import { FrameReader } from "../codec/frame-reader.ts";
import { writeTime } from "../codec/fix-time.ts";
import { type Field, FixMessage, writeMessage } from "../codec/message.ts";
import { faultIn } from "../dictionary/dictionary.ts";
import { Tag } from "../dictionary/fields.ts";

/** Client that writes each message as the test says, and checks what arrives by the dictionary. */
export class FixClient {
  readonly received: FixMessage[] = [];
  /** Number of the next message. */
  next = 1;
  isClosed = false;
  /** Called with each message; by default it answers TestRequests. */
  onMessage = (message: FixMessage): void => {
    if (message.type === "1") this.send("0", [[Tag.TestReqID, message.get(Tag.TestReqID)!]]);
  };
  readonly #socket: Socket;
  readonly #compId: string;
  readonly #reader = new FrameReader();
  #onChange: () => void = () => undefined;
  #read = 0;

  constructor(port: number, compId: string, socket: Socket = connect(port, "127.0.0.1")) {
    this.#compId = compId;
    this.#socket = socket;
    this.#socket.on("data", (bytes: Buffer) => {
      for (const text of this.#reader.push(bytes)) {
        const message = FixMessage.parse(text);
        const fault = faultIn(message);
        if (fault !== undefined) throw new Error(`${fault.text}: ${text.replaceAll("\x01", "|")}`);
        this.received.push(message);
        this.onMessage(message);
      }
      this.#onChange();
    });
    this.#socket.on("error", () => undefined);
    this.#socket.on("close", () => {
      this.isClosed = true;
      this.#onChange();
    });
  }

  /** @param header further or other fields of the header */
  send(type: string, fields: readonly Field[], header: readonly Field[] = []): void {
    const usual: Field[] = [
      [Tag.SenderCompID, this.#compId],
      [Tag.TargetCompID, "LOCKSTEP"],
      [Tag.MsgSeqNum, String(this.next)],
      [Tag.SendingTime, writeTime(Date.now())],
    ];
    const own = new Set(header.map(([tag]) => tag));
    if (!own.has(Tag.MsgSeqNum)) this.next++;
    this.write(
      writeMessage([[Tag.MsgType, type], ...usual.filter(([tag]) => !own.has(tag)), ...header, ...fields]),
    );
  }

  write(text: string | Buffer): void {
    this.#socket.write(text as string, "latin1");
  }

  logOn(more: readonly Field[] = []): void {
    this.send("A", [[Tag.EncryptMethod, "0"], [Tag.HeartBtInt, "30"], ...more]);
  }

  /** Returns the next message of a type that was not read yet. */
  async expect(type: string): Promise<FixMessage> {
    for (;;) {
      while (this.#read < this.received.length) {
        const message = this.received[this.#read++]!;
        if (message.type === type) return message;
      }
      if (this.isClosed) throw new Error(`closed before a message of type ${type} arrived`);
      await new Promise<void>((resolve) => (this.#onChange = resolve));
    }
  }

  /** Returns the next report with this ExecType. */
  async expectReport(type: string): Promise<FixMessage> {
    let report = await this.expect("8");
    while (report.get(Tag.ExecType) !== type) report = await this.expect("8");
    return report;
  }

  async closed(): Promise<void> {
    while (!this.isClosed) await new Promise<void>((resolve) => (this.#onChange = resolve));
  }

  /** Ends the connection without a Logout. */
  cut(): void {
    this.#socket.destroy();
  }
}
