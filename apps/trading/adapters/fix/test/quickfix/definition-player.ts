import { connect, type Socket } from "node:net";
import { FrameReader } from "../../codec/frame-reader.ts";
import { writeTime } from "../../codec/fix-time.ts";
import { checksumOf, FixMessage, SEPARATOR } from "../../codec/message.ts";
import { type FieldName, Tag } from "../../dictionary/fields.ts";

/** Longest wait for an expected message; the longest definition has a heartbeat interval of 6 seconds. */
const MESSAGE_TIMEOUT_MS = 30_000;

/** Fields that the session's rules determine. Texts and times differ from engine to engine. */
const COMPARED = [
  "MsgType",
  "MsgSeqNum",
  "PossDupFlag",
  "BeginSeqNo",
  "EndSeqNo",
  "NewSeqNo",
  "GapFillFlag",
  "RefSeqNum",
  "RefTagID",
  "RefMsgType",
  "SessionRejectReason",
  "BusinessRejectReason",
  "HeartBtInt",
  "ClOrdID",
] as const satisfies readonly FieldName[];

/** Connection of the client that a definition plays. */
class Line {
  readonly received: FixMessage[] = [];
  isClosed = false;
  readonly #socket: Socket;
  readonly #reader = new FrameReader();
  #onChange: () => void = () => undefined;

  constructor(port: number) {
    this.#socket = connect(port, "127.0.0.1");
    this.#socket.on("data", (bytes: Buffer) => {
      this.received.push(...this.#reader.push(bytes).map((text) => FixMessage.parse(text)));
      this.#onChange();
    });
    this.#socket.on("error", () => undefined);
    this.#socket.on("close", () => {
      this.isClosed = true;
      this.#onChange();
    });
  }

  send(text: string): void {
    this.#socket.write(text, "latin1");
  }

  end(): void {
    this.#socket.destroy();
  }

  /** Returns the next message; undefined when the connection is closed, or nothing arrives. */
  async next(): Promise<FixMessage | undefined> {
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      this.#onChange();
    }, MESSAGE_TIMEOUT_MS);
    while (this.received.length === 0 && !this.isClosed && !isLate) {
      await new Promise<void>((resolve) => (this.#onChange = resolve));
    }
    clearTimeout(timer);
    return this.received.shift();
  }
}

/**
 * Plays a test definition of QuickFIX against a gateway: `I` sends a message, `E` expects one, and CONNECT and
 * DISCONNECT concern the connection. QuickFIX's program returns each order; an exchange answers with a report.
 *
 * @returns the first difference; undefined if there is none
 */
export async function playDefinition(text: string, port: number): Promise<string | undefined> {
  const lines = new Map<string, Line>();
  let hadLogon = false;
  try {
    for (const [at, step] of text.split(/\r?\n/).entries()) {
      const [, verb, id = "1", body] = /^([iIeE])(?:(\d),)?(.*)$/.exec(step) ?? [];
      if (verb === undefined || body === undefined) continue;
      const differs = (found: string): string =>
        `line ${at + 1}: expected ${shown(body)}; there was ${found}`;
      if (body === "CONNECT") {
        lines.set(id, new Line(port));
      } else if (verb === "i") {
        lines.get(id)!.end();
      } else if (verb === "I") {
        const isLogon = body.includes(`${SEPARATOR}35=A${SEPARATOR}`);
        // The definitions expect a gateway that begins the numbers anew with each Logon.
        lines
          .get(id)!
          .send(framed(isLogon && hadLogon && !body.includes("141=Y") ? `${body}141=Y${SEPARATOR}` : body));
        hadLogon ||= isLogon;
      } else if (verb === "e") {
        const line = lines.get(id)!;
        let last = await line.next();
        // The gateway goes on with heartbeats while it waits, and ends a refused connection with a Logout.
        while (last !== undefined && ["0", "5"].includes(last.type)) last = await line.next();
        if (last !== undefined || !line.isClosed) return differs(shownOf(last));
      } else {
        const found = await lines.get(id)!.next();
        if (found === undefined || !matches(found, FixMessage.parse(body))) return differs(shownOf(found));
      }
    }
    return undefined;
  } finally {
    for (const line of lines.values()) line.end();
  }
}

function matches(found: FixMessage, expected: FixMessage): boolean {
  return COMPARED.every((name) => {
    const [value, other] = [found.get(Tag[name]), expected.get(Tag[name])];
    if (name === "MsgType" && other === "D") return value === "8";
    return value === other || (name === "RefTagID" && other === undefined); // Some definitions do not name the field.
  });
}

const shown = (text: string): string => text.replaceAll(SEPARATOR, "|");
const shownOf = (message: FixMessage | undefined): string =>
  message?.fields.map((field) => field.join("=")).join("|") ?? "no message";

/** Adds times, length and checksum, as far as a definition leaves them out. */
function framed(body: string): string {
  const timed = body
    .replaceAll(/<TIME([+-]\d+)?>/g, (_, seconds = "0") =>
      writeTime(Date.now() + Number(seconds) * 1_000).slice(0, 17),
    )
    .replaceAll(`${SEPARATOR}21=3`, `${SEPARATOR}21=1`); // No broker is at work here.
  const headEnd = timed.startsWith("8=") ? timed.indexOf(SEPARATOR) + 1 : 0;
  if (headEnd === 0) return timed;
  const [head, rest] = [timed.slice(0, headEnd), timed.slice(headEnd)];
  const end = rest.lastIndexOf(`${SEPARATOR}10=`) + 1 || rest.length;
  const length = rest.startsWith("9=") ? "" : `9=${end}${SEPARATOR}`;
  const counted = head + length + rest.slice(0, end);
  return counted + (rest.slice(end) || `10=${checksumOf(counted)}${SEPARATOR}`);
}
